# make-box.rb PROVIDER: make the box as `vagrant up` does, with Vagrant's libraries but without its plugins or a provider.

require "vagrant"
require_relative "../../../deploy/vagrant/box/maker"

home = Pathname.new(ENV.fetch("VAGRANT_HOME"))
home.join("boxes").mkpath
vagrant = Struct.new(:home_path, :boxes).new(home, Vagrant::BoxCollection.new(home.join("boxes")))
$stdout.sync = true

begin
  maker = Rehome::Box::Maker.new(vagrant, ARGV.fetch(0).to_sym, Vagrant::UI::NonInteractive.new, interrupted: -> { false })
  maker.make_unless_there("rehome-debian-13-#{Rehome::Box::Host.architecture}", ENV.fetch("REHOME_BOX_URL"))
rescue Rehome::Box::Error => e
  abort e.message
end

# A contact centre on machines of its own: `vagrant up` makes them and starts it (docs/vagrant.md).
#
#   REHOME_TOPOLOGY   the topology file (default: deploy/topologies/vagrant.yaml)
#   REHOME_MACHINES   all: a machine for each process; else nodes have one each, and the others share two
#   REHOME_MEMORY     MiB for each machine (default: by what runs there, 2.5 GiB in all)
#   REHOME_BOX        the box, of Debian 12 or 13
#
# It runs on Windows, too, where there is no shell, and none of it calls a program.

require_relative "deploy/vagrant/box"
require_relative "deploy/vagrant/plan"
require_relative "deploy/vagrant/provisioner"
require_relative "deploy/vagrant/settings"

settings = Rehome::Settings.new(File.expand_path(ENV["VAGRANT_DOTFILE_PATH"] || ".vagrant", __dir__),
                                File.join(__dir__, "deploy/topologies/vagrant.yaml"))
begin
  plan = Rehome::Plan.new(settings.topology, apart: settings["REHOME_MACHINES"] == "all")
  settings.keep if ARGV.include?("up")
rescue SystemCallError, ArgumentError, Psych::SyntaxError => e
  abort e.message
end

Vagrant.configure("2") do |config|
  config.vm.guest = :debian
  config.vm.synced_folder ".", "/vagrant", disabled: true

  plan.machines.each do |planned|
    config.vm.define planned.name do |machine|
      machine.vm.hostname = planned.name.tr("_", "-")
      plan.addresses(planned).each { |address| machine.vm.network "private_network", ip: address, netmask: "255.255.255.0" }
      %w[install start].each do |step|
        machine.vm.provision step, type: "rehome", run: step == "start" ? "always" : "once" do |rehome|
          rehome.plan = plan
          rehome.machine = planned
          rehome.step = step
        end
      end
      %w[libvirt virtualbox].each do |name|
        machine.vm.provider name do |provider, override|
          provider.memory = (settings["REHOME_MEMORY"] || planned.memory).to_i
          provider.cpus = planned == plan.machines.first ? 2 : 1
          provider.linked_clone = true if name == "virtualbox"
          Rehome::Box.configure(name, provider, override, settings)
        end
      end
    end
  end
end

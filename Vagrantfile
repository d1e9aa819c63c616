# A contact centre on its own machines: `vagrant up` creates them and starts the cluster (docs/vagrant.md).
# `vagrant up --provider docker` creates them as containers.
#
#   REHOME_TOPOLOGY     the topology file (default: deploy/topologies/vagrant.yaml)
#   REHOME_MACHINES     all: a machine for each process but the recorder; else nodes have one each, and the others share two
#   REHOME_MEMORY       MiB for each machine (default: by what runs there, 2.6 GiB in all; containers have no limit)
#   REHOME_PROFILE      the timer profile (default: slow if the machines measure as slow, else that of the topology)
#   REHOME_BOX          the box of virtual machines, of Debian 13
#   REHOME_BOX_URL      a mirror or a file of the disk image from which the default box is made
#   REHOME_BASE_IMAGE   the Debian 13 image from which containers are made (default: debian:13 of Docker Hub)
#   REHOME_MIRROR       a mirror of Debian's archive; http_proxy, https_proxy and no_proxy are passed on, too
#
# This file must also work on Windows, which has no shell: it calls no programs except the provider's.

# Ruby 2 must be able to read this file, but not those that it requires. They keep to Ruby 3.0.
if RUBY_VERSION.to_i < 3
  abort "rehome's Vagrantfile needs Ruby 3, and this Vagrant runs on Ruby #{RUBY_VERSION}.\n" \
        "next:  install HashiCorp's Vagrant 2.3.5 or later, which brings Ruby 3"
end

require_relative "deploy/vagrant/box"
require_relative "deploy/vagrant/docker"
require_relative "deploy/vagrant/index_lock"
require_relative "deploy/vagrant/network"
require_relative "deploy/vagrant/plan"
require_relative "deploy/vagrant/ports"
require_relative "deploy/vagrant/providers"
require_relative "deploy/vagrant/provisioner"
require_relative "deploy/vagrant/settings"

dot = File.expand_path(ENV["VAGRANT_DOTFILE_PATH"] || ".vagrant", __dir__)
settings = Rehome::Settings.new(dot, File.join(__dir__, "deploy/topologies/vagrant.yaml"))
made = settings.made
begin
  plan = settings.plan
  plan.check_made(made, settings.kept_plan) unless (ARGV & %w[up provision reload]).empty?
  if ARGV.include?("up")
    Rehome::Plan.check_profile(settings["REHOME_PROFILE"])
    Rehome::Network.check_mirror(settings["REHOME_MIRROR"])
    settings.keep
  end
rescue SystemCallError, ArgumentError, Psych::SyntaxError => e
  abort e.message
end

# Vagrant remembers the provider of each machine only until that machine is destroyed.
ENV["VAGRANT_DEFAULT_PROVIDER"] = Rehome::Providers.of_machines(dot) if made.any?

Vagrant.configure("2") do |config|
  config.vm.guest = :debian
  config.vm.synced_folder ".", "/vagrant", disabled: true

  # Users cut the power of the machine that they type on. ssh then gives up after 20 s.
  config.ssh.extra_args = %w[-o ServerAliveInterval=5]

  # This plugin would compile VirtualBox's guest additions on each machine, which needs none.
  config.vbguest.auto_update = false if Vagrant.has_plugin?("vagrant-vbguest")

  # Vagrant destroys only the machines that this file names.
  plan.strays(made).each do |name|
    config.vm.define name, autostart: false do |machine|
      machine.vm.provider("docker") { |provider, override| Rehome::Docker.configure(provider, override, settings, index: 0, desk: false) }
      %w[virtualbox libvirt].each do |kind|
        machine.vm.provider(kind) { |provider, override| Rehome::Box.configure(kind, provider, override, settings) }
      end
    end
  end

  plan.machines.each do |planned|
    config.vm.define planned.name do |machine|
      machine.vm.hostname = planned.name.tr("_", "-")

      %w[install start].each do |step|
        machine.vm.provision step, type: "rehome", run: step == "start" ? "always" : "once" do |rehome|
          rehome.plan = plan
          rehome.machine = planned
          rehome.settings = settings
          rehome.step = step
        end
      end

      # Vagrant takes the first provider here that is usable. libvirt's plugin always claims to be, so VirtualBox comes before it.
      %w[virtualbox libvirt].each do |name|
        machine.vm.provider name do |provider, override|
          provider.memory = settings.memory(planned)
          provider.cpus = planned == plan.machines.first ? Rehome::Plan.compilers(settings.memory(planned)) : 1
          provider.linked_clone = true if name == "virtualbox"

          # Fedora's default is a session, which cannot make networks.
          provider.qemu_use_session = false if name == "libvirt" && ENV["LIBVIRT_DEFAULT_URI"].to_s.empty?

          plan.addresses(planned).each { |address| override.vm.network "private_network", ip: address, netmask: "255.255.255.0" }
          Rehome::Ports.forward(override) if name == "virtualbox" && planned == plan.desk
          Rehome::Box.configure(name, provider, override, settings)
        end
      end

      machine.vm.provider "docker" do |provider, override|
        Rehome::Docker.configure(provider, override, settings, index: plan.machines.index(planned), desk: planned == plan.desk)
      end
    end
  end
end

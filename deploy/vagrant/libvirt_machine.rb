# libvirt_machine: keeps a machine of vagrant-libvirt within reach of Vagrant's commands.
#
# The plugin finds a machine by its DHCP lease, and calls one that runs without a lease "inaccessible". Its `halt` then leaves the
# machine on, and its `up` fails with an error about XML.

require_relative "error"

module Rehome
  module LibvirtMachine
    # A lease lasts an hour of the host's time. The clock of a guest stands still while it or the laptop is suspended, so after a night
    # the guest still uses an address whose lease libvirt has dropped. It renews that up to half an hour later.
    module LastAddress
      def get_ipaddress(*)
        file = @machine.data_dir.join("rehome-address")
        last = file.read if file.size?
        super.tap { |address| file.write(address) if address && address != last }
      rescue Fog::Errors::TimeoutError
        last || raise
      end
    end

    # Vagrant asks for the state when it loads a machine, before any hook runs.
    module AtFirstState
      def state
        provider.driver.extend(LastAddress) if provider_name == :libvirt && OwnMachines.has?(self)
        super
      end
    end

    # `--force` cuts the power, as it does with VirtualBox. Before 0.12.3 the plugin only presses the power button, which Debian ignores
    # while apt installs.
    BeforeHalt = Struct.new(:app, :_env) do
      def call(env)
        machine = env[:machine]
        if env[:force_halt] && machine.provider_name == :libvirt && %i[running inaccessible paused].include?(machine.provider.state.id)
          env[:ui].info("Cutting the power.")
          machine.provider.driver.get_domain.poweroff
        end

        app.call(env)
      end
    end

    RefuseInaccessible = Struct.new(:app, :_env) do
      def call(env)
        machine = env[:machine]
        if machine.provider_name == :libvirt && machine.provider.state.id == :inaccessible
          raise Error, "#{machine.name} is on, but libvirt knows no address of it. If it is still booting, wait, and repeat the command.\n" \
                       "next:  vagrant halt --force #{machine.name}, then vagrant up"
        end

        app.call(env)
      end
    end
  end
end

Vagrant::Machine.prepend(Rehome::LibvirtMachine::AtFirstState)

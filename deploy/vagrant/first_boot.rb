# first_boot: repeats what a provider does only when it creates or boots a machine. After Ctrl-C, a timeout or a power cut, the next
# `vagrant up` would otherwise go on without the machine's name and addresses.

require_relative "docker"

module Rehome
  class FirstBoot
    # systemd-networkd sets the addresses a moment after Vagrant has restarted it.
    LOOKS = 30

    # `shell` runs a command on the machine, and returns its output.
    def initialize(machine, addresses, &shell)
      @machine = machine
      @addresses = addresses
      @shell = shell
    end

    def finish
      return DockerNetworks.new(@machine, @addresses).connect if Docker.provides?(@machine)

      name = @machine.config.vm.hostname
      @machine.guest.capability(:change_host_name, name) if @shell.call("hostname").strip != name

      have = present
      set_addresses if (@addresses - have).any? && !other_topology?(have)

      # Without Vagrant's new key on its disk, a machine that loses its power could never be reached again.
      @shell.call("sync")
    end

    private

    def present
      @shell.call("ip -4 -o addr show scope global").scan(/inet ([\d.]+)/).flatten
    end

    # One network is the provider's own. If there are more that are not ours, the machine's cards are plugged into those.
    def other_topology?(have)
      networks = ->(addresses) { addresses.map { |address| address[/.*\./] }.uniq }
      (networks.call(have) - networks.call(@addresses)).size > 1
    end

    # Both providers give the first card to Vagrant, and the others to the Vagrantfile's networks in their order.
    def set_addresses
      @machine.ui.detail("Setting the addresses that an interrupted boot has left out.")
      networks = @addresses.map.with_index(1) { |ip, card| { type: :static, ip: ip, netmask: "255.255.255.0", interface: card } }
      @machine.guest.capability(:configure_networks, networks)

      LOOKS.times { (@addresses - present).empty? ? break : sleep(1) }
    end
  end
end

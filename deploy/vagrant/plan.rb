# plan: the machines that a topology needs, and the configuration files of each. Plain Ruby, independent of Vagrant.
#
# Each node of the cluster has its own machine. The other processes share two, like side A and side B of a small site; the
# last machine has the phones and runs the command. With `apart` every process has a machine, except the recorders: they watch
# the cluster, so they stay with the command.

require "etc"
require "yaml"
require_relative "topology_text"

module Rehome
  Machine = Struct.new(:name, :number, :processes, :memory, keyword_init: true)

  class Plan
    KINDS = %w[nodes peripheral_gateways controllers desktop_servers admin_servers recorders fleets].freeze
    PROFILES = %w[lab srnd slow].freeze

    # The networks that VirtualBox allows.
    ALLOWED = (56..63).map { |n| "192.168.#{n}" }.freeze

    # What a machine needs while it builds: for its system and its node, and for each compiler.
    SYSTEM_MIB = 192
    COMPILER_MIB = 80

    attr_reader :machines, :topology_file

    # rehome would refuse a wrong name too, but only after all machines are made.
    def self.check_profile(name)
      return if name.nil? || PROFILES.include?(name)

      raise ArgumentError, "REHOME_PROFILE=#{name} is no timer profile. Set it to one of #{PROFILES.join(", ")}, or unset it."
    end

    # How many compilers a machine of so many MiB runs at once: one for each core of the host, as far as its memory allows.
    def self.compilers(memory)
      ((memory - SYSTEM_MIB) / COMPILER_MIB).clamp(1, Etc.nprocessors)
    end

    def initialize(topology_file, apart: false)
      @topology_file = topology_file
      @topology = read(YAML.parse(File.read(topology_file, mode: "r:BOM|UTF-8")).root)
      @topology["networks"] or raise ArgumentError, "#{topology_file} does not say in which networks its machines are: networks: {visible: ...}"
      groups = apart ? separate : shared
      free = [*200..254, *2..199] - processes.map { |process| process["host"].to_i }
      @machines = groups.each_with_index.map do |group, i|
        Machine.new(name: group[0]["name"], number: free[i], processes: group, memory: memory(group, i))
      end
    end

    # The machines of `made` that this plan does not have, because other settings or another release have made them.
    def strays(made)
      made.uniq - machines.map(&:name)
    end

    # Refuses a plan that would take a process's state or address from the machine that has it. `kept` is the plan that the machines
    # of `made` were made with, or nil. Without it, only a stray with the name of a process shows that.
    def check_made(made, kept)
      clashing = (strays(made) & places.keys) | (kept ? kept.changed_by(self) & made : [])
      return if clashing.empty?

      raise ArgumentError, "These machines were made with other settings, or by an earlier release: #{clashing.sort.join(", ")}. " \
                           "Their processes would get other machines or networks now.\n" \
                           "To keep their data, use the REHOME_TOPOLOGY, REHOME_MACHINES and release that made them. Otherwise:\n" \
                           "next:  vagrant destroy -f, then vagrant up"
    end

    # The machine that runs the command and keeps the recordings.
    def desk
      machines.last
    end

    # The visible and the private network, and a third one for ssh, which stays up when a machine is unplugged from the other two.
    def networks
      blocks = %w[visible private].map { |name| @topology["networks"][name].sub(%r{\.0/24$}, "") }
      [*blocks, third_network(blocks)]
    end

    def addresses(machine)
      networks.map { |block| "#{block}.#{machine.number}" }
    end

    # The configuration files of a machine: their contents by name.
    def texts(machine)
      {
        "addresses" => lines(machine.processes.product(networks.first(2))) do |(process, block)|
          "#{block}.#{process["host"].to_i}/24 #{block}.#{machine.number}"
        end,
        "third" => "#{addresses(machine).last}\n",
        "names" => lines(processes) { |process| "#{networks.first}.#{process["host"].to_i} #{process["name"]}" },
        "machines" => lines(machines) { |other| [other, *other.processes].map { |thing| thing["name"] }.join(" ") },
        "power-hints" => lines(machines.flat_map { |other| other.processes.product([other]) }) do |(process, other)|
          "#{process["name"]} vagrant up #{other.name}"
        end,
        "machine" => "#{machine.name}\n",
        "desk" => "#{desk.name}\n",
        "ssh" => ssh("~/.ssh/rehome"),
        "topology.yaml" => TopologyText.of(topology_file).b,
      }
    end

    # The ssh configuration for all machines. The first name of a Host is the machine's, the others are its processes.
    def ssh(key)
      hosts = machines.to_h { |machine| [machine, [machine.name, *machine.processes.map { |process| process["name"] }].uniq.join(" ")] }
      <<~SSH
        # Written by the Vagrantfile.
        #{lines(machines) { |machine| "Host #{hosts[machine]}\n    HostName #{addresses(machine).last}" }.chomp}
        Host #{hosts.values.join(" ")}
            User vagrant
            IdentityFile #{key}
            IdentitiesOnly yes
            StrictHostKeyChecking no
            UserKnownHostsFile /dev/null
            LogLevel ERROR
      SSH
    end

    protected

    # The name and the addresses of the machine of each process.
    def places
      machines.flat_map { |machine| machine.processes.map { |process| [process["name"], [machine.name, addresses(machine)]] } }.to_h
    end

    # The machines with a process that has another place in the other plan.
    def changed_by(other)
      theirs = other.places
      places.select { |process, place| theirs.fetch(process, place) != place }.values.map(&:first)
    end

    private

    # The next network after the private one. If only that would be outside VirtualBox's range, the last free one inside.
    def third_network(blocks)
      *start, last = blocks.last.split(".").map(&:to_i)
      following = (last + 1..last + 255).map { |n| [*start, n % 256].join(".") }.find { |block| !blocks.include?(block) }
      return following if ([*blocks, following] - ALLOWED) != [following]

      (ALLOWED - blocks).last
    end

    # Read every value as a string, as rehome does: a process may be called `no`, and host 010 is 10.
    def read(node)
      case node
      when Psych::Nodes::Mapping then node.children.map { |child| read(child) }.each_slice(2).to_h
      when Psych::Nodes::Sequence then node.children.map { |child| read(child) }
      else node.value
      end
    end

    def processes
      @processes ||= KINDS.flat_map { |kind| (@topology[kind] || []).map { |process| process.merge("kind" => kind) } }
    end

    def shared
      nodes, others = processes.partition { |process| process["kind"] == "nodes" }
      nodes.map { |node| [node] } + others.partition { |process| process["side"] == "A" }.reject(&:empty?)
    end

    def separate
      recorders, others = processes.partition { |process| process["kind"] == "recorders" }
      groups = others.map { |process| [process] }
      groups.last&.concat(recorders)
      groups
    end

    # In MiB. The first machine gets more, because it builds the packages.
    def memory(group, index)
      384 + 128 * (group.size - 1) + (index.zero? ? 128 : 0) + (group.any? { |process| process["kind"] == "fleets" } ? 128 : 0)
    end

    def lines(things)
      things.map { |thing| "#{yield thing}\n" }.join
    end
  end
end

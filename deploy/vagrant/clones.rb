# clones: the step before a machine starts that refuses it while machines of another clone run in the same networks. VirtualBox and
# libvirt would join both to one network, where two machines then answer for each address.

require "tmpdir"
require_relative "plan"

module Rehome
  class Clones
    ACTIONS = %i[machine_action_up machine_action_reload machine_action_resume machine_action_snapshot_restore].freeze

    class Error < Vagrant::Errors::VagrantError
      def initialize(other, network)
        # The networks of a container exist until it is destroyed.
        verb = other.provider == "docker" ? "destroy -f" : "halt"
        @text = "The machines of another clone use the network #{network}.0/24: #{other.vagrantfile_path}\n" \
                "To run both, give one of them other networks (docs/reference/machines.md, \"A second clone\").\n" \
                "next:  vagrant #{verb} in that folder, then this command again"
        super()
      end

      def error_message = @text
    end

    def initialize(app, _env)
      @app = app
    end

    def call(env)
      check(env[:machine])

      @app.call(env)
    end

    private

    # Vagrant's index lists the machines of all projects of this user. It is copied, because other threads add to it.
    def check(machine)
      plan = machine.config.vm.provisioners.find { |provisioner| provisioner.type == :rehome }.config.plan

      machine.env.machine_index.to_a.each do |other|
        next unless foreign?(other, machine.env)

        shared = plan.networks & networks_of(other)
        raise Error.new(other, shared.first) if shared.any? && running?(other, machine)
      end
    end

    # The index has the state that Vagrant saw last, perhaps before a reboot, so the provider is asked. A machine of this clone
    # stands in with a copy of the id: Vagrant would load the other clone's code, and erase an id that the provider does not know.
    def running?(other, machine)
      Dir.mktmpdir do |folder|
        File.write(File.join(folder, "id"), id_of(other, other))
        project = machine.env
        project.vagrantfile.machine(machine.name, other.provider.to_sym, project.boxes, Pathname(folder), project).state.id == :running
      end
    rescue StandardError
      other.state == "running"
    end

    # A folder that was copied with its .vagrant has the same machines, so the ids decide.
    def foreign?(other, project)
      theirs = id_of(other, other)
      theirs && theirs != id_of(other, project)
    end

    # The id that the folder of `owner` has for a machine of the index, or nil.
    def id_of(entry, owner)
      path = owner.local_data_path&.join("machines", entry.name, entry.provider, "id")
      path.read if path&.file?
    end

    def networks_of(other)
      topology = other.local_data_path.join("rehome", "topology.yaml")
      topology.size? ? Plan.new(topology).networks : []
    end
  end
end

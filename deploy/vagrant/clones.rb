# clones: the step before a machine starts that refuses it while machines of another clone run in the same networks. VirtualBox and
# libvirt would join both to one network, where two machines then answer for each address.

require_relative "plan"

module Rehome
  class Clones
    ACTIONS = %i[machine_action_up machine_action_reload machine_action_resume machine_action_snapshot_restore].freeze

    # The states of Vagrant's index in which a machine has its addresses, or is about to.
    ACTIVE = %w[preparing running].freeze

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
      machine = env[:machine]
      plan = machine.config.vm.provisioners.find { |provisioner| provisioner.type == :rehome }&.config&.plan
      check(machine.env, plan) if plan

      @app.call(env)
    end

    private

    # Vagrant's index lists the machines of all projects of this user. It is copied, because other threads add to it.
    def check(project, plan)
      project.machine_index.to_a.each do |other|
        next unless ACTIVE.include?(other.state) && foreign?(other, project)

        shared = plan.networks & networks_of(other)
        raise Error.new(other, shared.first) if shared.any?
      end
    end

    # A folder that was copied with its .vagrant has the same machines, so the ids decide.
    def foreign?(other, project)
      theirs, ours = [other, project].map do |owner|
        path = owner.local_data_path&.join("machines", other.name, other.provider, "id")
        path.read if path&.file?
      end

      theirs && theirs != ours
    end

    def networks_of(other)
      topology = other.local_data_path.join("rehome", "topology.yaml")
      topology.size? ? Plan.new(topology).networks : []
    end
  end
end

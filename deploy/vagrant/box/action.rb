# action: the step of `vagrant up` that makes the box, if a new machine needs it and the host does not have it.

require_relative "maker"

module Rehome
  module Box
    class Action
      # libvirt brings machines up in threads. One of them makes the box, and if it fails, the others do not try again.
      TURN = Mutex.new

      class << self
        attr_accessor :failure, :made_or_found
      end

      def initialize(app, _env)
        @app = app
      end

      def call(env)
        machine = env[:machine]

        if machine.config.vm.box == Box.own_name && !machine.id
          TURN.synchronize { make_once(machine, env) }
          load_box(machine) unless machine.box
        end

        @app.call(env)
      end

      private

      def make_once(machine, env)
        raise self.class.failure if self.class.failure
        return if self.class.made_or_found

        maker = Maker.new(machine.env, machine.provider_name, machine.ui, interrupted: -> { env[:interrupted] })
        maker.make_unless_there(Box.own_name, Box.location)
        self.class.made_or_found = true
      rescue Error => e
        self.class.failure = e
        raise
      end

      # Vagrant configured the machine before the box was there, so the settings of the box's Vagrantfile are still missing.
      def load_box(machine)
        loaded = machine.vagrantfile.machine(machine.name, machine.provider_name, machine.env.boxes, machine.data_dir, machine.env)

        machine.box = loaded.box
        machine.config = loaded.config
        machine.provider_config = loaded.provider_config
      end
    end
  end
end

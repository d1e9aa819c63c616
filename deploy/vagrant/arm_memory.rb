# arm_memory: the step of `vagrant up` that refuses a machine which VirtualBox would not boot. On ARM, VirtualBox 7.2 before
# 7.2.10 hangs in the firmware if a machine has less than 1024 MiB, and the user would learn that only from a timeout.

require_relative "box/host"

module Rehome
  class ArmMemory
    VERSIONS = /\A7\.2\.\d\b/
    LEAST_MIB = 1024

    class Error < Vagrant::Errors::VagrantError
      def initialize(version, name, memory)
        @text = "On ARM, VirtualBox #{version} cannot boot a machine with less than #{LEAST_MIB} MiB, and #{name} would get #{memory} MiB.\n" \
                "next:  install VirtualBox 7.2.10 or later, or set REHOME_MEMORY=#{LEAST_MIB}; then vagrant up"
        super()
      end

      def error_message = @text
    end

    def initialize(app, _env)
      @app = app
    end

    def call(env)
      machine = env[:machine]
      check(machine) if machine.provider_name == :virtualbox && Box::Host.architecture == "arm64"

      @app.call(env)
    end

    private

    def check(machine)
      config = machine.config.vm.provisioners.find { |provisioner| provisioner.type == :rehome }.config
      memory = config.settings.memory(config.machine)
      version = machine.provider.driver.version

      raise Error.new(version, machine.name, memory) if memory < LEAST_MIB && VERSIONS.match?(version)
    end
  end
end

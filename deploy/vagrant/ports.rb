# ports: forwards the live page and the reports of the last machine to 127.0.0.1 of the host. Docker Desktop's containers have no
# address that the host can reach, and a company's VPN often blocks the route to VirtualBox's networks.

module Rehome
  module Ports
    # The ports of the machine, and the ports of the host that Vagrant tries first for them.
    ALL = { "page" => { guest: 7346, host: 7346 }, "reports" => { guest: 80, host: 7380 } }.freeze

    module_function

    def forward(config)
      ALL.each { |id, ports| config.vm.network "forwarded_port", id: id, host_ip: "127.0.0.1", auto_correct: true, **ports }
    end

    # HOST:PORT of each that is forwarded, by its id. Vagrant takes another port if the first is in use.
    def published(machine)
      ports = ALL.transform_values { |pair| host_port(machine, pair[:guest]) }
      ports.compact.transform_values { |port| "127.0.0.1:#{port}" }
    end

    def host_port(machine, guest)
      case machine.provider_name
      when :docker
        machine.provider.driver.inspect_container(machine.id).dig("NetworkSettings", "Ports", "#{guest}/tcp", 0).fetch("HostPort")
      when :virtualbox
        machine.provider.capability(:forwarded_ports)&.key(guest)
      end
    end

    # Vagrant cannot move the ports of a suspended machine, and would refuse to resume it while one of them is in use. It does not
    # check a port that is disabled, and VirtualBox keeps the forward all the same.
    BeforeResume = Struct.new(:app, :_env) do
      def call(env)
        machine = env[:machine]
        if machine.provider_name == :virtualbox && machine.provider.state.id == :saved
          machine.config.vm.networks.each do |type, options|
            options[:disabled] = true if type == :forwarded_port && ALL.key?(options[:id])
          end
        end

        app.call(env)
      end
    end
  end
end

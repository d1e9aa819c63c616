# tunnel: lets a machine reach ports on the host's loopback, through ssh. That works alike with every provider, and opens the
# ports to nobody else.

module Rehome
  module Tunnel
    class << self
      # `endpoints` are pairs of host and port. Yields the port on the machine's loopback for each, which lasts as long as the block.
      def open(machine, endpoints)
        return yield({}) if endpoints.empty?

        # Vagrant replaces its own connection whenever the machine is slow to answer, so the tunnel has another.
        session = machine.communicate.class.new(machine).send(:connect) { |connection| connection }
        survive_refusals(session)
        ports = endpoints.to_h { |host, port| [[host, port], forward(session, host, port, port) || forward(session, host, port, 0)] }
        raise Error, machine.name unless ports.values.all?

        serving(session) { yield ports }
      ensure
        session&.shutdown!
      end

      private

      # Returns the machine's port, or nil if sshd refuses. The same number as on the host keeps apt's messages recognisable;
      # with 0, sshd chooses one.
      def forward(session, host, port, wanted)
        answer = nil
        session.forward.remote(port, host, wanted) do |given|
          answer = given
          :no_exception
        end
        session.loop { answer.nil? }

        answer unless answer == :error
      end

      # net-ssh would end the session if nothing listens on the host's port. The machine gets a closed connection instead, and
      # apt reports that. Version 7.0 also prints two lines for each connection.
      def survive_refusals(session)
        forwarder = session.forward
        forwarder.define_singleton_method(:puts) { |*| nil }

        session.on_open_channel("forwarded-tcpip") do |*request|
          forwarder.send(:forwarded_tcpip, *request)
        rescue SystemCallError => e
          raise Net::SSH::ChannelOpenFailed.new(2, e.message)
        end
      end

      def serving(session)
        wanted = true
        server = Thread.new { session.loop(0.2) { wanted } }
        server.report_on_exception = false
        yield
      ensure
        wanted = false
        server&.join
      end
    end

    class Error < Vagrant::Errors::VagrantError
      def initialize(machine_name)
        @machine_name = machine_name
        super()
      end

      def error_message
        "#{@machine_name} cannot use the proxy or mirror on this host's loopback, because its sshd refuses to forward a port.\n" \
          "next:  name it by an address that the machines reach, then vagrant up"
      end
    end
  end
end

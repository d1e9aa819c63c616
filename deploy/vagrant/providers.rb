# providers: all machines have one provider, and it is one of those that the Vagrantfile sets up.

require_relative "error"

module Rehome
  module Providers
    NAMES = %w[virtualbox libvirt docker].freeze

    module_function

    # The provider that most of the existing machines have, or nil. `dot` is Vagrant's folder.
    def of_machines(dot)
      Dir.glob("machines/*/*/id", base: dot).map { |id| id.split("/")[2] }.tally.max_by(&:last)&.first
    end

    BeforeUp = Struct.new(:app, :_env) do
      def call(env)
        machine = env[:machine]
        provider = machine.provider_name.to_s
        unless NAMES.include?(provider)
          raise Error, "rehome has no machines for the provider #{provider}. It works with VirtualBox, libvirt and Docker.\n" \
                       "next:  install one of them, then vagrant up --provider #{NAMES.join(" | ")}"
        end

        others = Providers.of_machines(machine.env.local_data_path) || provider
        if others != provider
          raise Error, "#{machine.name} cannot use #{provider}: it would not reach the other machines, which use #{others}.\n" \
                       "next:  #{"vagrant destroy -f #{machine.name}, then " if machine.id}vagrant up"
        end

        app.call(env)
      end
    end
  end
end

# box: chooses the box of a virtual machine. Unless the user names one, the first `vagrant up` makes it from Debian's disk image,
# so no registry is needed (docs/development/adr/0018).

require_relative "box/host"
require_relative "remedies"

module Rehome
  module Box
    class << self
      # The user's REHOME_BOX_URL, or nil. The Vagrantfile passes it to `configure`; the action that makes the box reads it later.
      attr_reader :location

      def own_name
        "rehome-debian-13-#{Host.architecture}"
      end

      def configure(provider_name, _provider, override, settings)
        @location = settings["REHOME_BOX_URL"]

        override.vm.box = named(settings["REHOME_BOX"], provider_name) || own_name
        override.vm.box_check_update = false
      end

      private

      # Debian never published a box of 13 for VirtualBox.
      def named(name, provider_name)
        provider_name == "virtualbox" && name == "debian/trixie64" ? "bento/debian-13" : name
      end
    end

    class Plugin < Vagrant.plugin("2")
      name "rehome-box"

      action_hook(:rehome_box, :machine_action_up) do |hook|
        require_relative "box/action"
        hook.prepend(Action)
      end

      action_hook(:rehome_provider_remedies, :environment_unload) { |hook| hook.prepend(Remedies::ForProviders) }
    end
  end
end

# box: chooses the box of a virtual machine.

module Rehome
  module Box
    module_function

    def configure(provider_name, _provider, override, settings)
      release = File.exist?("/etc/os-release") && File.read("/etc/os-release")[/^VERSION_CODENAME=(bookworm|trixie)$/, 1]
      name = settings["REHOME_BOX"] || "debian/#{release || "bookworm"}64"

      # Debian has no box of 13 for VirtualBox.
      name = "bento/debian-13" if provider_name == "virtualbox" && name == "debian/trixie64"
      override.vm.box = name
    end
  end
end

# libvirt: the files of the box for libvirt: Debian's image as it is but larger, the seed, and the settings of the machine.

require "fileutils"
require "json"
require_relative "qcow2"
require_relative "seed"

module Rehome
  module Box
    module Libvirt
      # The defaults of vagrant-libvirt describe a PC. An ARM machine has no BIOS, PS/2 or Cirrus card. Its firmware is loaded as
      # a ROM, because a variable store would be left behind by `vagrant destroy`; libvirt then allows no ACPI.
      ARM_VAGRANTFILE = <<~RUBY.freeze
        firmware = %w[
          /usr/share/qemu-efi-aarch64/QEMU_EFI.fd
          /usr/share/edk2/aarch64/QEMU_EFI.fd
          /opt/homebrew/share/qemu/edk2-aarch64-code.fd
        ]

        Vagrant.configure("2") do |config|
          config.vm.provider "libvirt" do |provider|
            provider.machine_arch = "aarch64"
            provider.machine_type = "virt"
            provider.cpu_mode = "host-passthrough"
            provider.loader = firmware.find { |path| File.exist?(path) } || firmware.first
            provider.features = []
            provider.inputs = []
            provider.graphics_type = "none"
          end
        end
      RUBY

      module_function

      def write(box, image, architecture, disk_bytes)
        disk = File.join(box, "disk.qcow2")
        FileUtils.cp(image, disk)
        Qcow2.open(disk, "r+b") { |qcow2| qcow2.grow(disk_bytes) }

        Qcow2.write(File.join(box, "seed.qcow2"), Seed.bytes, Seed::DISK_BYTES)

        metadata = { provider: "libvirt", architecture: architecture, disks: [{ path: "disk.qcow2" }, { path: "seed.qcow2" }] }
        File.write(File.join(box, "metadata.json"), JSON.generate(metadata))
        File.write(File.join(box, "Vagrantfile"), ARM_VAGRANTFILE) if architecture == "arm64"
      end
    end
  end
end

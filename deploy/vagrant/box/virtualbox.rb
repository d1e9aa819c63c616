# virtualbox: the files of the box for VirtualBox: Debian's image and the seed as VMDK disks, and the appliance that has them.

require "erb"
require "json"
require "securerandom"
require_relative "qcow2"
require_relative "seed"
require_relative "vmdk"

module Rehome
  module Box
    module VirtualBox
      Disk = Struct.new(:file, :size, :uuid)

      # Debian's kernel writes its console to the serial port. The first boot can fail without that port, and is slow if the port
      # is connected to nothing.
      VAGRANTFILE = <<~RUBY.freeze
        Vagrant.configure("2") do |config|
          config.vm.provider "virtualbox" do |provider|
            provider.check_guest_additions = false
            provider.default_nic_type = "virtio"
            SERIAL_PORT
          end
        end
      RUBY

      # A Vagrant inside WSL drives the VirtualBox of Windows, which cannot open /dev/null.
      SERIAL_PORT = 'provider.customize ["modifyvm", :id, "--uart1", "0x3F8", "4", "--uartmode1", "file", ' \
                    'Vagrant::Util::Platform.wsl? ? "NUL" : File::NULL]'.freeze

      module_function

      # Yields the percentage of the image that is converted.
      def write(box, image, architecture, disk_bytes, &progress)
        size = convert(image, File.join(box, "disk.vmdk"), disk_bytes, &progress)
        Vmdk.write(File.join(box, "seed.vmdk"), Seed::DISK_BYTES) { |vmdk| vmdk.add(0, Seed.bytes) }

        disks = [Disk.new("disk.vmdk", size, SecureRandom.uuid), Disk.new("seed.vmdk", Seed::DISK_BYTES, SecureRandom.uuid)]
        File.write(File.join(box, "box.ovf"), appliance(disks, architecture))

        File.write(File.join(box, "metadata.json"), JSON.generate(provider: "virtualbox", architecture: architecture))
        File.write(File.join(box, "Vagrantfile"), VAGRANTFILE.sub("SERIAL_PORT", architecture == "amd64" ? SERIAL_PORT : ""))
      end

      # Returns the size of the new disk. A cluster of qcow2 is as large as a grain of VMDK.
      def convert(image, path, disk_bytes)
        Qcow2.open(image) do |qcow2|
          size = [qcow2.size, disk_bytes].max
          reported = nil

          Vmdk.write(path, size) do |vmdk|
            qcow2.each_cluster do |number, bytes|
              vmdk.add(number, bytes)

              percent = 100 * number * Qcow2::CLUSTER / qcow2.size
              yield percent unless percent == reported
              reported = percent
            end
          end

          size
        end
      end

      def appliance(disks, architecture)
        template = ERB.new(File.read(File.join(__dir__, "box.ovf.erb")), trim_mode: "-")
        template.result_with_hash(disks: disks, arm: architecture == "arm64", name: "rehome-debian-13-#{architecture}", uuid: SecureRandom.uuid)
      end
    end
  end
end

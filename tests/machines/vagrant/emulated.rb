# emulated: the settings of machines without hardware virtualization. tests/machines/vagrant/run installs this file as the Vagrantfile of
# Vagrant's home, so the Vagrantfile of the project and the box that it makes are used as they are.

Vagrant.configure("2") do |config|
  config.vm.boot_timeout = 900
  config.ssh.connect_timeout = 60
  config.ssh.shell = "sh"

  config.vm.provider "libvirt" do |provider|
    provider.driver = "qemu"
    provider.cpu_mode = "custom"
    provider.cpu_model = "qemu64"
    provider.graphics_type = "none"
    provider.disk_driver cache: "unsafe"
    provider.emulator_path = File.join(__dir__, "emulator")
  end
end

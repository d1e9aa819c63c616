# remedies: adds advice to the errors of providers that are typical on a laptop that never ran virtual machines.

module Rehome
  class Remedies
    VERSIONS = "VirtualBox 7.1 needs Vagrant 2.4.2 or later, and 7.2 needs Vagrant 2.4.9 or later.".freeze
    OTHER_NETWORKS = "Only new machines can take other networks: copy deploy/topologies/vagrant.yaml to my.yaml, give `networks` there " \
                     "two others, such as 192.168.60.0/24 and 192.168.61.0/24, set REHOME_TOPOLOGY=my.yaml, and destroy any machines.".freeze

    # The first row that matches is used. NAME stands for the machine.
    ROWS = {
      # The errors of box/error.rb and clones.rb have their own advice, and a path in their message could match any row.
      /\AThe (box for the machines was not made|machines of another clone)/ => nil,
      # So has deploy/provision/archive.bash, below whatever apt printed.
      /^packages: .*\s+next:  / => nil,
      # And so have those of providers.rb and provisioner.rb.
      /^next:  .*\s*\z/ => nil,
      /Call to PowerOff failed|Operation inhibited by/ =>
        "apt is still installing on NAME, and does not let it shut down. Wait some minutes, and repeat the command. " \
        "`vagrant halt --force NAME` does not wait; the next `vagrant up` then finishes the installation.",
      /The box '.*' could not be found|box you're attempting to add (has no available|doesn't support)|metadata for this box/ =>
        "Vagrant did not find that box for this provider and processor, and HashiCorp announced the end of its registry for " \
        "31 December 2026. rehome can make its own box: remove any machines with `vagrant destroy -f`, unset REHOME_BOX, " \
        "then `vagrant up`.",
      /checksum of the (downloaded box|requested file)/ =>
        "The download is not what its source lists. `vagrant up` tries again. To let rehome make its own box, remove any " \
        "machines with `vagrant destroy -f` and unset REHOME_BOX.",
      /error occurred while downloading the remote file/ =>
        "The download failed, and `vagrant up` tries again. Behind a proxy, set https_proxy. To let rehome make its own box, " \
        "remove any machines with `vagrant destroy -f` and unset REHOME_BOX.",
      /version of VirtualBox installed\s+that is not supported/ =>
        "This Vagrant does not know your VirtualBox. #{VERSIONS} Install a newer Vagrant, or use `vagrant up --provider docker`.",
      /No usable default provider/ =>
        "Install VirtualBox, libvirt with vagrant-libvirt, or Docker. If you have VirtualBox, `vagrant up --provider virtualbox` " \
        "says why it is not used. #{VERSIONS}",
      /VirtualBox is complaining that the kernel module/ =>
        "Load VirtualBox's kernel module: `sudo modprobe vboxdrv`. With Secure Boot, the module must be signed first.",
      /VERR_VMX_IN_VMX_ROOT_MODE|VERR_SVM_IN_USE/ =>
        "Another hypervisor holds the processor. On Linux that is usually KVM, even with no machine running: unload it with " \
        "`sudo modprobe -r kvm_intel` (or kvm_amd), or use it with `vagrant up --provider libvirt`.",
      /VT-x|AMD-V|VERR_(VMX|SVM|NEM)|type=.?kvm|\bKVM\b|hardware (acceleration|virtuali[sz]ation)/i =>
        "Virtualisation is off. Turn it on in the firmware (BIOS, UEFI): Intel VT-x, or AMD SVM. On Windows another " \
        "hypervisor may have it: turn off Hyper-V and Memory Integrity. On Linux be in the groups kvm and libvirt.",
      /connecting to libvirt/i =>
        "libvirt does not answer. Install libvirt-daemon-system and qemu-system-x86 (on ARM: qemu-system-arm and " \
        "qemu-efi-aarch64), and be in the group libvirt.",
      /Network \S+ is not available/ =>
        "A session of libvirt cannot make networks. Use the system's libvirt: set LIBVIRT_DEFAULT_URI=qemu:///system, and be in the " \
        "group libvirt.",
      # vagrant-libvirt asks for an address for two seconds at a time. Its only other such wait is for a shutdown.
      /specified wait_for timeout \(2 seconds\)/ =>
        "NAME got no address from libvirt. Unless it is only slow, a firewall drops its requests: with ufw, set " \
        "firewall_backend = \"iptables\" in /etc/libvirt/network.conf, and restart libvirt. Then `vagrant up`.",
      /specified wait_for timeout/ =>
        "NAME has not shut down in time. Debian ignores the power button while apt installs. Repeat the command later, or cut the " \
        "power with `vagrant halt --force NAME`.",
      /in the\s+'inaccessible' state/ =>
        "NAME is on, but libvirt knows no address of it. Its disk is kept: `vagrant halt --force NAME`, then `vagrant up`.",
      /VERR_INTNET_FLT_IF_NOT_FOUND/ =>
        "VirtualBox cannot attach to the host-only adapter that the error names. Disable and enable that adapter (on Windows: " \
        "in `ncpa.cpl`), or restart the computer; then `vagrant up`.",
      %r{/dev/vboxnetctl|Could not find Host Interface Networking driver} =>
        "VirtualBox cannot use its driver for host-only networks. On Linux, load it: `sudo modprobe vboxnetadp`. Otherwise " \
        "install VirtualBox again, with its networking, and restart the computer; then `vagrant up`.",
      /RawFile#\d+ failed to create the raw output file \/dev\/null/ =>
        "The box sends the serial port to /dev/null, which the VirtualBox of Windows cannot open. Let rehome make its box anew: " \
        "`vagrant destroy -f`, `vagrant box remove rehome-debian-13-amd64`, unset REHOME_BOX, then `vagrant up`.",
      /vmnet_start_interface returned/ =>
        "macOS refused a host-only network. It may be outside 192.168.56.0 to 192.168.63.0, or something else may use these " \
        "addresses: stop that, then `vagrant up`. #{OTHER_NETWORKS}",
      /Failed to create the host-only adapter/ =>
        "VirtualBox could not add a host-only adapter. On Windows that needs an administrator: answer Yes when Windows asks, once for " \
        "each of the three networks. If it does not ask, have an administrator run `vagrant up`, or use `vagrant up --provider docker`.",
      /host-only|VBoxNetAdp|allowed range|network .*(in use|overlap|not unique)|address .*(in use|collides)|same subnet/i =>
        "Its network cannot be made, perhaps because something else uses these addresses, such as a VPN: stop that, then " \
        "`vagrant up`. #{OTHER_NETWORKS}",
      /VERR_NO_(LOW_)?MEMORY|NS_ERROR_OUT_OF_MEMORY|cannot (allocate|set up guest) memory|out of memory|not enough memory/i =>
        "There is not enough free memory. Close what you do not need, or take less in all: REHOME_MEMORY=448.",
      /entered an invalid state/ =>
        "NAME stopped while it was booting. Its disk is kept: `vagrant halt --force NAME`, then `vagrant up`. If it stops again, the " \
        "provider's log says why (VirtualBox: Machine, Show Log; libvirt: /var/log/libvirt/qemu). Typical causes are a full disk, too " \
        "little free memory, and Hyper-V on Windows; `--provider docker` needs no hypervisor.",
      /inaccessible/ =>
        "VirtualBox cannot read the files of NAME. If its folder was moved, or is on a disk that is not connected, bring it back; then " \
        "`vagrant up`. If it is gone for good, remove the machine in VirtualBox, and `vagrant up` makes it anew.",
      /already exists|already taken|VERR_ALREADY_EXISTS|is already (in use|registered)|no (storage vol|domain) with/i =>
        "Another machine has this name. If it belongs to another clone whose folder is named like this one, rename this folder. " \
        "If it was left half-made: `vagrant destroy -f NAME`, then `vagrant up`. If it is still there, remove it " \
        "in VirtualBox, or with `virsh undefine`.",
      /timed out while waiting for the machine to boot|SSH.*not.*ready/i =>
        "NAME did not come up in time. If it is only slow, `vagrant up` goes on with it; otherwise look at its screen, or make it anew " \
        "with `vagrant destroy -f NAME` and `vagrant up`. Inside WSL 2, Vagrant cannot reach the machines: use Vagrant for Windows. " \
        "On Windows, VirtualBox is very slow while Hyper-V is on, which WSL 2 and Memory Integrity turn on, too: turn them off, or " \
        "use `vagrant up --provider docker`.",
      /No space left|disk.*full|VERR_DISK_FULL/i =>
        "The disk is full: the machines take 2 GB each.",
      %r{boxes[/\\]rehome-debian-13} =>
        "A file of the box may be missing or damaged. Existing machines do not need it: " \
        "`vagrant box remove --force rehome-debian-13-amd64` (on ARM: -arm64), then `vagrant up`.",
    }.freeze

    # Advice about firmware and hypervisors would be wrong for a container.
    CONTAINER_ROWS = {
      /port is already allocated|bind: address already in use/ =>
        "Another program has taken a port of NAME while that was off, and a container cannot change its ports. Stop that program, " \
        "then `vagrant up`.",
    }.freeze

    NO_SUSPEND = "Containers cannot be suspended, saved or restored. `vagrant halt` and `vagrant up` keep their state, and " \
                 "`rehome kill NAME --how hang` freezes a process.".freeze

    # Vagrant rejects a provider, or a command that the provider lacks, before it runs any action on a machine. So the only hook is the
    # unloading of its environment, while the exception propagates.
    class ForProviders
      def initialize(app, _env)
        @app = app
      end

      def call(env)
        error = $!
        if error.is_a?(Vagrant::Errors::ProviderNotUsable) || error.is_a?(Vagrant::Errors::NoDefaultProvider)
          remedy = Remedies.for(error.message)
          env[:ui].error(remedy) if remedy
        elsif lacks_suspend?(error)
          env[:ui].error(NO_SUSPEND)
        end

        @app.call(env)
      end

      private

      def lacks_suspend?(error)
        case error.class.name
        when /::(Suspend|Snapshot)NotSupported\z/ then true
        when /::UnimplementedProviderAction\z/ then error.extra_data[:action].match?(/resume|snapshot/)
        end
      end
    end

    def self.for(message, provider = nil)
      (provider == :docker ? CONTAINER_ROWS : ROWS).find { |pattern, _| pattern.match?(message) }&.last
    end

    def initialize(app, _env)
      @app = app
    end

    def call(env)
      @app.call(env)
    rescue StandardError => e
      remedy = self.class.for(e.message, env[:machine].provider_name)
      env[:ui].error(remedy.gsub("NAME", env[:machine].name.to_s)) if remedy
      raise
    end
  end
end

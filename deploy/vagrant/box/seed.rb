# seed: the small second disk of the box. cloud-init finds it by its label at the first boot, and turns Debian's image into a
# machine that Vagrant can use. Because cloud-init finds this disk, it asks no metadata service on the network.
#
# The seed has no network configuration, so cloud-init gives DHCP to the first interface only. Vagrant configures the others.

require "yaml"
require_relative "iso"

module Rehome
  module Box
    module Seed
      DISK_BYTES = 16 * 2**20

      module_function

      def bytes
        Iso.bytes("CIDATA", "meta-data" => "instance-id: rehome\n", "user-data" => YAML.dump(user_data).sub("---", "#cloud-config"))
      end

      def user_data
        {
          "users" => [user],

          # An RSA host key takes a slow machine many seconds.
          "ssh_genkeytypes" => %w[ed25519 ecdsa],

          "write_files" => [
            # An automatic upgrade would hold apt's lock during provisioning, or restart services during an experiment.
            { "path" => "/etc/apt/apt.conf.d/99rehome", "content" => %(APT::Periodic::Enable "0";\n) },

            # Later boots skip cloud-init, so they are faster and keep the host keys and the network. The file is written in the
            # last stage: written earlier, it would leave cloud-init's process waiting for the stages that systemd then skips.
            { "path" => "/etc/cloud/cloud-init.disabled", "content" => "", "defer" => true },
          ],

          # The first list runs before sshd starts. The usual later modules would rewrite apt's sources while Vagrant provisions.
          "cloud_init_modules" => %w[write_files growpart resizefs users_groups ssh],
          "cloud_config_modules" => [],
          "cloud_final_modules" => %w[write_files_deferred],
        }
      end

      # Vagrant logs in with its well-known key, and replaces that key at once. The user has no password.
      def user
        {
          "name" => "vagrant",
          "shell" => "/bin/bash",
          "sudo" => "ALL=(ALL) NOPASSWD:ALL",
          "ssh_authorized_keys" => Vagrant.source_root.join("keys", "vagrant.pub").readlines.map(&:strip).reject(&:empty?),
        }
      end
    end
  end
end

# docker: the machines as containers, for `vagrant up --provider docker`. podman may stand behind the name docker.
#
# Some hosts run virtual machines badly or not at all, and testing the Vagrantfile on emulated ones takes an hour. A container has systemd and
# sshd. In place of --privileged it gets four more capabilities, but none to load modules, set the clock or reboot; with SYS_ADMIN it is still
# no security boundary. It mounts only its own control group, because the host's would hand the host's services to its systemd.
#
# Vagrant starts and stops the containers. The image is made here, because Vagrant would build it once for each machine.

require "digest"
require "tmpdir"
require_relative "docker_networks"
require_relative "error"
require_relative "network"
require_relative "ports"

module Rehome
  module Docker
    DEPLOY = File.expand_path("..", __dir__)
    BASE_IMAGE = "docker.io/library/debian:13"

    # The host's ports for ssh, and for any of ports.rb that is in use.
    FIRST_PORT = 2300
    PORTS_EACH = 10

    # What a machine needs beyond the defaults of Docker and podman. It cannot load modules, set the clock or reboot the host.
    CAPABILITIES = [
      "SYS_ADMIN",   # systemd mounts its control group and the sandboxes of the units
      "NET_ADMIN",   # addresses, cuts, slow links and unplugging
      "SYS_PTRACE",  # root reads /proc of the daemons, which run as another user
      "AUDIT_WRITE", # sshd ends a session with a terminal if it cannot log it
    ].freeze

    # The image of all machines. Its tag is a digest of what it is made from, so it is built again only when that changes.
    class Image
      def initialize(base)
        @base = base || BASE_IMAGE
      end

      def name
        "localhost/rehome-machine:#{Digest::SHA256.hexdigest([@base, *files.values].join("\0").b)[0, 12]}"
      end

      def build(machine, network)
        return unless Docker.call(machine, "images", "--quiet", name).strip.empty?

        machine.ui.output("Building the machines' image from #{@base}. That takes some minutes, once; the others wait.")
        Dir.mktmpdir("rehome") do |folder|
          files.each { |file, text| File.binwrite(File.join(folder, file), text) }
          Docker.call(machine, "build", "--tag", name, "--build-arg", "BASE=#{@base}", *options(network), folder) do |_stream, text|
            text.scrub.scan(%r{^(?:STEP |Step |#\d+ \[)(\d+/\d+)}) { |(step)| machine.ui.detail("Image: step #{step}") }
          end
        end
      rescue VagrantPlugins::DockerProvider::Errors::ExecuteError => e
        # BuildKit prints a dozen lines of its own after those of deploy/provision/packages.
        said = e.extra_data.values_at(:stdout, :stderr).join.scrub.match(/\b(packages: .*)\n.*(next:  .*)/)
        raise Error, "The machines' image could not be built.\n#{said.captures.join("\n")}" if said

        raise Error, "The machines' image could not be built from #{@base}:\n#{Docker.reason(e)}\n" \
                     "It needs a running engine, a base image of Debian 13 (REHOME_BASE_IMAGE names another) and Debian's archive.\n" \
                     "next:  vagrant up --provider docker"
      end

      private

      # The engine reads the values of the proxy from its environment, so that no password stands in a command line.
      # Other systems than Linux run the build in a virtual machine, whose network is not the host's.
      def options(network)
        proxies = [*Network::PROXIES, "no_proxy"].flat_map { |name| [name, name.upcase] }.reject { |name| ENV[name].to_s.empty? }
        mirror = network.variables.slice("REHOME_MIRROR").map { |pair| pair.join("=") }
        options = [*proxies, *mirror].flat_map { |argument| ["--build-arg", argument] }

        options << "--network=host" if network.on_loopback.any? && RUBY_PLATFORM.include?("linux")
        options
      end

      def files
        paths = %w[vagrant/docker/Dockerfile vagrant/docker/boot provision/packages provision/archive.bash]
        paths.to_h { |path| [File.basename(path), read(path)] }.merge("packages.txt" => packages)
      end

      # The packages that machine/build would otherwise install.
      def packages
        lists = read("packages.txt") + read("packages-deb.txt")
        lists.scan(/^[a-z0-9]\S+/).sort.uniq.map { |package| "#{package}\n" }.join
      end

      def read(file) = File.binread(File.join(DEPLOY, file))
    end

    module_function

    def configure(provider, override, settings, index:, desk:)
      provider.image = Image.new(settings["REHOME_BASE_IMAGE"]).name
      provider.has_ssh = true
      provider.stop_timeout = 30
      provider.create_args = create_args(settings)

      # Vagrant starts the containers in parallel, and could give one free port to two of them. So each has ports of its own.
      first_port = FIRST_PORT + PORTS_EACH * index
      override.vm.usable_port_range = (first_port + 1)..(first_port + PORTS_EACH - 1)
      override.vm.network "forwarded_port", id: "ssh", guest: 22, host: first_port, host_ip: "127.0.0.1", auto_correct: true
      Ports.forward(override) if desk
    end

    def create_args(settings)
      args = ["--network", "bridge", "--cgroupns", "private", "--tmpfs", "/run", *CAPABILITIES.map { |name| "--cap-add=#{name}" }]

      # The engines' profiles for AppArmor and SELinux forbid mounts, whatever the capabilities are.
      args += ["--security-opt", "apparmor=unconfined", "--security-opt", "label=disable"]

      # podman would copy the host's proxy, with its password, into the container's configuration.
      args += Network::PROXIES.flat_map { |name| ["--env", "#{name}=", "--env", "#{name.upcase}="] }

      # Disks that can be broken need FUSE. An engine refuses to start a container with a device that its host lacks.
      # On macOS and Windows that host is the engine's own virtual machine, which has FUSE.
      args += ["--device", "/dev/fuse"] if File.exist?("/dev/fuse") || !RUBY_PLATFORM.include?("linux")
      args += ["--memory", "#{settings["REHOME_MEMORY"].to_i}m"] if settings["REHOME_MEMORY"]
      args
    end

    def provides?(machine) = machine.provider_name == :docker

    def call(machine, *words, &block) = machine.provider.driver.execute("docker", *words, &block)

    # The last lines that a failed command printed.
    def reason(error)
      error.extra_data.values_at(:stdout, :stderr).flat_map { |text| text.to_s.scrub.lines.last(8) }.join.strip
    end

    # Vagrant handles the machines in parallel threads.
    LOCK = Mutex.new

    # If the build fails, the other machines do not repeat it.
    def ensure_image(machine, image, network)
      LOCK.synchronize do
        raise Error, "There is no image for this machine, because its build failed." if @build_failed

        @build_failed = true
        image.build(machine, network)
        @build_failed = false
      end
    end

    def config_of(machine) = machine.config.vm.provisioners.find { |provisioner| provisioner.type == :rehome }.config

    def networks_of(machine)
      config = config_of(machine)
      DockerNetworks.new(machine, config.plan.addresses(config.machine))
    end

    def prepare_new(machine)
      networks_of(machine).provide

      settings = config_of(machine).settings
      machine.provider_config.env["VAGRANT_KEY"] = Vagrant.source_root.join("keys", "vagrant.pub").readlines.first.strip
      ensure_image(machine, Image.new(settings["REHOME_BASE_IMAGE"]), Network.new(settings["REHOME_MIRROR"]))
    end

    def prepare_stopped(machine)
      config_of(machine).recover_topology(machine) { read(machine, "/srv/rehome/topology.yaml") }
      networks_of(machine).reconnect
    end

    # A file of a container, which need not run. It is empty if there is none.
    def read(machine, path)
      Dir.mktmpdir("rehome") do |folder|
        call(machine, "cp", "#{machine.id}:#{path}", folder)
        File.binread(File.join(folder, File.basename(path)))
      end
    rescue VagrantPlugins::DockerProvider::Errors::ExecuteError, Errno::ENOENT
      ""
    end

    BeforeUp = Struct.new(:app, :_env) do
      def call(env)
        machine = env[:machine]

        # Ctrl-C can leave a container that does not exist yet in the state `preparing`.
        Docker.prepare_new(machine) if Docker.provides?(machine) && %i[not_created preparing].include?(machine.state.id)

        app.call(env)
      end
    end

    BeforeStart = Struct.new(:app, :_env) do
      def call(env)
        machine = env[:machine]
        Docker.prepare_stopped(machine) if Docker.provides?(machine) && machine.state.id == :stopped

        app.call(env)
      end
    end

    AfterDestroy = Struct.new(:app, :_env) do
      def call(env)
        app.call(env)
        Docker.networks_of(env[:machine]).remove if Docker.provides?(env[:machine])
      end
    end
  end
end

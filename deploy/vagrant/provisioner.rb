# provisioner: the steps that Vagrant runs on each machine of the plan. They need nothing on the host but Vagrant's own Ruby.
#
#   install   keys, names, packages; where there are no packages, the first machine that needs them builds them
#   start     at each `up`, `reload`, `resume` and `provision`: sets the addresses, and starts the cluster once all machines are ready
#
# Both may be interrupted anywhere, and the next `vagrant up` finishes them. It asks each machine what that has, because a
# machine may have been replaced or restored, and .vagrant/rehome may be gone.

require "digest"
require "fileutils"
require "shellwords"
require "stringio"
require "tempfile"
require_relative "arm_memory"
require_relative "clones"
require_relative "crew"
require_relative "docker"
require_relative "error"
require_relative "first_boot"
require_relative "kit"
require_relative "libvirt_machine"
require_relative "network"
require_relative "packages"
require_relative "ports"
require_relative "providers"
require_relative "remedies"
require_relative "reports"
require_relative "settings"
require_relative "tunnel"

module Rehome
  class Config < Vagrant.plugin("2", :config)
    attr_accessor :plan, :machine, :settings, :step

    # Stores the topology of the machine `there`, which the block reads, if the host has lost its copy. This command was planned with
    # the delivered topology, so it must end if that is another. A virtual machine has then booted in the wrong networks.
    def recover_topology(there)
      text = settings.topology_lost? ? yield.b : ""
      return if text.empty?

      settings.keep_topology(text)
      return if text == plan.texts(machine)["topology.yaml"]

      raise Error, "The stored topology was lost, and has been restored from #{there.name}.\n" \
                   "next:  vagrant #{Docker.provides?(there) ? "up" : "reload"}"
    end
  end

  class Provisioner < Vagrant.plugin("2", :provisioner)
    SCRIPTS = File.join(__dir__, "machine")
    ROOT = File.expand_path("../..", __dir__)
    ARCHIVE = File.join(ROOT, "deploy", "provision", "archive.bash")

    # This folder is in the machine's memory, so the password of a proxy never reaches its disk.
    NETWORK = "/dev/shm/rehome-network"

    # The providers' words for a machine that will not answer until the user starts it.
    OFF = %i[not_created preparing poweroff aborted saved shutoff paused stopped].freeze

    # The releases of Debian whose compiler cannot build rehome (deploy/tools.txt).
    TOO_OLD = { "buster" => 10, "bullseye" => 11, "bookworm" => 12 }.freeze

    class << self
      attr_accessor :build_failed
    end

    # Vagrant calls this before it boots the machine.
    def configure(_root_config)
      Crew.join(config.machine.name)
    end

    # Vagrant counts a step as done once it has begun, so `start` repeats an installation that failed.
    def provision
      prepare unless Crew.booted?(config.machine.name)
      install if config.step == "install" || !installed?
      start if config.step == "start"
    end

    # vagrant-libvirt removes a network with the machine that created it, unless it is still in use. So pass that duty on to a
    # remaining machine.
    def cleanup
      mine = @machine.data_dir.join("created_networks")
      machines = @machine.data_dir.parent.parent
      heir = Dir.glob("*/*/id", base: machines).find { |id| id[%r{[^/]+}] != @machine.name.to_s }
      return unless heir && mine.file?
      machines.join(heir).dirname.join("created_networks").open("a") { |file| file.write(mine.read) }
      mine.delete
    end

    private

    def memory(*names)
      File.join(@machine.env.local_data_path.to_s, "rehome", *names)
    end

    # Whether an installation has finished on the machine, and gave it the key that the other machines get.
    def installed?
      hear("test -e .rehome || sha256sum .ssh/rehome 2>/dev/null || true").include?(Digest::SHA256.hexdigest(keys["key"]))
    end

    def prepare
      await_earlier_command(@machine)
      config.recover_topology(@machine) { hear("cat /srv/rehome/topology.yaml 2>/dev/null || true") }
      FirstBoot.new(@machine, config.plan.addresses(config.machine)) { |command| hear(command) }.finish
      Crew.booted(config.machine.name)
    end

    # What an interrupted command has begun goes on: a boot, or a script. Each script holds a lock on the user's home folder.
    def await_earlier_command(there)
      ready = there.communicate.ready? || there.communicate.wait_for_ready(there.config.vm.boot_timeout)
      raise Vagrant::Errors::VMBootTimeout unless ready

      run("flock -n ~ true || { echo 'Waiting for the end of a step that an earlier command has begun.' && flock ~ true; }", there)
    end

    def release_and_architecture
      hear(". /etc/os-release && echo $VERSION_CODENAME $(dpkg --print-architecture)").split
    end

    # Why nothing can be installed on a machine of that release, or nil.
    def refusal(release)
      return unless TOO_OLD.key?(release)

      setting = Docker.provides?(@machine) ? "REHOME_BASE_IMAGE" : "REHOME_BOX"
      "#{@machine.name} runs Debian #{TOO_OLD[release]}, whose compiler is too old for this version of rehome. It needs Debian 13.\n" \
        "next:  copy out what you need; then vagrant destroy -f, and vagrant up without #{setting}"
    end

    # The folder .rehome marks an installation that has begun. A machine that is refused must not get it: the next `vagrant up`
    # still starts what is installed there.
    def install
      release, architecture = release_and_architecture
      raise Error, refusal(release) if refusal(release)

      hear("mkdir -p .rehome")
      files = config.plan.texts(config.machine)
      files["provider"] = "#{@machine.provider_name}\n"
      files["sources"] = "#{sources_digest}\n"
      files.merge!(keys, scripts, packages(release, architecture))
      deliver(files, ".rehome")
      run_with_network(".rehome/provision")

      # Vagrant takes a broken connection for a success. The script removes its folder when it has finished.
      hear("test ! -e .rehome")
    end

    def start
      absent = []
      if config.machine == config.plan.desk
        config.plan.machines.each { |other| Crew.wait_while(@machine, "Waiting for #{other.name}.") { Crew.at_work?(other.name) } }
        hear("printf '%s\\n' #{desk_settings.shelljoin} >/srv/rehome/settings")
        absent = config.plan.machines.map(&:name).select { |name| absent?(name) }
      end

      run(["/srv/rehome/start", *absent].shelljoin)
      compare_sources
    end

    # The provider is asked directly: Machine#state locks Vagrant's index, and fails if another thread has that lock.
    def absent?(name)
      !Crew.booted?(name) && OFF.include?(@machine.env.machine(name.to_sym, @machine.provider_name).provider.state.id)
    end

    # The machine keeps the digest, so that it is still true after a snapshot was restored.
    def compare_sources
      return if hear("cat /srv/rehome/sources 2>/dev/null || true").strip == sources_digest

      advice = refusal(release_and_architecture.first) || "To install them:  vagrant provision"
      @machine.ui.warn("The sources differ from what is installed on #{@machine.name}. #{advice}")
    end

    # Shell assignments for machine/rehome. They are written at each start, because the user may have set another profile.
    def desk_settings
      values = { "profile" => config.settings["REHOME_PROFILE"] }
      Ports.published(@machine).each { |id, address| values["#{id}_published"] = address }
      values.map { |name, value| "#{name}=#{value.to_s.shellescape}" }
    end

    def scripts
      paths = [*Dir.children(SCRIPTS).map { |name| File.join(SCRIPTS, name) }, ARCHIVE]
      paths.to_h { |path| [File.basename(path), File.binread(path)] }
    end

    # One ssh key pair for the cluster, with which the machines log in to each other, and the host to them. The files that
    # deploy/vagrant/ssh-config and power read are written each time, because the clone may have moved.
    def keys
      locked("keys") do
        create_keys unless File.size?(memory("key")) && File.size?(memory("key.pub"))
        File.chmod(0o600, memory("key"))
        File.write(memory("ssh"), config.plan.ssh(%("#{memory("key")}")))
        File.write(memory("names"), config.plan.texts(config.machine)["machines"])

        %w[key key.pub].to_h { |name| [name, File.binread(memory(name))] }
      end
    end

    # The secret key is written last, so that an interruption leaves no two keys that do not match.
    def create_keys
      _, secret, open = Vagrant::Util::Keypair.create
      FileUtils.rm_f(memory("key"))
      File.binwrite(memory("key.pub"), "#{open.strip}\n")
      File.binwrite(memory("key"), secret, perm: 0o600)
    end

    # The packages for this release and architecture. They are built first if they are missing, damaged or out of date.
    def packages(release, architecture)
      locked("packages", "Waiting for the packages, which #{config.plan.machines.first.name} builds if necessary.") do
        built = Packages.choose(release, architecture, sources_digest) || build_once(release, architecture)
        say("Installing your own packages, #{built}. An edit gets into them with deploy/package.") if Packages.own?(built)
        Packages.files(built).to_h { |path| [File.basename(path), File.binread(path)] }
      end
    end

    def sources
      @sources ||= Kit.sources(ROOT)
    end

    def sources_digest
      Kit.digest(sources)
    end

    # If the build fails, the other machines do not repeat it.
    def build_once(release, architecture)
      raise Error, "#{@machine.name} has no packages, because their build has failed.\nnext:  vagrant up" if Provisioner.build_failed

      Provisioner.build_failed = true
      build(builder, release)
      built = Packages.choose(release, architecture, sources_digest)
      raise Error, "The packages did not arrive whole in #{Packages::FOLDER}.\nnext:  vagrant up" unless built

      Provisioner.build_failed = false
      built
    end

    # The first machine builds, because it has the memory for it. If that machine is off, this one does.
    def builder
      name = config.plan.machines.first.name
      return @machine if name == config.machine.name

      Crew.wait_while(@machine, "Waiting for #{name}.") { Crew.at_work?(name) && !Crew.booted?(name) }
      raise Error, "#{name} cannot build the packages, because its boot has failed.\nnext:  vagrant up" if Crew.failed_to_boot?(name)

      first = @machine.env.machine(name.to_sym, @machine.provider_name, true)
      return @machine if !first.id || absent?(name)

      await_earlier_command(first) unless Crew.booted?(name)
      first
    end

    # The .changes file marks the packages as built, so it is fetched last.
    def build(there, release)
      say("There are no packages of these sources for Debian #{release}: #{there.name} builds them. That takes some minutes.")
      deliver(sources, ".rehome-sources", there)

      # A container sees all cores of the host, however little memory it has.
      limit = Plan.compilers(config.settings.memory(config.machine)) if config.settings["REHOME_MEMORY"]
      run_with_network(".rehome-sources/deploy/vagrant/machine/build #{sources_digest} #{limit}".strip, there)

      FileUtils.mkdir_p(Packages::FOLDER)
      names = hear("ls .rehome-sources/build/packages", there).split
      (names.grep(/\Arehome(-node)?_.*\.deb\z/) + names.grep(/\Arehome_.*\.changes\z/)).each do |name|
        there.communicate.download(".rehome-sources/build/packages/#{name}", File.join(Packages::FOLDER, name))
      end
      hear("rm -rf .rehome-sources", there)
    end

    # A provider may create machines in parallel. `waiting` is said if another has the lock.
    def locked(what, waiting = nil)
      FileUtils.mkdir_p(memory)
      File.open(memory("#{what}.lock"), File::RDWR | File::CREAT) do |file|
        say(waiting) if waiting && !file.flock(File::LOCK_EX | File::LOCK_NB)
        file.flock(File::LOCK_EX)
        yield
      end
    end

    # Unpack the files into a new folder on the machine, which only its owner can read. They get the machine's time, because
    # its clock is behind after the host has slept, and ninja cannot build files of the future.
    def deliver(files, folder, there = @machine)
      Tempfile.create("rehome") do |archive|
        archive.binmode
        Kit.write(archive, files)
        archive.close
        hear("rm -rf #{folder} && umask 077 && mkdir #{folder}", there)
        there.communicate.upload(archive.path, "#{folder}/kit.tar")
        hear("cd #{folder} && tar -xmf kit.tar && rm kit.tar", there)
      end
    end

    def hear(command, there = @machine)
      said = +""
      there.communicate.execute(command) { |type, text| said << text if type == :stdout }
      said
    end

    def run(command, there = @machine)
      rest = +""
      there.communicate.execute(command) do |_type, text|
        rest << text
        while (line = rest.slice!(/\A.*\n/))
          say(line.chomp, there)
        end
      end
      say(rest, there) unless rest.empty?
    end

    # With the host's proxy and mirror in the command's environment. They go in a file, because Vagrant logs each command, and
    # prints one that fails.
    def run_with_network(command, there = @machine)
      network = Network.new(config.settings["REHOME_MIRROR"])
      return run(command, there) if network.variables.empty?

      Tunnel.open(there, network.on_loopback) do |ports|
        deliver({ "variables" => network.exports(ports) }, NETWORK, there)
        run(". #{NETWORK}/variables && rm -r #{NETWORK} && #{command}", there)
      end
    end

    def say(line, there = @machine)
      there.ui.detail(line)
    end
  end

  # Hooks apply to all machines of a command, and `vagrant destroy ID` may name one of another project. This skips a step for those.
  class OwnMachines
    def self.has?(machine) = machine.config.vm.provisioners.any? { |provisioner| provisioner.type == :rehome }

    def initialize(app, env, step)
      @app = app
      @step = step.new(app, env)
    end

    def call(env)
      OwnMachines.has?(env[:machine]) ? @step.call(env) : @app.call(env)
    end
  end

  class Plugin < Vagrant.plugin("2")
    name "rehome"
    config(:rehome, :provisioner) { Config }
    provisioner(:rehome) { Provisioner }

    def self.step(action, step) = action_hook(:rehome, action) { |hook| hook.prepend(OwnMachines, step) }

    %i[machine_action_up machine_action_halt machine_action_reload machine_action_resume].each { |action| step(action, Remedies) }
    %i[machine_action_up machine_action_halt machine_action_reload].each { |action| step(action, LibvirtMachine::RefuseInaccessible) }
    %i[machine_action_halt machine_action_reload].each { |action| step(action, LibvirtMachine::BeforeHalt) }
    %i[machine_action_up machine_action_reload].each { |action| step(action, Docker::BeforeStart) }
    step(:machine_action_up, Docker::BeforeUp)
    step(:machine_action_up, ArmMemory)
    Clones::ACTIONS.each { |action| step(action, Clones) }
    step(:machine_action_up, Providers::BeforeUp)
    %i[machine_action_up machine_action_resume].each { |action| step(action, Ports::BeforeResume) }
    step(:machine_action_destroy, Docker::AfterDestroy)
    step(:machine_action_destroy, Settings::AfterDestroy)
    step(:machine_action_ssh_run, Reports::AfterCommand)
    step(:machine_action_destroy, Reports::BeforeDestroy)
  end
end

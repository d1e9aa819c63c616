# pretend: a minimal stand-in for Vagrant, which runs the Vagrantfile against existing machines.
#
#   pretend.rb SSH-CONFIG COMMAND [NAME]...
#
#   up, provision, destroy   run the provisioners of these machines, or of all; only `up` does it in parallel
#   plan                     print what it would create
#
# A machine counts as off while the file machines/NAME/pretend/off exists. What Vagrant's guest code would do is only printed.
#
# The Vagrantfile must also work on Windows, so any attempt by it to run an external program fails.

require "fileutils"
require "json"
require "open3"
require "openssl"
require "pathname"

module Pretend
  FOLDER = Pathname.new(ENV.fetch("VAGRANT_DOTFILE_PATH"))
  SSH = ["ssh", "-F", ARGV[0], "-o", "LogLevel=ERROR"].freeze
  PROVISIONERS = {}
  CONFIGS = {}
  Error = Class.new(StandardError)

  # Accepts every setting of the Vagrantfile, and records the machines, networks and provisioners.
  class Machine
    attr_reader :name, :networks, :provisions, :machines, :values

    def initialize(name = nil)
      @name, @networks, @provisions, @machines, @values = name, [], [], [], {}
    end

    def vm = self
    def ssh = self
    def network(_kind, ip: nil, **) = @networks << ip

    # The machines are virtual ones, so they get the networks of libvirt.
    def provider(name)
      override = Machine.new
      yield Machine.new(name), override
      @networks.concat(override.networks) if name == "libvirt"
    end

    def define(name, **)
      @machines << Machine.new(name)
      yield @machines.last
    end

    def provision(name, type:, run:)
      config = CONFIGS.fetch(type.to_sym).new
      yield config
      @provisions << [name, type.to_sym, run, config]
    end

    def method_missing(name, *words) = name.end_with?("=") ? @values[name.to_s.chop.to_sym] = words[0] : @values[name]
    def respond_to_missing?(*) = true
  end

  # Runs commands on a machine through the system's ssh.
  class Communicator
    def initialize(name) = @name = name

    def execute(command)
      Pretend.allowed do
        Open3.popen2e(*SSH, @name, command) do |stdin, out, waiter|
          stdin.close
          begin
            loop { yield :stdout, out.readpartial(4096) }
          rescue EOFError
            raise Error, "#{@name}: #{command} failed", cause: nil unless waiter.value.success?
          end
        end
      end
    end

    def ready? = true

    def upload(from, to)
      _, status = Pretend.allowed { Open3.capture2e(*SSH, @name, "cat >#{to}", stdin_data: File.binread(from), binmode: true) }
      raise Error, "#{@name}: the upload failed" unless status.success?
    end

    def download(from, to)
      bytes, status = Pretend.allowed { Open3.capture2(*SSH, @name, "cat #{from}", binmode: true) }
      File.binwrite(to, bytes)
      raise Error, "#{@name}: the download failed" unless status.success?
    end
  end

  There = Struct.new(:name, :communicate) do
    def env = self
    def machine(name, *) = There.new(name, Communicator.new(name.to_s))
    def id = FOLDER.join("machines", name.to_s, "pretend", "id").exist?
    def provider_name = :pretend
    def provider = self
    def state = Struct.new(:id).new(id && !data_dir.join("off").exist? ? :running : :poweroff)
    def local_data_path = FOLDER
    def data_dir = FOLDER.join("machines", name.to_s, "pretend")
    def config = Vagrant::ROOT.machines.find { |machine| machine.name == name.to_s }
    def guest = self
    def capability(what, value) = detail("#{what} #{JSON.generate(value)}")
    def ui = self
    def detail(line) = puts("    #{name}: #{line}")
    alias_method :warn, :detail
  end

  module_function

  def allowed
    Thread.current[:allowed] = true
    yield
  ensure
    Thread.current[:allowed] = false
  end

  def run(machine, command)
    there = There.new(machine.name, Communicator.new(machine.name))
    return if command == "provision" && there.state.id != :running

    first = FOLDER.join("machines", machine.name, "pretend", "id")
    fresh = !first.exist?
    FileUtils.mkdir_p(first.dirname)
    first.write("there")
    machine.provisions.each do |_, type, run, config|
      provisioner = PROVISIONERS.fetch(type).new(there, config)
      provisioner.configure(nil)
      if command == "destroy"
        provisioner.cleanup
      elsif fresh || run == "always" || command == "provision"
        provisioner.provision
      end
    end
    return unless command == "destroy"

    Rehome::Settings::AfterDestroy.new(->(_) { destroy(machine, first.dirname) }).call({ machine: there })
  end

  # Imitates libvirt's provider, which also removes the networks listed in created_networks.
  def destroy(machine, folder)
    networks = folder.join("created_networks")
    puts "    #{machine.name}: destroyed, and networks #{networks.read.split.join(" ")}" if networks.file?
    FileUtils.rm_rf(folder.dirname)
  end
end

# Forbid external programs, which a Windows host may lack.
module Kernel
  %i[system spawn exec fork `].each do |name|
    real = instance_method(name)
    define_method(name) do |*words, **options, &block|
      raise Pretend::Error, "the Vagrantfile calls a program: #{words.inspect}" unless Thread.current[:allowed]
      real.bind_call(self, *words, **options, &block)
    end
  end
end

module Vagrant
  ROOT = Pretend::Machine.new
  Machine = Class.new

  module Errors
    VagrantError = Class.new(StandardError)
  end

  module Util
    module Keypair
      def self.create
        Pretend.allowed do
          key = OpenSSL::PKey::RSA.new(2048)
          [nil, key.to_pem, Open3.capture2("ssh-keygen", "-y", "-f", "/dev/stdin", stdin_data: key.to_pem)[0]]
        end
      end
    end
  end

  class Plugin
    def self.name(*) = super()
    def self.config(name, _scope) = Pretend::CONFIGS[name] = yield
    def self.provisioner(name) = Pretend::PROVISIONERS[name] = yield
    def self.action_hook(*) = nil
  end

  class Provisioner
    attr_reader :machine, :config

    def initialize(machine, config)
      @machine, @config = machine, config
    end
  end

  def self.plugin(_version, kind = nil) = { nil => Plugin, config: Class.new, provisioner: Provisioner }.fetch(kind)
  def self.has_plugin?(_name) = false
  def self.configure(_version) = yield(ROOT)
end

$stdout.sync = true
command = ARGV[1]
load ENV.fetch("VAGRANTFILE", "Vagrantfile")
machines = Vagrant::ROOT.machines.select { |machine| ARGV.size == 2 || ARGV.drop(2).include?(machine.name) }
case command
when "plan"
  machines.each { |machine| puts [machine.name, *machine.networks].join(" ") }
when "provision"
  begin
    machines.each { |machine| Pretend.run(machine, command) }
  rescue Vagrant::Errors::VagrantError => e
    abort e.error_message
  end
when "destroy"
  machines.reverse_each { |machine| Pretend.run(machine, command) }
else
  Thread.report_on_exception = false
  failed = machines.map { |machine| Thread.new { Pretend.run(machine, command) } }.filter_map do |thread|
    thread.join && nil
  rescue StandardError => e
    e.is_a?(Vagrant::Errors::VagrantError) ? "#{e.error_message}\n" : e.full_message(highlight: false, order: :top).lines.first(4).join
  end
  abort failed.join unless failed.empty?
end

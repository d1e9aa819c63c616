# settings: stores the environment variables of `vagrant up`, so that they apply to every later command while a machine exists.

require "fileutils"
require "yaml"
require_relative "plan"
require_relative "topology_text"

module Rehome
  class Settings
    NAMES = %w[REHOME_MACHINES REHOME_MEMORY REHOME_PROFILE REHOME_BOX REHOME_BOX_URL REHOME_BASE_IMAGE REHOME_MIRROR].freeze

    # The names of the machines that exist, whether or not they have ever booted.
    attr_reader :made

    def initialize(vagrant_folder, delivered_topology)
      @folder = File.join(vagrant_folder, "rehome")
      @delivered = delivered_topology
      @made = Dir.glob("machines/*/*/id", base: vagrant_folder).map { |id| id.split("/")[1] }
      @kept = stored?("settings") ? YAML.safe_load(File.read(file("settings"))) : {}
      @kept_topology = file("topology.yaml") if stored?("topology.yaml")
    end

    def [](name)
      value = ENV[name] || @kept[name]
      value unless value.to_s.empty?
    end

    # The MiB of a virtual machine of the plan.
    def memory(machine)
      (self["REHOME_MEMORY"] || machine.memory).to_i
    end

    # Existing machines use a stored copy, because the original file may change or be removed.
    def topology
      ENV["REHOME_TOPOLOGY"] || @kept_topology || @delivered
    end

    def plan
      Plan.new(topology, apart: self["REHOME_MACHINES"] == "all")
    end

    # The plan that the existing machines were made with, or nil if that is not known.
    def kept_plan
      Plan.new(@kept_topology, apart: @kept["REHOME_MACHINES"] == "all") if @kept_topology && @kept.any?
    end

    # Whether `topology` is only a guess, because the stored copy is gone. The provisioner then fetches that of a machine.
    def topology_lost?
      made.any? && !@kept_topology && !ENV["REHOME_TOPOLOGY"]
    end

    def keep
      keep_topology(TopologyText.of(topology)) unless topology_lost?
      store("settings", YAML.dump(NAMES.to_h { |name| [name, self[name]] }))
    end

    def keep_topology(text)
      store("topology.yaml", text)
    end

    # Removes all that we store about the machines when the last of them is gone.
    AfterDestroy = Struct.new(:app, :_env) do
      def call(env)
        app.call(env)

        dot = env[:machine].env.local_data_path
        FileUtils.rm_rf(File.join(dot, "rehome")) if Dir.glob("machines/*/*/id", base: dot).empty?
      end
    end

    private

    def file(name)
      File.join(@folder, name)
    end

    # A file that is damaged counts as missing, so that `vagrant destroy` still works.
    def stored?(name)
      document = made.any? && File.exist?(file(name)) && YAML.parse_file(file(name))
      document && document.root.is_a?(Psych::Nodes::Mapping)
    rescue Psych::SyntaxError
      false
    end

    # Each `vagrant up` writes these files again, and neither Ctrl-C nor a crash of the host may empty them.
    def store(name, text)
      FileUtils.mkdir_p(@folder)
      draft = file("#{name}.#{Process.pid}.#{Thread.current.object_id}")
      File.open(draft, "wb") do |out|
        out.write(text)
        out.fsync
      end
      File.rename(draft, file(name))
    end
  end
end

# settings: stores the environment variables of `vagrant up`, so that they apply to every later command while a machine exists.

require "fileutils"
require "yaml"
require_relative "topology_text"

module Rehome
  class Settings
    NAMES = %w[REHOME_MACHINES REHOME_MEMORY REHOME_PROFILE REHOME_BOX REHOME_BOX_URL REHOME_BASE_IMAGE REHOME_MIRROR].freeze

    def initialize(vagrant_folder, delivered_topology)
      @folder = File.join(vagrant_folder, "rehome")
      @delivered = delivered_topology
      there = Dir.glob("machines/*/*/id", base: vagrant_folder).any?
      @kept = there && File.exist?(file("settings")) ? YAML.safe_load(File.read(file("settings"))) : {}
      @kept_topology = file("topology.yaml") if there && File.exist?(file("topology.yaml"))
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

    def keep
      text = TopologyText.of(topology)
      FileUtils.mkdir_p(@folder)
      File.binwrite(file("topology.yaml"), text)
      File.write(file("settings"), YAML.dump(NAMES.to_h { |name| [name, self[name]] }))
    end

    private

    def file(name)
      File.join(@folder, name)
    end
  end
end

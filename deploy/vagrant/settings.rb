# settings: stores the environment variables of `vagrant up`, so that they apply to every later command while a machine exists.

require "fileutils"
require "json"
require "yaml"
require_relative "topology_text"

module Rehome
  class Settings
    NAMES = %w[REHOME_MACHINES REHOME_MEMORY REHOME_PROFILE REHOME_BOX REHOME_BOX_URL REHOME_BASE_IMAGE REHOME_MIRROR].freeze

    def initialize(vagrant_folder, delivered_topology)
      @vagrant_folder = vagrant_folder
      @folder = File.join(vagrant_folder, "rehome")
      @delivered = delivered_topology
      there = Dir.glob("machines/*/*/id", base: vagrant_folder).any?
      @kept = there ? read : {}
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

    # The box that Vagrant recorded for the machines that exist, or nil. It may be the default of an earlier release.
    def box_of_machines(provider_name)
      ids = Dir.glob("machines/*/#{provider_name}/id", base: @vagrant_folder).sort
      records = ids.map { |id| File.join(@vagrant_folder, File.dirname(id), "box_meta") }
      record = records.find { |path| File.size?(path) }

      JSON.parse(File.read(record))["name"] if record
    end

    def keep
      text = TopologyText.of(topology)
      FileUtils.mkdir_p(@folder)
      File.binwrite(file("topology.yaml"), text)
      File.write(file("settings"), YAML.dump(NAMES.to_h { |name| [name, self[name]] }))
    end

    private

    # The first release stored no settings, and always made a machine for each process.
    def read
      File.exist?(file("settings")) ? YAML.safe_load(File.read(file("settings"))) : { "REHOME_MACHINES" => "all" }
    end

    def file(name)
      File.join(@folder, name)
    end
  end
end

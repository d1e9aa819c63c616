# docker_networks: the three networks of the containers. Vagrant's own code for networks cannot read what podman answers.
#
# Nothing is stored about them. An engine gives an address range to only one network, so each command finds them by their addresses:
# they may be left from a folder of another name, or gone after `docker system prune`.

require "digest"
require "ipaddr"
require "json"
require_relative "error"
require_relative "remedies"

module Rehome
  class DockerNetworks
    OURS = /\Arehome-\h{8}-/

    # Vagrant handles the machines in parallel threads.
    LOCK = Mutex.new

    # `addresses` are those of the machine, one in each network.
    def initialize(machine, addresses)
      @machine = machine
      @addresses = addresses
    end

    # Finds or creates the networks, and returns their names. It fails if others use their addresses. A network that is gone gets
    # its name of `former` again.
    def provide(former = [])
      LOCK.synchronize do
        known = subnets
        blocks.map { |block| find(known, block) || create(block, former.find { |name| name.end_with?("-#{block}") }) }
      end
    end

    # Gives the container the addresses that it lacks.
    def connect
      connected = attached
      provide.zip(@addresses).each do |network, address|
        docker("network", "connect", "--ip", address, network, @machine.id) unless connected.include?(network)
      end
    end

    # For a stopped container. Docker refuses to start one whose network was removed, even if a new one has the same name.
    # The networks come first, because podman disconnects only from those that exist.
    def reconnect
      former = attached.grep(OURS)
      provide(former)
      former.each { |network| docker("network", "disconnect", network, @machine.id) }
      connect
    end

    # Removes the networks of this clone that no container uses.
    def remove
      LOCK.synchronize do
        subnets.each do |name, ranges|
          mine = name.start_with?(prefix) || (name.match?(OURS) && blocks.any? { |block| ranges.include?("#{block}.0/24") })
          docker("network", "rm", name) if mine && users(name).empty?
        end
      end
    end

    private

    def docker(*words) = @machine.provider.driver.execute("docker", *words)

    def blocks = @addresses.map { |address| address.sub(/\.\d+\z/, "") }

    # With a digest of Vagrant's folder, because a stopped container of another clone may still name a network that is gone.
    def prefix = "rehome-#{Digest::SHA256.hexdigest(@machine.env.local_data_path.to_s)[0, 8]}-"

    # Vagrant's driver would answer from its cache.
    def attached = JSON.parse(docker("inspect", @machine.id)).first.dig("NetworkSettings", "Networks").to_h.keys

    # The ids of the containers in a network, including stopped ones.
    def users(network) = docker("ps", "-a", "-q", "--no-trunc", "--filter", "network=#{network}").split

    def own_containers
      machines = @machine.data_dir.parent.parent
      Dir.glob("*/docker/id", base: machines).map { |id| machines.join(id).read.strip }
    end

    # The address ranges of all networks of the engine, by name. Docker and podman use different keys.
    def subnets
      names = @machine.provider.driver.list_network_names
      return {} if names.empty?

      JSON.parse(docker("network", "inspect", *names)).to_h do |network|
        ranges = network.dig("IPAM", "Config") || network["subnets"] || []
        [network["Name"] || network["name"], ranges.filter_map { |range| range["Subnet"] || range["subnet"] }]
      end
    end

    def find(known, block)
      wanted = IPAddr.new("#{block}.0/24")
      overlaps = ->(range) { wanted.include?(IPAddr.new(range)) || IPAddr.new(range).include?(wanted) }
      name, ranges = known.find { |_, theirs| theirs.any?(&overlaps) }
      return if name.nil?

      unless name.match?(OURS) && ranges.include?("#{block}.0/24")
        refuse("Docker's network #{name} has the addresses #{block}.0/24.", "docker network rm #{name}, if you do not need it")
      end

      others = users(name)
      return name if others.empty? || (others & own_containers).any?

      refuse("Containers of another clone, or of a deleted one, use the network #{block}.0/24.",
             "vagrant destroy -f in that clone, or docker rm -f #{others.map { |id| id[0, 12] }.join(" ")}")
    end

    # An internal network leaves the default route, and with it the published ports, on the engine's own network.
    def create(block, former_name)
      name = former_name || "#{prefix}#{block}"
      docker("network", "create", "--internal", "--subnet", "#{block}.0/24", "--gateway", "#{block}.1", name)
      name
    rescue VagrantPlugins::DockerProvider::Errors::ExecuteError => e
      refuse("The network #{block}.0/24 could not be made:\n#{Docker.reason(e)}", "stop what uses these addresses, such as a VPN")
    end

    def refuse(what, remedy)
      raise Error, "#{what}\n#{Remedies::OTHER_NETWORKS}\nnext:  #{remedy}; then vagrant up --provider docker"
    end
  end
end

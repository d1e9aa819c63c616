# network: the host's proxy and the mirror that the user named, for the download of the box, the image and apt in the machines.
# Plain Ruby, independent of Vagrant. A proxy may have a password, so it is read at each command and never stored.

require "shellwords"

module Rehome
  class Network
    PROXIES = %w[http_proxy https_proxy].freeze

    # The same loopback as in deploy/provision/archive.bash.
    LOOPBACK = %r{\A(?<before>(?<scheme>\w+)://(?:[^/]*@)?)(?<host>localhost|127\.[\d.]+|\[::1\])(?::(?<port>\d+))?(?<after>/.*)?\z}

    # The variables that are set, by their names.
    attr_reader :variables

    # The script that reads the mirror would refuse it too, but only after the machines are made.
    def self.check_mirror(address)
      return if address.nil? || address.match?(%r{\Ahttps?://[^@\s]+\z})

      raise ArgumentError, "REHOME_MIRROR must be an http or https address without a login, which an image would keep. " \
                           "Set it like http://HOST/debian, or unset it."
    end

    def initialize(mirror = nil, environment = ENV)
      set = ->(name) { environment.values_at(name, name.upcase).find { |value| !value.to_s.empty? } }
      proxies = PROXIES.to_h { |name| [name, set.call(name)] }.compact.transform_values { |address| well_formed(address) }

      # A list of exceptions alone changes nothing.
      proxies["no_proxy"] = set.call("no_proxy") unless proxies.empty?
      @variables = proxies.merge("REHOME_MIRROR" => mirror).compact
    end

    # The hosts and ports on this host's loopback, which a machine cannot reach under that address.
    def on_loopback
      addresses.values.filter_map { |address| endpoint(LOOPBACK.match(address)) }.uniq
    end

    # The variables as commands of a shell. `ports` has the machine's own port for each of `on_loopback`.
    def exports(ports)
      moved = addresses.transform_values do |address|
        found = LOOPBACK.match(address)
        found ? "#{found[:before]}127.0.0.1:#{ports.fetch(endpoint(found))}#{found[:after]}" : address
      end

      variables.merge(moved).map { |name, value| "export #{name}=#{value.shellescape}\n" }.join
    end

    private

    def addresses
      variables.slice(*PROXIES, "REHOME_MIRROR")
    end

    def endpoint(found)
      [found[:host].delete("[]"), (found[:port] || (found[:scheme] == "https" ? 443 : 80)).to_i] if found
    end

    # With a scheme and an encoded login. curl refuses a password with a slash or a blank, and prints it.
    def well_formed(address)
      scheme, rest = address.b.match(%r{\A(?:(\w+)://)?(.*)\z}m).captures
      login, at, place = rest.rpartition("@")
      login = login.split(":", 2).map { |part| part.gsub(/%(?!\h\h)|[^\w.~%-]/) { |byte| format("%%%02X", byte.ord) } }.join(":")

      "#{(scheme || "http").downcase}://#{login}#{at}#{place}".force_encoding("UTF-8")
    end
  end
end

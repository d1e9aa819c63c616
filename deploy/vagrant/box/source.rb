# source: where the disk image and its checksum come from.
#
# The location is Debian's folder of the latest images, or REHOME_BOX_URL: an address or a path, of a folder or of an image
# (NAME.qcow2). The checksum always comes from the file SHA512SUMS in the folder of the image.

require "fileutils"
require "uri"
require "vagrant/util/downloader"
require_relative "../network"
require_relative "error"

module Rehome
  module Box
    class Source
      DEBIAN = "https://cloud.debian.org/images/cloud/trixie/latest/".freeze
      ARCHITECTURES = %w[amd64 arm64].freeze
      SUMS = "SHA512SUMS".freeze

      OTHER_SOURCE = "set REHOME_BOX_URL to a folder or mirror with Debian 13's generic qcow2 image and its #{SUMS}, " \
                     "then vagrant up".freeze

      # Without these options, curl waits for ever for a server that has stopped sending.
      GIVE_UP = %w[--connect-timeout 30 --speed-limit 1 --speed-time 60].freeze

      attr_reader :architecture

      def self.without_password(location)
        location.sub(%r{\A(\w+://)[^/]*@}, '\1')
      end

      def initialize(location, architecture)
        unless ARCHITECTURES.include?(architecture)
          raise Error.new("rehome makes boxes for amd64 and arm64, and this host is #{architecture}.",
                          "set REHOME_BOX to a box of Debian 13 for this processor, then vagrant up")
        end

        @location = location || DEBIAN
        @architecture = architecture
        @remote = @location.match?(%r{\A(https?|ftp)://}i)

        place = @remote ? @location : local_path(@location)
        @folder, _, @image = place.end_with?(".qcow2") ? place.rpartition("/") : [place.chomp("/"), nil, nil]
      end

      def to_s
        self.class.without_password(@location)
      end

      def remote?
        @remote
      end

      def describe(name)
        self.class.without_password("#{@folder}/#{name}")
      end

      # The name of the image and its checksum, as the source lists them now. `scratch` is a file to download the list to.
      def listing(scratch)
        get(SUMS, scratch)
        sums = File.binread(scratch).scan(/^(\h{128}) [ *](.+?)\r?$/).to_h { |sum, name| [name.force_encoding("UTF-8"), sum.downcase] }

        name = @image || sums.keys.select { |listed| listed.b.match?(usual_name) }.max
        raise Error.new("#{describe(SUMS)} does not list #{@image || "debian-13-generic-#{architecture}.qcow2"}.", OTHER_SOURCE) unless sums[name]

        foreign = (ARCHITECTURES - [architecture]).find { |other| name.include?("-#{other}") }
        raise Error.new("#{name} is for #{foreign}, and this host is #{architecture}.", OTHER_SOURCE) if foreign

        [name, sums[name]]
      ensure
        FileUtils.rm_f(scratch)
      end

      # With `resume`, a download keeps what the destination already has. With `ui`, it shows its progress.
      def get(name, destination, resume: false, ui: nil)
        return copy(name, destination) unless @remote

        # curl ignores HTTP_PROXY, and refuses a password that is not encoded.
        ENV.update(Network.new.variables.slice(*Network::PROXIES))

        options = { continue: resume, ui: ui, box_extra_download_options: GIVE_UP }
        Vagrant::Util::Downloader.new("#{@folder}/#{name}", destination, options).download!
      rescue Vagrant::Errors::DownloaderInterrupted
        raise Interrupted
      rescue Vagrant::Errors::DownloaderError => e
        # Ctrl-C can end curl before Vagrant's own handler has run. The code is then the number of the signal, 2.
        # curl's own code 2 is about its initialisation or its options, and says so.
        raise Interrupted if e.extra_data[:code] == Signal.list["INT"] && !e.extra_data[:message].to_s.b.match?(/init|option/i)

        reason = e.extra_data[:message].to_s.dup.force_encoding("UTF-8").scrub.strip.lines.last
        reason = reason&.sub(/'.*@/, "'") # the login in a proxy's address that curl quotes
        raise Error.new("#{describe(name)} could not be downloaded (#{reason}).",
                        "vagrant up tries again. Behind a proxy, set https_proxy to http://HOST:PORT, or to " \
                        "http://USER:PASSWORD@HOST:PORT. If it keeps failing, #{OTHER_SOURCE}")
      end

      private

      # In the folder of one release, the name ends with its date and number.
      def usual_name
        /\Adebian-13-generic-#{architecture}(-\d+-\d+)?\.qcow2\z/
      end

      # A file address of Windows has a slash before the drive letter.
      def local_path(location)
        return File.expand_path(location) unless location.match?(%r{\Afile://}i)

        path = URI::DEFAULT_PARSER.unescape(location.sub(%r{\Afile://(localhost)?}i, ""))
        File.expand_path(path.sub(%r{\A/(?=[a-z]:)}i, ""))
      end

      def copy(name, destination)
        path = "#{@folder}/#{name}"
        raise Error.new("#{path} is missing or cannot be read.", OTHER_SOURCE) unless File.file?(path) && File.readable?(path)

        IO.copy_stream(path, destination)
      end
    end
  end
end

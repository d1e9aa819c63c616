# image: gets the disk image from its source and verifies it.
#
# The file of a download is named after its checksum. So a download is resumed only while the source lists the same image,
# although Debian replaces the images in `latest` under the same names.

require "digest"
require "fileutils"
require_relative "error"

module Rehome
  module Box
    class Image
      def initialize(source, folder, ui)
        @source = source
        @folder = folder
        @ui = ui
      end

      # Returns the path of the verified image.
      def fetch
        name, sum = listing
        resumed = File.exist?(path(sum))
        return path(sum) if get(name, sum)

        # A second attempt can succeed only if the earlier part was damaged, or if the source got a new image meanwhile.
        name, newer = listing
        if resumed || newer != sum
          @ui.warn("The image does not match its checksum. Getting it again from the beginning.")
          return path(newer) if get(name, newer)
        end

        raise Error.new("#{@source.describe(name)} does not have the checksum that #{Source::SUMS} lists for it.",
                        "vagrant up tries again. If it keeps failing, #{Source::OTHER_SOURCE}")
      end

      private

      def listing
        @source.listing(File.join(@folder, Source::SUMS))
      end

      def path(sum)
        File.join(@folder, "#{sum[0, 16]}.download")
      end

      # Returns whether the image is there and matches. A file that does not match is removed.
      def get(name, sum)
        file = path(sum)
        others = Dir.glob("*.download", base: @folder) - [File.basename(file)]
        others.each { |other| FileUtils.rm_f(File.join(@folder, other)) }

        unless matches?(file, sum)
          @ui.detail("#{@source.remote? ? "Downloading" : "Copying"} #{@source.describe(name)}")
          @source.get(name, file, resume: true, ui: @ui)

          unless matches?(file, sum)
            FileUtils.rm_f(file)
            return false
          end
        end

        @ui.detail("The image matches its SHA-512 checksum.")
        true
      end

      def matches?(file, sum)
        File.file?(file) && Digest::SHA512.file(file).hexdigest == sum
      end
    end
  end
end

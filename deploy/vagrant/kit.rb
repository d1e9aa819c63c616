# kit: packs the files for a machine into a tar archive, in pure Ruby: the host may have neither tar nor rsync.

require "digest"
require "rubygems/package"

module Rehome
  module Kit
    # The sources of the packages. Other files in the clone are the user's: they are not sent, and cause no new build.
    SOURCES = %w[CHANGELOG.md CMakeLists.txt CMakePresets.json LICENSE README.md SECURITY.md cluster deploy docs node proto].freeze

    # File managers and Python leave these in any folder.
    LITTER = %w[.DS_Store Thumbs.db desktop.ini __pycache__].freeze

    module_function

    # `files` maps names to contents.
    def write(io, files)
      Gem::Package::TarWriter.new(io) do |tar|
        files.each do |name, bytes|
          tar.add_file_simple(name.b, mode(bytes), bytes.bytesize) { |entry| entry.write(bytes) }
        end
      end
    end

    # The contents of all source files, by their path relative to `root`.
    def sources(root)
      # Without a locale Ruby labels a path as binary, and then cannot join it to a name with accents.
      root = root.dup.force_encoding("UTF-8") if [Encoding::BINARY, Encoding::US_ASCII].include?(root.encoding)

      names = SOURCES.flat_map { |top| [top, *Dir.glob("#{top}/**/*", File::FNM_DOTMATCH, base: root)] }
      names = names.select { |name| File.file?(File.join(root, name)) && (name.b.split("/") & LITTER).empty? }

      names.sort.to_h { |name| [name, File.binread(File.join(root, name))] }
    end

    def digest(files)
      Digest::SHA256.hexdigest(files.flat_map { |name, bytes| [name.b, bytes.bytesize.to_s, bytes] }.join("\0"))[0, 12]
    end

    # Windows has no executable bit, so a script is recognised by its "#!".
    def mode(bytes)
      bytes.start_with?("#!") ? 0o755 : 0o644
    end
  end
end

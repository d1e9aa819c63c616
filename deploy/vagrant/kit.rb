# kit: what a machine is sent, as one archive that Ruby writes itself: the host may have neither tar nor rsync.

require "digest"
require "rubygems/package"

module Rehome
  module Kit
    # What packages are made of. Whatever else lies in the clone is the user's: it is not sent, and causes no new build.
    SOURCES = %w[CHANGELOG.md CMakeLists.txt CMakePresets.json LICENSE README.md cluster deploy docs node proto].freeze

    # File managers and Python leave these in any folder.
    LITTER = %w[.DS_Store Thumbs.db desktop.ini __pycache__].freeze

    module_function

    # `files`: what is in it, by name.
    def write(io, files)
      Gem::Package::TarWriter.new(io) do |tar|
        files.each do |name, bytes|
          tar.add_file_simple(name.b, mode(bytes), bytes.bytesize) { |entry| entry.write(bytes) }
        end
      end
    end

    # All that packages are made of. The names are those in the tree, however long the way to it is.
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

    # Windows knows no file that can be run.
    def mode(bytes)
      bytes.start_with?("#!") ? 0o755 : 0o644
    end
  end
end

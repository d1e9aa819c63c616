# packages: chooses among the Debian packages in build/packages, which a machine or the user has built.

require "digest"

module Rehome
  module Packages
    FOLDER = File.expand_path("../../build/packages", __dir__)

    module_function

    # VERSION_ARCHITECTURE of the packages to install, or nil if they must be built. Packages that a machine built must have the
    # digest of the current sources. Those that the user built have no digest, and are used if they were built last.
    def choose(release, architecture, digest)
      builds = Dir.glob("rehome_*_#{architecture}.changes", base: FOLDER).map { |name| name[/\Arehome_(.*)\.changes\z/, 1] }
      builds = builds.select { |built| File.binread(list(built))[/^Distribution: (\w+)/, 1] == release }

      last = builds.max_by { |built| File.mtime(list(built)) }
      return last if last && own?(last) && whole?(last)

      builds.find { |built| built.include?("~tree#{digest}") && whole?(built) }
    end

    def own?(built) = !built.include?("~tree")

    # The paths of the packages that a machine installs.
    def files(built)
      %w[rehome-node rehome].map { |name| File.join(FOLDER, "#{name}_#{built}.deb") }
    end

    def list(built) = File.join(FOLDER, "rehome_#{built}.changes")

    # A package may have been removed, or cut short by a crash of the host.
    def whole?(built)
      sums = File.binread(list(built)).scan(/^ (\h{64}) \d+ (\S+)$/).to_h(&:reverse)
      files(built).all? { |path| File.file?(path) && [nil, Digest::SHA256.file(path).hexdigest].include?(sums[File.basename(path)]) }
    end
  end
end

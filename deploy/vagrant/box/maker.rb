# maker: makes the box and puts it among Vagrant's boxes, whole or not at all.
#
# It works in the folder rehome of Vagrant's home, which all clones share. Only a download outlasts a failure there.

require "fileutils"
require_relative "error"
require_relative "host"
require_relative "image"
require_relative "libvirt"
require_relative "source"
require_relative "virtualbox"

module Rehome
  module Box
    class Maker
      FORMATS = { libvirt: Libvirt, virtualbox: VirtualBox }.freeze

      # Debian's disk has 3 GiB, too little for compilers and recordings. A machine's disk takes only the space that it uses.
      DISK_BYTES = 16 * 2**30

      def initialize(vagrant, provider_name, ui, interrupted:)
        @boxes = vagrant.boxes
        @folder = File.join(vagrant.home_path, "rehome")
        @provider_name = provider_name
        @ui = ui
        @interrupted = interrupted
      end

      def make_unless_there(name, location)
        return mention_unused(name, location) if find(name)

        alone { make(name, Source.new(location, Host.architecture)) unless find(name) }
      rescue SystemCallError => e
        raise Error.new("#{e.message}.", "see that #{@folder} can be written and has 2 GB free, then vagrant up")
      end

      private

      def find(name)
        @boxes.find(name, @provider_name, nil)
      end

      def mention_unused(name, location)
        origin = find(name).directory.join("origin")
        return if !location || (origin.file? && origin.binread == Source.without_password(location).b)

        @ui.warn("REHOME_BOX_URL is not used, because the box exists. To make it again:  vagrant box remove #{name}")
      end

      # The system releases the lock of a process that is killed. A blocking flock would not notice Ctrl-C.
      def alone
        FileUtils.mkdir_p(@folder)

        File.open(File.join(@folder, "lock"), File::RDWR | File::CREAT) do |lock|
          free = -> { lock.flock(File::LOCK_EX | File::LOCK_NB) }
          @ui.info("Waiting for another `vagrant up` that is making a box.") unless free.call
          until free.call
            stop_if_interrupted
            sleep 0.2
          end

          yield
        end
      end

      def make(name, source)
        @ui.info("Making the box #{name} from Debian's disk image. Later machines reuse it.")
        image = Image.new(source, @folder, @ui).fetch
        stop_if_interrupted

        staged = File.join(@folder, "box")
        FileUtils.rm_rf(staged)
        fill(File.join(staged, @provider_name.to_s), image, source)
        publish(staged, name)

        FileUtils.rm_f(image)
        @ui.info("The box #{name} is ready.")
      ensure
        FileUtils.rm_rf(staged) if staged
      end

      def fill(box, image, source)
        FileUtils.mkdir_p(box)
        File.binwrite(File.join(box, "origin"), source.to_s)

        FORMATS.fetch(@provider_name).write(box, image, source.architecture, DISK_BYTES) { |percent| report(percent) }
        @ui.clear_line
        stop_if_interrupted
      rescue Qcow2::Unreadable => e
        FileUtils.rm_f(image)
        raise Error.new("the image from #{source} #{e.message}.", Source::OTHER_SOURCE)
      end

      def report(percent)
        stop_if_interrupted

        @ui.rewriting do |ui|
          ui.clear_line
          ui.detail("Converting the disk: #{percent}%", new_line: false)
        end
      end

      # `vagrant box add` moves a box file by file, and an interruption would leave half a box. A single rename is atomic.
      # libvirt keeps a copy of the disk under the version of the box, so each box that is made needs a new version.
      def publish(staged, name)
        Dir.glob("*/*", base: staged).each { |file| File.open(File.join(staged, file), "r+b", &:fsync) }

        # The boxes may be on another file system, where the move is a copy. Vagrant ignores a version that begins with a dot.
        hidden = File.join(@boxes.directory, name, ".new")
        FileUtils.rm_rf(hidden)
        FileUtils.mkdir_p(File.dirname(hidden))
        FileUtils.mv(staged, hidden)

        File.rename(hidden, File.join(@boxes.directory, name, "13.#{(Time.now.to_f * 1000).to_i}"))
      end

      def stop_if_interrupted
        raise Interrupted if @interrupted.call
      end
    end
  end
end

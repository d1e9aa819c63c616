# iso: a minimal ISO 9660 file system with a few files in its root folder. The host may have no mkisofs.
#
# The names are stored as plain upper-case ISO names, which Linux shows in lower case.

module Rehome
  module Box
    module Iso
      BLOCK = 2048

      # Block numbers. Blocks 0 to 15 are reserved, 16 is the volume descriptor, and 17 ends the descriptors.
      PATH_TABLE_LITTLE = 18
      PATH_TABLE_BIG = 19
      ROOT = 20

      # Years since 1900, month, day, hour, minute, second, zone.
      DATE = [100, 1, 1, 0, 0, 0, 0].pack("C*").freeze
      NO_DATE = "#{"0" * 16}\0".freeze

      module_function

      # `files` maps names to contents.
      def bytes(label, files)
        records = [record("\0", ROOT, BLOCK, folder: true), record("\1", ROOT, BLOCK, folder: true)]
        contents = "".b

        files.sort.each do |name, text|
          records << record("#{name.upcase}.;1", ROOT + 1 + contents.bytesize / BLOCK, text.bytesize)
          contents << whole_blocks(text)
        end

        volume = volume_descriptor(label, ROOT + 1 + contents.bytesize / BLOCK, records.first)
        last_descriptor = [255, "CD001", 1].pack("C a5 C")
        parts = ["\0" * 16 * BLOCK, volume, last_descriptor, path_table("V v"), path_table("N n"), records.join, contents]

        parts.map { |part| whole_blocks(part) }.join
      end

      def volume_descriptor(label, blocks, root_record)
        [
          [1, "CD001", 1, "", label].pack("C a5 C x A32 A32 x8"),
          both32(blocks), "\0" * 32,
          both16(1), both16(1), both16(BLOCK), # one volume, of which this is the first
          both32(path_table("V v").bytesize), [PATH_TABLE_LITTLE, PATH_TABLE_BIG].pack("V x4 N x4"),
          root_record,
          " " * (4 * 128 + 3 * 37), # the names of the publisher, the application and the like
          NO_DATE * 4, "\1"
        ].map(&:b).join
      end

      def path_table(byte_order)
        [1, 0, ROOT, 1].pack("C C #{byte_order} x2")
      end

      def record(name, block, size, folder: false)
        body = both32(block) + both32(size) + DATE + [folder ? 2 : 0].pack("C x2") + both16(1) + [name.bytesize, name].pack("C a*")
        body << "\0" if body.bytesize.odd?

        [body.bytesize + 2].pack("C x") + body
      end

      # The format stores most numbers in both byte orders.
      def both16(number)
        [number, number].pack("v n")
      end

      def both32(number)
        [number, number].pack("V N")
      end

      def whole_blocks(bytes)
        bytes.b + "\0" * (-bytes.bytesize % BLOCK)
      end
    end
  end
end

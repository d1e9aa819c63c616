# vmdk: writes a disk in the stream-optimized VMDK format, which VirtualBox imports from an OVF appliance.
#
# The file has a header, a text descriptor, the compressed grains (64 KiB of the disk each) with a table after every 512 of them,
# a directory of those tables, and a copy of the header that says where the directory is. A marker precedes each part after
# the descriptor, so that a reader needs no seek.

require "zlib"

module Rehome
  module Box
    class Vmdk
      SECTOR = 512
      GRAIN = 65_536
      GRAIN_SECTORS = GRAIN / SECTOR
      GRAINS_PER_TABLE = 512
      DESCRIPTOR_SECTORS = 20
      ZEROS = ("\0" * GRAIN).b.freeze

      MARKERS = { end_of_stream: 0, table: 1, directory: 2, footer: 3 }.freeze
      DIRECTORY_AT_END = 2**64 - 1

      # The header has a test for changed line ends, the grains are compressed, and there are markers.
      FLAGS = 1 | 2**16 | 2**17
      DEFLATE = 1

      # The block adds the grains, in the order of the disk.
      def self.write(path, size)
        File.open(path, "wb") do |file|
          disk = new(file, size)
          yield disk
          disk.finish
        end
      end

      def initialize(file, size)
        @file = file
        @sectors = size / SECTOR
        @directory = Array.new((size - 1) / (GRAIN * GRAINS_PER_TABLE) + 1, 0)

        put(header(DIRECTORY_AT_END))
        put(descriptor.ljust((GRAIN_SECTORS - 1) * SECTOR, "\0"))
      end

      def add(number, bytes)
        return if bytes == ZEROS

        table_number, index = number.divmod(GRAINS_PER_TABLE)
        start_table(table_number) unless table_number == @table_number

        deflated = Zlib::Deflate.deflate(bytes.ljust(GRAIN, "\0"), Zlib::BEST_SPEED)
        @table[index] = put([number * GRAIN_SECTORS, deflated.bytesize].pack("Q< V") + deflated)
      end

      def finish
        finish_table
        directory_sector = put_marked(:directory, @directory.pack("V*"))
        put_marked(:footer, header(directory_sector))
        put_marked(:end_of_stream, "")
      end

      private

      def start_table(number)
        finish_table
        @table_number = number
        @table = Array.new(GRAINS_PER_TABLE, 0)
      end

      def finish_table
        @directory[@table_number] = put_marked(:table, @table.pack("V*")) if @table
      end

      def header(directory_sector)
        ["KDMV", 3, FLAGS, @sectors, GRAIN_SECTORS, 1, DESCRIPTOR_SECTORS, GRAINS_PER_TABLE,
         0, directory_sector, GRAIN_SECTORS, 0, "\n \r\n", DEFLATE].pack("a4 V V Q< Q< Q< Q< V Q< Q< Q< C a4 v")
      end

      def descriptor
        <<~TEXT
          # Disk DescriptorFile
          version=1
          CID=#{format("%08x", rand(2**31))}
          parentCID=ffffffff
          createType="streamOptimized"

          # Extent description
          RDONLY #{@sectors} SPARSE "#{File.basename(@file.path)}"

          # The disk Data Base
          #DDB

          ddb.virtualHWVersion = "4"
          ddb.adapterType = "ide"
          ddb.geometry.cylinders = "#{(@sectors / (16 * 63)).clamp(1, 16_383)}"
          ddb.geometry.heads = "16"
          ddb.geometry.sectors = "63"
        TEXT
      end

      def put_marked(kind, bytes)
        put([sectors_of(bytes), 0, MARKERS.fetch(kind)].pack("Q< V V"))
        put(bytes)
      end

      # Writes whole sectors, and returns the number of the first.
      def put(bytes)
        sector = @file.pos / SECTOR
        @file.write(bytes.ljust(sectors_of(bytes) * SECTOR, "\0"))
        sector
      end

      def sectors_of(bytes)
        (bytes.bytesize + SECTOR - 1) / SECTOR
      end
    end
  end
end

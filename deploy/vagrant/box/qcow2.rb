# qcow2: reads and enlarges a disk image in QEMU's format, and writes a small one. The host may have no qemu-img.
#
# The header points to one table (L1), whose entries point to further tables (L2), whose entries point to the clusters of the disk.

require "zlib"

module Rehome
  module Box
    class Qcow2
      Unreadable = Class.new(StandardError)

      MAGIC = "QFI\xFB".b.freeze
      CLUSTER_BITS = 16
      CLUSTER = 2**CLUSTER_BITS
      ENTRIES = CLUSTER / 8

      # Magic, version, backing file and the length of its name, cluster bits, size, encryption, L1 entries, L1 offset.
      HEADER = "a4 N Q> N N Q> N N Q>".freeze
      SIZE_AT = 24
      L1_ENTRIES_AT = 36
      FEATURES_AT = 72

      # The parts of a table entry.
      OFFSET = 2**56 - 512
      READS_AS_ZEROS = 1
      COMPRESSED = 2**62
      USED_ONCE = 2**63
      COMPRESSED_OFFSET_BITS = 62 - (CLUSTER_BITS - 8)

      attr_reader :size

      def self.open(path, mode = "rb")
        File.open(path, mode) { |file| yield new(file) }
      end

      # Writes a disk of `size` bytes that begins with `bytes`, which fit into one cluster. The clusters of the file are the
      # header, the table of reference counts, its one block, L1, L2 and the data.
      def self.write(path, bytes, size)
        raise ArgumentError, "#{bytes.bytesize} bytes do not fit into a cluster" if bytes.bytesize > CLUSTER

        header = [MAGIC, 2, 0, 0, CLUSTER_BITS, size, 0, 1, 3 * CLUSTER].pack(HEADER) + [CLUSTER, 1].pack("Q> N")
        clusters = [header, [2 * CLUSTER].pack("Q>"), ([1] * 6).pack("n*"),
                    [USED_ONCE | 4 * CLUSTER].pack("Q>"), [USED_ONCE | 5 * CLUSTER].pack("Q>"), bytes]

        File.binwrite(path, clusters.map { |cluster| cluster.ljust(CLUSTER, "\0") }.join)
      end

      def initialize(file)
        @file = file
        raise Unreadable, "is not a qcow2 image" unless file.read(4) == MAGIC

        _, version, backing, _, cluster_bits, @size, encryption, @l1_entries, @l1_offset = read(0, 48).unpack(HEADER)
        features = version >= 3 ? read(FEATURES_AT, 8).unpack1("Q>") : 0

        raise Unreadable, "depends on a backing file" unless backing.zero?
        raise Unreadable, "is encrypted" unless encryption.zero?
        raise Unreadable, "has clusters of another size than 64 KiB" unless cluster_bits == CLUSTER_BITS
        raise Unreadable, "uses a feature of qcow2 that Debian's images do not use, such as zstd" unless features.zero?
      end

      # Yields the number and the bytes of each cluster that is stored, in the order of the disk. The others are zeros.
      def each_cluster
        table(@l1_offset, @l1_entries).each_with_index do |l1_entry, l1_index|
          next if (l1_entry & OFFSET).zero?

          table(l1_entry & OFFSET, ENTRIES).each_with_index do |entry, index|
            bytes = cluster(entry)
            yield l1_index * ENTRIES + index, bytes if bytes
          end
        end
      end

      # L1 has a cluster to itself, with room for 4 TiB, so it grows in place. The file may end before that cluster does.
      def grow(new_size)
        return if new_size <= @size

        entries = [(new_size - 1) / (CLUSTER * ENTRIES) + 1, @l1_entries].max
        write(@l1_offset + 8 * @l1_entries, "\0" * (8 * (entries - @l1_entries)))
        write(L1_ENTRIES_AT, [entries].pack("N"))
        write(SIZE_AT, [new_size].pack("Q>"))

        @size = new_size
        @l1_entries = entries
      end

      private

      def cluster(entry)
        return inflate(entry) if entry.anybits?(COMPRESSED)

        read(entry & OFFSET, CLUSTER) if entry.nobits?(READS_AS_ZEROS) && entry.anybits?(OFFSET)
      end

      # The entry gives the length in whole sectors, so the bytes may run into the next cluster or past the end of the file.
      def inflate(entry)
        further_sectors, offset = (entry % COMPRESSED).divmod(2**COMPRESSED_OFFSET_BITS)
        @file.seek(offset)
        deflated = @file.read((further_sectors + 1) * 512 - offset % 512).to_s

        stream = Zlib::Inflate.new(-Zlib::MAX_WBITS)
        bytes = stream.inflate(deflated)
        raise Unreadable, "has a damaged cluster" unless bytes.bytesize == CLUSTER

        bytes
      rescue Zlib::Error
        raise Unreadable, "has a damaged cluster"
      ensure
        stream&.reset
        stream&.close
      end

      def table(offset, entries)
        read(offset, 8 * entries).unpack("Q>*")
      end

      def read(offset, length)
        @file.seek(offset)
        bytes = @file.read(length)
        raise Unreadable, "is cut short" unless bytes&.bytesize == length

        bytes
      end

      def write(offset, bytes)
        @file.seek(offset)
        @file.write(bytes)
      end
    end
  end
end

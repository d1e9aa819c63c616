# host: the host's processor architecture, by Debian's name. RUBY_PLATFORM is no guide: Vagrant's Ruby may be an Intel program
# that macOS or Windows emulates on an ARM processor, and the provider runs only guests of the real processor.

require "etc"

module Rehome
  module Box
    module Host
      NAMES = { "x86_64" => "amd64", "x64" => "amd64", "aarch64" => "arm64" }.freeze

      module_function

      def architecture(environment = ENV, uname = Etc.uname)
        chosen = environment["VAGRANT_HOST_ARCHITECTURE"].to_s
        return debian_name(chosen) unless chosen.empty?

        # Rosetta changes the name of the machine, but not that of the kernel.
        return "arm64" if uname[:sysname] == "Darwin" && uname[:version].include?("ARM64")

        # Windows changes PROCESSOR_ARCHITECTURE for an emulated program, but not the description of the processor.
        return "arm64" if environment["PROCESSOR_IDENTIFIER"].to_s.start_with?("ARM")

        debian_name(environment["PROCESSOR_ARCHITEW6432"] || uname[:machine])
      end

      def debian_name(name)
        NAMES.fetch(name.downcase, name.downcase)
      end
    end
  end
end

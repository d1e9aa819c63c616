# error: why the box could not be made, and what to do next. Vagrant prints such an error without a backtrace.

module Rehome
  module Box
    class Error < Vagrant::Errors::VagrantError
      def initialize(reason, next_step)
        @text = "The box for the machines was not made: #{reason}\nnext:  #{next_step}"
        super()
      end

      def error_message
        @text
      end
    end

    class Interrupted < Error
      def initialize
        super("you interrupted it.", "vagrant up")
      end
    end
  end
end

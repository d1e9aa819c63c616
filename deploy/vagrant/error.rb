# error: a failure that Vagrant prints as it is, without a backtrace.

module Rehome
  class Error < Vagrant::Errors::VagrantError
    def initialize(text)
      @text = text
      super()
    end

    def error_message = @text
  end
end

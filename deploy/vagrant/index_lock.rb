# index_lock: works around a race in Vagrant (seen in 2.3.4) that fails `vagrant up` with "the machine is locked".
#
# While a machine boots, a thread polls Machine#state, which locks the machine's entry in Vagrant's index. Vagrant kills that
# thread when ssh answers. If the thread has the lock then, nothing releases it. So the kill must wait until the lock is released.
#
# The kill must not wait for the provider too: a provider may fork, and Ruby then forgets the kill, so Vagrant would never exit.

module Rehome
  module IndexLock
    module Uninterrupted
      def synchronize
        Thread.handle_interrupt(Object => :never) { super }
      end
    end

    # Vagrant holds this mutex for just as long as it uses the entry.
    def state
      @state_mutex&.extend(Uninterrupted)
      super
    end
  end
end

Vagrant::Machine.prepend(Rehome::IndexLock)

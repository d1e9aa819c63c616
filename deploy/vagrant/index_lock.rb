# index_lock: works around a race in Vagrant (seen in 2.3.4) that fails `vagrant up` with "the machine is locked".
#
# While a machine boots, a thread polls Machine#state, which locks the machine's entry in Vagrant's index. Vagrant kills that
# thread when ssh answers. If the thread has the lock then, nothing releases it. So the kill must wait until the call returns.

module Rehome
  module IndexLock
    def state
      Thread.handle_interrupt(Object => :never) { super }
    end
  end
end

Vagrant::Machine.prepend(Rehome::IndexLock)

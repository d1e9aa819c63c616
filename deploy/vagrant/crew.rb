# crew: the machines that this command works on, and how far each has got. Vagrant gives each a thread, and libvirt and Docker run
# these side by side. A machine whose thread has ended is done or has failed, so nobody waits for it any longer.

module Rehome
  module Crew
    THREADS = {}
    BOOTED = []
    POLL_S = 0.2

    module_function

    def join(name) = THREADS[name] = Thread.current
    def member?(name) = THREADS.key?(name)

    # Vagrant reaches the machine, and its addresses are set.
    def booted(name) = BOOTED << name
    def booted?(name) = BOOTED.include?(name)

    def at_work?(name) = member?(name) && THREADS[name] != Thread.current && THREADS[name].alive?
    def failed_to_boot?(name) = member?(name) && !at_work?(name) && !booted?(name)

    # Waits until the block is false. If that takes any time, `machine` says so.
    def wait_while(machine, text)
      machine.ui.detail(text) if yield
      sleep POLL_S while yield
    end
  end
end

# killed-poll: kills a thread in the middle of Vagrant's Machine#state, and then prints the state of that machine.

require "vagrant"
require "tmpdir"
require_relative "../../deploy/vagrant/index_lock"

Dir.mktmpdir do |folder|
  index = Vagrant::MachineIndex.new(Pathname.new(folder))
  entry = index.set(Vagrant::MachineIndex::Entry.new)
  index.release(entry)

  # Machine#state calls `set` while it has the lock.
  locked = Queue.new
  killed = Queue.new
  index.define_singleton_method(:set) do |changed|
    locked.close
    killed.pop
    super(changed)
  end

  machine = Vagrant::Machine.allocate
  machine.define_singleton_method(:index_uuid) { entry.id }
  machine.instance_eval do
    @provider = Struct.new(:state).new(Vagrant::MachineState.new(:running, "running", ""))
    @env = Struct.new(:machine_index).new(index)
    @state_mutex = Mutex.new
  end

  poll = Thread.new { machine.state }
  locked.pop
  poll.kill
  killed.close
  poll.join

  puts machine.state.id
end

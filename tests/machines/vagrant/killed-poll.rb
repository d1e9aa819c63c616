# killed-poll provider|index: kills a thread while Vagrant's Machine#state asks the provider, or writes the index. Prints the state
# of that machine, unless the thread survived.

require "vagrant"
require "tmpdir"
require_relative "../../../deploy/vagrant/index_lock"

Dir.mktmpdir do |folder|
  index = Vagrant::MachineIndex.new(Pathname.new(folder))
  entry = index.set(Vagrant::MachineIndex::Entry.new)
  index.release(entry)

  reached = Queue.new
  killed = Queue.new
  await_kill = lambda do |place|
    next unless place == ARGV.first

    reached.close
    killed.pop
  end

  # Machine#state calls `set` while it has the lock.
  index.define_singleton_method(:set) do |changed|
    await_kill.call("index")
    super(changed)
  end

  # The providers for Docker and VirtualBox run a program.
  provider = Object.new
  provider.define_singleton_method(:state) do
    await_kill.call("provider")
    Vagrant::Util::Subprocess.execute("true")
    Vagrant::MachineState.new(:running, "running", "")
  end

  machine = Vagrant::Machine.allocate
  machine.define_singleton_method(:index_uuid) { entry.id }
  machine.instance_eval do
    @provider = provider
    @env = Struct.new(:machine_index).new(index)
    @state_mutex = Mutex.new
  end

  poll = Thread.new { machine.state }
  reached.pop
  poll.kill
  killed.close
  abort "the thread survived" if poll.value

  puts machine.state.id
end

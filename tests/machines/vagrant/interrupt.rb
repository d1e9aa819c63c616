# interrupt: a Vagrantfile for Vagrant's home that interrupts `vagrant up` at the first step that it has not interrupted yet. A step
# is a command on the machine, at its end and at each line that it prints. Each is interrupted twice: by the power cut of the
# container, and as by two presses of Ctrl-C, after which the command goes on alone.
#
#   INTERRUPTED   the file that lists the interruptions so far; without it, nothing is interrupted

require Vagrant.source_root.join("plugins/communicators/ssh/communicator").to_s

module Interrupting
  POWER = File.join(Dir.pwd, "deploy/vagrant/power")

  def execute(command, options = nil)
    status = super(command, options) do |type, text|
      yield type, text if block_given?
      interrupt("#{command[0, 30]} prints #{text[0, 12]}") if command.match?(/provision|start/) && text.match?(/\A[A-Z][a-z]+ /)
    end

    interrupt(command)
    status
  end

  private

  def interrupt(step)
    done = File.readlines(ENV["INTERRUPTED"], chomp: true)
    step = step.strip.gsub(/\s+/, " ").gsub(/\d+/, "N")[0, 60]
    way = %w[power Ctrl-C].find { |name| !done.include?("#{name}: #{step}") }
    return if way.nil? || @machine.provider.state.id != :running

    File.write(ENV["INTERRUPTED"], "#{way}: #{step}\n", mode: "a")
    way == "power" ? system(POWER, "off", @machine.name.to_s, exception: true) : exit!(1)
  end
end

VagrantPlugins::CommunicatorSSH::Communicator.prepend(Interrupting) if ENV["INTERRUPTED"]

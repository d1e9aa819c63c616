# interrupt: a Vagrantfile for Vagrant's home that interrupts `vagrant up` at the first step that it has not interrupted yet.
#
# It ends Vagrant as two presses of Ctrl-C do, after each command of the provisioner. A script is also interrupted when it has begun,
# and at each sentence that it prints: once by the power cut of the container, and once by Ctrl-C, after which it goes on alone.
#
#   INTERRUPTED   the file that lists the interruptions so far; without it, nothing is interrupted

require Vagrant.source_root.join("plugins/communicators/ssh/communicator").to_s

module Interrupting
  POWER = File.join(Dir.pwd, "deploy/vagrant/power")
  SCRIPT = %r{\A\S*rehome/(provision|start)\b}

  def execute(command, options = nil, &block)
    return super unless %w[hear run].include?(caller_locations(1, 1).first.base_label)

    script = command[SCRIPT]
    status = super(script ? "echo It begins. && #{command}" : command, options) do |type, text|
      block&.call(type, text)
      interrupt("#{script} prints #{text[0, 12]}", %w[power Ctrl-C]) if script && text.match?(/\A[A-Z][a-z]+ /)
    end

    interrupt(command, %w[Ctrl-C])
    status
  end

  private

  def interrupt(step, ways)
    done = File.readlines(ENV["INTERRUPTED"], chomp: true)
    step = step.strip.gsub(/\s+/, " ")[0, 40]
    way = ways.find { |name| !done.include?("#{name}: #{step}") }
    return if way.nil?

    File.write(ENV["INTERRUPTED"], "#{way}: #{step}\n", mode: "a")
    system(POWER, "off", @machine.name.to_s, exception: true) if way == "power"

    # Vagrant would wait a quarter of an hour for a machine without power, until TCP gives up. A user presses Ctrl-C.
    exit!(1)
  end
end

VagrantPlugins::CommunicatorSSH::Communicator.prepend(Interrupting) if ENV["INTERRUPTED"]

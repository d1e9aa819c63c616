# reports: copies the cluster's reports into build/reports of the host, where they outlive the machines.

require "digest"
require "fileutils"

module Rehome
  module Reports
    RUNS = ".local/state/rehome/runs"
    FOLDER = File.expand_path("../../build/reports", __dir__)

    module_function

    # Copies the reports that are new or changed, and returns their paths on the host.
    def copy(communicator, folder = FOLDER)
      sums = +""
      communicator.execute("cd #{RUNS} 2>/dev/null && md5sum [0-9]*/report.html 2>/dev/null; true") do |type, text|
        sums << text if type == :stdout
      end
      sums.scan(%r{^(\h{32})  ([\w-]+)/report\.html\r?$}).filter_map do |sum, run|
        path = File.join(folder, "#{run}.html")
        next if File.exist?(path) && Digest::MD5.file(path).hexdigest == sum
        FileUtils.mkdir_p(folder)
        communicator.download("#{RUNS}/#{run}/report.html", path)
        path
      end
    end

    def desk_of(machine)
      plan = machine.config.vm.provisioners.find { |provisioner| provisioner.type == :rehome }.config.plan
      machine.env.machine(plan.desk.name.to_sym, machine.provider_name, true)
    end

    # Writes to standard error, because scripts read the output of `vagrant ssh -c`. A failure must not stop the user's command.
    def fetch(desk)
      copy(desk.communicate).each { |path| $stderr.puts "on this computer:  #{path}" } if desk.state.id == :running
    rescue StandardError => e
      $stderr.puts "The reports were not copied from #{desk.name}: #{e.message.lines.first&.chomp}"
    end

    AfterCommand = Struct.new(:app, :_env) do
      def call(env)
        app.call(env)
        Reports.fetch(Reports.desk_of(env[:machine]))
      end
    end

    BeforeDestroy = Struct.new(:app, :_env) do
      def call(env)
        Reports.fetch(env[:machine]) if Reports.desk_of(env[:machine]).name == env[:machine].name
        app.call(env)
      end
    end
  end
end

#!/usr/bin/env bats
# The Vagrantfile's choice of a provider, and the scripts of its machines. No machine is made here (tests/machines/vagrant/containers does).

# bats file_tags=no-program
bats_require_minimum_version 1.5.0

setup() {
    cd "$BATS_TEST_DIRNAME/../.."
    export VAGRANT_DOTFILE_PATH="$BATS_TEST_TMPDIR/dot" VAGRANT_HOME="$BATS_TEST_TMPDIR/vagrant" VAGRANT_CHECKPOINT_DISABLE=1
    unset VAGRANT_DEFAULT_PROVIDER

    bin=$BATS_TEST_TMPDIR/bin
    here=$BATS_TEST_TMPDIR/srv
    mkdir -p "$bin" "$here"
    cp deploy/vagrant/machine/* deploy/topologies/vagrant.yaml "$here/"
    mv "$here/vagrant.yaml" "$here/topology.yaml"
    PATH=$bin:$PATH
}

needs() { command -v "$1" >/dev/null || skip "$1 is not installed"; }

# program NAME SCRIPT: put a shell script in the place of a program.
program() {
    printf '#!/bin/sh\n%s\n' "$2" >"$bin/$1"
    chmod +x "$bin/$1"
}

# made NAME PROVIDER: create Vagrant's record of such a machine.
made() {
    mkdir -p "$VAGRANT_DOTFILE_PATH/machines/$1/$2"
    printf 'id-of-%s' "$1" >"$VAGRANT_DOTFILE_PATH/machines/$1/$2/id"
}

plan() { ruby tests/machines/vagrant/pretend.rb /dev/null plan; }

# text NAME: that file of the last machine.
text() {
    ruby -r ./deploy/vagrant/plan -e '
        plan = Rehome::Plan.new("deploy/topologies/vagrant.yaml", apart: ENV["REHOME_MACHINES"] == "all")
        puts plan.texts(plan.desk)[ARGV[0]]' "$1"
}

provider() { vagrant --machine-readable status pub 2>/dev/null | sed -n 's/.*,metadata,provider,//p'; }

@test "VirtualBox is chosen if it works, then libvirt, although Docker works too" {
    needs vagrant
    [[ "$(vagrant plugin list 2>/dev/null)" == *libvirt* ]] || skip "vagrant-libvirt is not installed"
    program docker 'exit 0'

    program VBoxManage 'echo 7.0.20r163906'
    [ "$(provider)" = virtualbox ]

    program VBoxManage 'echo "WARNING: The vboxdrv kernel module is not loaded."'
    [ "$(provider)" = libvirt ]
}

# global_vagrantfile: the user's own, from the standard input. Vagrant reads it before that of the project.
global_vagrantfile() { install -D /dev/stdin "$VAGRANT_HOME/Vagrantfile"; }

# bats test_tags=long
@test "a machine that is made anew gets the provider of the others, and no other" {
    needs vagrant
    program VBoxManage 'echo 7.0.20r163906'
    program docker '[ "$1" != ps ] || printf "id-of-%s\n" sub1 sub2'
    made sub1 docker
    made sub2 docker
    [ "$(provider)" = docker ]
    [ "$(VAGRANT_DEFAULT_PROVIDER=virtualbox provider)" = docker ]

    REHOME_BOX_URL=$BATS_TEST_TMPDIR/absent.qcow2 run -1 vagrant up pub --provider virtualbox
    [[ "$output" == *"pub cannot use virtualbox"*"which use docker."*"next:  vagrant up" && "$output" != *"Making the box"* ]]
}

# bats test_tags=long
@test "a provider that has no machines is refused with the names of those that do" {
    needs vagrant
    global_vagrantfile <<'END'
Class.new(Vagrant.plugin("2")) do
  name "stand-in"
  provider(:parallels) do
    Class.new(Vagrant.plugin("2", :provider)) do
      def initialize(_machine) = nil
      def state = Vagrant::MachineState.new(:not_created, "", "")
      def action(_name) = Vagrant::Action::Builder.new.use(Vagrant::Action::Builtin::ConfigValidate)
    end
  end
end
END
    run -1 vagrant up --provider parallels
    [[ "$output" == *"no machines for the provider parallels. It works with VirtualBox, libvirt and Docker."* ]]
}

# bats test_tags=long
@test "libvirt's connection is the system's unless the user has chosen one, vbguest is off, and ssh notices a power cut" {
    needs vagrant
    [[ "$(vagrant plugin list 2>/dev/null)" == *libvirt* ]] || skip "vagrant-libvirt is not installed"
    global_vagrantfile <<'END'
Class.new(Vagrant.plugin("2")) do
  name "vagrant-vbguest"
  config("vbguest") { Class.new(Vagrant.plugin("2", :config)) { attr_accessor :auto_update } }
  command "show" do
    Class.new(Vagrant.plugin("2", :command)) do
      def execute
        machine = @env.vagrantfile.machine_config(:pub, :libvirt, @env.boxes)[:config]
        puts [machine.vm.get_provider_config(:libvirt).uri[/[^?]*/], machine.vbguest.auto_update, *machine.ssh.extra_args].join(" ")
        0
      end
    end
  end
end

# As in Fedora's package.
require "vagrant-libvirt/config"
VagrantPlugins::ProviderLibvirt::Config.prepend(Module.new { def _generate_uri(_) = super(@qemu_use_session != false) })
END
    [ "$(LIBVIRT_DEFAULT_URI='' vagrant show)" = "qemu:///system false -o ServerAliveInterval=5" ]
    [[ "$(LIBVIRT_DEFAULT_URI=test:///default vagrant show)" == "test:///default "* ]]
}

# start_on NAME [SCRIPT]: run machine/start as that machine, with files of the test in the place of the system's. SCRIPT plays rehome.
start_on() {
    echo "$1" >"$here/machine"
    for name in desk machines names; do text "$name" >"$here/$name"; done
    touch "$here/addresses" "$here/hosts"
    program sudo 'exec "$@"'
    program rehome "${2:-echo rehome \"\$*\"}"
    sed "s|/srv/rehome|$here|; s|/run/rehome|$here|; s|/etc/|$here/|g" deploy/vagrant/machine/start | HOME=$here sh
}

@test "a machine that lacks its addresses or is not ready is named, and the advice destroys no other" {
    needs ruby
    program ip true
    echo "192.168.56.12/24 192.168.56.201" >"$here/addresses"
    run -1 start_on sub1
    [ "${lines[-1]}" = "next:  vagrant destroy -f sub1, then vagrant up" ]

    : >"$here/addresses"
    program ssh 'case "$*" in *sub1*) exit 1 ;; esac'
    run -0 start_on pgb
    [[ "$output" == "No process was started, because sub1 is not ready"*"next:  vagrant up" ]]
}

@test "a start that rehome refuses fails vagrant up, on any machine" {
    needs ruby
    program ssh true
    printf '#!/bin/sh\nfalse\n' >"$here/outdated"
    mkdir -p "$here/.local/state/rehome/clusters/small"
    echo '{"up": true}' >"$here/.local/state/rehome/clusters/small/cluster.json"
    refuses='case $1 in start) echo "no majority" >&2 && exit 69 ;; status) exit 1 ;; esac'

    for name in sub1 pgb; do
        run -1 start_on $name "$refuses"
        [[ "$output" == *"no majority" ]]
    done
}

@test "the recorder shares the last machine, and the machines keep their numbers" {
    needs ruby
    [ "$(plan | cut -d ' ' -f 1,2 | paste -sd ' ')" = \
        "pub 192.168.56.200 sub1 192.168.56.201 sub2 192.168.56.202 pga 192.168.56.203 pgb 192.168.56.204" ]
    [ "$(text machines | tail -n 1)" = "pgb pgb icmb recorder fleet" ]

    export REHOME_MACHINES=all
    [ "$(plan | tail -n 1 | cut -d ' ' -f 1,2)" = "fleet 192.168.56.207" ]
    [ "$(text machines | tail -n 1)" = "fleet fleet recorder" ]
}

@test "the machines that an earlier release made for single processes are found, and are not started" {
    needs ruby
    for name in pub icma recorder; do made "$name" libvirt; done
    [ "$(plan | cut -d ' ' -f 1 | sort | paste -sd ' ')" = "icma pga pgb pub recorder sub1 sub2" ]

    for command in up provision; do
        run -1 ruby tests/machines/vagrant/pretend.rb /dev/null "$command"
        [[ "$output" == *"by an earlier release: icma, recorder."*"next:  vagrant destroy -f"* ]]
    done
    [ ! -e "$VAGRANT_DOTFILE_PATH/rehome" ]
}

@test "each process has the command that switches its machine on" {
    needs ruby
    run -0 text power-hints
    [ "${#lines[@]}" = 9 ]
    grep -qx 'sub1 vagrant up sub1' <<<"$output"
    grep -qx 'icma vagrant up pga' <<<"$output"
    grep -qx 'recorder vagrant up pgb' <<<"$output"
}

@test "topology prints the kept file only while a machine exists" {
    mkdir -p "$VAGRANT_DOTFILE_PATH/rehome"
    cp deploy/topologies/vagrant.yaml "$VAGRANT_DOTFILE_PATH/rehome/topology.yaml"
    run -0 deploy/vagrant/topology
    [ -z "$output" ]

    made pub docker
    run -0 deploy/vagrant/topology
    [ "$output" = "$VAGRANT_DOTFILE_PATH/rehome/topology.yaml" ]

    rm "$VAGRANT_DOTFILE_PATH/rehome/topology.yaml"
    run -0 deploy/vagrant/topology
    [ -z "$output" ]
}

@test "power: a container loses its links, and is killed even if that fails" {
    program docker 'echo "$*"; [ "$1" = kill ]'
    made sub1 docker
    run -0 deploy/vagrant/power off sub1
    [ "${lines[0]}" = "exec id-of-sub1 /srv/rehome/switch-off --links" ]
    [ "${lines[1]}" = "kill id-of-sub1" ]
}

# kind PROVIDER CONTAINER NAMESPACE: print how switch-off classifies such a machine. --kind switches nothing off.
kind() {
    echo "$1" >"$here/provider"
    program systemd-detect-virt "$2"
    program readlink "echo 'pid:[$3]'"
    "$here/switch-off" --kind
}

@test "switch-off powers off through the kernel only if every sign indicates a virtual machine" {
    local first=4026531836 other=4026532500
    [ "$(kind libvirt false $first)" = vm ]
    [ "$(kind virtualbox false $first)" = vm ]
    [ "$(kind docker true $other)" = container ]
    [ "$(kind libvirt true $other)" = container ]

    # A container that systemd does not recognise, one that shares the host's processes, and a computer that is no machine.
    run -69 kind libvirt false $other
    run -69 kind docker false $other
    run -69 kind docker false $first
    run -69 kind docker true $first
    run -69 kind "" false $first
    [[ "$output" == "Nothing was switched off"* ]]
}

@test "a machine counts as slow by the CPU time of a program start, not by the waiting time" {
    # A busy machine: a start takes 20 ms, nearly all of it without a processor.
    printf '#!/bin/sh\nexec sleep 0.02\n' >"$bin/true"
    chmod +x "$bin/true"
    run -0 --separate-stderr "$here/profile"
    [ -z "$output" ]
    [[ "$stderr" == "Timer profile: lab, as in the topology, because "* ]]

    program true 'i=0; while [ $i -lt 15000 ]; do i=$((i + 1)); done'
    run -0 --separate-stderr "$here/profile"
    [ "$output" = slow ]
    [[ "$stderr" == "Timer profile: slow, because "* ]]

    run -0 --separate-stderr "$here/profile" lab
    [ "$output" = lab ]
    [[ "$stderr" == *REHOME_PROFILE* ]]
}

@test "a wrong REHOME_PROFILE is refused before a machine is made" {
    needs ruby
    REHOME_PROFILE=fast run -1 ruby tests/machines/vagrant/pretend.rb /dev/null up
    [ "$output" = "REHOME_PROFILE=fast is no timer profile. Set it to one of lab, srnd, slow, or unset it." ]
    [ ! -e "$VAGRANT_DOTFILE_PATH" ]

    [ "$(ruby -r ./deploy/vagrant/plan -e 'puts Rehome::Plan::PROFILES.join("|")')" = \
        "$(sed -n 's/^#define COMMAND_PROFILES "\(.*\)"/\1/p' cluster/command/command.h)" ]
}

# exports MIRROR: what a machine is told, if sshd gives each port of the host's loopback the next number.
exports() {
    ruby -r ./deploy/vagrant/network -e '
        network = Rehome::Network.new(ARGV[0])
        print network.exports(network.on_loopback.to_h { |host, port| [[host, port], port + 1] })' "$@" | tr -d '\\' | paste -sd ' '
}

@test "a machine gets the host's proxy and mirror, and those of the loopback by the ports of its tunnel" {
    needs ruby
    unset {http,https,no}_proxy {HTTP,HTTPS,NO}_PROXY
    [ -z "$(no_proxy=a exports)" ]

    [ "$(http_proxy='' HTTP_PROXY='a:b/@%41@10.1.1.1:8080' NO_PROXY=.corp exports)" = \
        "export http_proxy=http://a:b%2F%40%41@10.1.1.1:8080 export no_proxy=.corp" ]
    [ "$(https_proxy='http://a:b@[::1]:3128/' HTTPS_PROXY=other exports http://localhost/debian)" = \
        "export https_proxy=http://a:b@127.0.0.1:3129/ export REHOME_MIRROR=http://127.0.0.1:81/debian" ]
}

@test "the mirror is kept with the settings, a proxy is not, and a mirror with a login is refused before a machine is made" {
    needs ruby
    REHOME_MIRROR=http://a:sesame@127.0.0.1/debian run -1 ruby tests/machines/vagrant/pretend.rb /dev/null up
    [[ "$output" == "REHOME_MIRROR must be "* && "$output" != *sesame* ]]
    [ ! -e "$VAGRANT_DOTFILE_PATH" ]

    REHOME_MIRROR=http://127.0.0.1/debian http_proxy=http://a:sesame@127.0.0.1:1 \
        ruby -r ./deploy/vagrant/settings -e 'Rehome::Settings.new(ENV["VAGRANT_DOTFILE_PATH"], "deploy/topologies/vagrant.yaml").keep'
    grep -rq http://127.0.0.1/debian "$VAGRANT_DOTFILE_PATH"
    run -1 grep -r sesame "$VAGRANT_DOTFILE_PATH"
}

@test "a Vagrant with Ruby 2 is told so, before any file that needs Ruby 3 is read" {
    needs ruby
    cp Vagrantfile "$BATS_TEST_TMPDIR/"
    run -1 ruby -W0 -e 'RUBY_VERSION = "2.7.6"; load ARGV[0]' "$BATS_TEST_TMPDIR/Vagrantfile"
    [[ "${lines[0]}" == *"needs Ruby 3"*"2.7.6"* && "${lines[1]}" == "next:  "*"Vagrant 2.3.5"* ]]
}

@test "starve says why it cannot limit a unit whose memory systemd does not count" {
    printf '#!/bin/sh\necho "[not set]"\n' >"$BATS_TEST_TMPDIR/bin/systemctl"
    chmod +x "$BATS_TEST_TMPDIR/bin/systemctl"

    run -1 env PATH="$BATS_TEST_TMPDIR/bin:$PATH" KIND=starve_memory STATE=. UNIT=rehome-node@pub MEMORY=0 \
        sh "$BATS_TEST_DIRNAME/../../deploy/faults/starve" on
    [[ "$output" == "systemd counts no memory for rehome-node@pub: "*"--faults" ]]
}

# bats test_tags=long
@test "a machine does not start while another clone's run in its networks, and does after either remedy" {
    needs vagrant
    local first=$BATS_TEST_TMPDIR/first asked=$BATS_TEST_TMPDIR/asked state=$BATS_TEST_TMPDIR/state
    program VBoxManage "
        case \"\$1 \$2\" in
            --version*) echo 7.0.20r1 ;;
            'showvminfo theirs') echo VMState=\\\"\$(cat '$state')\\\" ;;
            showvminfo*) echo 'VMState=\"saved\"' ;;
            'controlvm theirs') echo poweroff >'$state' ;;
            startvm*) echo started >>'$asked' && exit 1 ;;
        esac"
    echo running >"$state"

    mkdir -p "$first/rehome" "$VAGRANT_HOME/data/machine-index"
    cp deploy/topologies/vagrant.yaml "$first/rehome/topology.yaml"
    VAGRANT_DOTFILE_PATH=$first made pub virtualbox
    printf theirs >"$first/machines/pub/virtualbox/id"
    printf abc >"$first/machines/pub/virtualbox/index_uuid"
    jq -n --arg dot "$first" --arg folder "$PWD" '{version: 1, machines: {abc: {name: "pub", provider: "virtualbox", state: "running",
        local_data_path: $dot, vagrantfile_path: $folder, extra_data: {}}}}' >"$VAGRANT_HOME/data/machine-index/index"
    made pub virtualbox

    run -1 vagrant up pub
    [[ "$output" == *"another clone use the network 192.168.56.0/24: $PWD"*"next:  vagrant halt in that folder"* ]]
    run -1 vagrant resume pub
    [[ "$output" == *"another clone"* && ! -e "$asked" ]]

    sed 's/168.56/168.60/; s/168.57/168.61/' deploy/topologies/vagrant.yaml >"$BATS_TEST_TMPDIR/my.yaml"
    REHOME_TOPOLOGY=$BATS_TEST_TMPDIR/my.yaml run vagrant resume pub
    rm "$asked"

    # After a reboot, Vagrant's index still says that the other machine runs.
    echo aborted >"$state"
    run vagrant resume pub
    rm "$asked"

    echo running >"$state"
    VAGRANT_DOTFILE_PATH=$first vagrant halt --force pub
    run vagrant resume pub
    [ -e "$asked" ]
}

@test "VirtualBox forwards the page and the reports of the last machine, and the provisioner names the ports that it got" {
    needs ruby
    run -0 ruby -r ./deploy/vagrant/ports -e '
        Machine = Struct.new(:provider_name, :forwards) do
          def provider = self
          def capability(_name) = forwards
        end
        [{ 2222 => 22, 2201 => 7346, 7380 => 80 }, { 2222 => 22 }].each do |forwards|
          puts Rehome::Ports.published(Machine.new(:virtualbox, forwards)).to_a.join(" ") + "."
        end'
    [ "$output" = $'page 127.0.0.1:2201 reports 127.0.0.1:7380.\n.' ]
}

# bats test_tags=long
@test "a busy port of the page stops neither the boot nor the resume of a VirtualBox machine" {
    needs vagrant
    local asked=$BATS_TEST_TMPDIR/asked state=$BATS_TEST_TMPDIR/state
    program VBoxManage "
        echo \"\$*\" >>'$asked'
        case \"\$1 \$2\" in
            --version*) echo 7.0.20r1 ;;
            showvminfo*) echo VMState=\\\"\$(cat '$state')\\\" && echo 'nic1=\"nat\"' ;;
            'list systemproperties') echo 'Default machine folder: $BATS_TEST_TMPDIR' ;;
            startvm* | modifyvm*) exit 1 ;;
        esac"
    export REHOME_MACHINES=all
    desk=$(text desk)
    made "$desk" virtualbox
    touch "$VAGRANT_DOTFILE_PATH/machines/$desk/virtualbox/action_set_name"

    # The port is taken in a network of the test's own.
    up_beside_listener() {
        unshare --map-root-user --net ruby -r socket -e '
            system "ip link set lo up"
            server = TCPServer.new("127.0.0.1", 7346)
            system "vagrant", "up", ARGV[0]
            server.close' "$desk"
    }
    unshare --map-root-user --net true || skip "user namespaces are forbidden"

    echo poweroff >"$state"
    run up_beside_listener
    echo "$output"
    [[ "$output" == *"Fixed port collision for 7346 => 7346. Now on port 22"* ]]

    echo saved >"$state"
    up_beside_listener
    grep ^startvm "$asked"
}

@test "the third network stays in VirtualBox's range" {
    needs ruby
    third() {
        sed "s/192.168.56/$1/; s/192.168.57/$2/" deploy/topologies/vagrant.yaml >"$BATS_TEST_TMPDIR/my.yaml"
        REHOME_TOPOLOGY=$BATS_TEST_TMPDIR/my.yaml plan | awk 'NR == 1 { print $4 }'
    }
    [ "$(third 192.168.60 192.168.61)" = 192.168.62.200 ]
    [ "$(third 192.168.62 192.168.63)" = 192.168.61.200 ]
    [ "$(third 192.168.63 192.168.62)" = 192.168.61.200 ]
    [ "$(third 192.168.60 192.168.63)" = 192.168.62.200 ]
    [ "$(third 10.0.62 10.0.63)" = 10.0.64.200 ]
}

@test "inside WSL, the serial port goes to the null device of Windows" {
    needs ruby
    port() {
        ruby -r ./deploy/vagrant/box/virtualbox -e '
            module Vagrant; module Util; module Platform; def self.wsl? = ARGV[0] == "wsl"; end; end; end
            provider = Class.new { def customize(words) = puts(words.last) }.new
            eval(Rehome::Box::VirtualBox::SERIAL_PORT)' "$1"
    }
    [ "$(port wsl)" = NUL ]
    [ "$(port linux)" = /dev/null ]
}

# bats test_tags=long
@test "a machine of another project can be named by its id" {
    needs vagrant
    local other=$BATS_TEST_TMPDIR/other
    program VBoxManage "
        case \"\$1\" in
            --version) echo 7.0.20r1 ;;
            showvminfo) echo 'VMState=\"saved\"' ;;
            list) echo 'Default machine folder: $other/none' ;;
            startvm) echo 'VERR_NO_MEMORY' >&2 && exit 1 ;;
            unregistervm) touch '$other/destroyed' ;;
        esac"

    VAGRANT_DOTFILE_PATH=$other/.vagrant made default virtualbox
    echo 'Vagrant.configure("2") { |config| config.vm.box = "any" }' >"$other/Vagrantfile"
    mkdir -p "$VAGRANT_HOME/data/machine-index"
    jq -n --arg at "$other" '{version: 1, machines: {abcdef12: {name: "default", provider: "virtualbox", state: "saved",
        vagrantfile_path: $at, local_data_path: ($at + "/.vagrant")}}}' >"$VAGRANT_HOME/data/machine-index/index"
    unset VAGRANT_DOTFILE_PATH
    mkdir "$BATS_TEST_TMPDIR/clone"
    cp -r Vagrantfile deploy "$BATS_TEST_TMPDIR/clone"
    cd "$BATS_TEST_TMPDIR/clone"

    VAGRANT_HOST_ARCHITECTURE=arm64 run -1 vagrant up abcdef12
    [[ "$output" == *VERR_NO_MEMORY* && "$output" != *REHOME_MEMORY* ]]
    vagrant destroy -f abcdef12
    [ -e "$other/destroyed" ]
}

@test "the reports are served only at the address that rehome prints, which has a private token" {
    export HOME=$BATS_TEST_TMPDIR
    ask() { printf 'GET %s HTTP/1.0\r\n\r\n' "$1" | sh "$here/reports"; }
    echo pgb | tee "$here/machine" >"$here/desk"
    echo reports_published=127.0.0.1:7380 >"$here/settings"
    # shellcheck disable=SC2016 # for that program
    program real 'mkdir -p ~/.local/state/rehome/runs/2001 && cd ~/.local/state/rehome/runs && echo calls >2001/report.html && ln -sfn 2001 latest'
    [[ "$(ask //)" == "HTTP/1.0 403"* ]]

    sed "s|/srv/rehome|$here|; s|/usr/bin/rehome|real|" deploy/vagrant/machine/rehome >"$here/rehome"
    run -0 sh "$here/rehome" report
    path=${output##*:7380}
    [[ "$path" =~ ^/[0-9a-f]{32}/$ ]]
    [ "$(stat -c %a ~/.local/state/rehome-reports.token)" = 600 ]

    [[ "$(ask "$path")" == *'href="./2001"'* && "$(ask "${path}2001")" == *calls ]]
    for wrong in / /2001 "/0${path#/}2001" "${path}../runs/2001"; do
        [[ "$(ask "$wrong")" == "HTTP/1.0 40"[34]* ]]
    done
}

#!/usr/bin/env bats
# The Vagrantfile, and what the backend vagrant asks Vagrant: no machine is made here (tests/machines/vagrant/run makes them).

# bats file_tags=computes
bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    export VAGRANT_DOTFILE_PATH="$BATS_TEST_TMPDIR/dot" VAGRANT_HOME="$BATS_TEST_TMPDIR/vagrant"
    export VAGRANT_DEFAULT_PROVIDER=libvirt VAGRANT_CHECKPOINT_DISABLE=1
    unset {http,https}_proxy {HTTP,HTTPS}_PROXY REHOME_MIRROR
}

# Vagrant takes seconds to start, so it is asked once.
vagrant_is_there() {
    local plugins=$BATS_FILE_TMPDIR/plugins
    command -v vagrant >/dev/null || skip "vagrant is not installed"
    [ -e "$plugins" ] || vagrant --no-tty plugin list >"$plugins" 2>/dev/null || true
    grep -q libvirt "$plugins" || skip "vagrant-libvirt is not installed"
}

# A fake program that prints its arguments, in place of one that must not run here.
pretend() {
    mkdir -p "$BATS_TEST_TMPDIR/bin"
    printf '#!/bin/sh\necho "%s $*"\n' "$1" >"$BATS_TEST_TMPDIR/bin/$1"
    chmod +x "$BATS_TEST_TMPDIR/bin/$1"
}

# bats test_tags=no-program
@test "the Vagrantfile is valid, including its libvirt settings" {
    vagrant_is_there
    run vagrant --no-tty validate
    echo "$output"
    [ "$status" = 0 ]
    [[ "$output" == *"validated successfully"* ]]
}

# bats test_tags=no-program
@test "a machine is not left locked when Vagrant stops watching its boot" {
    vagrant_is_there
    run --separate-stderr ruby tests/machines/vagrant/killed-poll.rb index
    [ "$output" = running ]
}

# bats test_tags=no-program
@test "the thread that watches a boot ends when Vagrant kills it, so that vagrant up can exit" {
    vagrant_is_there
    run --separate-stderr ruby tests/machines/vagrant/killed-poll.rb provider
    [ "$output" = running ]
}

# The machines and their addresses, as the Vagrantfile wants them where no program can be called.
plan() {
    ruby "$BATS_TEST_DIRNAME/../machines/vagrant/pretend.rb" /dev/null plan
}

is_fine() {
    run -0 "$REHOME" topology check "$1"
    [[ "$output" == *"$1 is fine: "* ]]
}

@test "each node gets a machine and the other processes share two; with REHOME_MACHINES=all every process gets one" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    run plan
    echo "$output"
    [ "$status" = 0 ]
    [ "$(cut -d ' ' -f 1 <<<"$output" | paste -sd ' ')" = "pub sub1 sub2 pga pgb" ]
    topology="$BATS_TEST_TMPDIR/more.yaml"
    sed -e '/name: sub2, role/a\  - {name: sub3, role: subscriber, host: 14, services: [callmanager, ctimanager]}\n  - {name: sub4, role: subscriber, host: 15, services: [callmanager, ctimanager]}' \
        -e '/name: fleet, host/a\  - {name: fleet2, host: 42}' deploy/topologies/vagrant.yaml >"$topology"
    is_fine "$topology"
    REHOME_MACHINES=all REHOME_TOPOLOGY="$topology" run plan
    echo "$output"
    [ "$(cut -d ' ' -f 1 <<<"$output" | paste -sd ' ')" = "pub sub1 sub2 sub3 sub4 pga pgb icma icmb fleet fleet2" ]
}

@test "desktop servers and administration servers get a machine, too" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    topology="$BATS_TEST_TMPDIR/desktops.yaml"
    printf '%s\n' 'desktop_servers: [{name: fina, host: 61, pair: 5000}]' 'admin_servers: [{name: aw, host: 63}]' |
        cat deploy/topologies/vagrant.yaml - >"$topology"
    is_fine "$topology"

    REHOME_MACHINES=all REHOME_TOPOLOGY="$topology" run plan
    [ "$(cut -d ' ' -f 1 <<<"$output" | paste -sd ' ')" = "pub sub1 sub2 pga pgb icma icmb fina aw fleet" ]
}

# bats test_tags=no-program
@test "the settings of vagrant up apply to later commands as long as a machine exists" {
    vagrant_is_there
    sed 's/name: sub2,/name: sub3,/; s/sub2/sub3/' deploy/topologies/vagrant.yaml >"$BATS_TEST_TMPDIR/other.yaml"
    REHOME_MACHINES=all REHOME_TOPOLOGY="$BATS_TEST_TMPDIR/other.yaml" \
        ruby -r ./deploy/vagrant/settings -e 'Rehome::Settings.new(ENV["VAGRANT_DOTFILE_PATH"], "").keep'
    rm "$BATS_TEST_TMPDIR/other.yaml"
    run plan
    [ "$(grep -c . <<<"$output")" = 5 ]
    mkdir -p "$VAGRANT_DOTFILE_PATH/machines/pub/libvirt"
    touch "$VAGRANT_DOTFILE_PATH/machines/pub/libvirt/id"
    run plan
    echo "$output"
    [ "$(grep -c . <<<"$output")" = 8 ]
    grep -q '^sub3 ' <<<"$output"
}

# bats test_tags=no-program
@test "Vagrant finds and destroys a machine that the plan does not have" {
    vagrant_is_there
    mkdir -p "$VAGRANT_DOTFILE_PATH/machines/recorder/docker"
    printf id-of-recorder >"$VAGRANT_DOTFILE_PATH/machines/recorder/docker/id"
    mkdir "$BATS_TEST_TMPDIR/bin"
    printf '%s\n' '#!/bin/sh' "echo \"\$*\" >>'$BATS_TEST_TMPDIR/asked'" 'case "$*" in "ps -a"*) echo id-of-recorder ;; esac' \
        >"$BATS_TEST_TMPDIR/bin/docker"
    chmod +x "$BATS_TEST_TMPDIR/bin/docker"

    PATH=$BATS_TEST_TMPDIR/bin:$PATH run -0 vagrant --no-tty destroy -f
    grep '^rm .*id-of-recorder' "$BATS_TEST_TMPDIR/asked"
    [ ! -e "$VAGRANT_DOTFILE_PATH/machines/recorder/docker/id" ]
}

@test "machines have the names and hosts that rehome reads" {
    sed -e 's/name: pub, role: publisher, host: 11/name: no, role: publisher, host: 011/' \
        -e 's/name: icma,/name: ICM_A,/' deploy/topologies/vagrant.yaml >"$BATS_TEST_TMPDIR/odd.yaml"
    is_fine "$BATS_TEST_TMPDIR/odd.yaml"
    vagrant_is_there
    export REHOME_TOPOLOGY="$BATS_TEST_TMPDIR/odd.yaml" REHOME_MACHINES=all
    run vagrant --no-tty validate
    echo "$output"
    [ "$status" = 0 ]
    run plan
    grep -q '^no ' <<<"$output"
    grep -q '^ICM_A ' <<<"$output"
    run ruby -r ./deploy/vagrant/plan -e 'plan = Rehome::Plan.new(ENV["REHOME_TOPOLOGY"]); puts plan.texts(plan.desk)["names"]'
    echo "$output"
    grep -qx '192.168.56.11 no' <<<"$output"
}

@test "a topology saved by a Windows editor gives the same machines" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    { printf '\xef\xbb\xbf' && sed -e '/^#/d' -e 's/$/\r/' deploy/topologies/vagrant.yaml; } >"$BATS_TEST_TMPDIR/my.yaml"
    is_fine "$BATS_TEST_TMPDIR/my.yaml"
    diff <(plan) <(REHOME_TOPOLOGY="$BATS_TEST_TMPDIR/my.yaml" plan)
}

@test "the machines get a topology with its table of devices inside" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    { cat deploy/topologies/vagrant.yaml; echo 'devices: rows.csv # more'; } >"$BATS_TEST_TMPDIR/site.yaml"
    printf 'kind;name;number;group;place\r\nphone;desk;0800;home;K\xf6ln\r\n' >"$BATS_TEST_TMPDIR/rows.csv"
    with_table=$("$REHOME" topology check "$BATS_TEST_TMPDIR/site.yaml")
    [[ "$with_table" == *"is fine"* ]]

    ruby -r ./deploy/vagrant/plan -e 'plan = Rehome::Plan.new(ARGV[0]); File.binwrite(ARGV[0], plan.texts(plan.desk)["topology.yaml"])' \
        "$BATS_TEST_TMPDIR/site.yaml"
    rm "$BATS_TEST_TMPDIR/rows.csv"

    [ "$("$REHOME" topology check "$BATS_TEST_TMPDIR/site.yaml")" = "$with_table" ]
}

# bats test_tags=no-program
@test "a topology that cannot be mapped to machines is refused with the reason" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    REHOME_TOPOLOGY=deploy/topologies/small.yaml run plan
    echo "$output"
    [ "$status" = 1 ]
    [[ "$output" == *"small.yaml does not say in which networks its machines are"* ]]
}

# bats test_tags=no-program
@test "every file name in the repository is valid on Windows" {
    git rev-parse HEAD >/dev/null 2>&1 || skip "these sources have no history"
    run grep -iE '[<>:"|?*\\]|[ .]$|(^|/)(con|prn|aux|nul|com[0-9]|lpt[0-9])(\.[^/]*)?(/|$)' < <(git ls-files)
    echo "$output"
    [ -z "$output" ]
    run uniq -d < <(git ls-files | tr '[:upper:]' '[:lower:]' | sort)
    echo "$output"
    [ -z "$output" ]
}

# bats test_tags=no-program
@test "a Windows clone in a deep path with blanks still gives the machines runnable scripts" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    git rev-parse HEAD >/dev/null 2>&1 || skip "these sources have no history"
    local deep="$BATS_TEST_TMPDIR/Eigene Dateien/$(printf 'long%.0s' {1..40})/[x] {y}"
    mkdir -p "$deep"
    git -c core.autocrlf=true -c core.eol=crlf clone --quiet --no-local . "$deep/rehome"
    find "$deep/rehome" -type f -exec chmod -x {} +
    (
        cd "$deep/rehome"
        ruby -r ./deploy/vagrant/kit -e 'File.open(ARGV[0], "wb") { |file| Rehome::Kit.write(file, Rehome::Kit.sources(".")) }' \
            "$BATS_TEST_TMPDIR/kit.tar"
    )
    mkdir "$BATS_TEST_TMPDIR/there"
    tar -xf "$BATS_TEST_TMPDIR/kit.tar" -C "$BATS_TEST_TMPDIR/there"
    cd "$BATS_TEST_TMPDIR/there"
    [[ ! -e .git && ! -e tests && -x deploy/package && ! -x CMakeLists.txt ]]
    run grep -rlI $'\r$' .
    echo "$output"
    [ -z "$output" ]
    # The archive holds all sources of the packages: only tests and hidden folders are left out. tests/machines/vagrant/run
    # builds it.
    local name
    for name in * $(cd "$deep/rehome" && echo */ CMake* README.md CHANGELOG.md SECURITY.md LICENSE); do
        [ "$name" = tests/ ] || diff -r "$name" "$deep/rehome/$name"
    done
}

# kit_digest TREE: print the digest of the source archive, and write the archive to TREE.tar.
kit_digest() {
    ruby -r ./deploy/vagrant/kit -e 'sources = Rehome::Kit.sources(ARGV[0])
        File.open("#{ARGV[0]}.tar", "wb") { |file| Rehome::Kit.write(file, sources) }
        puts Rehome::Kit.digest(sources)' "$1"
}

# bats test_tags=no-program
@test "a source may have accents in its name, in every locale" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    local tree="$BATS_TEST_TMPDIR/Zürich" digest
    mkdir -p "$tree/deploy/topologies"
    echo "name: Köln" >"$tree/deploy/topologies/Köln.yaml"
    digest=$(LC_ALL=C.UTF-8 kit_digest "$tree")
    [ "$(tar -xOf "$tree.tar" deploy/topologies/Köln.yaml)" = "name: Köln" ]
    [ "$(LC_ALL=C kit_digest "$tree")" = "$digest" ]
}

# bats test_tags=no-program
@test "a user's own files are not sent, and do not change the digest" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    local tree="$BATS_TEST_TMPDIR/tree" digest
    mkdir -p "$tree"/{node,notes}
    touch "$tree/node/a.c"
    digest=$(kit_digest "$tree")
    touch "$tree"/{my.yaml,notes/private.txt,node/.DS_Store}
    [ "$(kit_digest "$tree")" = "$digest" ]
    [ "$(tar -tf "$tree.tar")" = node/a.c ]
    touch "$tree/node/b.c"
    [ "$(kit_digest "$tree")" != "$digest" ]
}

# bats test_tags=no-program
@test "a machine gets whole packages of its release: of these sources, or the user's own if they were built last" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    local place="$BATS_TEST_TMPDIR/build/packages"
    mkdir -p "$place"
    cp -r deploy "$BATS_TEST_TMPDIR/"
    built() { # built VERSION RELEASE AGE
        echo "$1" | tee "$place/rehome_$1_amd64.deb" >"$place/rehome-node_$1_amd64.deb"
        printf 'Distribution: %s\nChecksums-Sha256:\n %s 4 %s\n' "$2" "$(sha256sum <<<"$1" | cut -c 1-64)" "rehome_$1_amd64.deb" \
            >"$place/rehome_$1_amd64.changes"
        touch -d "$3 hours ago" "$place/rehome_$1_amd64.changes"
    }
    chosen() { ruby -r "$BATS_TEST_TMPDIR/deploy/vagrant/packages" -e 'puts Rehome::Packages.choose("trixie", "amd64", ARGV[0])' "$1"; }

    built 1.0 trixie 5
    built 1.1 trixie 4
    built 1.2 forky 3
    [ "$(chosen aa)" = 1.1_amd64 ]

    # The host's clock was set back, or the user has gone back to earlier sources.
    built 1.1~treeaa trixie 2
    built 1.1~treebb trixie 1
    [ "$(chosen aa)" = 1.1~treeaa_amd64 ]
    [ -z "$(chosen cc)" ]

    : >"$place/rehome_1.1~treeaa_amd64.deb"
    rm "$place/rehome-node_1.1~treebb_amd64.deb"
    [ -z "$(chosen aa)$(chosen bb)" ]
}

# No machines exist: a fake ssh logs the remote commands, and fails those listed in the file `fails`, and the one whose number is in
# the file `interrupt`. The machines have the addresses of the file `addresses`, or else all.
asked_by() {
    mkdir -p "$BATS_TEST_TMPDIR/bin"
    cat >"$BATS_TEST_TMPDIR/bin/ssh" <<'END'
#!/bin/sh
for word; do name=$command command=$word; done
echo "$command" >>"$ASKED.all"
! grep -qsx "$(wc -l <"$ASKED.all")" "$ASKED.interrupt" || exit 255
case "$command" in
    *os-release*) echo "$(cat "$ASKED.release" 2>/dev/null || echo trixie) amd64" ;;
    "mkdir -p .rehome") rm -f "$ASKED.key.$name" ;;
    *"sha256sum .ssh/rehome"*) cat "$ASKED.key.$name" 2>/dev/null ;;
    "cat /srv/rehome/topology.yaml"*) cat "$ASKED.topology" 2>/dev/null ;;
    hostname) cat "$ASKED.hostname" 2>/dev/null || echo "$name" ;;
    "ip "*) cat "$ASKED.addresses" 2>/dev/null || bash -c 'printf "inet %s/24\n" 192.168.{56,57,58}.20{0..4}'; rm -f "$ASKED.addresses" ;;
    "ls .rehome-sources/"*) printf '%s\n' rehome-node_1.0_amd64.deb rehome_1.0_amd64.changes rehome_1.0_amd64.deb ;;
    "cat .rehome-sources/"*) echo "Distribution: trixie" ;;
    "cat /srv/rehome/sources"*) cat "$ASKED.sources" 2>/dev/null ;;
    "cat >"*) cat >/dev/null ;;
    *) echo "$command" >>"$ASKED" ;;
esac
! echo "$command" | grep -qxf "$ASKED.fails" 2>/dev/null || exit
[ "$command" != "test ! -e .rehome" ] || sha256sum "$VAGRANT_DOTFILE_PATH/rehome/key" >"$ASKED.key.$name"
END
    chmod +x "$BATS_TEST_TMPDIR/bin/ssh"
    ASKED="$BATS_TEST_TMPDIR/asked" PATH="$BATS_TEST_TMPDIR/bin:$PATH" VAGRANTFILE="$tree/Vagrantfile" \
        ruby "$BATS_TEST_DIRNAME/../machines/vagrant/pretend.rb" /dev/null "$@"
}

tree_with_packages() {
    mkdir -p "$tree/build/packages"
    cp -r Vagrantfile deploy "$tree/"
    echo "Distribution: trixie" >"$tree/build/packages/rehome_1.0_amd64.changes"
    touch "$tree/build/packages/rehome_1.0_amd64.deb" "$tree/build/packages/rehome-node_1.0_amd64.deb"
}

# bats test_tags=no-program
@test "vagrant up says when the sources differ from what a machine has" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    local tree="$BATS_TEST_TMPDIR/tree" asked="$BATS_TEST_TMPDIR/asked"
    tree_with_packages
    kit_digest "$tree" >"$asked.sources"
    run -0 asked_by up sub1
    [[ "$output" == *"your own packages"*deploy/package* && "$output" != *differ* ]]

    echo >>"$tree/deploy/package"
    run -0 asked_by up sub1
    [[ "$output" == *"differ from what is installed on sub1"*"vagrant provision" ]]
}

# bats test_tags=no-program
@test "a box of Debian 12 is refused before anything is sent to it" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    local tree="$BATS_TEST_TMPDIR/tree" asked="$BATS_TEST_TMPDIR/asked"
    tree_with_packages
    echo bookworm >"$asked.release"

    run -1 asked_by up
    [[ "$output" == *"pub runs Debian 12"*"needs Debian 13"*"next:  "*"vagrant destroy -f"*REHOME_BOX* ]]
    run -1 grep -E 'mkdir|kit.tar|provision|machine/build' "$asked.all"
    asked_by destroy
}

# bats test_tags=no-program
@test "an installed machine of Debian 12 still starts, also after vagrant provision has refused it" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    local tree="$BATS_TEST_TMPDIR/tree" asked="$BATS_TEST_TMPDIR/asked"
    tree_with_packages
    asked_by up sub1
    echo bookworm >"$asked.release"
    rm "$asked"

    run -1 asked_by provision sub1
    [[ "$output" == *"sub1 runs Debian 12"* ]]
    run -0 asked_by up sub1
    [[ "$output" == *"sources differ"*"sub1 runs Debian 12"* && "$output" != *"vagrant provision"* ]]
    grep -x /srv/rehome/start "$asked"
    run -1 grep provision "$asked"
}

# bats test_tags=no-program
@test "the last machine is told which machines are off, unless the same command starts them" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    local tree="$BATS_TEST_TMPDIR/tree" asked="$BATS_TEST_TMPDIR/asked"
    tree_with_packages
    asked_by up pub sub1 pga
    touch "$VAGRANT_DOTFILE_PATH"/machines/{sub1,pga}/pretend/off
    asked_by up pga pgb
    grep -x '/srv/rehome/start sub1 sub2' "$asked"
}

# bats test_tags=no-program
@test "the next vagrant up finishes an incomplete installation once, and destroy leaves nothing" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    local tree="$BATS_TEST_TMPDIR/tree" asked="$BATS_TEST_TMPDIR/asked"
    tree_with_packages
    installed() { grep -cx .rehome/provision "$asked"; }
    echo .rehome/provision >"$asked.fails"
    run asked_by up
    echo "$output"
    [ "$status" = 1 ]
    [ "$(installed)" = 5 ]
    rm "$asked.fails"
    asked_by up
    [ "$(installed)" = 10 ]
    [ "$(grep -cx /srv/rehome/start "$asked")" = 5 ]
    asked_by up
    [ "$(installed)" = 10 ]
    [ "$(grep -cx /srv/rehome/start "$asked")" = 10 ]
    # libvirt would keep the networks of a machine that is not the last one.
    echo net1 >"$VAGRANT_DOTFILE_PATH/machines/sub1/pretend/created_networks"
    echo net2 >"$VAGRANT_DOTFILE_PATH/machines/pga/pretend/created_networks"
    run asked_by destroy
    echo "$output"
    [ "$output" = "    pub: destroyed, and networks net2 net1" ]
    [ ! -e "$VAGRANT_DOTFILE_PATH/rehome" ]
}

# bats test_tags=no-program
@test "vagrant up installs a machine that was replaced behind its back, and all of them if the key is lost" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    local tree="$BATS_TEST_TMPDIR/tree" asked="$BATS_TEST_TMPDIR/asked"
    tree_with_packages
    installed() { grep -cx .rehome/provision "$asked"; }
    asked_by up pub sub1

    rm "$asked.key.sub1" "$VAGRANT_DOTFILE_PATH"/rehome/{ssh,names}
    asked_by up pub sub1
    [ "$(installed)" = 3 ]
    [[ -s "$VAGRANT_DOTFILE_PATH/rehome/ssh" && -s "$VAGRANT_DOTFILE_PATH/rehome/names" ]]

    rm "$VAGRANT_DOTFILE_PATH/rehome/key.pub"
    asked_by up pub sub1
    [ "$(installed)" = 5 ]
}

# bats test_tags=no-program
@test "a lost topology is fetched from a machine, before anything is installed" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    local tree="$BATS_TEST_TMPDIR/tree" asked="$BATS_TEST_TMPDIR/asked"
    tree_with_packages
    sed 's/^name: .*/name: mine/' deploy/topologies/vagrant.yaml >"$asked.topology"
    REHOME_TOPOLOGY=$asked.topology asked_by up sub1
    rm -r "$VAGRANT_DOTFILE_PATH/rehome" "$asked"

    run -1 asked_by up sub1
    [[ "$output" == *"restored from sub1"* ]]
    run -1 grep provision "$asked"
    asked_by up sub1
    cmp "$asked.topology" "$VAGRANT_DOTFILE_PATH/rehome/topology.yaml"
}

# bats test_tags=no-program
@test "the ssh configuration names the key where it is now" {
    pretend vagrant
    mkdir -p "$VAGRANT_DOTFILE_PATH/rehome"
    printf 'Host icma\n    IdentityFile "/an old/folder/key"\n' >"$VAGRANT_DOTFILE_PATH/rehome/ssh"

    PATH="$BATS_TEST_TMPDIR/bin:$PATH" run -0 deploy/vagrant/ssh-config
    [ "${lines[-1]}" = "    IdentityFile \"$VAGRANT_DOTFILE_PATH/rehome/key\"" ]
}

# bats test_tags=no-program
@test "delivered files have the machine's time, whatever the host's clock says" {
    vagrant_is_there
    touch -d '10 minutes' "$BATS_TEST_TMPDIR/soon"
    ruby -W0 -r vagrant -r ./deploy/vagrant/provisioner -e '
        Time.singleton_class.prepend(Module.new { def now(...) = super + 3600 })
        Dir.chdir(ARGV[0])
        shell = Object.new
        def shell.execute(command) = system(command, exception: true)
        def shell.upload(from, to) = FileUtils.cp(from, to)
        machine = Struct.new(:communicate).new(shell)
        Rehome::Provisioner.new(machine, nil).send(:deliver, { "a.c" => "" }, "sources")' "$BATS_TEST_TMPDIR"

    [[ -e "$BATS_TEST_TMPDIR/sources/a.c" && "$BATS_TEST_TMPDIR/sources/a.c" -ot "$BATS_TEST_TMPDIR/soon" ]]
}

# bats test_tags=no-program
@test "the machine that builds gets the host's cores, as far as its memory allows" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    compilers() { ruby -r ./deploy/vagrant/plan -e 'def Etc.nprocessors = ARGV[0].to_i; p Rehome::Plan.compilers(ARGV[1].to_i)' "$@"; }
    [ "$(compilers 16 512) $(compilers 2 512) $(compilers 16 2048) $(compilers 16 200)" = "4 2 16 1" ]
}

# bats test_tags=no-program,long
@test "whichever step of the provisioner fails, the next vagrant up has whole packages, installs them and starts" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    local tree="$BATS_TEST_TMPDIR/tree" asked="$BATS_TEST_TMPDIR/asked" step steps
    mkdir "$tree" && cp -r Vagrantfile deploy "$tree/"
    asked_by up pub
    steps=$(wc -l <"$asked.all")
    [ "$steps" -gt 15 ]

    for step in $(seq "$steps"); do
        rm -rf "$asked"* "$tree/build" "$VAGRANT_DOTFILE_PATH"
        echo "$step" >"$asked.interrupt"
        run -1 asked_by up pub
        asked_by up pub

        [ "$(find "$tree/build/packages" -type f -size +0 | wc -l)" = 3 ]
        [ "$(grep -x -e .rehome/provision -e /srv/rehome/start "$asked" | uniq | paste -sd ' ')" = ".rehome/provision /srv/rehome/start" ]
    done
}

# bats test_tags=no-program
@test "a build that fails is not repeated by the other machines" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    local tree="$BATS_TEST_TMPDIR/tree" asked="$BATS_TEST_TMPDIR/asked"
    mkdir "$tree" && cp -r Vagrantfile deploy "$tree/"
    echo '.*machine/build.*' >"$asked.fails"

    run -1 asked_by up
    [ "$(grep -c machine/build "$asked")" = 1 ]
    [ "$(grep -c 'has no packages, because their build has failed' <<<"$output")" = 4 ]
}

# bats test_tags=no-program
@test "a machine whose boot was interrupted gets its name and addresses, unless it is in the networks of another topology" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    local tree="$BATS_TEST_TMPDIR/tree" asked="$BATS_TEST_TMPDIR/asked"
    tree_with_packages
    run -0 asked_by up sub1
    [[ "$output" != *change_host_name* && "$output" != *configure_networks* ]]

    echo localhost >"$asked.hostname"
    echo "inet 10.0.2.15/24" >"$asked.addresses"
    run -0 asked_by up sub1
    [[ "$output" == *'change_host_name "sub1"'* ]]
    [ "$(sed -n 's/.*configure_networks //p' <<<"$output" | jq -r 'map("\(.interface)=\(.ip)") | join(" ")')" = \
        "1=192.168.56.201 2=192.168.57.201 3=192.168.58.201" ]

    printf 'inet %s/24\n' 10.0.2.15 192.168.{60,61,62}.201 >"$asked.addresses"
    run -0 asked_by up sub1
    [[ "$output" != *configure_networks* ]]
}

# bats test_tags=no-program
@test "reports are copied to the host when they are new or changed" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    local runs="$BATS_TEST_TMPDIR/.local/state/rehome/runs" host="$BATS_TEST_TMPDIR/a clone"
    copy() {
        ruby -r ./deploy/vagrant/reports -e '
            Dir.chdir(ARGV[0])
            desk = Object.new
            def desk.execute(command) = yield(:stdout, `#{command}`)
            def desk.download(from, to) = FileUtils.cp(from, to)
            puts Rehome::Reports.copy(desk, ARGV[1]).map { |path| File.basename(path) }.join(" ")' "$BATS_TEST_TMPDIR" "$host"
    }
    [ -z "$(copy)" ]
    mkdir -p "$runs"/{1-first,2-second,3-running}
    echo one | tee "$runs/1-first/report.html" >"$runs/2-second/report.html"
    ln -s 2-second "$runs/latest"
    [ "$(copy)" = "1-first.html 2-second.html" ]
    [ -z "$(copy)" ]
    echo two >"$runs/2-second/report.html"
    [ "$(copy)" = 2-second.html ]
    [ "$(cat "$host/2-second.html")" = two ]
}

# bats test_tags=no-program
@test "each typical Vagrant failure on a laptop is reported with a remedy" {
    command -v ruby >/dev/null || skip "ruby is not installed"
    remedy() { ruby -r ./deploy/vagrant/remedies -e 'puts Rehome::Remedies.for(ARGV[0])' "$1"; }
    [[ "$(remedy "VBoxManage: error: VT-x is disabled in the BIOS for all CPU modes (VERR_VMX_MSR_ALL_VMX_DISABLED)")" == *firmware* ]]
    [[ "$(remedy "could not get preferred machine for /usr/bin/qemu-system-x86_64 type=kvm")" == *firmware* ]]
    [[ "$(remedy "The IP address configured for the host-only network is not within the allowed ranges.")" == *REHOME_TOPOLOGY* ]]
    [[ "$(remedy "Failed to open/create the internal network 'HostInterfaceNetworking-VirtualBox Host-Only Ethernet Adapter #2'
        (VERR_INTNET_FLT_IF_NOT_FOUND).")" == *"Disable and enable"* ]]
    [[ "$(remedy "Failed to create the host-only adapter
        VBoxNetAdpCtl: Error while adding new interface: failed to open /dev/vboxnetctl: No such file")" == *vboxnetadp* ]]
    [[ "$(remedy "Failed to create the host-only adapter
        Could not find Host Interface Networking driver! Please reinstall")" == *"install VirtualBox again"* ]]
    [[ "$(remedy "VBoxManage: error: Error: vmnet_start_interface returned 1001 (VERR_INVALID_PARAMETER).")" == *macOS*REHOME_TOPOLOGY* ]]
    [[ "$(remedy "RawFile#0 failed to create the raw output file /dev/null (VERR_PATH_NOT_FOUND)")" == *"vagrant box remove"* ]]
    [[ "$(remedy "Call to virNetworkCreate failed: internal error: Network is already in use by interface virbr1")" == *REHOME_TOPOLOGY* ]]
    [[ "$(remedy "VBoxManage: error: Out of memory condition (VERR_NO_MEMORY)")" == *REHOME_MEMORY* ]]
    [[ "$(remedy "Name \`rehome_sub1\` of domain about to create is already taken.")" == *"rename this folder"*"vagrant destroy -f"* ]]
    [[ "$(remedy "A VirtualBox machine with the name 'sub1' already exists.")" == *"vagrant destroy -f NAME"* ]]
    [[ "$(remedy "Network 192.168.56.200 is not available. Specify available network")" == *qemu:///system* ]]
    [[ "$(remedy "The specified wait_for timeout (2 seconds) was exceeded")" == *ufw*firewall_backend* ]]
    [[ "$(remedy $'shutdown -h now\n\nCall to PowerOff failed: Access denied')" == *"apt is still installing"* ]]
    [[ "$(remedy "VT-x is being used by another hypervisor (VERR_VMX_IN_VMX_ROOT_MODE).")" == *"modprobe -r kvm_intel"* ]]
    [[ "$(remedy "VirtualBox can't enable the AMD-V extension. (VERR_SVM_IN_USE)")" == *"modprobe -r kvm_intel"* ]]
    [[ "$(remedy "Timed out while waiting for the machine to boot.")" == *"Vagrant for Windows"*Hyper-V*"--provider docker"* ]]
    [[ "$(remedy "The box 'debian/trixie64' could not be found or")" == *"unset REHOME_BOX"* ]]
    [[ "$(remedy "The box you're attempting to add has no available version that")" == *"unset REHOME_BOX"* ]]
    [[ "$(remedy "The box you're attempting to add doesn't support the provider")" == *"unset REHOME_BOX"* ]]
    [[ "$(remedy "An error occurred while downloading the remote file.")" == *https_proxy* ]]
    [[ "$(remedy "The checksum of the downloaded box did not match the expected")" == *"unset REHOME_BOX"* ]]
    [[ "$(remedy "No usable default provider could be found for your system.")" == *"Vagrant 2.4.9"* ]]
    [[ "$(remedy "VirtualBox is complaining that the kernel module is not loaded.")" == *"Secure Boot"* ]]
    [[ "$(remedy "VBoxManage: error: Failed to create the host-only adapter")" == *administrator* ]]
    [[ "$(remedy "The guest machine entered an invalid state while waiting for it")" == *"disk is kept"*"Show Log"* ]]
    [[ "$(remedy "Your VM has become \"inaccessible.\"")" == *"bring it back"* ]]
    [[ "$(remedy "No such file - /home/a/.vagrant.d/boxes/rehome-debian-13-amd64/13.1/libvirt/disk.qcow2")" == *"box remove"* ]]
    [ -z "$(remedy "The box for the machines was not made: No space left on device - /srv/kvm/rehome.")" ]
    [ -z "$(remedy $'The SSH command failed.\nnot yet ready\npackages: apt is in use: the network is in use\nnext:  wait')" ]
    [ -z "$(remedy "something that nobody foresaw")" ]
}

@test "up without machines exits 69 with Vagrant's message and a next step" {
    vagrant_is_there
    run "$REHOME" up --backend vagrant
    echo "$output"
    [ "$status" = 69 ]
    [[ "$output" == *"vagrant ssh-config: "* ]]
    [[ "$output" == *"next:  vagrant up"* ]]
}

# bats test_tags=no-program
@test "a power fault switches the machine off with the provider's own command" {
    pretend virsh
    pretend VBoxManage
    pretend vagrant
    mkdir -p "$VAGRANT_DOTFILE_PATH/machines/sub1/libvirt" "$VAGRANT_DOTFILE_PATH/machines/sub2/virtualbox"
    printf 1234-ab >"$VAGRANT_DOTFILE_PATH/machines/sub1/libvirt/id"
    printf 5678-cd >"$VAGRANT_DOTFILE_PATH/machines/sub2/virtualbox/id"
    PATH="$BATS_TEST_TMPDIR/bin:$PATH"
    run deploy/vagrant/power off sub1
    [ "$output" = "virsh -q -c qemu:///system destroy 1234-ab" ]
    run deploy/vagrant/power off sub2
    [ "$output" = "VBoxManage controlvm 5678-cd poweroff" ]
    run deploy/vagrant/power on sub1
    [ "$output" = "vagrant --no-tty up sub1" ]
    run deploy/vagrant/power off sub3
    [ "$status" = 69 ]
    run deploy/vagrant/power down sub1
    [ "$status" = 64 ]
}

@test "rehome asks Vagrant for the machines of the topology, and keeps Vagrant's warnings out of the ssh configuration" {
    mkdir -p "$BATS_TEST_TMPDIR/bin"
    cat >"$BATS_TEST_TMPDIR/bin/vagrant" <<'END'
#!/bin/sh
echo "[fog][WARNING] Unrecognized arguments: libvirt_ip_command" >&2
sed -nE 's/.*\{name: ([a-z0-9]+),.* host: [0-9]+.*/Host \1\n  HostName 127.0.0.1\n  Port 1/p' "$REHOME_TOPOLOGY"
END
    chmod +x "$BATS_TEST_TMPDIR/bin/vagrant"
    sed -e '/name: sub2, role/a\  - {name: sub3, role: subscriber, host: 14, services: [callmanager, ctimanager]}' \
        deploy/topologies/vagrant.yaml >"$BATS_TEST_TMPDIR/more.yaml"
    PATH="$BATS_TEST_TMPDIR/bin:$PATH" run "$REHOME" up --backend vagrant --topology "$BATS_TEST_TMPDIR/more.yaml"
    echo "$output"
    [ "$status" = 69 ] # nobody listens on port 1
    [[ "$output" == *"the machine pub cannot be reached"* ]]
    run cat "$REHOME_HOME/clusters/vagrant/ssh/vagrant"
    echo "$output"
    [ "$(grep -c ^Host <<<"$output")" = 10 ]
    [[ "$output" == *"Host sub3"* && "$output" != *WARNING* ]]
    # Emulated machines answer late, but one that lost its power is given up: ssh asks three times, and waits once more.
    PATH="$BATS_TEST_TMPDIR/bin:$PATH" run "$REHOME" up --backend vagrant --profile slow --cluster slow
    run sed -n 's/.*ServerAliveInterval //p' "$REHOME_HOME/clusters/slow/ssh/config"
    [[ $output -gt 5 && $((4 * output)) -le 60 ]]
}

#!/usr/bin/env bats
# The scripts at the root (rehome, demo, check), above all their messages when a prerequisite is missing.

# bats file_tags=no-program
bats_require_minimum_version 1.5.0

setup() {
    root="$BATS_TEST_DIRNAME/../.."
}

stand_in() { # stand_in PROGRAM COMMANDS
    rm -f "$bin/$1"
    printf '#!/bin/sh\n%s\n' "$2" >"$bin/$1"
    chmod +x "$bin/$1"
}

# A clone on a system that has only the basic tools. They are BusyBox's if it is installed, which lack most options of GNU's.
bare_system() {
    local tool
    clone="$BATS_TEST_TMPDIR/clone" bin="$BATS_TEST_TMPDIR/bin" HOME="$BATS_TEST_TMPDIR/home"
    mkdir -p "$bin" "$HOME" "$clone"/{build/release/cluster/command,deploy/provision}
    cp "$root"/{rehome,demo,check} "$clone/"
    install -D "$root/tests/steps.bash" "$clone/tests/steps.bash"
    cp -r "$root"/deploy/{cmake,container,scenarios,tools.txt} "$clone/deploy/"
    cp "$root/deploy/provision/versions.sh" "$clone/deploy/provision/"
    sed -i -e 's/^system_check_path=.*/system_check_path=/' -e "s|/etc/os-release|$HOME/os-release|" "$clone/deploy/container/system.sh"

    for tool in cat cut dirname grep id ln mkdir paste readlink rm sed sleep tail tr uname; do
        ln -s "$(command -v busybox || command -v "$tool")" "$bin/$tool"
    done
    ln -s "$(command -v sh)" "$(command -v cksum)" "$bin/"
    ln -s "${REHOME_TEST_BASH:-$BASH}" "$bin/bash"

    printf '#!/bin/sh\necho "native as $REHOME_CALLED"\n' >"$clone/build/release/cluster/command/rehome"
    chmod +x "$clone/build/release/cluster/command/rehome"
    cd "$clone"
}

with_libraries() {
    local tool
    for tool in cc cmake ninja pkg-config protoc protoc-gen-c; do stand_in "$tool" true; done
}

with_tools() { # with_tools GCC CMAKE [NODE]
    stand_in cc "echo __clang_major__ $1"
    stand_in gcc "echo __clang_major__ $1"
    stand_in cmake "echo cmake version $2"
    [ -z "${3:-}" ] || stand_in node "echo v$3"
}

with_apt() { # with_apt CODE OBSTACLE
    stand_in apt-get true
    stand_in dpkg-query true
    stand_in packages "echo packages >>\$HOME/asked; echo '$2'; exit $1"
    mv "$bin/packages" "$clone/deploy/provision/"
}

# A fake container engine that logs its arguments, and prints the command that it would run.
with_engine() {
    stand_in "$1" 'echo "$*" >>"$HOME/asked"
        case "$*" in
            "run --rm"* | exec*" call "*) echo "${0##*/} $*" ;;
            run*) : >"$HOME/runs" ;;
            container*) [ -f "$HOME/runs" ] && echo "true|none|7346|127.0.0.1|/tmp" ;;
            exec*" leave "*) echo idle ;;
            rm*) rm -f "$HOME/runs" ;;
        esac'
}

# REHOME_TEST_BASH names a bash to run the scripts with, such as the 3.2 of macOS.
there() {
    env -i PATH="$bin" HOME="$HOME" ${REHOME_TEST_BASH:+"$REHOME_TEST_BASH"} "$@"
}

@test "the rehome wrapper without a build says what to run, and exits 69" {
    mkdir "$BATS_TEST_TMPDIR/clone"
    cp "$root/rehome" "$BATS_TEST_TMPDIR/clone/"
    run "$BATS_TEST_TMPDIR/clone/rehome" status
    [ "$status" = 69 ]
    [[ "$output" == *"./demo"* ]]
}

@test "the rehome wrapper passes its arguments on, from any working directory" {
    mkdir -p "$BATS_TEST_TMPDIR/clone/build/release/cluster/command"
    cp "$root/rehome" "$BATS_TEST_TMPDIR/clone/"
    printf '#!/bin/sh\nprintf "<%%s>" "$@"\nexit 3\n' >"$BATS_TEST_TMPDIR/clone/build/release/cluster/command/rehome"
    chmod +x "$BATS_TEST_TMPDIR/clone/build/release/cluster/command/rehome"
    cd /
    run "$BATS_TEST_TMPDIR/clone/rehome" kill "a b"
    [ "$status" = 3 ]
    [ "$output" = "<kill><a b>" ]
}

@test "on a terminal, the rehome wrapper says that the sources are newer than the build, before it plays anything" {
    command -v script >/dev/null || skip "script is not installed"
    bare_system
    printf 'rule copy\n  command = cp $in $out\nbuild programs: copy ../../source.c\n' >build/release/build.ninja
    touch -d '1 hour ago' source.c
    ninja -C build/release
    on_terminal() { script -qec "./rehome $*" /dev/null; }

    run -0 on_terminal up
    [[ "$output" == "native as"* ]]

    touch -d '1 hour' source.c
    run -0 on_terminal sim --seeds 1
    [[ "$output" == *"newer than the build"*"cmake --build ./build/release"*"native as"* ]]
    run -0 on_terminal status
    [[ "$output" == "native as"* ]]
    run -0 ./rehome up
    [[ "$output" == "native as"* ]]
}

@test "the hints of demo use the path by which demo was called" {
    bare_system
    with_libraries
    [ "$(there ./demo 2>/dev/null)" = "native as ./rehome" ]
    [ "$(there ./rehome)" = "native as ./rehome" ]
    cd /
    [ "$(there "$clone/demo" 2>/dev/null)" = "native as $clone/rehome" ]
}

@test "with the libraries and without apt, demo builds natively and says nothing about packages" {
    bare_system
    with_libraries
    with_engine docker
    run there ./demo
    [ "$status" = 0 ]
    [ "$output" = $'demo: configure\ndemo: build\nnative as ./rehome' ]
}

@test "demo installs the tools that cut networks, goes on if it cannot, and then does not ask again" {
    bare_system
    with_libraries
    with_apt 77 "no root"
    sed -i 's|PATH=$PATH:/usr/sbin:/sbin && system_has ip|system_has ip|' demo

    run -0 there ./demo
    [[ "$output" == *"installing iproute2 and nftables"*"going on without them"*"native as ./rehome" ]]
    run -0 there ./demo
    [[ "$output" != *nftables* ]]
    [ "$(wc -l <"$HOME/asked")" = 1 ]

    rm "$bin/cmake"
    stand_in packages 'echo "$*" >"$HOME/asked"'
    mv "$bin/packages" deploy/provision/
    run -127 there ./demo
    [ "$(<"$HOME/asked")" = "deploy/packages.txt deploy/packages-netns.txt" ]
}

@test "without libraries and without an engine, demo and check name what to install" {
    bare_system
    for script in demo check; do
        run there "./$script"
        [ "$status" = 69 ]
        [[ "$output" == *"install Docker or podman"*"cmake"*"raft >= 0.22.1"* ]]
    done
    [[ "$output" == *cmocka* ]]
}

@test "a library without a file for pkg-config is missed, too" {
    local header
    bare_system
    with_libraries
    for header in csv.h:libcsv utlist.h:uthash; do
        stand_in cc "! grep -qF '<${header%:*}>'"
        run -69 there ./demo
        [[ "${lines[-1]}" == *"with their headers: ${header#*:}" ]]
    done
}

@test "demo looks for every library of the list of packages" {
    local package files
    command -v dpkg-query >/dev/null || skip "this system has no dpkg"
    cd "$root"
    source deploy/container/system.sh

    for package in $(sed -n '/^# libraries/,$s/^\([a-z][^ ]*\).*/\1/p' deploy/packages.txt); do
        files=$(dpkg-query --listfiles "$package") || skip "$package is not installed"

        # This system, without the files of that package.
        pkg-config() { [[ "$files" != *"/${2%% *}.pc"* ]]; }
        cc() { [[ "$files" != *"/usr/include/$(sed -n 's/.*<\(.*\)>/\1/p')"* ]]; }
        system_has() { true; }
        [ -n "$(system_lacks demo)" ] || { echo "$package is not missed"; false; }
    done
}

@test "on macOS demo and check explain why they need a container, and use the engine that answers" {
    bare_system
    stand_in uname 'echo Darwin'
    stand_in docker 'exit 1'
    with_engine podman
    run there ./demo --seed 7
    [ "$status" = 0 ]
    [ "${lines[0]}" = "demo: rehome needs Linux, and this is Darwin, so rehome runs in a Debian 13 container (podman)." ]
    [[ "$output" == *"podman exec "*" scenario run subscriber-fails --brief --seed 7" ]]
    grep -q -- "--volume rehome-[0-9]*:.*/clusters" "$HOME/asked"

    run there ./check
    [ "$status" = 0 ]
    [[ "$output" == *"podman run "*"inside check" ]]
}

@test "a container engine that does not answer is named in the error" {
    bare_system
    stand_in docker 'exit 1'
    run there ./demo --container
    [ "$status" = 69 ]
    [[ "$output" == *"docker is installed but does not answer"* ]]
}

@test "packages that apt cannot offer lead to a container, and apt is not asked again" {
    bare_system
    with_engine docker
    with_apt 69 "apt offers no libraft-dev"
    for _ in 1 2; do
        run there ./demo
        [ "$status" = 0 ]
        [[ "${lines[0]}" == "demo: apt offers no libraft-dev, so "* ]]
    done
    [ "$(grep -c '^packages' "$HOME/asked")" = 1 ]
}

@test "demo and check take a container if the compiler or CMake is too old, say why, and do not ask apt" {
    bare_system
    with_libraries
    with_engine docker
    with_apt 0 ""
    so="so rehome runs in a Debian 13 container (docker)."

    with_tools 12 3.25.1
    for script in demo check; do
        run -0 there "./$script"
        [ "${lines[0]}" = "$script: rehome needs GCC 14 and CMake 3.31, but this system has GCC 12 and CMake 3.25, $so" ]
    done
    with_tools 16 3.9.6
    run -0 there ./demo
    [ "${lines[0]}" = "demo: rehome needs CMake 3.31, but this system has CMake 3.9, $so" ]
    with_tools 14 4.0.0
    stand_in cc 'echo 18 4'
    run -0 there ./demo
    [ "${lines[0]}" = "demo: rehome needs clang 19, but this system has clang 18, $so" ]
    run -1 grep '^packages' "$HOME/asked"

    rm "$bin/docker"
    run -69 there ./demo
    [[ "$output" == *"next:  install Docker or podman"*"or:    use Debian 13"* ]]
}

@test "demo builds natively with the tools of Debian 13, and with the compiler that CC names" {
    bare_system
    with_libraries
    with_tools 14 3.31.6
    [ "$(there ./demo 2>/dev/null)" = "native as ./rehome" ]

    with_tools 12 4.4.0
    stand_in clang-19 'echo 19 4'
    [ "$(env -i PATH="$bin" HOME="$HOME" CC=clang-19 ./demo 2>/dev/null)" = "native as ./rehome" ]
}

@test "demo installs nothing if apt's compiler or CMake would be too old" {
    bare_system
    with_engine docker
    with_apt 0 ""

    echo VERSION_CODENAME=bookworm >"$HOME/os-release"
    run -0 there ./demo
    [[ "${lines[0]}" == "demo: rehome needs GCC 14, but apt would install an older one, so "* ]]

    rm "$HOME/os-release"
    stand_in apt-cache 'if [ "$2" = gcc ]; then echo "  Candidate: 4:12.2.0-3"; else echo "  Candidate: 3.25.1-1"; fi'
    run -0 there ./demo
    [[ "${lines[0]}" == "demo: rehome needs GCC 14, but apt would install GCC 12.2, so "* ]]

    stand_in cc 'echo __clang_major__ 16'
    run -0 there ./demo
    [[ "${lines[0]}" == "demo: rehome needs CMake 3.31, but apt would install CMake 3.25, so "* ]]
    run -1 grep '^packages' "$HOME/asked"

    # This apt has lists only after it was asked what is possible.
    stand_in apt-cache '! grep -q ^packages "$HOME/asked" || echo "  Candidate: 3.28.3-1"'
    run -0 there ./demo
    [[ "${lines[0]}" == *"apt would install CMake 3.28, so "* ]]
    [ "$(grep -c '^packages' "$HOME/asked")" = 1 ]
}

@test "on Debian 12 with newer tools of its own, demo installs the libraries and builds natively" {
    bare_system
    with_engine docker
    with_apt 0 ""
    with_tools 16 4.4.0
    echo VERSION_CODENAME=bookworm >"$HOME/os-release"
    stand_in apt-cache 'echo "  Candidate: 3.25.1-1"'

    [ "$(there ./demo 2>/dev/null)" = "native as ./rehome" ]
    [ "$(grep -c '^packages' "$HOME/asked")" = 2 ]
}

@test "no obstacle outlives an upgrade: neither old tools, nor apt's answer, nor the compiler that CMake remembers" {
    local known=build/release/CMakeFiles/3.25.1/CMakeCCompiler.cmake
    bare_system
    with_engine docker
    with_apt 69 "apt offers no libraft-dev"
    for gcc in 12 14 14 16; do
        with_tools "$gcc" 4.4.0
        there ./demo
    done
    [ "$(grep -c '^packages' "$HOME/asked")" = 2 ]

    echo VERSION_CODENAME=trixie >"$HOME/os-release"
    there ./demo
    [ "$(grep -c '^packages' "$HOME/asked")" = 3 ]

    with_libraries
    remembers() {
        printf 'set(CMAKE_C_COMPILER_ID "GNU")\nset(CMAKE_C_COMPILER_VERSION "%s")\n' "$1" | install -D /dev/stdin "$known"
        touch build/release/CMakeCache.txt
        [ "$(there ./demo 2>/dev/null)" = "native as ./rehome" ]
    }
    remembers 14.2.0
    [ -e build/release/CMakeCache.txt ]
    remembers 12.2.0
    [[ ! -e build/release/CMakeCache.txt && ! -e "$known" ]]
}

@test "check --full needs the tools of developers, and takes a container or says how to get them" {
    bare_system
    with_apt 0 ""
    with_tools 14 3.31.6
    needs="check: development needs GCC 16, CMake 4.4 and Node.js 26, but this system has GCC 14, CMake 3.31 and no Node.js"

    run -69 there ./check --full
    [[ "${lines[0]}" == "$needs, and neither Docker"* && "${lines[2]}" == "or:    deploy/provision/tools"* ]]

    with_engine docker
    with_tools 16 4.4.0 20.19.2
    run -0 env -i PATH="$bin" HOME="$HOME" REHOME_MAMBA_IMAGE=mine ./check --full
    [[ "${lines[0]}" == "check: development needs Node.js 26, but this system has Node.js 20, so "* ]]
    grep -q -- '--build-arg REHOME_MAMBA_IMAGE=mine' "$HOME/asked"
}

@test "an archive that cannot be reached is not remembered, and is no reason to install an engine" {
    bare_system
    with_apt 75 "the archive cannot be reached"
    for script in demo check; do
        run -69 there "./$script"
        [ "${lines[0]}" = "$script: the archive cannot be reached" ]
        [[ "${lines[1]}" == "next:  "*http_proxy* && "$output" != *Docker* ]]
    done

    rm "$HOME/asked"
    with_engine docker
    there ./demo
    there ./demo
    [ "$(grep -c '^packages' "$HOME/asked")" = 2 ]
}

@test "the build of an image gets the proxy and the mirror by their names, and the host's network only for the loopback" {
    bare_system
    with_engine docker
    built() { rm -f "$HOME/asked" && env -i PATH="$bin" HOME="$HOME" "$@" ./demo --container >/dev/null && grep '^build' "$HOME/asked"; }

    run -0 --separate-stderr built HTTPS_PROXY=http://user:sesame@10.1.1.1:8080 no_proxy=localhost REHOME_MIRROR=http://10.1.1.2/debian
    [[ "$output" == *" --build-arg no_proxy --build-arg HTTPS_PROXY --build-arg REHOME_MIRROR ." ]]

    run -0 --separate-stderr built http_proxy=http://user:sesame@localhost:3128
    [[ "$output" == *" --build-arg http_proxy --network=host ." ]]
    run -1 grep -r sesame "$HOME" build

    stand_in uname 'echo Darwin'
    run -0 --separate-stderr built http_proxy=127.0.0.1:3128
    [[ "$output" == *" --build-arg http_proxy ." ]]
}

@test "no Dockerfile declares a variable of the proxy, which would put its password into the image's history" {
    run -1 grep -iE '^(ARG|ENV) .*_proxy' "$root"/{Dockerfile,deploy/container/check.Dockerfile,deploy/vagrant/docker/Dockerfile}
}

@test "without root and without an engine, demo exits 77" {
    bare_system
    with_apt 77 "it needs root"
    run there ./demo
    [ "$status" = 77 ]
}

@test "the rehome wrapper runs in the container exactly if the last demo did" {
    bare_system
    with_libraries
    with_engine docker
    there ./demo --container
    [[ "$(there ./rehome status)" == "docker exec "*" status" ]]
    there ./demo
    [ "$(there ./rehome status)" = "native as ./rehome" ]
}

@test "Docker Desktop is told to print no hints after the commands" {
    bare_system
    with_engine docker
    sed -i '2i echo "${DOCKER_CLI_HINTS:-true}" >>"$HOME/hints"' "$bin/docker"
    there ./demo --container --phone
    there ./check --container
    there ./rehome status
    [ "$(sort -u "$HOME/hints")" = false ]
}

@test "only the commands that cut networks get capabilities" {
    bare_system
    with_engine docker
    there ./demo --container
    there ./rehome up
    there ./rehome scenario run 1
    run -1 grep -e --cap-add -e --privileged "$HOME/asked"

    for words in "up --backend netns" chaos "scenario run 9" "scenario run both-cut"; do
        rm "$HOME/asked"
        there ./rehome $words
        grep -q -- "--cap-add NET_ADMIN" "$HOME/asked"
    done
}

gets_capabilities() {
    rm -f "$HOME/asked"
    there ./rehome "$@" >/dev/null
    grep -q -- "--cap-add NET_ADMIN" "$HOME/asked"
}

@test "a scenario gets capabilities by its first real backend, its faults and its trigger" {
    local text words
    bare_system
    with_engine docker
    there ./demo --container

    for text in 'faults:\n  - {at: 5s, for: 20s, fault: partition, sides: client / rest}' \
        'faults:\n- at: 5s\n  fault: "slow"' '{"faults":[{"fault":"power"}]}' 'when: [{step: flap}]' \
        'backends:\n  - sim\n  - netns' \
        'backends: [local, netns]\ntriggers:\n  - how: unplug\n    name: a\n  - how: crash\n    name: b'; do
        printf '%b\n' "$text" >my.yaml
        gets_capabilities scenario run my.yaml || { echo "none for $text"; false; }
    done
    run -1 gets_capabilities scenario run my.yaml --trigger b

    for text in 'backends: [local, netns]' 'faults: [{fault: disk_slow}] # not fault: slow, as on netns'; do
        printf '%b\n' "$text" >my.yaml
        run -1 gets_capabilities scenario run my.yaml
    done

    gets_capabilities scenario run cti-server-fails --trigger network
    gets_capabilities scenario run --trigger=network 17
    for words in "run cti-server-fails" "run 17 --trigger node" "run 1 --seed 9" "show both-cut"; do
        run -1 gets_capabilities scenario $words
    done
}

@test "every fault that needs a network of its own gets capabilities" {
    local kinds kind
    bare_system
    with_engine docker
    there ./demo --container

    kinds=$(sed -n 's/^| `\([a-z_]*\)` |.*| not `local` |.*/\1/p' "$root/docs/reference/faults.md")
    [ -n "$kinds" ]
    for kind in $kinds; do
        echo "faults: [{fault: $kind}]" >my.yaml
        gets_capabilities scenario run my.yaml || { echo "none for $kind"; false; }
    done
}

@test "a command does not leave the current folder without a word" {
    bare_system
    with_engine docker
    there ./demo --container

    # The running container has only the clone. Any other has the folders of its label.
    stand_in docker 'case "$*" in
        run*) echo "$*" | sed "s/.*rehome.folders=\([^ ]*\).*/\1/" >"$HOME/second" ;;
        container*rehome-*-*) echo "true|none||127.0.0.1|$(cat "$HOME/second")" ;;
        container*) echo "true|none|7346|127.0.0.1|$(cat "$HOME/first")" ;;
        exec*" call "*) echo "$*" ;;
    esac'
    pwd -P >"$HOME/first"
    run -0 --separate-stderr there ./rehome status
    [ -z "$stderr" ]

    mkdir ../other && cd ../other
    run -0 --separate-stderr there "$clone/rehome" scenario run 1 --with 'python3 x.py'
    [[ "$output" == *"--workdir / "* && "$stderr" == *"cannot see the current folder"* ]]

    run -0 --separate-stderr there "$clone/rehome" report
    [[ "$output" == *"--workdir $(pwd -P) "* && -z "$stderr" ]]
}

@test "check refuses an unknown option" {
    run -64 "$root/check" --rest --long
    run "$root/check" --quick
    [ "$status" = 64 ]
    [[ "$output" == *"usage"* ]]
}

@test "continuous integration gets the tools of developers, runs check, and then the rest of check --full" {
    bare_system
    cp -r "$root/.ci" .
    printf '#!/bin/sh\necho "check $*"\n[ "check $*" != "$FAILING" ]\n' >check
    printf '#!/bin/sh\necho tools\n[ tools != "$FAILING" ]\n' | install /dev/stdin deploy/provision/tools

    run -0 sh .ci/run
    [ "$output" = $'tools\ncheck \ncheck --rest' ]
    FAILING=tools run -1 sh .ci/run
    FAILING="check " run -1 sh .ci/run
    FAILING="check --rest" run -1 sh .ci/run
}

@test "demo and check take REHOME_WERROR into a container" {
    bare_system
    with_engine docker
    there ./demo
    there ./check
    run -1 grep REHOME_WERROR "$HOME/asked"

    env -i PATH="$bin" HOME="$HOME" REHOME_WERROR=ON sh -c './demo && ./check'
    grep -q -- '^build --file Dockerfile .* --build-arg REHOME_WERROR ' "$HOME/asked"
    grep -q -- '^run .* --env REHOME_WERROR .*inside check' "$HOME/asked"
}

@test "check asks for the packages of --full only if it runs one of its parts" {
    bare_system
    with_engine docker
    with_apt 77 "it needs root"
    with_tools 16 4.4.0 26.0.0
    sed -i 's/^echo packages/echo "$*"/' deploy/provision/packages

    for words in "" "unit-tests seeds"; do
        rm -f "$HOME/asked"
        there ./check $words
        grep -qx -- "--possible deploy/packages.txt deploy/packages-check.txt" "$HOME/asked"
        grep -q -- "--build-arg REHOME_FULL= " "$HOME/asked"
    done

    for words in --full --rest --long "seeds lint"; do
        rm "$HOME/asked"
        [[ "$(there ./check $words)" == *"inside check $words" ]]
        grep -q -- "--possible .*packages-full.txt" "$HOME/asked"
        run -1 grep REHOME_FULL "$HOME/asked"
    done
}

@test "demo --phone uses a container with a softphone if baresip cannot be installed" {
    bare_system
    with_libraries
    with_engine docker
    run there ./demo --phone --profile slow
    [ "$status" = 0 ]
    [[ "${lines[0]}" == "demo: this system has no apt to install baresip and dnsmasq, so "* ]]
    [[ "$output" == *"docker run --rm "*"/phone-tour --profile slow" ]]
    grep -q -- '--build-arg REHOME_PHONE=yes' "$HOME/asked"

    run there ./demo --phone --watch
    [ "$status" = 64 ]
}

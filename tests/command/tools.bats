#!/usr/bin/env bats
# deploy/provision/tools, with a stand-in for micromamba, and the other places that name a version of deploy/tools.txt.

# bats file_tags=no-program
bats_require_minimum_version 1.5.0

stand_in() { # stand_in PROGRAM COMMANDS
    printf '#!/bin/sh\n%s\n' "$2" | install -D /dev/stdin "$bin/$1"
}

# A system with the tools of Debian 13.
setup() {
    cd "$BATS_TEST_DIRNAME/../.."
    bin=$BATS_TEST_TMPDIR/bin prefix="$BATS_TEST_TMPDIR/my tools" asked=$BATS_TEST_TMPDIR/asked
    stand_in gcc 'echo __clang_major__ 14'
    stand_in cmake 'echo cmake version 3.31.6'
    stand_in node 'echo v20.19.2'
}

with_micromamba() {
    stand_in micromamba 'echo "$*" >>"$ASKED"
        while [ "$1" != --prefix ]; do shift; done
        made() { printf "#!/bin/sh\necho %s\n" "$2" | install -D /dev/stdin "$1"; }
        made "$2/bin/$(uname -m)-conda-linux-gnu-gcc" "__clang_major__ 16"
        made "$2/bin/cmake" "cmake version 4.4.4"
        made "$2/bin/node" v26.1.0'
}

there() { ASKED=$asked PATH=$bin:/usr/bin:/bin "$@"; }

@test "only the tools that are too old are installed, from conda-forge, and only once" {
    with_micromamba
    stand_in cmake 'echo cmake version 4.10.0'

    there deploy/provision/tools "$prefix"
    [[ "$(<"$asked")" == *"--override-channels --channel conda-forge"*gcc_impl*=16*nodejs=26 && "$(<"$asked")" != *cmake* ]]
    [ "$("$prefix/bin/cc")" = "__clang_major__ 16" ]

    rm "$asked" "$bin/micromamba"
    run -0 there deploy/provision/tools "$prefix"
    [ -z "$output" ]
}

@test "without micromamba, or if it fails, the error says what is needed" {
    ! PATH=/usr/bin:/bin command -v micromamba || skip "micromamba is among the system's commands"
    run -69 there deploy/provision/tools "$prefix"
    [[ "$output" == *"needs GCC 16, CMake 4.4 and Node.js 26, but"*"next:  install micromamba"* ]]
    [ ! -e "$prefix" ]

    stand_in micromamba 'exit 1'
    run -69 there deploy/provision/tools "$prefix"
    [[ "$output" == *"could not install GCC"* && ! -e "$prefix/bin/cc" ]]

    run -64 deploy/provision/tools --help
}

@test "a command that somebody else has installed is not replaced" {
    with_micromamba
    install -D "$bin/node" "$prefix/bin/node"

    run -73 there deploy/provision/tools "$prefix"
    [[ "$output" == *"$prefix/bin/node"* && ! -e "$asked" ]]
    cmp "$bin/node" "$prefix/bin/node"
}

@test "the live page and the tests in the browser refuse an older Node.js" {
    for script in "cluster/web/live/client/make --check" tests/system/browser/run; do
        run -69 there $script
        [[ "$output" == *"needs Node.js 26, but this system has Node.js 20."*"next:  deploy/provision/tools"* ]]
    done
}

@test "the files that cannot read the table of versions agree with it" {
    source deploy/provision/versions.sh
    grep -qxF "cmake_minimum_required(VERSION $(versions_least users CMake)...$(versions_least developers CMake))" CMakeLists.txt
    [ "$(jq -r '.cmakeMinimumRequired | "\(.major).\(.minor)"' CMakePresets.json)" = "$(versions_least users CMake)" ]
    [ "$(jq -r .engines.node cluster/web/live/client/package.json)" = ">=$(versions_least developers Node.js)" ]
    [ "$(grep -ohE 'clang[a-z-]*-[0-9]+' CMakePresets.json deploy/packages-full.txt deploy/container/system.sh | sed 's/.*-//' | sort -u)" = \
        "$(versions_least developers clang)" ]
}

#!/usr/bin/env bats
# Which tools a build takes, which builds a warning stops, and packages from sources without .git. The presets, CMake functions and
# scripts are the real ones, and the project is one file with a warning.

# bats file_tags=no-program
bats_require_minimum_version 1.5.0

setup() {
    local root=$BATS_TEST_DIRNAME/../..
    unset REHOME_WERROR DEBFULLNAME DEBEMAIL
    mkdir -p "$BATS_TEST_TMPDIR/tree/deploy/debian"
    cd "$BATS_TEST_TMPDIR/tree"

    cp -r "$root"/{.ci,CMakePresets.json} .
    cp -r "$root"/deploy/{cmake,package,packages.txt,provision,tools.txt} deploy/
    cp "$root"/deploy/debian/{control,rules} deploy/debian/
    echo usr/bin >deploy/debian/rehome.install

    echo 'int main(void) { int unused; return 0; }' >main.c
    cat >CMakeLists.txt <<'END'
cmake_minimum_required(VERSION 3.31...4.4)
project(rehome VERSION 7.8.9 LANGUAGES C)
enable_testing()
include(GNUInstallDirs)
include(deploy/cmake/tools.cmake)
include(deploy/cmake/rehome.cmake)
rehome_program(rehome SOURCES main.c)
END
}

build() { cmake --preset "$1" && cmake --build --preset "$1"; }
warned() { [[ "$output" == *"[-Wunused-variable]"* ]]; }
stopped() { [[ "$status" != 0 && "$output" == *"[-Werror"*"unused-variable]"* ]]; }

@test "a warning does not stop the build of demo and check, except in continuous integration" {
    printf '#!/bin/sh\ncmake --preset release && cmake --build --preset release\n' >check
    chmod +x check
    printf '#!/bin/sh\n' >deploy/provision/tools

    run -0 ./check
    warned
    run .ci/run
    stopped
}

@test "a warning stops a developer's build, unless REHOME_WERROR is OFF" {
    run build dev
    stopped
    REHOME_WERROR=OFF run -0 build dev
    warned
}

# gcc_of VERSION: the commands cc and gcc claim to be of that major version.
gcc_of() {
    real_gcc=${real_gcc:-$(command -v gcc)}
    mkdir -p ../bin
    printf '#!/bin/sh\nexec %s -w -U__GNUC__ -D__GNUC__=%s "$@"\n' "$real_gcc" "$1" | tee ../bin/cc >../bin/gcc
    chmod +x ../bin/*
    PATH=$BATS_TEST_TMPDIR/bin:$PATH
}

@test "the release build takes GCC 14 and nothing older, and the others GCC 16" {
    gcc_of 13
    run -1 cmake --preset release
    [[ "$output" == *"This is GCC 13."*"needs GCC 14 or later"*"next:  ./demo --container"* ]]
    run -69 deploy/package
    [[ "$output" == "package: rehome needs GCC 14, but this system has GCC 13."*"next:  "* ]]

    gcc_of 14
    cmake --preset release --fresh
    for preset in dev coverage; do
        run -1 cmake --preset "$preset"
        [[ "$output" == *"This is GCC 14."*"need GCC 16 or later"*"next:  deploy/provision/tools"* ]]
    done
}

@test "the release build takes clang 19 and CMake 3.31, and the others clang 22 and CMake 4.4" {
    takes() { # takes DEVELOPER CLANG CMAKE
        printf 'set(CMAKE_VERSION %s)\ninclude(deploy/cmake/tools.cmake)\n' "$3" >try.cmake
        cmake -DREHOME_DEVELOPER_TOOLS="$1" -DCMAKE_C_COMPILER_ID=Clang -DCMAKE_C_COMPILER_VERSION="$2" -P try.cmake
    }
    takes OFF 19.1.7 3.31.6
    takes ON 22.1.0 4.4.0

    run -1 takes OFF 18.1.8 3.31.6
    [[ "$output" == *"needs clang 19 or later"* ]]
    run -1 takes ON 21.1.0 4.4.0
    [[ "$output" == *"need clang 22 or later"* ]]
    run -1 takes ON 22.1.0 4.3.9
    [[ "$output" == *"need CMake 4.4 or later"* ]]
}

@test "sources without .git and with a warning become packages of the project's version" {
    command -v dh >/dev/null || skip "debhelper is not installed"
    mkdir .vagrant
    touch .vagrant/private_key

    run -0 deploy/package
    [ "${#lines[@]}" = 3 ]
    [ "$(dpkg-deb --field "${lines[1]}" Version)" = 7.8.9 ]
    [ "$(dpkg-deb --field "${lines[1]}" Maintainer)" = "$(id -un) <$(id -un)@localhost>" ]
    [ ! -e build/package/rehome/.vagrant ]

    run cat build/package.log
    warned
}

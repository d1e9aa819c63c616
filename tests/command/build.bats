#!/usr/bin/env bats
# Which builds a warning stops, and packages from sources without .git. The presets, CMake functions and scripts are the real
# ones, and the project is one file with a warning.

# bats file_tags=no-program
bats_require_minimum_version 1.5.0

setup() {
    local root=$BATS_TEST_DIRNAME/../..
    unset REHOME_WERROR DEBFULLNAME DEBEMAIL
    mkdir -p "$BATS_TEST_TMPDIR/tree/deploy/debian"
    cd "$BATS_TEST_TMPDIR/tree"

    cp -r "$root"/{.ci,CMakePresets.json} .
    cp -r "$root"/deploy/{cmake,package,packages.txt} deploy/
    cp "$root"/deploy/debian/{control,rules} deploy/debian/
    echo usr/bin >deploy/debian/rehome.install

    echo 'int main(void) { int unused; return 0; }' >main.c
    cat >CMakeLists.txt <<'END'
cmake_minimum_required(VERSION 3.25...4.4)
project(rehome VERSION 7.8.9 LANGUAGES C)
enable_testing()
include(GNUInstallDirs)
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

#!/usr/bin/env bats
# Which sources clang-tidy reads in ./check --full (tests/lint/stale.py).
# bats file_tags=no-program

commit() {
    git add --all
    git -c user.name=test -c user.email=test@localhost commit --quiet --message "$1"
}

# A release with one module, a source that includes it, and one that does not.
setup() {
    mkdir -p "$BATS_TEST_TMPDIR"/clone/{old,user,build/tidy,deploy/cmake,tests/compat}
    cd "$BATS_TEST_TMPDIR/clone" || return
    export XDG_CACHE_HOME=$BATS_TEST_TMPDIR/cache
    git init --quiet
    echo build >.gitignore
    touch rules deploy/cmake/rehome.cmake user/other.h

    { printf '#ifndef OLD_THING_H\n#define OLD_THING_H\n'; seq -f 'int thing_%g(void);' 20; echo '#endif'; } >old/thing.h
    { echo '#include "old/thing.h"'; seq -f 'int thing_%g(void) { return 1; }' 20; } >old/thing.c
    printf '#include "old/thing.h"\n#include "user/other.h"\nint user;\n' >user/user.c
    echo 'int apart;' >user/apart.c
    commit release
    mkdir "tests/compat/$(git rev-parse --short=8 HEAD)"

    git mv old within
    sed -i -e 's/old\//within\//' -e 's/OLD_/WITHIN_/' within/*
    printf '#include "user/other.h"\n#include "within/thing.h"\nint user;\n' >user/user.c
    commit move
    jq -n '["within/thing.c", "user/user.c", "user/apart.c"] | map({file: .})' >build/tidy/compile_commands.json
}

stale() { python3 "$BATS_TEST_DIRNAME/../lint/stale.py" "$@" true rules | sed -n 'p;n' | paste -sd ' '; }

@test "a source that was only moved needs no new analysis, nor does one that includes a moved header" {
    [ "$(stale --changed)" = "" ]
    [ "$(stale)" = "user/apart.c user/user.c within/thing.c" ]
}

@test "a moved source that was edited too is analysed" {
    sed -i '5s/return 1/return 2/' within/thing.c
    [ "$(stale --changed)" = within/thing.c ]
}

@test "a moved header that was edited too is analysed through one source" {
    sed -i '5s/int/long/' within/thing.h
    [ "$(stale --changed)" = user/user.c ]
}

@test "a source with another include is analysed" {
    sed -i '/other.h/d' user/user.c
    [ "$(stale --changed)" = user/user.c ]
}

@test "after a change of the rules every source is analysed" {
    echo stricter >rules
    [ "$(stale --changed)" = "user/apart.c user/user.c within/thing.c" ]
}

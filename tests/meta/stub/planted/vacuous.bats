#!/usr/bin/env bats
# Tests that tests/meta/stub/run must find, and two that are sound.

load ../../../command/helper

setup() {
    BATS_TEST_DIRNAME=$BATS_TEST_DIRNAME/../.. rehome_find
}

@test "sound" {
    [[ "$("$REHOME" --version)" == rehome* ]]
}

@test "accepts no output" {
    [ "$("$REHOME" --version | grep -c error)" = 0 ]
}

@test "looks at the status alone" {
    "$REHOME" --version
}

@test "is broken" {
    false
}

# bats test_tags=no-program
@test "has its tag by right" {
    [ -f README.md ]
}

# bats test_tags=no-program
@test "hides behind the tag" {
    "$REHOME" --version || true
}

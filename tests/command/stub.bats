#!/usr/bin/env bats
# tests/meta/stub/run finds the tests that prove nothing.

# bats file_tags=no-program
bats_require_minimum_version 1.5.0

# A Bats inside a Bats must not inherit the variables of the outer one.
stub_run() {
    env -i PATH="${PATH#"$BATS_LIBEXEC":}" HOME="$HOME" "$BATS_TEST_DIRNAME/../meta/stub/run" "$@" tests/meta/stub/planted/vacuous.bats 3>&-
}

@test "tests/meta/stub/run reports a test that passes with a stub, and a test that fails without calling the stub" {
    run -1 stub_run
    diff - <(echo "${output//not ok tests\/meta\/stub\/planted\/vacuous.bats: /}" | sort) <<'END'
1 passed, 3 failed, 0 skipped
accepts no output: passes with the stub that exits with 0
accepts no output: passes with the stub that exits with 70
is broken: fails before it calls the stub that exits with 0
is broken: fails before it calls the stub that exits with 70
looks at the status alone: passes with the stub that exits with 0
END
}

@test "a test that calls the program in spite of the tag no-program is found" {
    run -1 stub_run --unused
    [[ "$output" == *"not ok 2 hides behind the tag"*"but calls the program"* ]]
    [ "${lines[-1]}" = "1 passed, 1 failed, 0 skipped" ]
}

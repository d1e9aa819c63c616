#!/usr/bin/env bats
# The manual's recipe for GNU parallel over ssh, on machines that are namespaces of this host.

bats_require_minimum_version 1.5.0
load ../command/helper
load machines

setup() {
    machines_setup
    command -v parallel >/dev/null || skip "GNU parallel is not installed"
    command -v rsync >/dev/null || skip "rsync is not installed"
}
teardown() { machines_teardown; }

is_playing() { [ -s "$(echo "$MACHINES/disk/$1"/parts/*/seeds.jsonl)" ]; }

@test "GNU parallel gives the result of the whole range, although a host is lost in the middle of its part" {
    mkdir "$BATS_TEST_TMPDIR"/{bin,desk}
    printf '#!/bin/sh\nexec %q "$@" --profile lab --traffic 10 --jobs 1\n' "$REHOME" >"$BATS_TEST_TMPDIR/bin/rehome"
    printf '#!/bin/sh\nexec %q -F %q -o LogLevel=ERROR "$@"\n' "$(command -v ssh)" "$MACHINES/ssh" >"$BATS_TEST_TMPDIR/bin/ssh"
    chmod +x "$BATS_TEST_TMPDIR"/bin/*

    # Each login begins on the machine's own disk.
    printf 'PATH=%q:$PATH; cd %q\n' "$BATS_TEST_TMPDIR/bin" "$MACHINES/there" >"$MACHINES/.bashrc"
    machines_up

    sed -n '/^## GNU parallel/,/^## A/p' docs/reference/many-machines.md | sed -n '/^```bash/,/^```$/p' |
        sed '/^```/d; s/:::.*/::: 1..8 9..16 17..24 25..32/; s/1\.\.1000/1..32 --json >merged.json 2>said/' >"$BATS_TEST_TMPDIR/desk/recipe"
    cd "$BATS_TEST_TMPDIR/desk"
    printf '%s\n' pub sub1 sub2 >hosts

    HOME=$PWD PATH=$BATS_TEST_TMPDIR/bin:$PATH timeout 300 nsenter --net="/run/netns/$SPACE-op" bash recipe 3>&- &
    recipe=$!
    eventually 60 is_playing sub1
    [ "$(cat "$MACHINES"/disk/sub1/parts/*/seeds.jsonl | wc -l)" -lt 8 ]
    machine_off sub1
    wait $recipe

    [ "$(<said)" = "the folders have 32 of 32 seeds" ]
    ../bin/rehome sim --seeds 1..32 --json >whole.json
    diff <(jq 'del(.wall_s, .memory_mib)' whole.json) <(jq 'del(.wall_s, .memory_mib)' merged.json)
    grep -q 'failures="0"' sim.xml
}

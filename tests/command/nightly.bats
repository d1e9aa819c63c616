#!/usr/bin/env bats
# deploy/nightly, the recipe for CI. Here its ranges end after their first seeds, and its last run is simulated too.

# bats file_tags=full,computes
bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    nightly=$PWD/deploy/nightly
    cd "$BATS_TEST_TMPDIR" || return

    # With BLOCKED, the drawn seeds cannot write their results.
    cat >quick <<END
#!/usr/bin/env bash
case "\$*" in
sim\ --raft\ --seeds*) set -- "\$@" --seeds 1..5 ;;
sim\ --seeds*) set -- "\$@" --stop-after 1ms --jobs 1 --traffic 5 \${BLOCKED:+--report blocked} ;;
chaos*) set -- "\$@" --duration 1s --backend sim --topology small --faults service_crash ;;
esac
exec $(printf %q "$REHOME") "\$@"
END
    chmod +x quick
}

# ends: the name of each suite in the JUnit file, and whether a case of it has a failure or an error.
ends() {
    python3 -c 'import xml.etree.ElementTree as x
for s in x.parse("out/junit.xml").getroot():
    print(s.get("name"), *sorted({e.tag for e in s.findall("*/*")} & {"failure", "error"}), end="; ")'
}

@test "nightly: a missed bound turns it red and is shrunk, and the next night leaves nothing of that" {
    REHOME=$PWD/quick run -1 "$nightly" out 10 0 --at-most steady_ms=1
    [ "$(ends)" = "raft; sim; chaos.seed-0 failure; " ]
    run -1 "$REHOME" scenario run out/real/least.yaml --backend sim --quiet

    REHOME=$PWD/quick run -0 "$nightly" out 10 0
    [ "$(ends)" = "raft; sim; chaos.seed-0; " ]
    [ ! -e out/real/least.yaml ]
}

@test "nightly: a test without a verdict is no pass, and the others are still played" {
    mkdir -p blocked/sim.json
    BLOCKED=1 REHOME=$PWD/quick run -74 "$nightly" out 10 0
    [ "$(ends)" = "raft; rehome error; chaos.seed-0; " ]
    run -64 "$nightly" out 10
}

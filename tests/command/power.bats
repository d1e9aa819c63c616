#!/usr/bin/env bats
# Faults of a machine that has no power. A local shell stands in for ssh, so no root is needed.

bats_require_minimum_version 1.5.0
load helper

stand_in() { # stand_in PROGRAM COMMANDS
    printf '#!/bin/sh\n%s\n' "$2" >"$bin/$1"
    chmod +x "$bin/$1"
}

setup() {
    rehome_find
    rehome_daemons
    local there=$BATS_TEST_TMPDIR/there site=$BATS_TEST_TMPDIR/site.yaml
    local block=127.$((200 + RANDOM % 50)) third=$((RANDOM % 250))
    bin=$BATS_TEST_TMPDIR/bin
    skew=$there/var/lib/rehome/sub2/fault.clock

    mkdir -p "$bin" "$there/libexec"
    ln -s "$(dirname "$REHOME")/../../node/main" "$there/libexec/rehome"
    stand_in ssh 'case " $* " in *" -V "* | *" -O "*) ;; *) shift $(($# - 1)); exec sh -c "$1" ;; esac'
    stand_in sudo 'shift; exec env "$@"'
    stand_in ip 'echo 1: lo inet'
    stand_in nft '[ "$1" != -f ] || cat >/dev/null'
    stand_in power "[ \$1 = on ] || kill -KILL \$(cut -d ' ' -f 1 '$there/var/lib/rehome/'\$2/pid)"
    PATH=$bin:$PATH

    cp deploy/topologies/small.yaml "$site"
    echo "networks: {visible: $block.$third.0/24, private: $block.$((third + 1)).0/24}" >>"$site"
    up=(up --topology "$site" --backend ssh --prefix "$there" --power "$bin/power" --quiet)
    "$REHOME" "${up[@]}"
    "$REHOME" clock sub2 --skew +3s --no-wait --quiet
    "$REHOME" kill sub2 --how power --no-wait --quiet
    [ -s "$skew" ]
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

@test "a clock that is healed while its machine is off is right when the machine is back" {
    "$REHOME" start sub2 --no-wait --quiet
    [ -s "$skew" ]

    "$REHOME" kill sub2 --how power --no-wait --quiet
    "$REHOME" heal --no-wait --quiet
    [ ! -e "$skew" ]
}

@test "a clock whose machine was off during down is right after the next up" {
    "$REHOME" down --no-report --quiet
    "$REHOME" "${up[@]}"
    [ ! -e "$skew" ]
}

@test "a pid file that was copied on a machine leads to no signal" {
    "$REHOME" kill pub --no-wait
    cp "$BATS_TEST_TMPDIR"/there/var/lib/rehome/{sub1,pub}/pid
    run -73 "$REHOME" kill pub
    "$REHOME" start pub
    "$REHOME" wait 'nodes.sub1.state == up' --timeout 10s
}

@test "a timed fault ends if ssh has failed early in it, and works again" {
    local lost=$BATS_TEST_TMPDIR/lost shell=$BATS_TEST_TMPDIR/shell said=$BATS_TEST_TMPDIR/said command
    "$REHOME" heal --quiet
    mv "$bin/ssh" "$bin/sound-ssh"
    stand_in ssh "case \" \$* \" in *' pub '*) [ ! -e '$lost' ] || exit 255; echo \$\$ >'$shell' ;; esac; exec sound-ssh \"\$@\""

    "$REHOME" kill pub --how hang --for 8s >"$said" 2>&1 3>&- &
    command=$!
    eventually 30 grep -q SIGSTOP "$said"
    touch "$lost"
    kill "$(cat "$shell")"
    eventually 30 grep -q 'pub cannot be reached' "$said"
    rm "$lost"

    wait "$command"
    "$REHOME" faults --json | jq_true '.faults == []'
}

@test "a scenario's fault ends if ssh has failed early in it, and works again" {
    local lost=$BATS_TEST_TMPDIR/lost shell=$BATS_TEST_TMPDIR/shell said=$BATS_TEST_TMPDIR/said command
    "$REHOME" heal --quiet
    mv "$bin/ssh" "$bin/sound-ssh"
    stand_in ssh "case \" \$* \" in *' pub '*) [ ! -e '$lost' ] || exit 255; echo \$\$ >'$shell' ;; esac; exec sound-ssh \"\$@\""
    printf '%s\n' 'topology: small' 'exact: true' 'given: [{step: healthy, within: 30s, text: healthy}]' \
        'faults: [{at: 0s, for: 10s, fault: hang, target: pub}, {at: 3s, for: 200ms, fault: hang, target: pgb}]' \
        'when: [{step: faults, within: 10s, text: played}]' 'then: [{step: traffic_off, within: 5s, text: no calls}]' \
        'finally: [{step: quorum, within: 5s, text: quorum}]' >"$BATS_TEST_TMPDIR/mine.yaml"

    "$REHOME" scenario run "$BATS_TEST_TMPDIR/mine.yaml" --here >"$said" 2>&1 3>&- &
    command=$!
    eventually 30 grep -q hang "$REHOME_HOME"/clusters/*/faults.json
    touch "$lost"
    kill "$(cat "$shell")"
    eventually 30 grep -q 'pub cannot be reached' "$said"
    rm "$lost"

    wait "$command" || true # so short a run may be inconclusive
    grep -q 'ok    played: 2 of 2' "$said"
    "$REHOME" faults --json | jq_true '.faults == []'
}

@test "after a down that missed a machine, status says that it stopped the others, until one starts again" {
    stand_in ssh "case \" \$* \" in *\" -V \"* | *\" -O \"*) ;; *icma*) exit 255 ;; *) shift \$((\$# - 1)); exec sh -c \"\$1\" ;; esac"
    run -69 "$REHOME" down --no-report --quiet
    run --separate-stderr "$REHOME" status
    local said=$output
    stand_in ssh 'case " $* " in *" -V "* | *" -O "*) ;; *) shift $(($# - 1)); exec sh -c "$1" ;; esac'
    [[ "$said" == *'gone   pga was stopped by a `down` that did not finish'* && "$said" != *"not by rehome"* ]]

    "$REHOME" start pub --no-wait --quiet
    "$bin/power" off pub
    eventually 10 sh -c '"$REHOME" status | grep "pub was killed, or crashed, not by rehome"'
}

#!/usr/bin/env bats
# The backend netns for an ordinary user. Root prepares what that user finds, in namespaces of the test's own.

bats_require_minimum_version 1.5.0
load helper

USER_ID=$((30000 + $$ % 30000)) # each test has its own, so all its processes are the test's

setup() {
    rehome_find
    rehome_daemons
    [ "$(id -u)" = 0 ] || skip "only root can be somebody else"
    command -v nft >/dev/null || skip "nft is not installed"
    [[ -c /dev/fuse && -c /dev/net/tun ]] || skip "there is no /dev/fuse or no /dev/net/tun"

    chmod a+rx "$BATS_RUN_TMPDIR" "$(dirname "$BATS_TEST_TMPDIR")"
    chown "$USER_ID:$USER_ID" "$BATS_TEST_TMPDIR"
    cd "$BATS_TEST_TMPDIR" || return
    cluster=$REHOME_HOME/clusters/small
    become=(setpriv --reuid="$USER_ID" --regid="$USER_ID" --clear-groups)
    devices 666
    "${user[@]}" unshare --map-root-user --net --mount true 2>/dev/null || skip "user namespaces are forbidden"
    "${user[@]}" test -x "$REHOME" || skip "another user cannot run $REHOME"
}

teardown() {
    rehome down --destroy --no-report >/dev/null 2>&1 || true
    as_root down --destroy --no-report >/dev/null 2>&1 || true
}

# devices MODE: set $user, which runs a command as the user. It sees devices of that mode, and no /run/netns.
devices() {
    # shellcheck disable=SC2016
    user=(unshare --mount sh -ec 'mount -t tmpfs -o mode=755 none /run
        mkdir /run/media && echo kept >/run/media/file && ln -s media /run/link
        cp -a /dev/fuse /dev/net/tun /run && chmod "$0" /run/fuse /run/tun
        mount --bind /run/fuse /dev/fuse && mount --bind /run/tun /dev/net/tun
        exec "$@"' "$1" "${become[@]}")
}

# From now on the user is in a chroot, where the kernel refuses user namespaces.
forbid_user_namespaces() {
    # shellcheck disable=SC2016
    user=(unshare --mount sh -ec 'mount --rbind / /mnt && exec chroot /mnt "$@"' sh "${become[@]}")
}

# From now on the user sees the folder `disk` as `share` and /run/late, and works in $WITHIN.
mount_disk() {
    install -d -o "$USER_ID" disk disk/below share
    # shellcheck disable=SC2016
    user=("${user[@]:0:${#user[@]}-${#become[@]}}" sh -ec 'mkdir /run/late
        mount --bind disk share && mount --bind disk /run/late && cd "${WITHIN:-.}" && exec "$@"' sh "${become[@]}")
}

# Root has a state folder of its own.
as_root() { REHOME_HOME=$BATS_TEST_TMPDIR/of-root "$REHOME" "$@"; }

# With these two, advice can be pasted.
rehome() { "${user[@]}" "$REHOME" "$@"; }
sudo() { as_root "${@:2}"; }

follow_advice() {
    local advice=${output##*next:  }
    echo "$output"
    eval "${advice%%   *}"
}

up() { rehome up --topology small --backend netns --listen 0 --quiet "$@"; }
pid_of() { cut -d ' ' -f 1 "$cluster/$1"; }
is_cut() { "$@" faults --json | jq_true '.faults[0].packets > 0'; }

# A namespace ends with its last process. Zombies hold none.
nothing_runs() { ! pgrep --list-full --uid "$USER_ID" --runstates D,R,S,T; }

@test "the keeper of the namespace ends with the daemons when the cluster's folder is deleted" {
    up
    eventually 10 rm -r "$cluster"
    eventually 20 nothing_runs
}

@test "an ordinary user follows the advice to a partition, which the live page heals" {
    rehome up --topology small --backend local --listen 0 --quiet
    run -78 rehome partition "sub1 / rest"
    [[ "$output" != *sudo* ]]
    follow_advice
    rehome partition "sub1 / rest" --no-wait
    eventually 10 is_cut rehome
    rehome wait 'nodes.sub2.phones > 0' --timeout 30s

    # A restarted recorder listens outside again, and the browser runs outside.
    rehome kill recorder --for 1ms --no-wait
    # shellcheck disable=SC2016
    printf '#!/bin/sh\necho "$1" "$(readlink /proc/self/ns/user)" >opened\n' >browser
    chmod a+rx browser
    BROWSER=./browser rehome open
    eventually 10 test -s opened
    read -r file namespace <opened
    url=$(grep -o 'http://[^"]*' "$file")
    [ "$namespace" = "$(readlink /proc/self/ns/user)" ]
    curl --noproxy '*' -sf -m 30 -H "Authorization: Bearer ${url#*token=}" -d '["heal", "--no-wait"]' "${url%/#*}/api/v1/commands" |
        jq_true '.exit == 0'
    rehome faults --json | jq_true '.faults == []'

    # The user's files are where they were, also by a relative path.
    rehome raft backup mine.backup
    [ -s mine.backup ]
    [ "$(cat "/proc/$(pid_of userns.pid)/root/run/link/file")" = kept ]

    # Root acts as the owner.
    "$REHOME" kill pgb --for 1ms --no-wait
    [ -z "$(find "$REHOME_HOME" ! -uid "$USER_ID" 2>/dev/null)" ]

    rehome down --no-report
    eventually 10 nothing_runs
}

@test "an ordinary user's networks outlast all daemons, and are found without their keeper" {
    all=(pub sub1 sub2 icma pga pgb fleet recorder)
    up
    rehome kill "${all[@]}" --how power --no-wait
    rehome start "${all[@]}"

    kill -KILL "$(pid_of userns.pid)"
    rehome partition "sub1 / rest" --reject --no-wait
    eventually 10 is_cut rehome
    rehome down --no-report
    eventually 10 nothing_runs
}

@test "an ordinary user slows links and breaks disks, and down removes their helpers after any damage" {
    install -d -o "$USER_ID" -g 1 -m 2770 "$REHOME_HOME" # as a folder that a team shares
    run -77 rehome up --topology small --listen 0 --disks
    follow_advice
    rehome slow "sub1 / pgb" --latency 5ms --no-wait
    rehome disk sub2 --error --no-wait
    ends_at_a_write() {
        rehome forward 1001 1002
        rehome wait 'nodes.sub2.state == down' --timeout 2s
    }
    eventually 30 ends_at_a_write

    # A reader among the daemons' mounts shares the database with those outside.
    run -0 "${user[@]}" nsenter --target "$(pid_of userns.pid)" --user --mount --preserve-credentials \
        sqlite3 "$cluster/proc/icma/icm.db" .tables
    [[ "$output" == *Termination_Call_Detail* && -e "$cluster/proc/icma/icm.db-wal" ]]

    # The user's primary group is another one by now, as after newgrp.
    "${user[@]/--regid=*/--regid=1}" "$REHOME" heal --no-wait
    rehome faults --json | jq_true '.faults == []'
    rehome tcd --json | jq_true 'has("rows")'

    kill -KILL "$(pid_of userns.pid)"
    echo damaged >"$cluster/cluster.json"
    rehome down --destroy --cluster small
    eventually 10 nothing_runs
    [ -z "$(ls -A "$REHOME_HOME/clusters")" ]
}

@test "an ordinary user's paths mean what they mean in the shell, also on a disk that was mounted after up" {
    up
    mount_disk

    rehome raft backup share/relative
    rehome raft backup /run/late/absolute
    WITHIN=share/below rehome raft backup here
    rehome report -o share/report.html
    [[ -s disk/relative && -s disk/absolute && -s disk/below/here && -s disk/report.html ]]

    # The tools and daemons that a command starts do not mind that they cannot see its folder.
    WITHIN=share/below rehome kill pgb --for 1ms --no-wait

    cat >disk/below/mine.yaml <<'END'
name: mine
number: 100
title: The publisher dies
backends: [netns]
topology: small
target: pub
triggers:
  - {name: crash, how: crash, text: it dies}
given:
  - {step: healthy, within: 60s, text: the cluster is healthy}
when:
  - {step: break, within: 10s, text: it fails}
then:
  - {step: look_on, within: 1s, text: traffic goes on}
finally:
  - {step: heal, within: 30s, text: it is back}
promises:
  - {id: LEDGER, judge: TCD-1, text: The ledger is clean}
END
    cat >disk/below/program <<'END'
grep '^Cap\(Inh\|Prm\|Eff\|Amb\)' /proc/self/status >capabilities
"$REHOME" partition "sub1 / sub2" --no-wait && "$REHOME" heal --no-wait && "$REHOME" kill pgb --for 1ms --no-wait &&
    "$REHOME" raft backup nested
END
    REHOME=$REHOME WITHIN=share/below run rehome scenario run ./mine.yaml --here --judge 'sh program' --json
    [ -s disk/below/nested ]
    [ "$(grep -c '\s0*$' disk/below/capabilities)" = 4 ]
    [ -z "$(ls -A share)" ]

    # The manual's shell.
    shell=$(grep '^nsenter ' "$BATS_TEST_DIRNAME/../../docs/reference/faults.md")
    [[ "$(eval '"${user[@]}"' "$shell" ip -o address)" == *10.77.0.1/* ]]
}

@test "any program of an ordinary user reads the call records, while faults hit their disk" {
    up --disks
    db=$(rehome status --json | jq -r '.icm[0].tcd_db')
    sql() { "${user[@]}" sqlite3 -cmd '.timeout 5000' "$db" "$@"; }
    rows() { sql 'SELECT count(*) FROM Termination_Call_Detail'; }
    grows() { [ "$(rows)" -gt "$1" ]; }
    eventually 30 grows 0

    # A program that is the last to close a database deletes its WAL. It must know that the daemon has it open.
    [ -e "$db-wal" ]
    sql 'CREATE TABLE Mine (x); PRAGMA wal_checkpoint(TRUNCATE)'
    before=$(rows)
    eventually 30 grows "$before"

    rehome disk icma --error --no-wait
    before=$(rows)
    eventually 30 grep -q event=store_failed "$cluster/proc/icma/log"
    [ "$(rows)" = "$before" ]
    rehome heal --no-wait
    eventually 30 grows "$before"

    before=$(rows)
    rehome kill icma --how power --no-wait
    [ "$(rows)" -ge "$before" ]
    rehome start icma
    before=$(rows)
    eventually 30 grows "$before"
    [ "$(sql 'PRAGMA integrity_check')" = ok ]
}

@test "nothing is left of an ordinary user's up or down that was killed half way" {
    for moment in cluster.json userns.pid proc/pub proc/pga/pid; do
        "${user[@]}" "$REHOME" up --topology small --backend netns --disks --listen 0 --quiet 3>&- &
        as_soon_as $! test -e "$cluster/$moment"
        kill -KILL $! || true
        wait $! || true
        rehome down --destroy --no-report
        eventually 10 nothing_runs
    done

    for moment in proc/pub/pid userns.pid; do
        up --disks --no-wait
        "${user[@]}" "$REHOME" down --no-report 3>&- &
        as_soon_as $! test ! -e "$cluster/$moment"
        kill -KILL $! || true
        wait $! || true
    done
    rehome down --no-report
    eventually 10 nothing_runs
}

@test "chaos draws for an ordinary user what the devices allow, and only with --backend netns" {
    skipped() { rehome chaos --topology small --seed 1 --print "$@" >/dev/null; } 2>&1
    [[ "$(skipped)" == *partition*disk_full* ]]
    [[ "$(skipped --backend netns)" == "not drawn here: starve_cpu, starve_memory;"* ]]

    devices 600
    run -0 skipped --backend netns
    [[ "$output" == *disk_full* && "$output" != *partition* ]]
    run -77 up --disks
    [[ "$output" == *"/dev/fuse"*"next:  sudo rehome up "*" --disks "* ]]

    up
    run rehome slow "sub1 / pgb" --latency 5ms --no-wait
    if unshare --net tc qdisc add dev lo root netem; then
        [ "$status" = 0 ]
    else
        [[ "$status $output" == "77 "*/dev/net/tun*"rehome down && sudo rehome up "* ]]
    fi
}

@test "where user namespaces are forbidden, the error says so and its commands work" {
    forbid_user_namespaces
    run -77 up --cluster "by sudo"
    [[ "$output" == *"forbids user namespaces"*"rehome up --backend local --topology "*" --cluster 'by sudo'" ]]
    [ ! -e "$REHOME_HOME" ]
    follow_advice
    as_root down --cluster "by sudo" --destroy --no-report

    run -77 rehome scenario run link-flaps
    [[ "$output" == *"sudo rehome scenario run link-flaps      rehome sim --seeds 1 --scenario link-flaps" ]]

    rehome up --topology small --cluster by-sudo --listen 0 --quiet
    run -78 rehome partition "sub1 / rest"
    [[ "$output" == *"forbids user namespaces"*"rehome open --sim" ]]
    follow_advice
    as_root partition "sub1 / rest" --no-wait
    eventually 10 is_cut as_root
    run -69 rehome status
}

# bats test_tags=long
@test "an ordinary user plays a campaign with faults of networks and disks" {
    rehome chaos --backend netns --topology small --seeds 1..2 --duration 10s --faults partition,slow,power,disk_slow --junit out.xml
    [ "$(grep -c '<testsuite ' out.xml)" = 2 ]
    eventually 10 nothing_runs
}

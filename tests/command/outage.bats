#!/usr/bin/env bats
# The commands say who has no service, and why.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
}

teardown() { "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true; }

needs_root() {
    unshare --net true 2>/dev/null || skip "network namespaces are for root"
    [ -w /dev/fuse ] || skip "there is no /dev/fuse"
}

first_line_has() { [[ "$("$REHOME" status | head -1)" == *"$1"* ]]; }

@test "kill and status name the callers who have no controller, and nobody after a failover" {
    "$REHOME" up --topology small --quiet
    run -0 "$REHOME" kill pga
    [[ "$output" == *"pgb active"* && "$output" != *"service"* ]]
    first_line_has "DEGRADED   pga is down"

    run -0 "$REHOME" kill icma
    [ "${lines[-2]}" = "all callers have no service (no controller serves)" ]
    first_line_has "DEGRADED   ${lines[-2]}"
}

@test "partition and status name the desktops and phones that are cut off" {
    needs_root
    "$REHOME" up --topology small --cluster outage --backend netns --quiet
    run -0 "$REHOME" partition "fleet / pga,pgb"
    [[ "${lines[-2]}" == *" no service (the desktops cannot reach pga, the active PG side)" ]]

    "$REHOME" partition "fleet / sub1,sub2" --no-wait
    eventually 20 first_line_has "and all callers have no service (the devices cannot reach sub1 or sub2"
}

@test "partition tells how phones and the PG leave a node without a lease" {
    needs_root
    "$REHOME" up --topology small --cluster outage --backend netns --quiet
    "$REHOME" raft transfer pub || [ $? = 73 ] # 73: pub leads already
    run -0 "$REHOME" partition "pub / sub1"
    echo "$output"
    [[ "$output" == *"leave sub1, which has no lease"*"on sub2"*"pga cannot serve its agents"*"pgb active"* ]]
    [[ "$output" != *"is gone"* && "$output" != *"all callers"* ]]
}

@test "status and LIVE-2 do not take a place in the queue for service" {
    sed -e '/name: home, members/a\  - {name: away, members: [sub2, sub1]}' -e 's/count: 60, group: home/count: 60, group: away/' \
        deploy/topologies/small.yaml >"$BATS_TEST_TMPDIR/site.yaml"
    cd "$BATS_TEST_TMPDIR"
    printf '%s\n' 'name: apart' 'title: The gateways and the agents are apart' 'topology: ./site.yaml' 'lose_quorum: true' \
        'given: [{step: healthy, within: 20s, text: healthy}, {step: lead, target: pub, within: 5s, text: pub leads}]' \
        'faults: [{at: 5s, for: 35s, fault: partition, sides: sub1 / sub2}]' >apart.yaml

    run -0 "$REHOME" scenario run ./apart.yaml --backend sim --quiet --report run
    [[ "$output" == *"by design: two serving nodes could not reach each other"* ]]

    run -1 "$REHOME" status --run run --at 35s
    [[ "$output" == *"DEGRADED"*"all callers have no service"* ]]
}

@test "a device counts as registered only if it knows that itself" {
    "$REHOME" up --topology small --quiet
    # Without a quorum, the registry keeps all devices at the dead node.
    "$REHOME" kill pub --quiet
    "$REHOME" kill sub1 --quiet
    "$REHOME" wait 'devices.registered == 0' --timeout 10s
    "$REHOME" status --json | jq_true '.devices.unregistered == 64'
}

@test "kill does not take nodes with slow disks for dead" {
    needs_root
    "$REHOME" up --topology small --disks --quiet
    for node in pub sub1 sub2; do
        "$REHOME" disk "$node" --slow 200ms --no-wait --quiet
    done
    run -0 "$REHOME" kill leader
    echo "$output"
    [[ "$output" == *": crash"* && "$output" != *"of 3 nodes"* ]]
}

# Slow syncs alone would not do: sooner or later one election succeeds, and its leader lasts. So each turn of a node's loop stalls.
# bats test_tags=long
@test "a start without a leader names the disk, and its advice works" {
    command -v cc >/dev/null || skip "no compiler"
    cc -shared -fPIC -x c -o "$BATS_TEST_TMPDIR/slow.so" - -ldl <<<'
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <string.h>
#include <unistd.h>
int epoll_wait(int fd, void *events, int n, int ms) {
    if (strcmp(program_invocation_short_name, "rehome-node") == 0 && gettid() == getpid()) usleep(400000);
    return ((int (*)(int, void *, int, int))dlsym(RTLD_NEXT, "epoll_wait"))(fd, events, n, ms);
}'
    run -75 env LD_PRELOAD="$BATS_TEST_TMPDIR/slow.so" "$REHOME" up --topology small --quiet
    [[ "$output" == *"no lasting Raft leader"*"disk"*"the same command with --profile slow" ]]
    LD_PRELOAD="$BATS_TEST_TMPDIR/slow.so" "$REHOME" up --topology small --quiet --profile slow
}

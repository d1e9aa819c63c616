#!/usr/bin/env bats
# Slow links, broken disks, wrong clocks, and CPU and memory limits: each fault takes effect, and can be healed. All
# tests share one cluster, which is judged at the end.

bats_require_minimum_version 1.5.0
load helper

setup_file() {
    rehome_find
    rehome_daemons
    unshare --net true 2>/dev/null || skip "network namespaces are for root"
    [ -w /dev/fuse ] || skip "there is no /dev/fuse"
    REHOME_HOME="$BATS_FILE_TMPDIR/it's home" "$REHOME" up --topology small --cluster degrade --backend netns --disks --quiet
}

setup() {
    rehome_find
    REHOME_HOME="$BATS_FILE_TMPDIR/it's home"
    proc=$REHOME_HOME/clusters/degrade/proc
}

teardown() { "$REHOME" heal --quiet || true; }
teardown_file() { REHOME_HOME="$BATS_FILE_TMPDIR/it's home" "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true; }

pid_of() { cut -d ' ' -f 1 "$proc/$1/pid"; }
within() { nsenter --net --target "$(pid_of "$1")" "${@:2}"; }
listed() { [ "$("$REHOME" faults --json | jq -r "[.faults[] | $1] | join(\" \")")" = "$2" ]; }
write() { dd of="$proc/$1/probe" conv=fsync status=none <<<"probe"; }

# refused FROM HOST SECONDS: a connection from FROM to a closed port of HOST is refused within SECONDS.
refused() { [[ "$(within "$1" timeout "$3" bash -c ": </dev/tcp/10.77.0.$2/9" 2>&1)" == *refused* ]]; }

@test "readers of call records name a stalled disk instead of hanging on it" {
    "$REHOME" disk icma --stall --no-wait
    for words in "tcd --tail 1" "tcd --check" "tcd --call last" check report; do
        # shellcheck disable=SC2086 # words are what is wanted
        run -75 timeout -k 1 20 "$REHOME" $words
        [[ "$output" == *"disk of icma is stalled"*"next:  rehome heal"* ]]
    done
}

@test "status still finds a node whose FUSE disk server was killed, and down stops the node" {
    local home=$BATS_TEST_TMPDIR/other node server
    REHOME_HOME=$home "$REHOME" up --topology small --disks --quiet
    read -r node _ <"$home/clusters/small/proc/sub1/pid"
    server=$(pgrep -f "rehome-disk $home/clusters/small/proc/sub1")
    kill -STOP "$node" # so that it does not end by itself at its next write
    kill -KILL "$server"

    known=$(REHOME_HOME=$home "$REHOME" status --json | jq '.nodes[] | select(.name == "sub1") | .pid')
    REHOME_HOME=$home "$REHOME" down --destroy --no-report --quiet
    [ "$known" = "$node" ]
    [ -z "$(processes_of "$home")" ]
}

@test "slow delays or drops packets on the named link only, and refuses a second delay on the same link" {
    "$REHOME" slow "pub / pga" --latency 600ms --no-wait
    listed '.kind, .target, .latency' "slow pub / pga 600ms"
    "$REHOME" events --kind fault --json | jq_true '.events[-1] | [.text, .net, .amount] == ["slow 600ms", "visible", 600000]'
    run ! refused pub 21 1.1
    refused pub 21 10
    run -73 "$REHOME" slow "pga / rest" --latency 1ms
    "$REHOME" heal
    "$REHOME" slow "pub / pga" --loss 100% --no-wait
    run ! refused pga 1 1.5
    refused pub 22 5
    "$REHOME" heal
    refused pga 1 5
    [[ "$(within pga ip link; within pga tc filter show dev visible egress)" != *slow* ]]
}

logged() { "$REHOME" events --node "$1" --kind "$2" | grep -c "$3"; }
logged_over() { [ "$(logged "${@:2}")" -gt "$1" ]; }

@test "a node that restarts behind a slow link gets its sessions and its leader back while the link is slow" {
    "$REHOME" kill pub --no-wait --quiet
    "$REHOME" slow "pub / sub1,sub2" --latency 300ms --no-wait
    sessions=$(logged pub link_up member)
    leaders=$(logged pub raft_state 'peer=sub.*follower' || true)

    "$REHOME" start pub --no-wait --quiet

    eventually 30 logged_over "$sessions" pub link_up member
    eventually 30 logged_over "$leaders" pub raft_state 'peer=sub.*follower'
}

@test "each disk fault returns its errno until healed and spares the process log; the controller stores rows again afterwards" {
    for pair in "full:No space left" "error:Input/output error" "read-only:Read-only file system"; do
        "$REHOME" disk icma "--${pair%:*}" --no-wait
        run ! write icma
        [[ "$output" == *"${pair#*:}"* ]]
        echo "a witness" >>"$proc/icma/log"
        eventually 20 grep store_failed "$proc/icma/log"
        run -73 "$REHOME" disk icma --stall
        rows=$("$REHOME" status --json | jq '.icm[0].tcd_rows')
        "$REHOME" heal
        write icma
    done
    "$REHOME" wait "icm.icma.tcd_rows > $rows"
    run -64 "$REHOME" disk fleet --full
}

@test "a node that exits on a disk error restarts when the fault is healed" {
    "$REHOME" disk pub --error --no-wait
    "$REHOME" forward 1001 off || true
    "$REHOME" wait 'nodes.pub.state == down'
    "$REHOME" heal
    "$REHOME" wait 'nodes.pub.raft.state == follower'
    kill -0 "$(pid_of pub)"
}

@test "a node whose write fails just before the heal runs afterwards" {
    for round in 1 2 3 4 5 6; do
        "$REHOME" disk sub2 --full --no-wait
        "$REHOME" forward 1005 "101$round" --node sub1 --no-wait || true
        "$REHOME" heal --no-wait

        # Only a node that can write its log takes over.
        eventually 10 "$REHOME" raft transfer sub2
        eventually 10 "$REHOME" raft transfer sub1
        jq_true '.gone == []' <<<"$("$REHOME" status --json)"
    done
    "$REHOME" forward 1005 off
}

@test "disk --slow delays fsync, and disk --stall blocks fsync until the fault is healed" {
    "$REHOME" disk pgb --slow 300ms --no-wait
    began=${EPOCHREALTIME/./}
    write pgb
    [ $((${EPOCHREALTIME/./} - began)) -ge 300000 ]
    "$REHOME" heal
    "$REHOME" disk pgb --stall --no-wait
    write pgb &
    run ! timeout 0.5 tail --pid=$! -s 0.05 -f /dev/null
    run -73 "$REHOME" kill pgb
    "$REHOME" heal
    wait $!
}

@test "a node that gave up on a stalled disk rejoins when the stall is healed" {
    "$REHOME" disk pub --stall --no-wait
    "$REHOME" forward 1001 off || true
    eventually 30 grep "the disk does not answer" "$proc/pub/log"
    "$REHOME" heal
    "$REHOME" wait 'nodes.pub.raft.state == follower'
}

@test "a power loss discards unsynced writes, and a crash keeps them" {
    write pub
    echo "not synced" >>"$proc/pub/probe"
    "$REHOME" kill pub --for 1ms --no-wait
    [ "$(paste -sd ' ' "$proc/pub/probe")" = "probe not synced" ]
    "$REHOME" kill pub --how power --for 1ms --no-wait
    [ "$(stat -c %s "$proc/pub/probe") $(cat "$proc/pub/probe")" = "6 probe" ]
}

@test "after disk --rot the node refuses to start and names the file, until the fault is healed" {
    "$REHOME" disk pub --rot --no-wait
    file=$(cut -d ' ' -f 3 "$proc/pub/fault.rot")
    run -65 "$REHOME" start pub
    [[ "$output" == *"$proc/pub/$file"* ]]
    listed .how rot
    "$REHOME" heal
    "$REHOME" wait 'nodes.pub.raft.state == follower'
}

@test "after disk --rot the repair that the node advises also clears the fault" {
    "$REHOME" disk pub --rot --no-wait
    run -65 "$REHOME" start pub
    rehome() { "$REHOME" "$@"; }
    eval "${output##*next:}"
    listed .how ""
    "$REHOME" wait healthy
}

steps_of() { [ "$(jq -Rr 'fromjson? | select(.kind == "clock_stepped") | .value / 1e6 | round' "$proc/$1/events.jsonl" | paste -sd ' ')" = "$2" ]; }

@test "a clock step reaches only its target process, survives a restart, and is reversed by heal" {
    "$REHOME" clock pub --skew -1h --no-wait
    eventually 10 steps_of pub "-3600"
    "$REHOME" kill pub --for 1ms --no-wait
    eventually 10 steps_of pub "-3600 -3600"
    "$REHOME" heal
    eventually 10 steps_of pub "-3600 -3600 3600"
    steps_of sub1 ""
}

@test "starve throttles the CPU or limits the memory of a process, and heal removes the control group" {
    [ -w /sys/fs/cgroup ] || skip "control groups cannot be made"
    before=$(cat "/proc/$(pid_of sub1)/cgroup")
    "$REHOME" starve sub1 --cpu 1% --no-wait
    group=$(tail -n 1 "$proc/sub1/fault.cpu")
    eventually 10 grep 'nr_throttled [1-9]' "$group/cpu.stat"
    "$REHOME" heal
    [ ! -e "$group" ]
    [ "$(cat "/proc/$(pid_of sub1)/cgroup")" = "$before" ]
    "$REHOME" starve pub --memory 0 --no-wait
    "$REHOME" wait 'nodes.pub.state == down'
    "$REHOME" heal
    "$REHOME" wait 'nodes.pub.state == up'
}

@test "starve: a process at its limit of memory gets no swap" {
    [ -w /sys/fs/cgroup ] || skip "control groups cannot be made"
    "$REHOME" starve pub --memory 64m --no-wait
    group=$(tail -n 1 "$proc/pub/fault.memory")
    swap=$group/memory.swappiness
    [ -e "$swap" ] || swap=$group/memory.swap.max
    [ -e "$swap" ] || skip "this kernel does not account for swap"
    [ "$(cat "$swap")" = 0 ]
}

@test "starve reports read-only control groups, and records no fault" {
    # shellcheck disable=SC2016 # for the shell in there
    run -74 unshare --mount sh -c '
        for mount in $(findmnt -rn -t cgroup,cgroup2 -o TARGET); do mount -o remount,bind,ro "$mount"; done
        "$REHOME" starve sub1 --cpu 5% --no-wait'
    [[ "$output" == *"no control group with a cpu limit can be made in /sys/fs/cgroup"*"on a machine or in a VM"* ]]
    listed .kind ""
}

@test "slow warns when the jitter exceeds the limit of netem" {
    run -0 "$REHOME" slow "pub / pga" --latency 1ms --jitter 3s --no-wait
    [[ "$output" == *"the jitter is limited to 2.147 s"* ]]
}

@test "a timed service fault is undone even after the operator's session with the node has expired" {
    "$REHOME" kill pub --service ctimanager --for 1500ms --no-wait
    "$REHOME" wait 'nodes.pub.services.ctimanager == up' --timeout 1ms
    "$REHOME" status --json | jq_true '.nodes[] | select(.name == "pub") | .services.ctimanager == "up"'
}

@test "wait exits 75 with the actual value on a timeout, and 64 for an unknown key" {
    run -75 "$REHOME" wait 'devices.total == 1' --timeout 100ms
    [[ "$output" == *"it is 64"* ]]
    run -64 "$REHOME" wait 'devices.registerd == 64'
    [[ "$output" == *"'registered'"* ]]
    [ "$("$REHOME" wait 'devices.by_node.pub == 0' --json | jq -c '[.holds, .value]')" = "[true,0]" ]
}

@test "no check fails after all these faults; down amid faults leaves nothing; the cluster restarts without --disks" {
    "$REHOME" wait healthy
    run "$REHOME" check
    echo "$output"
    [ "$status" = 0 ] || [ "$status" = 3 ]
    "$REHOME" disk sub2 --rot --no-wait
    "$REHOME" disk icma --stall --no-wait
    "$REHOME" clock pga --skew +3s --no-wait
    "$REHOME" slow "pub / pgb" --latency 10ms --no-wait
    pkill -KILL -f "rehome-disk $proc/pgb"
    "$REHOME" down --no-report
    eventually 5 eval '[ -z "$(processes_of "$REHOME_HOME")" ]'
    run ! grep -F "$BATS_FILE_TMPDIR" /proc/mounts
    [ -z "$(find "$proc" -name 'fault.*')" ]
    "$REHOME" up --topology small --cluster degrade --quiet
    run -78 "$REHOME" disk sub1 --full
    [[ "$output" == *"rehome up --topology small --cluster degrade --disks"* ]]
    run -78 "$REHOME" slow "sub1 / pga" --latency 1ms
}

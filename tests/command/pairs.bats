#!/usr/bin/env bats
# Each kind of fault against the other features, and against a second fault on the same process. Undoing a fault must restore the
# state before it, and no command may hang. PAIRS_KINDS="crash hang" limits the long tests to some rows of the table.

bats_require_minimum_version 1.5.0
load helper

# Kind, class, and the command that injects it into the process @. Only a scenario can inject the kinds without a command.
#   runs      the process runs and answers            alone     it runs, but the other nodes cannot reach it
#   silent    it does not answer                      may_end   it runs until it needs what it lacks
#   ends      it is down                              service   it runs without a service
#   spare     it is no member
TABLE='
service_crash   service  kill @ --service callmanager
service_stop    service  kill @ --service ctimanager --how stop
clock           runs     clock @ --skew +3s
starve_cpu      runs     starve @ --cpu 50%
starve_memory   runs     starve @ --memory 256m
slow            runs     slow @/rest --latency 2ms
private         runs     partition PAIR --net private
disk_slow       runs     disk @ --slow 2ms
remove          spare
replace         spare
partition       alone    partition @/rest
one_way         alone    partition @/rest --one-way
unplug          silent   kill @ --how unplug
hang            silent   kill @ --how hang
disk_full       may_end  disk @ --full
disk_error      may_end  disk @ --error
disk_read_only  may_end  disk @ --read-only
disk_stall      may_end  disk @ --stall
stop            ends     kill @ --how stop
crash           ends     kill @
power           ends     kill @ --how power
rot             ends     disk @ --rot'

# For pairs of faults, one kind of each mechanism.
MECHANISMS='service_crash clock starve_cpu slow disk_slow remove replace partition unplug hang disk_full disk_stall crash power rot'

all_kinds() { awk 'NF { print $1 }' <<<"$TABLE"; }
class() { awk -v kind="$1" '$1 == kind { print $2 }' <<<"$TABLE"; }

setup() {
    rehome_find
    rehome_daemons
    unshare --net true 2>/dev/null || skip "network namespaces are for root"
    [ -w /dev/fuse ] || skip "there is no /dev/fuse"
    [ -w /sys/fs/cgroup ] || skip "control groups cannot be made"
    proc=$REHOME_HOME/clusters/pairs/proc
    target=sub2
    pair=pga/pgb # only the sides of a pair have a private network
    site=(--topology small)
}

teardown() { "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true; }

# A command that hangs ends with 124.
rehome() { timeout -k 5 150 "$REHOME" "$@"; }

up() {
    page=$(rehome up "${site[@]}" --cluster pairs --backend netns --disks --listen 0 --json --quiet | jq -r .page)
    [ -n "$page" ]
}

listed() { rehome faults --json | jq -r '[.faults[].id] | join(" ")'; }
newest() { rehome faults --json | jq '.faults[-1].id'; }
lists() { [ "$(listed)" = "$*" ] || { echo "the faults are '$(listed)', not '$*'" && return 1; }; }

# All that a fault can change, as text.
state() {
    local pid
    rehome status --json | jq -c '
        def runs: if . == "starting" then "hung" else . end;
        [.faults[] | .how], .gone, .dead_disks,
        (.nodes[] | [.name, (.state | runs), .services]), (.pg[], .icm[] | [.name, (.state | runs)])'
    rehome raft members --json | jq -c '[.nodes[].member]'
    (cd "$proc/$target" && find . -maxdepth 1 -name 'fault.*' | sort)
    nsenter --net="/proc/$(cut -d ' ' -f 1 "$proc/recorder/pid")/ns/net" ip -o link show up | wc -l
    read -r pid _ <"$proc/$target/pid"
    # A process that has ended counts the same, whether or not it has been reaped yet.
    { cat "/proc/$pid/cgroup" 2>/dev/null || true; } | grep -c rehome- || true
    nsenter --net="/proc/$pid/ns/net" ip -o link show up 2>/dev/null | wc -l
}

state_is() { diff <(echo "$1") <(state); }
returns_to() { eventually 20 state_is "$1"; }

# On a busy machine a process may miss one `status`, so a state to compare with must be seen twice in a row.
settled_state() {
    local seen
    for _ in {1..10}; do
        seen=$(state)
        if state_is "$seen" >/dev/null; then echo "$seen" && return 0; fi
    done
    return 1
}

# The cluster is as it was after `up`, and the target's disk takes writes.
is_whole() {
    returns_to "$whole"
    rehome wait healthy --timeout 60s --quiet
    timeout 10 dd of="$proc/$target/probe" conv=fsync status=none <<<probe
}

begin() {
    up
    whole=$(settled_state)
}

NO_STEP='{step: look_on, within: 10ms, text: a moment has passed}'

# scenario GIVEN FAULT: a file with one step before one fault.
scenario() {
    cat <<END
name: pairs
number: 0
title: One fault
backends: [netns]
topology: small
target: leader
lose_quorum: true
triggers: [{name: crash, how: crash, text: unused}]
given: [$1]
when: [{step: faults, within: 15s, text: the fault came and went}]
then: [$NO_STEP]
finally: [$NO_STEP]
faults: [$2]
END
}

logged() { wc -l 2>/dev/null <"$proc/operator/events.jsonl" || echo 0; }
has_logged() { [ "$(logged)" -gt "$1" ]; }

# A killed run leaves its fault in place.
inject_by_scenario() {
    local lines player
    lines=$(logged)
    scenario "$NO_STEP" "{at: 0s, for: 600s, fault: $1, target: $target}" >"$BATS_TEST_TMPDIR/leave.yaml"
    "$REHOME" scenario run "$BATS_TEST_TMPDIR/leave.yaml" --here --quiet 3>&- &
    player=$!
    eventually 30 has_logged "$lines"
    kill -KILL "$player"
    wait "$player" || [ $? = 137 ]
}

inject() {
    local words table=${TABLE//PAIR/$pair}
    read -ra words < <(awk -v kind="$1" '$1 == kind { $1 = $2 = ""; print }' <<<"${table//@/$target}")
    if [ "${#words[@]}" = 0 ]; then inject_by_scenario "$1"; else rehome "${words[@]}" --no-wait --quiet; fi
}

heal() { rehome heal "$@" --quiet; }

# exits CODES WORD...: the command ends with one of these codes, such as 0|75.
exits() {
    run rehome "${@:2}"
    [[ "$status" =~ ^($1)$ ]] || { echo "rehome ${*:2}: exit $status: $output" && return 1; }
}

readers_answer() {
    for words in status faults raft calls agents pg registrations "tcd --tail 1" "tcd --check" "logs $target"; do
        # shellcheck disable=SC2086 # words are what is wanted
        exits '0|1|69|75' $words
    done
}

# each CASE [KIND...]: run the function for these kinds, or for all. Each case must leave the cluster healthy and
# without faults.
each() {
    local kind kinds="${*:2}"
    for kind in ${kinds:-${PAIRS_KINDS:-$(all_kinds)}}; do
        echo "== $1 $kind"
        "$1" "$kind"
        is_whole
    done
}

# -- One fault, and another feature. --

alone() {
    inject "$1"
    readers_answer
    heal
}

removed_by_hand() {
    inject "$1"
    if [ "$(class "$1")" = spare ]; then
        exits 73 raft remove "$target"
    else
        rehome raft remove "$target" --no-wait --quiet
        heal
        lists ""
        rehome wait "nodes.$target.state == up" --quiet
        [ "$(rehome raft members --json | jq -r '.nodes[2].member')" = spare ]
    fi
    rehome raft add "$target" --quiet
}

added_by_hand() {
    inject "$1"
    rehome raft remove "$target" --quiet
    rehome raft add "$target" --quiet
}

on_a_standby() {
    local before
    rehome raft demote "$target" --quiet
    before=$(settled_state)
    inject "$1"
    heal
    returns_to "$before"
    rehome raft promote "$target" --quiet
}

down_and_up() {
    inject "$1"
    exits 0 down --no-report
    local said=$output
    eventually 5 eval '[ -z "$(processes_of "$REHOME_HOME")" ]'
    run ! grep -F "$REHOME_HOME" /proc/mounts

    up
    if [ "$(class "$1")" = spare ]; then
        [[ "$said" == *"raft add $target"* ]]
        rehome raft add "$target" --quiet
    fi
}

# The run must not fail because of a fault that is not its own, nor undo it.
under_a_run() {
    local id
    scenario '{step: healthy, within: 1s, text: the cluster is healthy}' \
        '{at: 0s, for: 0.1s, fault: clock, target: pga, skew: +1s}' >"$BATS_TEST_TMPDIR/short.yaml"
    inject "$1"
    id=$(newest)
    exits '0|3|64' scenario run "$BATS_TEST_TMPDIR/short.yaml" --here
    lists "$id"
    heal
}

under_chaos() {
    local id
    inject "$1"
    id=$(newest)
    exits '0|3|64' chaos --here --duration 3s --seed 1 --faults clock
    lists "$id"
    heal
}

ask_page() { curl --noproxy '*' -sf -m 60 -H "Authorization: Bearer ${page#*token=}" "${page%/#*}/api/v1/$1" "${@:2}"; }
page_shows() { ask_page frame | jq_true "[.faults[] | select(.until_us == null) | .kind] == $1"; }

on_the_page() {
    inject "$1"
    eventually 20 page_shows "[\"$1\"]"
    ask_page commands -d '["tcd", "--tail", "1", "--check"]' | jq_true '.exit | IN(0, 1, 75)'
    ask_page commands -d '["heal", "--no-wait"]' | jq_true '.exit == 0'
    eventually 20 page_shows '[]'
}

sides_are_paired() { rehome status --json | jq_true 'all(.icm[]; .mds | startswith("paired"))'; }

on_a_controller_side() {
    [[ "$1" != rot && "$(class "$1")" != spare && "$(class "$1")" != service ]] || return 0 # these are for nodes
    inject "$1"
    readers_answer
    if [ "$1" = disk_stall ]; then
        exits 75 check
        exits 75 chaos --here --duration 1h --seed 1 --faults clock
    fi
    heal
    eventually 30 sides_are_paired
}

# -- Two faults on one process. --

# Whether the second fault is refused while the first is active.
excludes() {
    case $1+$2 in
        disk_*+disk_* | disk_*+rot | disk_stall+crash | disk_stall+power | crash+power | remove+replace) return 0 ;;
        *) return 1 ;;
    esac
}

# Whether the first fault cannot be undone while the second is active.
has_to_wait() {
    case $(class "$1")+$(class "$2") in
        service+silent | spare+alone | spare+silent | spare+ends | spare+may_end) return 0 ;;
        service+may_end) return 0 ;; # the node may end just as it is asked to start the service
        *) return 1 ;;
    esac
}

# Whether undoing the first fault may end the second: a node that restarts or rejoins is awake, and runs all its services.
may_end_with() {
    case $(class "$1")+$2 in
        ends+service_* | ends+hang | spare+service_* | may_end+service_*) return 0 ;;
        *) return 1 ;;
    esac
}

# undo_one KIND ID OTHER_KIND OTHER_ID: afterwards the state is that of the other fault alone.
undo_one() {
    if has_to_wait "$1" "$3"; then
        exits '0|69|75' heal "$2" --no-wait
        [ "$status" = 0 ] || [[ " $(listed) " == *" $2 "* ]]
        [ "$status" != 0 ] || lists "$4"
    else
        heal "$2" --no-wait
        if may_end_with "$1" "$3" && [ -z "$(listed)" ]; then return 0; fi
        lists "$4"
        [ "$(class "$3")" = may_end ] || returns_to "${state_of[$3]}"
    fi
    heal
}

# two FIRST SECOND oldest|newest|all|start
two() {
    local first second
    echo "== two $*"
    inject "$1"
    first=$(newest)
    if excludes "$1" "$2"; then
        [ "$(class "$2")" = spare ] || run -73 inject "$2"
        lists "$first"
        heal
    else
        run inject "$2"
        second=$(newest)
        # The first fault may have ended the process meanwhile.
        [[ "$status" = 0 || ("$status" = 73 && "$(class "$1")" = may_end) ]] || { echo "$output" && return 1; }
        case $status-$3 in
            0-oldest) undo_one "$1" "$first" "$2" "$second" ;;
            0-newest) undo_one "$2" "$second" "$1" "$first" ;;
            0-start) rehome start "$target" --quiet && lists "" ;;
            *) heal ;;
        esac
    fi
    is_whole
}

# Keep in `state_of` what each fault alone looks like.
learn() {
    declare -gA state_of
    for kind in "$@"; do
        inject "$kind"
        state_of[$kind]=$(settled_state)
        heal
        is_whole
    done
}

# all_pairs ORDER: each mechanism with each later one.
all_pairs() {
    local rows one other # not `i`, which `run -N` of bats 1.8 sets
    read -ra rows <<<"${PAIRS_KINDS:-$MECHANISMS}"
    begin
    [ "$1" = all ] || learn "${rows[@]}"
    for ((one = 0; one < ${#rows[@]}; one++)); do
        for ((other = one + 1; other < ${#rows[@]}; other++)); do two "${rows[one]}" "${rows[other]}" "$1"; done
    done
}

# -- The quick subset. --

# bats test_tags=no-program
@test "the table of this file lists every kind of fault" {
    # The fault `entry` hits a gateway and no process, so entries.bats has it.
    diff <({ all_kinds && echo entry; } | sort) <(grep -oP '^    [PX]\([A-Z_]+, \K[a-z_]+' node/base/fault.h | sort)
}

@test "a fault is undone although another one keeps its process down" {
    begin
    learn crash rot
    two unplug crash oldest
    two hang crash oldest
    two service_crash crash oldest
    two crash rot oldest
}

@test "heal and start undo a removal and a service after the process is back" {
    begin
    two remove crash all
    two remove hang start

    inject service_crash
    id=$(newest)
    inject hang
    exits 69 heal "$id"
    [[ "$output" == *"sub2 is hung"* ]]
    rehome start sub2 --service callmanager --quiet
    is_whole
}

@test "heal starts a service on a node that is cut off, also with slow timers" {
    for profile in lab slow; do
        site=(--topology small --profile "$profile")
        up
        inject service_crash
        inject partition
        heal 1 --no-wait
        lists 2
        rehome events --node sub2 --kind service_start --json | jq_true '[.events[] | select(.text == "callmanager")] | length == 2'
        rehome down --destroy --no-report --quiet
    done
}

@test "a step that times out beside a fault from before the run makes it inconclusive" {
    local file=$BATS_TEST_TMPDIR/late.yaml
    scenario "$NO_STEP" '{at: 0s, for: 0.1s, fault: clock, target: pga, skew: +1s}' |
        sed 's/^then: .*/then: [{step: no_quorum, within: 100ms, text: nobody leads}]/' >"$file"
    begin
    exits 1 scenario run "$file" --here

    inject clock
    exits 3 scenario run "$file" --here
    [[ "$output" == *"a fault from before the run was in place"* ]]
}

@test "injected faults and manual membership changes stay consistent" {
    begin
    each on_a_standby remove
    each removed_by_hand remove service_crash
    each added_by_hand service_stop
}

@test "replace keeps the limits of the node that it restarts" {
    begin
    inject starve_cpu
    inject replace
    grep rehome- "/proc/$(cut -d ' ' -f 1 "$proc/sub2/pid")/cgroup"
}

@test "status names a dead disk server, and its advice helps; a run does not begin on a stalled controller disk" {
    target=pgb
    begin
    kill -KILL "$(pgrep -f "rehome-disk $proc/pgb")"
    eventually 10 eval 'rehome status | grep "the disk server of pgb"'
    eval "$(rehome status --json | jq -r '.dead_disks[0].undo')"
    is_whole

    rehome disk icma --stall --no-wait --quiet
    exits 75 chaos --here --duration 1h --seed 1 --faults clock
}

# -- The whole matrix. --

# bats test_tags=long
@test "commands answer during every kind of fault, and heal restores the state" {
    begin
    each alone
}

# bats test_tags=long,longest
@test "a node can be removed by hand during every kind of fault" {
    begin
    each removed_by_hand
}

# bats test_tags=long,longest
@test "every kind of fault can be injected and undone on a non-voting node" {
    begin
    each on_a_standby
}

# bats test_tags=long,longest
@test "down and up restore the cluster after every kind of fault" {
    begin
    each down_and_up
}

# bats test_tags=long,longest
@test "a scenario with --here copes with a leftover fault of every kind" {
    begin
    each under_a_run
}

# bats test_tags=long,longest
@test "chaos --here copes with a leftover fault of each class" {
    begin
    each under_chaos service_crash slow remove partition hang disk_full crash
}

# bats test_tags=long
@test "chaos plays every kind of fault --here, and a second run is not spoilt by the first" {
    begin
    for seed in 1 2; do
        exits 0 chaos --here --duration 60s --seed "$seed" --faults "$(all_kinds | paste -sd ,)"
        is_whole
    done
}

# bats test_tags=long,longest
@test "every fault is shown on the live page, and healed from there" {
    begin
    each on_the_page
}

# bats test_tags=long,longest
@test "every kind of fault can be injected and undone on either side of a duplexed controller" {
    site=(--topology duplex-icm --phones 100 --agents 20 --calls-per-second 4)
    pair=icma/icmb
    up
    for target in icma icmb; do
        whole=$(settled_state)
        each on_a_controller_side
    done
}

# bats test_tags=long,longest
@test "two faults on one process can be undone oldest first" { all_pairs oldest; }

# bats test_tags=long,longest
@test "two faults on one process can be undone newest first" { all_pairs newest; }

# bats test_tags=long,longest
@test "two faults on one process can be undone by one heal" { all_pairs all; }

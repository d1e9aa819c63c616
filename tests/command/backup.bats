#!/usr/bin/env bats
# `rehome raft backup` never makes things worse, and needs only a sound majority.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    cluster=$REHOME_HOME/clusters/small
    cd "$BATS_TEST_TMPDIR" || return 1
}

teardown() {
    for name in small other; do "$REHOME" down --cluster "$name" --destroy --no-report >/dev/null 2>&1 || true; done
}

rehome() { "$REHOME" "$@"; }
up() { rehome up --topology small --calls-per-second 0 --quiet "$@"; }
down() { rehome down --no-report --quiet "$@"; }
backup() { rehome raft backup "$1" --quiet && jq_true ".complete and .forwards == $2" "$1"; }

# is_kept CODE WORDS [OPTION...]: a backup to the file `nightly` is refused, and leaves that as it is.
is_kept() {
    cp nightly nightly.before
    run "-$1" rehome raft backup nightly "${@:3}"
    [[ "$output" == *"$2"* ]]
    cmp nightly nightly.before
}

@test "a backup without a majority is marked, replaces nothing and fails; nor does one after the recovery replace a later one" {
    up
    rehome kill pub --no-wait --quiet
    eventually 10 rehome forward 1040 1041 --node sub1
    backup nightly '{"1040": "1041"}'
    rehome kill sub1 sub2 --no-wait --quiet
    rm -r "$cluster"/proc/sub[12]

    is_kept 69 "may lack acknowledged writes"
    run -69 --separate-stderr rehome raft backup rest --json
    jq_true '.complete == false and .file == "rest"' <<<"$output"
    jq_true '.complete == false and .forwards == {}' rest
    run -64 rehome raft restore rest </dev/null
    [[ "$output" == *"rest is marked as incomplete"* ]]

    saved=$(rehome raft recover pub --yes --json | jq -r .before)
    jq_true '.complete == false' "$saved"
    is_kept 73 "a state that a recovery or restore has given up"

    run -0 rehome raft restore rest --yes --quiet
    [[ "$output" == *"rest is marked as incomplete"* ]]
    is_kept 73 "has given up"

    rehome raft restore nightly --yes --quiet
    eventually 10 rehome forward 1040 1042
    backup nightly '{"1040": "1042"}'
}

@test "the state that an edit has left is no complete backup, but that of a restore is" {
    up && down
    up --phones 50
    rehome forward 1040 1041 --quiet
    down
    backup nightly '{"1040": "1041"}'
    rm -r "$cluster"/proc/{pub,sub1,sub2}

    is_kept 69 "may lack acknowledged writes"
    run -69 rehome raft backup rest
    jq_true '.complete == false' rest

    rehome raft restore rest --yes --quiet
    is_kept 73 "has given up"
    rehome raft restore nightly --yes --quiet
    backup nightly '{"1040": "1041"}'
}

@test "a backup of another cluster is kept, until the new cluster is restored from it" {
    up
    rehome forward 1040 1041 --quiet
    backup nightly '{"1040": "1041"}'
    down --destroy

    up --cluster other
    is_kept 73 "another cluster, 'small'" --cluster other
    down --destroy --cluster other

    up
    for to in 1001 1002 1003; do rehome forward 1050 "$to" --quiet; done
    is_kept 73 "another cluster of this name"

    rehome raft restore nightly --yes --quiet
    eventually 10 rehome forward 1040 1042
    cp nightly nightly.new
    backup nightly '{"1040": "1042"}'
    jq_true '.forwards == {"1040": "1041"}' nightly.new

    sed -i 's/"schema": 1/"schema": 2/' nightly
    is_kept 73 "has format 2"
}

@test "after going back to a copy, no backup replaces one of the time that was left" {
    up && down
    cp -a "$cluster" copy
    go_back() { rm -r "$cluster/proc" && cp -a copy/proc "$cluster"; }
    backup empty '{}'

    up
    rehome forward 1040 1041 --quiet
    down
    backup nightly '{"1040": "1041"}'
    go_back
    is_kept 69 "may lack acknowledged writes"

    rm -r "$cluster" && cp -a copy "$cluster"
    is_kept 73 "a later state"

    # The restore replaces the registry at an entry that an earlier one has replaced, too.
    earlier=$cluster/before-$(jq .index empty).backup
    cp nightly "$earlier"
    saved=$(rehome raft restore "$earlier" --yes --json | jq -r .before)
    jq_true '.forwards == {}' "$saved"
    cmp nightly "$earlier"
}

@test "one bad disk keeps neither a backup nor a restore from the others" {
    unshare --net true 2>/dev/null || skip "network namespaces are for root"
    [ -w /dev/fuse ] || skip "there is no /dev/fuse"
    up --backend netns --disks

    to=1000
    for fault in --full --error --read-only --stall; do
        rehome forward 1040 $((++to)) --quiet
        rehome disk leader "$fault" --no-wait --quiet
        backup nightly "{\"1040\": \"$to\"}"
        rehome heal --quiet
        rehome wait healthy --quiet
    done

    rehome disk follower --stall --no-wait --quiet
    rehome forward 1040 1041 --quiet
    backup latest '{"1040": "1041"}'
    rehome raft restore nightly --yes --quiet
    backup latest '{"1040": "1004"}'

    rehome heal --quiet
    rehome wait healthy --quiet
    for node in pub sub1 sub2; do
        rehome forward --node "$node" --json | jq_true '.forwards == {"1040": "1004"}'
    done
    rehome down --json | jq_true '.verdict != "fail"'
}

#!/usr/bin/env bats
# Reads of forwards and settings on real processes: by hand, by steps, and on a schedule.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    cd "$BATS_TEST_TMPDIR" || return
}

teardown() { "$REHOME" down --destroy --no-report --quiet >/dev/null 2>&1 || true; }

# answers FILTER WORD...: the JSON of that command satisfies the filter.
answers() { "$REHOME" "${@:2}" --json | jq_true "$1"; }

# bats test_tags=main
@test "forward and config get read at any node, and a key without a value is absent" {
    "$REHOME" up --topology classroom --quiet
    "$REHOME" forward 1001 1002 --quiet
    "$REHOME" config set 'note.a=say "hi"' --quiet

    for kind in linearizable local; do
        answers ".read == \"$kind\" and .node == \"sub2\" and .index > 0 and .forwards == {\"1001\": \"1002\"}" \
            forward 1001 --node sub2 --read "$kind"
        answers '.forwards == {"1001": "1002"}' forward --node pub --read "$kind"
        answers '.settings == {"note.a": "say \"hi\""}' config get --node sub1 --read "$kind"
        answers '.settings == {}' config get fallback --read "$kind"
    done
    answers '.read == "linearizable" and .forwards == {}' forward 1002
    answers '.read == "linearizable"' config get

    run -0 --separate-stderr "$REHOME" forward 1001
    [ "${lines[1]}" = "1001   1002" ]
    run -64 "$REHOME" forward 9999
    run -64 "$REHOME" config get nonsense
    run -64 "$REHOME" forward 1001 1003 --read local
    run -64 "$REHOME" config set note.a=b --node sub1
    answers '.forwards == {"1001": "1002"}' forward
}

@test "a list of forwards may be longer than a page" {
    sed 's/count: 1,/count: 140,/' "$BATS_TEST_DIRNAME/../../deploy/topologies/lesson-one.yaml" >site.yaml
    "$REHOME" up --topology ./site.yaml --quiet
    for number in {1001..1140}; do "$REHOME" forward "$number" 7 --quiet; done

    answers '.forwards | keys == [range(1001; 1141) | tostring]' forward --read linearizable
}

@test "a node without a quorum gives its old value to a local read, and refuses a linearizable one" {
    "$REHOME" up --topology classroom --quiet
    "$REHOME" forward 1001 1002 --quiet
    answers '.forwards == {"1001": "1002"}' forward 1001 --node sub2
    "$REHOME" kill pub --quiet
    "$REHOME" kill sub1 --quiet

    answers '.forwards == {"1001": "1002"}' forward 1001 --node sub2 --read local
    run -69 "$REHOME" forward 1001 --node sub2
    [[ "$output" == *"no leader with a majority"*"next: "*"forward 1001 --node sub2 --read local" ]]
    run -69 "$REHOME" config get
    [[ "$output" == *"next: "*"config get --node sub2 --read local" ]]
    run -69 "$REHOME" forward 1001 --node pub
}

# refuses_after_a_restart: all nodes crash, and pub starts alone. It has the forward of 1001 in its log.
refuses_after_a_restart() {
    answers '.forwards["1001"] != null' forward 1001 --node pub
    "$REHOME" kill pub sub1 sub2 --no-wait --quiet
    "$REHOME" start pub --no-wait --quiet
    eventually 20 answers '.nodes[0].state == "up"' status

    run -69 "$REHOME" forward
    for read in forward 'config get' registrations; do
        # shellcheck disable=SC2086 # words
        run -69 "$REHOME" $read --read local
        [[ "$output" == *"pub cannot answer that now: it has not applied its log yet"* ]]
    done

    "$REHOME" start sub1 sub2 --quiet
    "$REHOME" wait healthy --quiet
}

@test "a node that restarts without a quorum refuses every read, with or without a snapshot" {
    "$REHOME" up --topology classroom --quiet
    "$REHOME" forward 1001 1002 --quiet
    refuses_after_a_restart

    "$REHOME" raft snapshot pub --quiet
    "$REHOME" forward 1001 1003 --quiet
    refuses_after_a_restart
    answers '.forwards == {"1001": "1003"}' forward --node pub
    answers '.forwards == {"1001": "1003"}' forward --node pub --read local
}

@test "a read at a new leader is answered one round trip after its first commit, in both ways" {
    for topology in lesson-index lesson-three; do
        cat >read.yaml <<END
topology: $topology
lookups: 0
raft_trace: true
start_together: true
link_latency: 10ms
raft_latency: 0ms
given:
  - {step: look_on, within: 50ms, text: time passes}
  - {step: time_out, target: S1}
  - {step: healthy, within: 30s, text: healthy}
  - {step: write, target: S1, number: 1001, value: 21}
  - {step: look_on, within: 200ms, text: time passes}
when:
  - {step: break, target: S1, how: crash}
  - {step: until, within: 3s, text: "has a majority, and leads term 3"}
  - {step: read, target: leader}
  - {step: look_on, within: 600ms, text: time passes}
END
        "$REHOME" sim --scenario ./read.yaml --seeds 1 --report "$topology" --quiet
        # shellcheck disable=SC2016 # variables of jq
        answers 'def last_us($kind): [.events[] | select(.kind == $kind).at_us] | last;
            last_us("forward_read_asked") < last_us("raft_serving") and
            (last_us("forward_read_answered") - last_us("raft_serving") | . >= 20000 and . < 30000)' events --run "./$topology"
    done
}

@test "a read by hand at a node that is cut off is stale, which the report shows and no check minds" {
    [ "$(id -u)" = 0 ] || skip "cuts need root"
    "$REHOME" up --topology classroom --backend netns --quiet
    "$REHOME" forward 1001 1002 --quiet
    "$REHOME" partition "pub / sub1,sub2" --quiet
    eventually 20 "$REHOME" forward 1001 'a"b' --node sub1 --no-wait --quiet
    eventually 20 answers '.forwards["1001"] != "1002"' forward 1001 --node sub1 --read linearizable
    "$REHOME" forward 1001 1003 --node sub1 --quiet

    answers '.forwards == {"1001": "1002"}' forward 1001 --node pub --read local
    run -69 "$REHOME" forward 1001 --node pub
    "$REHOME" heal --quiet
    "$REHOME" wait healthy --quiet
    "$REHOME" down --verdict --quiet

    grep -q 'a local read of 1001 at pub found 1002. It missed the write of a&quot;b' "$REHOME_HOME/runs/latest/report.html"
    run -0 --separate-stderr "$REHOME" check latest --export-history --forwards
    [[ "$output" == *':type :ok, :f :put, :key "1001", :value "a\u0022b"}'*':type :ok, :f :get, :key "1001", :value "1002"}' ]]
    [[ "$stderr" == *"1 of the "*" operations are local reads"* ]]
}

@test "by default reads add nothing to the log, and a node that the others do not answer refuses them" {
    sed '/^raft:/d' "$BATS_TEST_DIRNAME/../../deploy/topologies/lesson-three.yaml" >default.yaml
    "$REHOME" up --topology default.yaml --quiet
    "$REHOME" forward 1001 77 --quiet

    local node
    for node in S1 S2 S3 S1 S2 S3; do
        answers '.forwards == {"1001": "77"}' forward 1001 --node "$node" --read linearizable
    done

    # Each leader commits up to two barriers when it is elected.
    answers '[.entries[] | select(.kind == "barrier") | .term] | group_by(.) | map(length) | max <= 2' raft log

    "$REHOME" kill S2 S3 --how hang --quiet
    run -69 "$REHOME" forward 1001 --node S1 --read linearizable
}

@test "a forward from before a run is exported as a write of unknown time" {
    "$REHOME" up --topology lesson-one --quiet
    "$REHOME" forward 1001 77 --quiet
    "$REHOME" down --no-report --quiet
    "$REHOME" up --topology lesson-one --quiet
    "$REHOME" forward 1001 --read linearizable

    run -0 --separate-stderr "$REHOME" check --export-history --forwards
    [ "$(sed -E 's/.*:type :(\w+), :f :(\w+),.*:value (.*)}/\1 \2 \3/' <<<"$output" | paste -sd ,)" = \
        'invoke put "",ok put "",invoke put "77",invoke get nil,ok get "77",info put "77"' ]
}

@test "on real processes, steps write and read, and the client gets around a node that hangs" {
    cat >mine.yaml <<'END'
name: mine
title: A follower hangs
topology: lesson-three
writes: 20
reads: 20
read: local
client_timeout: 300ms
faults: [{at: 0s, for: 3s, fault: hang, target: S2}]
given:
  - {step: healthy, within: 30s, text: healthy}
  - {step: lead, target: S1, within: 5s, text: S1 leads}
  - {step: write, target: S1, number: 1001, value: 55}
then:
  - {step: read, target: S2, read: linearizable, value: 55, text: S2 has the forward}
END
    "$REHOME" scenario run ./mine.yaml --json --quiet >verdict.json
    jq_true '.replication | .write_max_us >= 300000 and .read_max_us >= 300000 and .stale_reads_percent >= 0' <verdict.json

    # A write was sent again, and that retry ended it.
    "$REHOME" events --run latest --kind operation_done --json >done.json
    jq_true --slurp '[.. | objects | select(has("operation"))] | any(.operation != .request)' <done.json
}

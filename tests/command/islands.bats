#!/usr/bin/env bats
# The policy `partition: islands` as a user sees it, and the lesson that compares it with `refuse`.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    file=$BATS_TEST_TMPDIR/mine.yaml
    folder=$BATS_TEST_TMPDIR/run
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

# The figures of `policies` on stdin show the price of each policy, and only that.
each_pays_its_price() {
    jq_true '.policies | (.refuse | .calls_refused > 0 and .provisional + .duplicates + .resets == 0)
        and (.islands | .calls_refused == 0 and .provisional >= .duplicates and .duplicates > 0 and .resets > 0)'
}

# provisional COUNT [OPTION...]: so many rows of `registrations` are provisional.
provisional() { "$REHOME" registrations --json "${@:2}" | jq_true "[.registrations[] | select(.provisional)] | length == $1"; }

# bats test_tags=computes
@test "the lesson plays one cut under both policies, and verdicts, reports and the comparison have the same figures" {
    run -0 --separate-stderr "$REHOME" sim --scenario split-brain --report "$folder" --json --quiet
    each_pays_its_price <<<"$output"

    for policy in refuse islands; do
        jq_true ".verdict == \"pass\" and .partition == $(jq -c ".policies.$policy + {policy: \"$policy\"}" <<<"$output")" \
            <"$folder/$policy/verdict.json"
    done
    refused=$(jq .policies.refuse.calls_refused <<<"$output")
    resets=$(jq .policies.islands.resets <<<"$output")
    grep -q "want of a quorum<td class=n>$refused<" "$folder/refuse/report.html"
    grep -q "want of a quorum<td class=n>$refused<td class=n>0<" "$folder/against.html"
    grep -q "of a duplicate<td class=n>0<td class=n>$resets<" "$folder/against.html"

    run -0 "$REHOME" sim --scenario split-brain --seeds 1..20 --quiet
}

# bats test_tags=computes
@test "the lesson fails if its promises are given to the wrong policy, or its cut is too long for duplicates" {
    sed 's/when: refuse/when: other/; s/when: islands/when: refuse/; s/when: other/when: islands/' deploy/lessons/split-brain.yaml >"$file"
    run -1 "$REHOME" sim --scenario "$file" --quiet
    [[ "$output" == *"L9-SERVES: under refuse, "*"L9-REFUSES, too"* ]]

    sed 's/within: 500ms/within: 8s/' deploy/lessons/split-brain.yaml >"$file"
    run -1 "$REHOME" sim --scenario "$file" --quiet
    [[ "$output" == *"L9-RESETS: under islands, no device was reset as a duplicate"* ]]
}

# bats test_tags=computes
@test "a scenario that names an unknown policy, or one twice, is refused" {
    sed 's/^partition: .*/partition: [islands, islands]/' deploy/lessons/split-brain.yaml >"$file"
    run -78 "$REHOME" sim --scenario "$file"
    [[ "$output" == *"the policy islands is named twice"* ]]

    sed 's/under: islands/under: island/' deploy/lessons/split-brain.yaml >"$file"
    run -78 "$REHOME" sim --scenario "$file"
    [[ "$output" == *"'island' is not a value of the policy"* ]]
}

# bats test_tags=computes
@test "a recorded run shows each island as its node saw it, and status counts the devices of both" {
    "$REHOME" sim --scenario split-brain --report "$folder" --quiet
    then=(--run "$folder/islands" --at fault+3.9s)

    provisional 0 --node S2 "${then[@]}"
    "$REHOME" registrations --node S3 --json "${then[@]}" | jq_true '.registrations |
        all(.[] | select(.number < "2000"); .node == null) and any(.[]; .number > "3000" and .node == "S3" and .provisional)'
    run "$REHOME" status --json "${then[@]}"
    jq_true '.devices | .registered == 44 and .by_node == {S2: 16, S3: 28}' <<<"$output"
    provisional 0 --node S3 --run "$folder/islands"
}

a_new_call_is_up() {
    "$REHOME" calls --json | jq_true 'any(.calls[]; .from < "2000" and .state == "connected" and (.preserved | not))'
}

@test "the last node registers phones provisionally and connects calls, and the registry catches up at the heal" {
    rehome_daemons
    "$REHOME" up --topology two-rooms --quiet
    "$REHOME" wait 'devices.by_node.sub1 == 28'
    "$REHOME" kill pub --quiet
    run -0 "$REHOME" kill sub1
    [[ "$output" == *"goes on as an island"* && "$output" != *"no phone can move"* ]]

    # sub1 had 28 phones. Those of sub2 may be provisional too, if the leader counted sub2 as dead.
    "$REHOME" wait 'devices.registered == 44'
    "$REHOME" registrations --json | jq_true '.registrations | all(.node == "sub2") and ([.[] | select(.provisional)] | length >= 28)'
    "$REHOME" registrations | grep -E ' 1001 +sub2 +[0-9]+ +provisional'
    run -1 "$REHOME" status
    [[ "$output" == *"no quorum"* && "$output" != *"no lease"* ]]
    run -69 "$REHOME" registrations --read linearizable
    eventually 20 a_new_call_is_up

    "$REHOME" heal
    "$REHOME" wait 'healthy == true' --timeout 30s
    eventually 10 provisional 0
    "$REHOME" registrations --read linearizable --json | jq_true 'all(.registrations[]; .state == "registered")'

    run -0 --separate-stderr "$REHOME" check --json
    jq_true '.verdict == "pass" and (.partition | .policy == "islands" and .provisional >= 28 and .calls_refused == 0)' <<<"$output"
}

@test "the lesson passes on real processes" {
    rehome_daemons
    unshare --net true 2>/dev/null || skip "network namespaces are for root"
    command -v nft >/dev/null || skip "nft is not installed"

    run -0 --separate-stderr "$REHOME" scenario run split-brain --json --quiet --report "$folder"
    each_pays_its_price <<<"$output"
    jq_true '.verdict == "pass" and [.scenarios[].partition.policy] == ["refuse", "islands"]' <<<"$output"
    [ -s "$folder/against.html" ]
}

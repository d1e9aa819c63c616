#!/usr/bin/env bats
# What rehome impact concludes: no artefact counts as harm, and no finding or headline rests on a guess.

bats_require_minimum_version 1.5.0
load helper

# bats file_tags=computes

setup() {
    rehome_find
    sound=tests/sim/impact/two-places.yaml
    site=$BATS_TEST_TMPDIR/site.yaml
    json=$BATS_TEST_TMPDIR/impact.json
    unplaced='s/, place: (East|West)//'
    phones_only='/^peripheral_gateways:/,/icmb/d; /^skills:/,$d; s/, capacity: 40//'
    overloaded='s/^traffic:.*/traffic: {agent_calls_per_second: 1, talk: 20s, wrapup: 60s, patience: 30s}/; s/channels: 10/channels: 40/'
}

# variant SCRIPT…: the sound site, changed by these scripts of sed.
variant() { sed -E "$(printf '%s\n' "$@")" "$sound" >"$site"; }
impact() { "$REHOME" impact "$site" --quiet --json --quick --profile lab "$@" >"$json"; }
holds() { jq -en "input | ($1)" "$json" >/dev/null || { echo "not so: $1"; jq -c '.findings, .questions, .losses[0]' "$json"; return 1; }; }
figures() { holds ".losses[0].figures | map_values(.max) | $1"; }
sheet() { tr -d '\n' <"$(jq -r .page "$json")" | sed 's/.*<main>//; s/<div class=appendix>.*//'; }

@test "on random sites, words match figures, losses stay within reach, and remedies help" {
    python3 -B tests/sim/impact/properties.py 1..9
}

# bats test_tags=long,longest
@test "the same holds for many more sites, and with Cisco's timers" {
    python3 -B tests/sim/impact/properties.py 10..60
    python3 -B tests/sim/impact/properties.py 61..66 --profile srnd
}

@test "agents who are all busy after a PG switch are no routing pause, and the overload is named" {
    variant "$overloaded"
    impact --profile srnd --loss pga:planned --seeds 3
    figures '.routing_gap_ms < 100 and .calls_dropped == 0'
    holds '.warnings | length == 1 and (.[0] | test("but the site has 20, so callers queue"))'
    impact --profile srnd --loss sub1:ctimanager
    figures '.routing_gap_ms >= .control_gap_ms and .routing_gap_ms < .control_gap_ms + 1000'

    run -0 "$REHOME" impact "$site" --quick --loss pub
    [[ "$output" == *"no measurable effect"*"Warning: even without a loss, the traffic needs"* ]]
}

@test "of the callers who give up in a pause, only those count who would have been answered" {
    # With one agent and long calls, nobody in the queue has a chance.
    variant "$overloaded" 's/talk: 20s/talk: 10m/; s/patience: 30s/patience: 10s/; /first: 2001,/d; s/count: 10, phone/count: 1, phone/'
    impact --profile srnd --loss pga
    figures '.routing_gap_ms > 2000 and .calls_go_on > 5 and .calls_dropped == 0'

    variant 's/^traffic:.*/traffic: {agent_calls_per_second: 10, talk: 2s, patience: 2s}/; s/channels: 10/channels: 40/'
    impact --profile srnd --loss pga
    figures '.calls_dropped > 0'
}

@test "gateways that reach no agent are a part of the routing, in the figures and in the timeline" {
    variant '/first: 20001/s/group: two/group: one/; /08002/s/group: two/group: one/'
    impact
    holds '.losses[] | select(.loss == "visible:East") | .figures | map_values(.max) |
        .gateways_unrouted == 2 and .gateways_unrouted_ms == null and .routing_gap_ms < 1000'
    lane=$(grep '<article.*the visible network between' "$(jq -r .page "$json")" | sed 's/.*<b>Routing//; s/<\/svg>.*//')
    [[ "$lane" == *"V5H60V10"* && "$lane" != *V0* ]]
}

@test "a cut that interrupts nobody is named by the calls that it drops" {
    cp tests/sim/published/designs/local-agents.yaml "$site"
    impact --profile srnd --loss wan:South
    holds '.losses[0].summary | test("drops [0-9]+ calls, and splits the controller") and (test(" 0 s") | not)'
}

@test "a change that does not help is neither shown nor written, while one that helps is" {
    variant '/first: [12]0001, count: 20|name: gw/s/}/, place: Office}/; s/, capacity: 40//; /icmb/d' \
        '/^gateways:/i\  - {first: 30001, count: 3, group: one, place: Shop}'
    impact
    holds '.findings | map([.kind, .change != null]) == [["gateways_in_one_place", false], ["controller_without_partner", true]]'
    holds '.findings[1].after | startswith("With this change")'
    [ "$(grep -c 'gw[1-4].*Office' "$(jq -r .mended "$json")")" = 4 ]
}

@test "two groups without a backup each count their own phones, and the larger comes first" {
    variant "$unplaced" 's/members: .*/members: [sub1]}/; /first: 10001/s/count: 20/count: 14/'
    impact
    holds '[.findings[].harm | capture("leaves (?<n>[0-9]+) phones").n] == ["20", "14"]'
}

@test "--loss takes short host names, and the first sheet shows them" {
    variant "$unplaced" 's/(sub[12]|pga|gw2)/\1.example.net/g'
    for loss in sub2 sub2:ctimanager pga:planned pga+sub2 sub2.example.net+pga gateway:gw2; do
        impact --loss "$loss"
        holds '.losses[0].loss | test("example.net")'
    done
    impact
    [[ "$(sheet)" == *">the network of sub2<"* && "$(sheet)" != *example.net* ]]

    variant 's/sub([12])/sub.site\1.net/g'
    run -64 "$REHOME" impact "$site" --loss sub
}

@test "while the servers have no known place, the link to an office is a question and no flaw" {
    variant "$unplaced" '/name: fleet,/s/}/, place: Town}/' '1i guessed: [places, traffic]'
    impact
    holds '.findings == [] and (.questions | map([.guess, .loss])) == [["place", "wan:Town"], ["traffic", null]]'
    holds '.losses[] | select(.loss == "wan:Town") | .depends_on == "place" and all(.account[]; .text | test("an hour") | not)'
    [[ "$(sheet)" == *"<b>No server is known to be a single point of failure."* ]]
    [[ "$(sheet)" == *"<b>0</b><span class='pill e3'>"*"Where do the servers stand?</b> If none is in Town, the loss of"*"outage?"* ]]
}

@test "guessed wiring is a question and dotted in the picture, and a finding once the mark is deleted" {
    variant "$unplaced" 's/ctimanager: sub./ctimanager: sub2, guessed: [server, ctimanager]/'
    run -0 "$REHOME" impact "$site" --quick --quiet --profile lab
    [[ "$(tr -s ' \n' ' ' <<<"$output")" == *"5 servers and 2 guessed ones"*"No findings."*"Which CTI Manager do the 2 PG sides use?"*"sub2 outage?"* ]]
    impact --last
    [[ "$(sheet)" == *"wire cti guessed"*"box guessed"* && "$(sheet)" != *critical* && "$(sheet)" != *survives* ]]

    sed -i 's/server, ctimanager]/server]/' "$site"
    impact
    holds '.findings | map(.kind) == ["one_ctimanager"]'
    [[ "$(sheet)" == *"<b>The loss of sub2 stops all routing"* && "$(sheet)" != *"wire cti guessed"* ]]
}

@test "a group in one place is a finding although the places of the PG are guessed" {
    variant 's/\[sub1, sub2\]/[sub1, pub]/; /side: /s/}/, guessed: [server, place]}/'
    impact
    holds '.findings | map([.kind, .harm]) == [["group_in_one_place",
        "The loss of all servers in East leaves 20 phones and 2 gateways of this group without a CallManager until the repair."]]'
    [[ "$(sheet)" == *"<p class=answer><b>The loss of all servers in East leaves 20 phones out"*"flaw: All CallManagers"*">East?<"* ]]
}

@test "a missing backup in one building needs no second site" {
    variant 's/West/East/; s/\[sub2, sub1\]/[sub2]/; /side: /s/}/, guessed: [server, place]}/'
    impact
    holds ".findings | map(.change) == [\"Make sub1 a backup in group 'two'.\"]"
}

@test "a guessed place does not hide the remedy for known wiring" {
    variant '/pgb/s/sub2, place: West/pub, place: East/; /side: /s/}/, guessed: [server, place]}/'
    impact
    holds '.findings | map([.kind, .change]) == [["wiring_through_one_place", "Wire pgb to sub2. If the guess is right: Move pgb to West."]]'
}

@test "the loss of the only data centre is a fact in the headline, wherever the guessed servers stand" {
    for marks in server 'server, place'; do
        variant "s/West/East/; /side: /s/}/, guessed: [$marks]}/"
        impact
        holds '.findings == [] and all(.questions[]; .loss == null) and (.losses[] | select(.loss == "place:East") | .depends_on == null)'
        [[ "$(sheet)" == *"All of Unified CM stands in East, whose loss stops all routing"*"None. Apart from"* ]]
    done
    holds '[.questions[].question] == ["Where do the 2 PG sides and 2 controller sides stand?",
        "Does the site have 2 PG sides and 2 controller sides?"]'

    variant 's/West/East/; /name: sub2/s/}/, guessed: [place]}/'
    impact
    [[ "$(sheet)" == *"Where does sub2 stand?</b> If it is in East"* && "$(sheet)" != *"Unified CM stands in"* ]]
}

@test "the only data centre is a flaw for phones elsewhere, and the remedy names its condition once" {
    variant 's/West/East/; /side: /s/}/, guessed: [server]}/; /first: 20001/s/}/, place: Town}/' '1i guessed: [links]'
    impact
    holds '.findings | map(.kind) == ["group_in_one_place"] and (.[0].change | test("pgb.*icmb") and ([scan("If the guess")] | length == 1))'
    [[ "$(sheet)" == *"<p class=answer><b>The loss of all servers in East stops all routing"* ]]
}

@test "a figure that rests on a guess has a question mark, and the others have none" {
    table() { "$REHOME" impact "$site" --quick --quiet --profile lab | tr -s ' ' | sed -E 's/[0-9.]+ s/T/g'; }
    variant "$unplaced" 's/ctimanager: sub./&, guessed: [ctimanager]/'
    table | grep -F 'sub1 recovers T? 20 for T 20 for T? '
    impact --loss sub1
    holds '.losses[0].summary | startswith("If the guesses are right")'

    variant "$unplaced" '1i guessed: [timers]'
    table | grep -F 'sub1 recovers T 20 for T? 20 for T? '
    impact --last
    [[ "$(sheet)" == *" s if the phones use the default timers."* ]]

    variant "$unplaced" '1i guessed: [agents]'
    table | grep -F 'sub1 recovers T 20 for T 20 for T? '
}

@test "a finding counts no guessed gateway" {
    variant "$unplaced" 's/\[sub2, sub1\]/[sub2]/' '1i guessed: [gateways]'
    impact
    holds '.findings[0].harm | test("leaves 20 phones of this group")'
}

@test "a loss that drops no call shares no row of the sheet with one that does" {
    variant "$unplaced"
    impact --profile srnd
    holds '.losses[] | select(.loss == "pga:planned") | .figures.calls_dropped.max == 0'
    row=$(sheet | sed 's/<tr/\n&/g' | grep '^<tr data-losses.*planned')
    [[ "$row" != *"Calls dropped"* ]]
}

@test "phones that stay out are a fact, although a guessed gateway shares their group" {
    variant "$unplaced" 's/\[sub2, sub1\]/[sub2]/' '1i guessed: [gateways]'
    impact
    holds '.losses[] | select(.loss == "sub2") | .depends_on == null and
        .summary == "The loss of sub2 leaves 20 phones out of service until the repair."'
    holds '.questions[0].meanwhile == "If all do, the loss of sub2 leaves 2 gateways out of service until the repair."'
    row=$(sheet | sed 's/<tr/\n&/g' | grep -m1 '^<tr data-losses')
    [[ "$row" == *">sub2<"*">part down<"*">part stops?<"*">20 stay out<"* ]]
}

@test "the loss of both links of a branch is named as that, and does not lead the sheet" {
    variant "$phones_only" '1i branches: [{name: Town, first: 3000, phones: 5, group: one, links: [East, West]}]'
    impact
    holds '.losses[] | select(.loss == "wan:Town") | .summary | startswith("The loss of both links to Town leaves 5 phones")'
    holds '.losses[] | select(.loss == "wan:East") | .summary | startswith("The loss of all links to East")'
    [[ "$(sheet)" == *"<p class=answer><b>The site survives"* ]]
}

@test "the loss of a hub stops all calls, and its remedy links the branches to a second site" {
    variant "$phones_only" 's/West/East/' '1i branches: [{name: Shop, count: 3, first: 3000, phones: 5, group: two, links: [East]}]'
    impact
    holds '.findings[0] | .change == "Move sub1 to a second site. Give 3 branches a link to the place of sub1." and
        (.after | test("until") | not) and ([.lines | scan("between")] | length == 3)'
    [[ "$(sheet)" == *"'No routing'>stops<"* && "$(sheet)" != *"part stops"* ]]
}

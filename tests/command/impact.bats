#!/usr/bin/env bats
# rehome impact: figures that can be computed by hand, planted design flaws, the HTML page, and confirmation on real
# processes.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    sound=tests/sim/impact/two-places.yaml
    site=$BATS_TEST_TMPDIR/site.yaml
    json=$BATS_TEST_TMPDIR/impact.json
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

impact() { "$REHOME" impact --quiet --json "$@" >"$json"; }
holds() { jq -en "input | ($1)" "$json" >/dev/null || { echo "not so: $1"; jq -c '.findings, .confirm, (.losses[0] | .effect, .account)' "$json"; return 1; }; }
# figure KEY LEAST MOST: the figure KEY of the first loss is within these bounds for every seed.
figure() { holds ".losses[0].figures.$1 | .min >= $2 and .max <= $3"; }

# finds FILE KINDS: the findings are exactly KINDS, in order; each has a tested change, and the mended site has no
# finding.
finds() {
    impact "$1" --quick --profile lab
    holds "(.findings | map(.kind) | join(\" \")) == \"$2\""
    holds 'all(.findings[]; .change != null and (.after | test("until") | not))'
    impact "$(jq -r .mended "$json")" --quick --profile lab
    # Without the visible network, the active PG side of any design loses the agents across the cut.
    holds '.findings == [] and all(.losses[] | select(.loss | startswith("visible:") | not); .effect | . == "none" or . == "recovers")'
}
# headline and page_has TEXT read the HTML page of the last study.
headline() { grep -o '<p class=answer>.*</p></header>' "$(jq -r .page "$json")"; }
page_has() { grep -qF "$1" "$(jq -r .page "$json")"; }
planted() { sed -e "$1" "$sound" >"$site" && finds "$site" "$2"; }

# bats test_tags=computes
@test "a lost CTI Manager stops routing while monitors restart: 10 numbers at 5 a second, 100 phones at 25" {
    impact default --loss sub1:ctimanager
    holds '.profile == "srnd" and (.losses[0] | .effect == "recovers" and .seeds == 3 and .stands)'
    figure control_gap_ms 6000 6500
    figure routing_gap_ms 6000 6700
    figure phones_hit 0 0
    figure agents_logged_out 100 100
    figure agents_logged_out_briefly 100 100
    figure calls_dropped 0 0
    figure records_cut 25 100 # the calls that are up vary with the seed
    holds '.losses[0].figures.records_cut.median >= 30'
}

# bats test_tags=computes
@test "a subscriber without power costs a keepalive and the TCP retries, a hung one three keepalives; it logs agents out twice" {
    impact default --loss sub1 --seeds 1
    holds '.losses[0].phones_move_to == {sub2: 1000}'
    figure phones_p50_ms 36000 42000
    figure phones_max_ms 53000 57000
    figure routing_gap_ms 96000 97000
    figure agents_logged_out 100 100
    figure back_agents_logged_out 100 100
    figure back_home_ms 120000 220000
    figure calls_go_on 0 0
    impact default --loss sub1 --seeds 1 --how hang
    holds '.how == "hang"'
    figure phones_p50_ms 73000 78000
    figure phones_max_ms 88000 93000
    impact default --loss sub1 --seeds 1 --how crash
    figure phones_max_ms 5000 11000
}

# bats test_tags=computes
@test "desktop servers add their recovery to a fail-over but not to a planned switch, and survive in mended.yaml" {
    cat "$sound" - >"$site" <<'YAML'
desktop_servers: [{name: fina, host: 71, pair: 5000, place: East}, {name: finb, host: 72, pair: 5000, place: West}]
admin_servers: [{name: aw1, host: 73, place: East}, {name: aw2, host: 74, place: West}]
srnd_timers: {desktop_recovery: 50s}
policies: {login: manual}
YAML
    impact "$site" --loss pga --seeds 1 --how crash
    figure agents_max_ms 50000 60000
    holds '.timers[] | select(.key == "srnd_timers: desktop_recovery") | .value == "50 s" and .source == "set here"'
    impact "$site" --loss pga:planned --seeds 1
    figure agents_max_ms 0 100
    figure agents_logged_out 0 0
    figure records_missing 0 0
    impact "$site" --quick
    holds '.losses[] | select(.loss == "aw1") | .effect == "none"'
    grep -qF '{name: finb, host: 72, pair: 5000, place: "West"}' "$(jq -r .mended "$json")"
    grep -qF 'desktop_recovery: 50000ms' "$(jq -r .mended "$json")"
}

@test "the loss of the only administration server is an outage, though ready agents take a last call" {
    cat "$sound" - >"$site" <<'YAML'
desktop_servers: [{name: fina, host: 71, pair: 5000}]
admin_servers: [{name: aw, host: 73}]
YAML
    impact "$site" --loss aw --quick
    holds '.losses[0] | .effect == "outage" and .figures.agents_stranded.median == 20'
}

# bats test_tags=computes
@test "a sound design has no finding, and only the loss of two redundant servers causes an outage" {
    impact "$sound" --profile lab --seeds 1
    holds '.findings == [] and .mended == null and (.losses | length) == 31 and (.pairs | length) == 21'
    holds '[.pairs[] | select(.effect == "outage") | .loss] == ["sub1+sub2", "sub1+pgb", "sub2+pga", "pga+pgb", "icma+icmb"]'
    holds '.losses[] | select(.loss == "sub1") | any(.account[]; .text | startswith("Losing sub2 or pgb as well stops all routing."))'
    holds '.losses[] | select(.loss == "pub") | .effect == "none" and any(.account[]; .text | test("configuration"))'
}

# bats test_tags=computes
@test "a server whose loss alone stops routing is not listed as a second loss of other servers" {
    sed '/icmb/d' "$sound" >"$site"
    impact "$site" --profile lab --seeds 1
    holds '.losses[] | select(.loss == "pga") | any(.account[]; .text == "Losing sub2 or pgb as well stops all routing.")'
    holds '.losses[] | select(.loss == "pub") | all(.account[]; .topic != "A further loss")'
}

# bats test_tags=computes
@test "impact finds missing redundancy in a site, even where one flaw hides another" {
    finds tests/sim/impact/one-ctimanager.yaml "one_ctimanager"
    finds tests/sim/impact/second-subscriber.yaml "group_without_backup one_ctimanager"
    finds tests/sim/impact/one-server.yaml "group_without_backup pg_without_partner controller_without_partner"
}

# bats test_tags=long
@test "impact finds redundant servers that depend on one location" {
    planted '/icmb/s/West/East/' "controller_in_one_place"
    planted '/pgb/s/West/East/' "pg_in_one_place"
    planted '/pga/s/sub1/sub2/; /pgb/s/sub2/sub1/' "wiring_through_one_place"
    planted 's/\[sub1, sub2\]/[sub1, pub]/' "group_in_one_place"
    planted 's/West/East/' "group_in_one_place group_in_one_place pg_in_one_place controller_in_one_place"
}

# bats test_tags=computes
@test "impact finds a backup that is too small or only a spare, and the manual login policy" {
    planted '/name: sub2/s/capacity: 40/capacity: 39/' "over_capacity"
    planted '$a policies: {login: manual}' "login_by_hand"
    planted 's/, place: [A-Za-z]*//; /name: sub2/s/}/, member: false}/' "group_without_backup group_without_backup ctimanager_out_of_service"
}

# bats test_tags=computes
@test "impact reports a partial outage, and devices that do not return under manual fall-back" {
    sed -e 's/\[sub2, sub1\]/[sub2]/; $a policies: {fallback: manual}' "$sound" >"$site"
    impact "$site" --profile lab --loss sub2
    holds '.losses[0].effect == "partial_outage"'
    figure phones_stranded 20 20
    figure agents_stranded 10 10
    figure numbers_stranded 1 1
    impact "$site" --profile lab --loss sub1
    figure left_devices_away 22 22
    holds '.losses[0].figures.back_home_ms.median == null'
}

# bats test_tags=computes
@test "impact handles a site of nine nodes, and does not report an isolated location as split brain" {
    impact tests/sim/impact/three-places.yaml --profile lab --seeds 1 --loss wan:Hull
    figure phones_stranded 0 0
    holds 'any(.losses[0].account[]; .text | test("Unified CM goes on as an island"))'
    holds 'all(.losses[0].account[]; .text | test("Split brain") | not)'
    impact tests/sim/impact/three-places.yaml --profile lab --seeds 1 --loss wan:York
    holds 'any(.losses[0].account[]; .text | test("Split brain"))'
}

# bats test_tags=computes
@test "a controller side that is left with one PG pair of two stops, with every seed" {
    sed -e '/name: pgb/a\  - {name: pg2a, side: A, host: 23, pair: 5001, ctimanager: sub1, place: East}' \
        -e '/first: 2001,/s/5000/5001/; /08002/s/5000/5001/' "$sound" >"$site"
    impact "$site" --profile lab --loss place:East --seeds 3
    holds '.losses[0] | .figures.routing_gap_ms.min == null and any(.account[]; .text | test("disables icmb"))'
}

# bats test_tags=computes
@test "gateways that are all in one location cause an outage with a finding, which leads the headline" {
    sed -e '/name: fleet,/a\  - {name: trunks, host: 42, place: East}' -e '/name: gw/s/fleet: fleet/fleet: trunks/' "$sound" >"$site"
    impact "$site" --profile lab --quick
    holds '.losses[] | select(.loss == "place:East") | .effect == "outage" and .figures.gateways_stranded.median == 4'
    holds '.findings | map([.kind, .loss]) == [["gateways_in_one_place", "place:East"]]'
    holds '.findings[0] | .change == "Move the gateway gw4 and its trunks to West." and (.after | test("until") | not)'
    [[ "$(headline)" == "<p class=answer><b>The loss of everything in East stops all routing until the repair.</b>"* ]]
    holds '.losses[] | select(.loss == "wan:East") | .effect == "outage"'
    [[ "$(headline)" == *"1 flaw: Every voice gateway stands in East."*"any one server"* ]]

    impact "$(jq -r .mended "$json")" --profile lab --quick
    holds '.findings == [] and all(.losses[]; .effect != "outage")'
    holds '.losses[] | select(.loss == "place:West") | any(.account[]; .text | test("The carrier sends new calls to 3 other gateways"))'
    page_has "something stays down only in the affected place, or when a whole network"
}

# bats test_tags=computes
@test "the outage behind the link to an office without servers has a finding" {
    sed -e '/name: fleet,/s/}/, place: Town}/' "$sound" >"$site"
    impact "$site" --profile lab --quick
    holds '.findings | map([.kind, .loss, .reason]) == [["single_point_of_failure", "wan:Town", "Every phone stands in Town."]]'
    [[ "$(headline)" == "<p class=answer><b>The loss of the link to Town stops all routing"* ]]
}

# bats test_tags=computes
@test "a WAN link has one card on the page, and both of its ends go on as islands" {
    sed -e '/name: fleet,/s/}/, place: East}\n  - {name: west, host: 42, place: West}/' \
        -e '/group: two/s/fleet: fleet/fleet: west/' "$sound" >"$site"
    impact "$site" --profile lab --quick
    holds '[.losses[] | select(.kind == "wan") | [.loss, .modelled, .same_as, .figures.phones_stranded.median]] ==
        [["wan:East", true, null, 0], ["wan:West", true, "wan:East", 0]]'
    holds '.findings == [] and all(.losses[] | select(.kind == "wan"); .account[0].topic == "Islands")'
    page=$(jq -r .page "$json")
    [ "$(grep -c '^<article.*the link' "$page")" = 1 ]
    grep -q '^<article.*the link between East and West.*goes on as an island.*timeline' "$page"

    run -0 --separate-stderr "$REHOME" impact "$site" --profile lab --quick --loss wan:West
    [[ "$output" == *"goes on as an island in West"* ]]
}

# bats test_tags=computes
@test "losses with the same description share one card on the page" {
    impact tests/sim/impact/one-ctimanager.yaml --profile lab --quick
    page=$(jq -r .page "$json")
    grep -Eq '^<article class=e0>.*<b id=l[0-9]+>pub</b>.*<b id=l[0-9]+>the network of pub</b>' "$page"
    [ -z "$(grep '^<article' "$page" | sed -E 's|<b id=.*</b> ([a-z])|\1|; s|<figure>.*||' | sort | uniq -d)" ]
}

# bats test_tags=computes
@test "impact advises using an idle subscriber before buying a larger server" {
    sed -e '/name: sub1/s/capacity: 40/capacity: 20/' \
        -e '/name: sub2/a\  - {name: sub3, role: subscriber, host: 4, services: [callmanager], place: East, capacity: 20}' "$sound" >"$site"
    impact "$site" --profile lab --quick
    holds ".findings | map(.change) == [\"In group 'two', replace sub1 with sub3.\"]"
    holds '.findings[0].after | test("sub1 carries at most 20 phones")'
    impact "$(jq -r .mended "$json")" --profile lab --quick
    holds '.findings == []'
}

# bats test_tags=computes
@test "the backup that is advised has room for the group" {
    sed -e 's/\[sub1, sub2\]/[sub1]/' \
        -e '/name: sub2/a\  - {name: sub3, role: subscriber, host: 4, services: [callmanager], place: West, capacity: 10}' "$sound" >"$site"
    impact "$site" --profile lab --quick
    holds ".findings | map(.change) == [\"Make sub2 a backup in group 'one'.\"]"
}

@test "too little address space gets a message that names the limit" {
    if grep -qa __asan_init "$REHOME"; then skip "ASan reserves more address space"; fi
    limited() { ulimit -c 0 -v 300000 && "$REHOME" "$@"; }
    run ! limited impact small --quick --loss sub1
    [[ "$output" == *"out of memory"*"ulimit -v"* && "$output" != *assertion* ]]
}

@test "callers who give up while a planned switch is prepared are not dropped by it" {
    sed -e 's/^traffic:.*/traffic: {agent_calls_per_second: 4, talk: 60s, patience: 5s}/; s/channels: 10/channels: 40/' "$sound" >"$site"
    echo 'monitors: {phones_per_s: 2}' >>"$site"
    impact "$site" --loss pga:planned --quick
    figure routing_gap_ms 1 5000
    figure calls_dropped 0 3
}

@test "gateways that a cut parts from the active PG side are reported, though every agent works" {
    sed -e '/first: 20001/s/group: two/group: one/; /08002/s/group: two/group: one/' "$sound" >"$site"
    impact "$site" --profile lab --quick --loss visible:East
    figure agents_stranded 0 0
    holds '.losses[0] | .effect == "partial_outage" and any(.account[]; .text | test("Calls through 2 of the 4 gateways reach no agent until"))'
    holds 'all(.losses[0].account[]; .text | test("No new call") | not)'
    run -0 "$REHOME" impact "$site" --profile lab --quick --loss visible:East
    [[ "$(tr '\n' ' ' <<<"$output")" == *"stops the calls through 2 gateways until the repair"* ]]

    impact "$site" --profile lab --quick --loss sub2
    figure gateways_unrouted 0 0
}

@test "a site that loses only the devices of the affected place has no finding, and says so" {
    sed -E 's/, place: (East|West)//; /first: 20001/s/}/, place: Town}/' "$sound" >"$site"
    run -0 "$REHOME" impact "$site" --profile lab --quick
    [[ "$(tr '\n' ' ' <<<"$output")" == *"No findings. "*"only the devices and agents in the affected place stay down."*"wan:Town "*"part down"* ]]
}

# bats test_tags=computes
@test "a short routing pause does not drop the callers who give up long after it" {
    sed -e 's/^traffic:.*/traffic: {agent_calls_per_second: 4, talk: 60s, patience: 20s}/; s/channels: 10/channels: 40/' "$sound" >"$site"
    impact "$site" --profile lab --loss sub1:ctimanager --seeds 1
    figure routing_gap_ms 1 20000
    figure calls_dropped 0 25
}

# bats test_tags=computes
@test "impact assumes traffic for a topology without calls, and reports no routing gap for one without agents" {
    grep -v '^traffic' "$sound" >"$site"
    impact "$site" --profile lab --loss icmb+icma
    holds '.losses[0].effect == "outage" and any(.assumptions[]; test("we assume"))'
    impact classroom --profile lab --quick
    holds '.findings == [] and all(.losses[]; .figures.routing_gap_ms.max == 0)'
}

# bats test_tags=computes
@test "the impact page is one file without scripts, escapes names, and holds the input to reproduce its figures" {
    sed -e "s|^name: .*|name: \"<script>a\&b\"|; s|East|\"<img src=x> Köln's\"|; s|\bone\b|\"</pre><i>\"|; /icmb/d" "$sound" >"$site"
    impact "$site" --profile lab --quick -o "$BATS_TEST_TMPDIR/page.html"
    cd "$BATS_TEST_TMPDIR"
    run -1 grep -E '<script|<img|</pre><i>|<link|https?:|url\(' page.html
    grep -q '<h1>&lt;script&gt;a&amp;b</h1>' page.html
    [ "$(grep -o '<article.*' page.html | grep -o '<b id=l' | wc -l)" = "$(jq '.losses | length' "$json")" ]
    python3 -c 'import html, sys; print(html.unescape(sys.stdin.read().split("site.yaml</summary><pre>")[1].split("</pre>")[0]))' <page.html >site.yaml
    read -ra again < <(sed -n 's|.*<code>rehome \(.*\)</code>.*|\1|p' page.html)
    diff <(jq .losses "$json") <("$REHOME" "${again[@]}" --json --jobs 1 | jq .losses)
}

# bats test_tags=computes
@test "impact --against prints two designs side by side within 80 columns" {
    run -0 --separate-stderr "$REHOME" impact tests/sim/impact/one-server.yaml --against tests/sim/impact/one-ctimanager.yaml --profile lab --quick
    grep -Eq '^pga +outage +[0-9.]+ s pause$' <<<"$output"
    grep -Eq '^sub2 +not in this design +outage$' <<<"$output"
    [ "$(grep -v '^page\|^mended' <<<"$output" | wc -L)" -le 80 ]
}

@test "impact without a topology uses that of the running cluster" {
    rehome_daemons
    "$REHOME" up --topology small --phones 30 --quiet
    impact --profile lab --quick --loss sub1
    figure phones_hit 30 30
    run -73 "$REHOME" impact --confirm sub1
}

@test "impact refuses invalid losses, options and sites at once, with the reason" {
    run -64 "$REHOME" impact --loss sub3
    [[ "$output" == *sub1* ]]
    run -64 "$REHOME" impact --confirm sub1:network
    [[ "$output" == *"--backend netns"* ]]
    run -73 "$REHOME" impact -o "$BATS_TEST_TMPDIR/none/page.html"
    sed -e '/icmb/s/West/west/; s/capacity: 40/capacity: 0/' "$sound" >"$site"
    run -78 "$REHOME" impact "$site"
    [[ "$output" == *"'icmb' in 'west'"* && "$output" == *"at least 1 phone"* ]]
    sed -e '/name: pub/s/callmanager, //; s/ctimanager: sub./ctimanager: pub/' "$sound" >"$site"
    run -78 "$REHOME" impact "$site" --profile lab
    [[ "$output" == *"does not work even without a loss"* ]]
}

# bats test_tags=computes
@test "a redirected study reports each loss on stderr before the round ends, and keeps stdout for the result" {
    run -0 --separate-stderr "$REHOME" impact tests/sim/impact/one-ctimanager.yaml --profile lab --quick --json --jobs 1
    [[ "${stderr_lines[0]}" == *" s  pub: no effect" ]]
    [[ "${stderr%%seed 1:*}" == *" s  sub2: outage"* ]]
    [ "$(grep -c ' s  sub2: ' <<<"$stderr")" = 1 ]
    jq_true '.losses[0].loss == "pub"' <<<"$output"
}

# bats test_tags=computes
@test "a loss that mirrors another is not played, and has the names of its own servers and groups" {
    impact tests/sim/impact/twin-cells.yaml --profile lab --quick
    holds '[.losses[] | select(.kind == "server") | [.loss, .mirrors] | select(.[1])] ==
        [["sub2b", "sub1b"], ["sub2a", "sub1a"], ["pg2a", "pg1a"], ["pg2b", "pg1b"]]'
    holds '[.losses[] | select(.loss | test("^sub[12]a$")) | .figures] | .[0] == .[1]'
    holds '.losses[] | select(.loss == "sub2a") | [.account[].text] | join(" ") |
        test("sub2b takes 12 phones of group .two.") and test("Control passes to pg2b")'

    counts='.losses[] | select(.loss == "sub2a") | [.effect, .phones_move_to, .figures.agents_hit, .figures.numbers_hit]'
    mirrored=$(jq -c "$counts" "$json")
    impact tests/sim/impact/twin-cells.yaml --profile lab --quick --loss sub2a
    holds '.losses[0].mirrors == null'
    [ "$(jq -c "$counts" "$json")" = "$mirrored" ]
}

# bats test_tags=computes
@test "one difference between two cells is enough to play the losses of both" {
    for change in '/first: 2001/s/12/13/' '/first: 201,/s/sales/repairs/' '/gw2/s/10/11/' '/name: two/s/sub2a, sub2b/sub2b, sub2a/' \
        '/name: sub2b/s/}/, capacity: 99}/' '/8002/s/two/one/'; do
        sed "$change" tests/sim/impact/twin-cells.yaml >"$site"
        impact "$site" --profile lab --quick
        holds 'all(.losses[]; .mirrors == null)'
    done
}

@test "an interrupt prints the table so far, and leaves no page" {
    "$REHOME" impact "$sound" --profile lab --seeds 100 >"$BATS_TEST_TMPDIR/out" 2>&1 3>&- &
    eventually 60 grep -q 'seed 1:' "$BATS_TEST_TMPDIR/out"
    kill -TERM $!
    wait $! || code=$?
    [ "$code" = 130 ]
    grep -Eq '^sub1 +recovers' "$BATS_TEST_TMPDIR/out"
    [ -z "$(find "$REHOME_HOME" -name '*.html')" ]
}

@test "impact --confirm finds that real processes agree with the model" {
    rehome_daemons
    impact "$sound" --profile lab --confirm sub1 || { jq -c .confirm "$json"; false; }
    holds '.confirm | .agrees and .figures.phones_hit.measured == 20 and .figures.routing_gap_ms.measured > 2000'
    [ -z "$(processes_of "$REHOME_HOME")" ]
}

# bats test_tags=long
@test "impact --confirm reports a mismatch when the real processes suffer a second loss" {
    rehome_daemons
    "$REHOME" impact "$sound" --profile lab --confirm sub1 >"$BATS_TEST_TMPDIR/out" 2>&1 3>&- &
    eventually 90 grep -q '^losing sub1' "$BATS_TEST_TMPDIR/out"
    "$REHOME" kill pgb --no-wait
    wait $! || code=$?
    [ "$code" = 1 ]
    grep -Eq '^routing_gap .* never +NO$' "$BATS_TEST_TMPDIR/out"
}

# bats test_tags=long
@test "the large example sites have no finding, and their pages stay within 300 KiB" {
    for name in three-places large; do
        impact "tests/sim/impact/$name.yaml" --quick
        holds '.findings == []'
        [ "$(wc -c <"$(jq -r .page "$json")")" -le $((300 * 1024)) ]
    done
}

@test "--last says what a study was computed for, and whether by another build; a new study leaves no old file" {
    impact tests/sim/impact/one-server.yaml --quick --profile lab
    run -0 --separate-stderr "$REHOME" impact tests/sim/impact/one-server.yaml --last --json
    jq_true '.other_build == false' <<<"$output"
    [[ "$stderr" == *"--profile lab --how power"* && "$stderr" != *"another build"* ]]

    { cat "$REHOME" && echo; } >"$BATS_TEST_TMPDIR/rehome"
    chmod +x "$BATS_TEST_TMPDIR/rehome"
    run -0 --separate-stderr "$BATS_TEST_TMPDIR/rehome" impact "$PWD/tests/sim/impact/one-server.yaml" --last --json --quiet
    jq_true '.other_build' <<<"$output"
    [[ "$stderr" == *"another build"* ]]

    mended=$(jq -r .mended "$json")
    run -1 "$REHOME" impact "$mended" --last
    impact "$mended" --quick --profile lab
    old=$(dirname "$(jq -r .page "$json")")/mended.yaml
    touch "$old"
    impact "$mended" --quick --profile lab
    [ ! -e "$old" ]
}

@test "--last warns if the file's timers or monitors have changed since the study" {
    last() { run -0 --separate-stderr "$REHOME" impact "$site" --last --json --quiet; }
    small='name: Small
nodes: [{name: cucm, role: publisher, host: 1, services: [callmanager]}]
fleets: [{name: fleet, host: 41}]
groups: [{name: all, members: [cucm]}]
phones: [{first: 10001, count: 2, group: all, fleet: fleet}]'

    for edit in 'srnd srnd_timers: {phone_keepalive: 10s}' 'lab monitors: {phones_per_s: 7}'; do
        echo "$small" >"$site"
        impact "$site" --quick --profile "${edit%% *}"
        last
        [ -z "$stderr" ]

        echo "${edit#* }" >>"$site"
        last
        [[ "$stderr" == *"other timers"* ]]
        jq_true .other_timers <<<"$output"
    done
}

# bats test_tags=computes
@test "a real SIP phone hides no outage, and the study says that it is left out" {
    cat >"$site" <<'YAML'
name: Real phone
nodes: [{name: cucm, role: publisher, host: 1, services: [callmanager]}]
fleets: [{name: fleet, host: 41}]
groups: [{name: all, members: [cucm]}]
phones:
  - {first: 10001, count: 4, group: all, fleet: fleet}
  - {first: 20001, count: 1, group: all, sip: {}}
YAML
    impact "$site" --quick --profile lab --loss cucm
    holds '.losses[0] | .effect == "outage" and .figures.phones_stranded.median == 4'
    holds '.assumptions | any(test("Real SIP trunks are not simulated"))'
}

# bats test_tags=computes
@test "a guessed server is the reason for no finding about capacity" {
    for guessed in sub1 sub2; do
        sed "/name: sub2/s/capacity: 40/capacity: 39/; /name: $guessed/s/}/, guessed: [server]}/" "$sound" >"$site"
        impact "$site" --quick --profile lab
        holds '.findings == [] and (.questions | any(.guess == "server"))'
    done
}

# bats test_tags=computes
@test "the page says which seeds give the median, and does not promise that records recover" {
    impact tests/sim/impact/one-server.yaml --profile lab --seeds 2
    page_has 'Of 2 seeds, those with the worst effect give each median.'
    page_has 'harm, but nothing stays down'
}

@test "studies of one site that run at once all give their result" {
    for nth in 1 2 3 4 5 6; do
        "$REHOME" impact small --quick --profile lab --loss pub --quiet --json >"$BATS_TEST_TMPDIR/$nth.json" &
        studies+=($!)
    done

    for study in "${studies[@]}"; do
        wait "$study"
    done
    [ "$(jq -s 'map(.losses[]) | length' "$BATS_TEST_TMPDIR"/[1-6].json)" = 6 ]
}

#!/usr/bin/env bats
# rehome impact: figures that can be worked out by hand, flaws that are planted, the page, and real processes.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    sound=tests/impact/two-places.yaml
    site=$BATS_TEST_TMPDIR/site.yaml
    json=$BATS_TEST_TMPDIR/impact.json
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

impact() { "$REHOME" impact --quiet --json "$@" >"$json"; }
holds() { jq -e "$1" "$json" >/dev/null || { echo "not so: $1"; jq -c '.findings, .confirm, (.losses[0] | .effect, .account)' "$json"; return 1; }; }
# figure KEY LEAST MOST: of the one loss, with every seed.
figure() { holds ".losses[0].figures.$1 | .min >= $2 and .max <= $3"; }

# finds FILE KINDS: just these, in this order; every change was tried, and the mended site has no finding.
finds() {
    impact "$1" --quick --profile lab
    holds "(.findings | map(.kind) | join(\" \")) == \"$2\""
    holds 'all(.findings[]; .change != null and (.after | test("until") | not))'
    impact "$(jq -r .mended "$json")" --quick --profile lab
    holds '.findings == [] and all(.losses[]; .effect | . == "none" or . == "recovers")'
}
planted() { sed -e "$1" "$sound" >"$site" && finds "$site" "$2"; }

# bats test_tags=computes
@test "a lost CTI Manager costs the time of the monitors: 10 numbers at 5 a second, 100 phones at 25" {
    impact default --loss sub1:ctimanager
    holds '.profile == "srnd" and (.losses[0] | .effect == "recovers" and .seeds == 3 and .stands)'
    figure control_gap_ms 6000 6500
    figure routing_gap_ms 6000 6700
    figure phones_hit 0 0
    figure agents_logged_out 0 0
    figure calls_dropped 0 0
    figure records_cut 30 100
}

# bats test_tags=computes
@test "a subscriber without power costs three keepalives and 100 registrations a second, and logs agents out twice" {
    impact default --loss sub1 --seeds 1
    holds '.losses[0].phones_move_to == {sub2: 1000}'
    figure phones_p50_ms 92000 96000
    figure phones_max_ms 98000 101000
    figure routing_gap_ms 96000 97000
    figure agents_logged_out 100 100
    figure back_agents_logged_out 100 100
    figure back_home_ms 120000 220000
    figure calls_go_on 0 0
    impact default --loss sub1 --seeds 1 --how crash
    figure phones_max_ms 5000 11000
}

# bats test_tags=computes
@test "a sound design has no finding, and only the loss of both halves of something stops it" {
    impact "$sound" --profile lab --seeds 1
    holds '.findings == [] and .mended == null and (.losses | length) == 26 and (.pairs | length) == 21'
    holds '[.pairs[] | select(.effect == "outage") | .loss] == ["sub1+sub2", "sub1+pgb", "sub2+pga", "pga+pgb", "icma+icmb"]'
    holds '.losses[] | select(.loss == "sub1") | any(.account[]; .text | startswith("Losing sub2 or pgb as well stops all routing."))'
    holds '.losses[] | select(.loss == "pub") | .effect == "none" and any(.account[]; .text | test("configuration"))'
}

# bats test_tags=computes
@test "a server that stops routing alone is not named as a further loss" {
    sed '/icmb/d' "$sound" >"$site"
    impact "$site" --profile lab --seeds 1
    holds '.losses[] | select(.loss == "pga") | any(.account[]; .text == "Losing sub2 or pgb as well stops all routing.")'
    holds '.losses[] | select(.loss == "pub") | all(.account[]; .topic != "A further loss")'
}

# bats test_tags=computes
@test "flaws of whole sites are found, also one behind another" {
    finds tests/impact/one-ctimanager.yaml "one_ctimanager"
    finds tests/impact/second-subscriber.yaml "group_without_backup one_ctimanager"
    finds tests/impact/one-server.yaml "group_without_backup pg_without_partner controller_without_partner"
}

# bats test_tags=long
@test "flaws of places are found" {
    planted '/icmb/s/West/East/' "controller_in_one_place"
    planted '/pgb/s/West/East/' "pg_in_one_place"
    planted '/pga/s/sub1/sub2/; /pgb/s/sub2/sub1/' "wiring_through_one_place"
    planted 's/\[sub1, sub2\]/[sub1, pub]/' "group_in_one_place"
    planted 's/West/East/' "group_in_one_place group_in_one_place pg_in_one_place controller_in_one_place"
}

# bats test_tags=computes
@test "a backup that is too small or a spare is found, and so are logins by hand" {
    planted '/name: sub2/s/capacity: 40/capacity: 39/' "over_capacity"
    planted '$a policies: {login: manual}' "login_by_hand"
    planted 's/, place: [A-Za-z]*//; /name: sub2/s/}/, member: false}/' "group_without_backup group_without_backup ctimanager_out_of_service"
}

# bats test_tags=computes
@test "a part of a site can stay down, and devices can stay away" {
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
@test "nine nodes have room for the witness, and an island is not blamed on the site" {
    impact tests/impact/three-places.yaml --profile lab --seeds 1 --loss wan:Hull
    figure phones_stranded 300 300
    holds 'any(.losses[0].account[]; .text | test("Unified CM goes on as an island"))'
    holds 'all(.losses[0].account[]; .text | test("Split brain") | not)'
    impact tests/impact/three-places.yaml --profile lab --seeds 1 --loss wan:York
    holds 'any(.losses[0].account[]; .text | test("Split brain"))'
}

# bats test_tags=computes
@test "a file without calls gets some, and says so; one without agents has no routing" {
    grep -v '^traffic' "$sound" >"$site"
    impact "$site" --profile lab --loss icmb+icma
    holds '.losses[0].effect == "outage" and any(.assumptions[]; test("we assume"))'
    impact classroom --profile lab --quick
    holds '.findings == [] and all(.losses[]; .figures.routing_gap_ms.max == 0)'
}

# bats test_tags=computes
@test "the page is one file without a script, keeps names as text, and holds what computes it again" {
    sed -e "s|^name: .*|name: \"<script>a\&b\"|; s|East|\"<img src=x> Köln's\"|; s|\bone\b|\"</pre><i>\"|; /icmb/d" "$sound" >"$site"
    impact "$site" --profile lab --quick -o "$BATS_TEST_TMPDIR/page.html"
    cd "$BATS_TEST_TMPDIR"
    run -1 grep -E '<script|<img|</pre><i>|<link|https?:|url\(' page.html
    grep -q '<h1>&lt;script&gt;a&amp;b</h1>' page.html
    [ "$(grep -c '^<article' page.html)" = "$(jq '.losses | length' "$json")" ]
    python3 -c 'import html, sys; print(html.unescape(sys.stdin.read().split("site.yaml</summary><pre>")[1].split("</pre>")[0]))' <page.html >site.yaml
    read -ra again < <(sed -n 's|.*<code>rehome \(.*\)</code>.*|\1|p' page.html)
    diff <(jq .losses "$json") <("$REHOME" "${again[@]}" --json --jobs 1 | jq .losses)
}

# bats test_tags=computes
@test "two designs stand side by side within 80 columns" {
    run -0 --separate-stderr "$REHOME" impact tests/impact/one-server.yaml --against tests/impact/one-ctimanager.yaml --profile lab --quick
    grep -Eq '^pga +outage +[0-9.]+ s pause$' <<<"$output"
    grep -Eq '^sub2 +not in this design +outage$' <<<"$output"
    [ "$(grep -v '^page\|^mended' <<<"$output" | wc -L)" -le 80 ]
}

@test "without a topology it takes the running cluster's" {
    rehome_daemons
    "$REHOME" up --topology small --phones 30 --quiet
    impact --profile lab --quick --loss sub1
    figure phones_hit 30 30
    run -73 "$REHOME" impact --confirm sub1
}

@test "what cannot be done is refused at once, with its reason" {
    run -64 "$REHOME" impact --loss sub3
    [[ "$output" == *sub1* ]]
    run -64 "$REHOME" impact --confirm sub1:network
    [[ "$output" == *"--backend netns"* ]]
    run -69 "$REHOME" impact --confirm pub+sub1
    run -73 "$REHOME" impact -o "$BATS_TEST_TMPDIR/none/page.html"
    sed -e '/icmb/s/West/west/; s/capacity: 40/capacity: 0/' "$sound" >"$site"
    run -78 "$REHOME" impact "$site"
    [[ "$output" == *"'icmb' in 'west'"* && "$output" == *"at least 1 phone"* ]]
    sed -e '/name: pub/s/callmanager, //; s/ctimanager: sub./ctimanager: pub/' "$sound" >"$site"
    run -78 "$REHOME" impact "$site" --profile lab
    [[ "$output" == *"does not work even without a loss"* ]]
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

@test "real processes agree with the model" {
    rehome_daemons
    impact "$sound" --profile lab --confirm sub1 || true
    holds '.confirm | .agrees and .figures.phones_hit.measured == 20 and .figures.routing_gap_ms.measured > 2000'
    [ -z "$(processes_of "$REHOME_HOME")" ]
}

# bats test_tags=long
@test "real processes that suffer a second loss do not" {
    rehome_daemons
    "$REHOME" impact "$sound" --profile lab --confirm sub1 >"$BATS_TEST_TMPDIR/out" 2>&1 3>&- &
    eventually 90 grep -q '^losing sub1' "$BATS_TEST_TMPDIR/out"
    "$REHOME" kill pgb --no-wait
    wait $! || code=$?
    [ "$code" = 1 ]
    grep -Eq '^routing_gap .* never +NO$' "$BATS_TEST_TMPDIR/out"
}

# bats test_tags=long
@test "the large sites are sound, and their pages small" {
    for name in three-places large; do
        impact "tests/impact/$name.yaml" --quick
        holds '.findings == []'
        [ "$(wc -c <"$(jq -r .page "$json")")" -le $((300 * 1024)) ]
    done
}

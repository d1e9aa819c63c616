#!/usr/bin/env bats
# Sites as they really are: full host names, numbers with + or a leading zero, named devices, and many places.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    site=tests/unit/node/config/topology/full-names.yaml
    domain=voice.emea.corporate-holdings-international.example.com
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

holds() { jq -en "input | ($1)" >/dev/null; }

@test "phones with real names and numbers re-home when a server is killed by its short name" {
    "$REHOME" up --topology $site --quiet
    "$REHOME" wait 'calls.active > 0'
    "$REHOME" registrations --json --node cm-pub1 |
        holds '.registrations[] | select(.number == "0101") | .device == "CSF desk 2" and .node == "cm-sub1.'$domain'"'

    "$REHOME" kill cm-sub1 --quiet

    "$REHOME" status --json | holds '.nodes[1].state == "down"'
    "$REHOME" wait 'nodes.2.phones == 90'
    "$REHOME" wait 'icm.0.tcd_rows > 0'
    "$REHOME" tcd --json | holds 'all(.rows[]; .InstrumentPortNumber | test("^(\\+44|01)"))'
}

@test "a short name that two servers share is no target" {
    sed "s/cm-pub1.$domain/cm-sub1.example.org/" $site >"$BATS_TEST_TMPDIR/site.yaml"
    "$REHOME" up --topology "$BATS_TEST_TMPDIR/site.yaml" --quiet

    run -64 "$REHOME" kill cm-sub1

    "$REHOME" status --json | holds 'all(.nodes[]; .state == "up")'
}

@test "scenarios pass on a site with the longest names" {
    for scenario in subscriber-fails pg-side-fails; do
        "$REHOME" sim --scenario $scenario --topology $site --seeds 1..2 --json | holds '.failed == []'
    done
}

@test "impact cuts off the devices of a branch, although they share a fleet with all others" {
    "$REHOME" impact $site --quick --quiet --profile lab --json >"$BATS_TEST_TMPDIR/impact.json"

    holds '.losses[] | select(.loss == "wan:York") | .figures | .phones_stranded.median == 30 and .agents_stranded.median == 10' \
        <"$BATS_TEST_TMPDIR/impact.json"
    holds '.findings[0].kind == "gateways_in_one_place"' <"$BATS_TEST_TMPDIR/impact.json"
}

@test "of 80 branches, impact computes the largest, and says how many it left out" {
    { sed '/^phones:/,$d' $site; echo 'devices: rows.csv'; } >"$BATS_TEST_TMPDIR/site.yaml"
    # Four branches have each size from 1 to 20. One of them stands for the other three.
    awk 'BEGIN { print "kind,name,number,group,place"
                 for (b = 1; b <= 80; b++) for (p = 1; p <= 1 + (b - 1) % 20; p++)
                     printf "phone,desk-%d-%d,%d,North then South,Branch %d\n", b, p, 100 * b + p, b }' >"$BATS_TEST_TMPDIR/rows.csv"

    "$REHOME" impact "$BATS_TEST_TMPDIR/site.yaml" --quick --quiet --profile lab --json >"$BATS_TEST_TMPDIR/impact.json"

    holds '[.losses[] | select(.loss | startswith("wan:Branch"))] | length == 16 and
           (.[] | select(.loss == "wan:Branch 20") | .figures.phones_stranded.median == 20 and .stands_for == 4)' <"$BATS_TEST_TMPDIR/impact.json"
    holds 'any(.assumptions[]; startswith("The loss of 16 more places is not computed"))' <"$BATS_TEST_TMPDIR/impact.json"
    grep -q '<p class=note>The loss of 16 more places' "$(jq -r .page "$BATS_TEST_TMPDIR/impact.json")"
}

@test "the live page shows the phones of a twelfth server, and one box for all groups of a server" {
    awk 'BEGIN { print "name: wide\nfleets: [{name: floor, host: 41}]\nrecorders: [{name: recorder, host: 51}]\nnodes:"
                 for (n = 1; n <= 12; n++)
                     printf "  - {name: cm%d, role: %s, host: %d, services: [callmanager]}\n", n, n == 1 ? "publisher" : "subscriber", n
                 print "groups:"
                 for (g = 1; g <= 20; g++) printf "  - {name: g%d, members: [cm%d]}\n", g, g == 1 ? 11 : 12
                 print "phones: [{number: 1001, group: g1}, {number: 1002, group: g20}]" }' >"$BATS_TEST_TMPDIR/site.yaml"
    page=$("$REHOME" up --topology "$BATS_TEST_TMPDIR/site.yaml" --json | jq -r .page)
    get() { curl --noproxy '*' --silent --fail --header "Authorization: Bearer ${page#*token=}" "${page%%/#*}/api/v1/$1"; }

    for _ in $(seq 300); do
        get frame | holds '.phones == "kl"' && break
        sleep 0.1
    done

    get frame | holds '.phones == "kl"'
    get site | holds '[.wiring.boxes[] | select(.group) | .name] == ["g1", "19 groups"]'
}

#!/usr/bin/env bats
# Imports of ordinary sites (tests/data/exports/ordinary): the two questions, call records, and a second import into the same file.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    root=$PWD
    mkdir "$BATS_TEST_TMPDIR/work"
    cd "$BATS_TEST_TMPDIR/work" || return 1
}

# ordinary KIND [--flaw]: writes the folder `export`, and sets `answers`.
ordinary() { read -ra answers < <("$root/tests/data/exports/ordinary" "$1" export "${@:2}"); }
import() { "$REHOME" topology import export "$@" </dev/null; }
holds() { jq_true "$1" <<<"$output" >/dev/null || { echo "not so: $1"; echo "$output"; return 1; }; }
entries() { grep -E '^(trunk|gateway),' site-devices.csv | cut -d, -f2 | xargs; }
sheet() { tr -d '\n' <"$(jq -r .page <<<"$output")" | sed 's/.*<main>//; s/<div class=appendix>.*//'; }
sums() { find . -path ./export -prune -o -type f -exec sha256sum {} + | sort; }

# unchanged CODE TEXT COMMAND...: it fails with this message, and leaves the files as they were.
unchanged() {
    local before
    before=$(sums)
    run "-$1" "${@:3}"
    [[ "$output" == *"$2"* ]] || { echo "$output"; return 1; }
    [ "$(sums)" = "$before" ]
}

# calls FROM TO NUMBER: appends 36 calls of one hour to calls.csv.
calls() {
    local call begin
    local columns=(globalCallID_{callManagerId,callId} dateTime{Origination,Connect,Disconnect} {orig,dest}DeviceName finalCalledPartyNumber)
    tr ' ' , <<<"${columns[*]}" >>calls.csv
    manager=$((${manager:-0} + 1))
    for call in $(seq 36); do
        begin=$((1772442000 + call * 95))
        echo "$manager,$call,$begin,$((begin + 4)),$((begin + 64)),$1,$2,$3"
    done >>calls.csv
}

# finds KIND FLAW WORDS: without answers the site has no finding. With its flaw and the answers, it has that one alone.
finds() {
    ordinary "$1"
    import -o sound.yaml
    run -0 --separate-stderr "$REHOME" impact sound.yaml --quick --json
    holds '.findings == [] and (.questions | any(.guess == "place") and any(.guess == "gateways"))'

    ordinary "$1" --flaw
    import -o flawed.yaml "${answers[@]}"
    run -0 --separate-stderr "$REHOME" impact flawed.yaml --quick --json
    holds "[.findings[].kind] == [\"$2\"] and (.findings[0] | tostring | contains(\"$3\"))"
}

# bats test_tags=computes
@test "one building: only the planted flaw is found" { finds building one_gateway Carrier1; }

# bats test_tags=computes
@test "two data centres: only the planted flaw is found" { finds centres gateways_in_one_place "stands in West"; }

# bats test_tags=computes
@test "branches: only the planted flaw is found" {
    finds branches group_without_backup "'Shops' has no"
    holds '.questions[0] | .guess == "place" and .loss == null'
    [[ "$(sheet)" == *"everything in West leaves 6 phones out of service and 4 phones in SRST until the repair."*"only basic calls"* ]]
}

# bats test_tags=computes
@test "Extension Mobility: only the planted flaw is found" { finds mobility group_without_backup "'Office' has no"; }

# bats test_tags=computes
@test "MGCP gateways: only the planted flaw is found" {
    finds mgcp group_without_backup "'Gateways' has no"
    holds '.findings[0].change | test("Move") | not'
    [[ "$(sheet)" == *"<p class=answer><b>The loss of sub1 "*"All of Unified CM stands in HeadOffice,"* ]]
    [[ "$(sheet)" == *">2 gateways<"* && "$(sheet)" != *Default* ]]
}

# bats test_tags=computes
@test "Express in one building gets no finding, and its sheet says what is left out" {
    ordinary building
    sed -i s/pguser/rmcm/ export/appuser.csv
    import "${answers[@]}"
    run -0 --separate-stderr "$REHOME" impact site.yaml --quick --json
    holds '.findings == []'
    [[ "$(sheet)" == *"All of Unified CM stands in HeadOffice,"*"Express is not modelled"* ]]
}

# bats test_tags=computes
@test "the headline counts no agents whose phones are guessed" {
    ordinary branches --flaw
    import "${answers[@]}"
    sed -i 's/^guessed: \[/&agents, /' site.yaml
    sed -i '/SEP00AB00004001/s/EastFirst,East/Shops,Harbour/' site-devices.csv
    run -0 --separate-stderr "$REHOME" impact site.yaml --quick --json --profile lab
    holds '.losses[] | select(.loss == "sub2.example.com") | .depends_on == null and (.summary | test("agent") | not)'
    [[ "$(sheet)" == *"1 flaw: CallManager group"*"leaves 5 phones of this group"* ]]
    [[ "$(sheet | sed 's/.*<p class=answer>//; s/<.p>.*//')" != *agent* ]]
}

@test "on a terminal the import asks the two questions, and asks them only once" {
    ordinary centres
    printf '%s\n' '' '' '' 'sub3=West' 'pub=east, sub1=East, sub2=West' Carrier2 | script -qec "$REHOME topology import export" /dev/null >screen
    grep -F "places of the devices: East, West" screen
    grep -F "'sub3' is not one of the servers" screen
    grep -F "bring callers [Carrier1, Carrier2]: " screen
    grep 'name: pub.*place: "East"' site.yaml
    [ "$(entries)" = Carrier2 ]

    printf '\n\n\n' | script -qec "$REHOME topology import export" /dev/null >screen
    grep -F "No value has changed" screen
    run -1 grep -E "where the servers stand|bring callers" screen
}

@test "the call records say which gateways bring callers, unless the user does" {
    ordinary mgcp
    calls S0/SU0/DS1-0@vg2.example.com SEP00AB00004001 4001
    calls S0/SU0/DS1-0@vg1.example.com SEP00AB00004012 4012
    calls Trunk9 SEP00AB00004002 4002
    run -0 --separate-stderr import --cdr calls.csv --json
    holds '.guessed == ["places", "links", "gateways", "channels"]'
    [ "$(entries)" = vg2.example.com ]

    import --callers vg1,vg2
    grep -Fx '  agent_calls_per_second: 0.020' site.yaml
    import --cdr calls.csv
    [ "$(entries)" = "vg2.example.com vg1.example.com" ]
}

# bats test_tags=computes
@test "a trunk that is idle in the call records leaves a question, and no finding" {
    ordinary building
    calls Carrier1 SEP00AB00004001 4001
    import --cdr calls.csv
    run -0 --separate-stderr "$REHOME" impact site.yaml --quick --json --profile lab
    holds '.findings == [] and (.questions | any(.guess == "gateways" and .loss == "gateway:Carrier1"))'
    import --json | jq_true '.guessed | any(. == "gateways")'

    calls Carrier2 SEP00AB00004002 4002
    import --cdr calls.csv --json | jq_true '.gateways == 2 and (.guessed | all(. != "gateways"))'
}

@test "a guess that is confirmed in the file is no longer listed as assumed" {
    assumed() { "$REHOME" impact site.yaml --quick --json --profile lab --loss pub | jq -r '.assumed_in_file[]'; }
    guesses='is the publisher|uses the CTI Manager|may stand anywhere|phones are guessed|To say which do|calls are made up'
    ordinary mobility
    import
    [ "$(assumed | grep -cE "$guesses")" = 6 ]

    sed -i 's/, guessed: \[role\]//' site.yaml
    [ "$(assumed | grep -cE "$guesses")" = 5 ]
    import --json | jq_true '.assumptions | all(test("is the publisher") | not)'
    sed -i 's/, guessed: \[.*\]//; /^guessed:/d' site.yaml
    [ "$(assumed | grep -cE "$guesses|Every phone of the export")" = 1 ]

    # A file of release 1.0.0 has the comments, but never had the marks.
    sed -i '/^# Imported from/d' site.yaml
    [ "$(assumed | grep -cE "$guesses")" = 6 ]
}

@test "a confirmed publisher stays when the import would now guess another" {
    ordinary building
    import
    sed -i 's/, guessed: \[role\]//' site.yaml
    printf '%s\n' 'HOST NAME/IP ADDRESS,DESCRIPTION' pub.example.com, sub1.example.com,Publisher sub2.example.com, >export/server.csv
    sed -i 's/CM_sub1/CM_pub2/g' export/*.csv

    import
    [ "$(grep 'role: publisher' site.yaml | grep -o 'name: [^,]*')" = "name: pub.example.com" ]
    run -1 grep 'guessed: \[.*role' site.yaml
}

@test "a confirmed gateway stays when its name or the call records would now leave it out" {
    ordinary building
    sed -i s/Carrier/Line/ export/trunk.csv
    import
    sed -i '/^guessed:/s/gateways, //' site.yaml
    sed -i '1s/$/,DESCRIPTION/; s/^Line2,.*/&,also fax/' export/trunk.csv
    import
    [ "$(entries)" = "Line1 Line2" ]

    calls Line1 SEP00AB00004001 4001
    import --cdr calls.csv
    import --json | jq_true '.gateways == 2 and (.guessed | all(. != "gateways"))'

    import --callers Line1
    [ "$(entries)" = Line1 ]
}

@test "confirmed agents keep their phones, and still follow what the PG's user controls" {
    seats() { awk -F, '$1 == "phone" && $8 != "" { print $3 }' site-devices.csv | xargs; }
    ordinary mobility
    sed -i '2s/,UDP4003.*//' export/appuser.csv
    import
    [ "$(seats)" = "4004 4008" ]
    sed -i '/^guessed:/s/agents, //' site.yaml

    sed -i '2s/$/,SEP00AB00004012/' export/appuser.csv
    import --json | jq_true '.agents == 3 and (.assumptions | any(test("at work, 3 in all")))'
    [ "$(seats)" = "4004 4008 4012" ]

    # This phone allows Extension Mobility, so a new guess would have other seats.
    sed -i 's/4012$/4001/' export/appuser.csv
    import --json | jq_true '(.guessed | all(. != "agents")) and (.assumptions | any(test("at work, 3 in all")))'
    [ "$(seats)" = "4001 4004 4008" ]
}

@test "the name of a service counts among words that are written together" {
    ordinary building
    printf '%s,Floor\n' UnityConn SIPTrunkCUC IMPTrunk RightFax VMail Halifax COMMUNITY VMedia PstnFax >>export/trunk.csv
    import
    [ "$(entries)" = "Carrier1 Carrier2 Halifax COMMUNITY VMedia PstnFax" ]
}

@test "a call of another day does not hide that the sample of the busy hour is short" {
    ordinary building
    calls Carrier1 SEP00AB00004001 4001
    sed -i '4,$d' calls.csv
    echo 1,99,1772542000,1772542001,1772542030,Carrier1,SEP00AB00004001,4001 >>calls.csv
    import --cdr calls.csv --json | grep -F "span only 2 minutes around that hour"
}

@test "with Extension Mobility, a call is an agent's by its number at whichever phone" {
    ordinary mobility
    calls Carrier1 SEP00AB00004012 5001
    calls Carrier1 SEP00AB00004011 5002
    calls Carrier1 SEP00AB00004001 4001
    import --cdr calls.csv
    grep -Fx '  agent_calls_per_second: 0.020' site.yaml
}

@test "a second import keeps answers and edits, and shows what changed" {
    ordinary branches --flaw
    import "${answers[@]}" --ctimanagers sub2,sub1 --name Mine
    sed -i 's/host: 2,/& capacity: 500,/; s/^groups:/# ask Facilities\n&/; s/phone_keepalive: 30s/phone_keepalive: 15s/; s/\[links, /[/' site.yaml
    sed -i '/SEP00AB00004006/d; /Carrier1/s/,30,/,90,/' site-devices.csv
    chmod 600 site.yaml

    ordinary branches
    sed -i 's/SEP00AB00004001/SEP00AB00009001/' export/*.csv
    sed -i 's/,30$/,20/' export/serviceparameter.csv
    run -0 import
    diff - <(sed -n '/^Since/,/^$/p' <<<"$output") <<'END'
Since the last import:
- groups, Shops, members: [sub2.example.com] -> [sub2.example.com, sub1.example.com]
- srnd_timers, phone_keepalive: your edit stays (15s); the import has 20s
- devices, SEP00AB00004001: removed
- devices, SEP00AB00009001: added

END
    [ "$(grep -cE '^name: "Mine"|capacity: 500.*East|# ask Facilities|: 15s$|^guessed: .channels|side: A.*ctimanager: sub2' site.yaml)" = 6 ]
    [ "$(grep -cE 'Carrier1.*,90,|4002,.*,900002,|9001,.*,900009,|4006' site-devices.csv)" = 3 ]
    [ "$(stat -c %a site.yaml)" = 600 ]

    unchanged 0 '"changes"' import --json
    holds '.changes == [] and .phones == 15'
}

@test "answers give the same site whether they come with the first import or with later ones" {
    ordinary centres
    mkdir once
    import "${answers[@]}" -o once/site.yaml
    import
    import --places pub=East --callers Carrier1
    import --places sub1=East,sub2=West --callers Carrier1,Carrier2

    words() { tr -s '"{}, ' '\n' <"$1" | sort; }
    diff <(words once/site.yaml) <(words site.yaml)
    diff <(sort once/site-devices.csv) <(sort site-devices.csv)
    grep 'name: sub2.*place: West' site.yaml
}

@test "an answer about the trunks outlasts a removed one, and does not cover a new one" {
    ordinary building
    echo Partner,Floor >>export/trunk.csv
    import "${answers[@]}"

    sed -i /Carrier2/d export/trunk.csv
    import --json | jq_true '.gateways == 1 and .guessed == ["channels", "traffic"]'
    echo Carrier3,Floor >>export/trunk.csv
    import --json | jq_true '.guessed | any(. == "gateways")'
    [ "$(entries)" = "Carrier1 Carrier3" ]
}

@test "a second import that fails changes no file" {
    ordinary branches
    import --pg-user pguser
    echo 'phone,mine,9999,Shops' >>site-devices.csv
    limited() { trap '' XFSZ && ulimit -f 1 && import --places East; }
    unchanged 74 "File too large" limited
    unchanged 73 "is there already" import --anonymize
    unchanged 73 "with other servers" "$REHOME" topology import "$root/docs/example-export"

    ordinary centres
    unchanged 78 "there is no group 'Shops'" import
    sed -i 's/^pguser/other/' export/appuser.csv
    unchanged 64 "your earlier answer to --pg-user no longer fits" import
    echo 'a: [' >>site.yaml
    unchanged 78 "site.yaml cannot be read" import
    truncate -s 100 .site.yaml.import
    unchanged 65 ".site.yaml.import is damaged" import
}

@test "the record of an import in format 1 is read" {
    tar -xJf "$root/tests/compat/import-1.tar.xz"
    sed -i '/SEP00AB00004006/d' export/phone.csv
    run -0 --separate-stderr import --json
    holds '.phones == 11 and .guessed - ["places", "gateways"] == .guessed'
    [ "$(grep -cE 'capacity: 500.*East|side: A.*ctimanager: sub2' site.yaml)" = 2 ]
}

@test "topology new and topology import give one site the same servers, policies and traffic" {
    model() { grep -E 'host: |^policies|^  [a-z_]+: ' "$1" | sed -E '/keepalive|fallback/d; s/\.voice\.example\.com//g; s/, guessed: \[.*\]//'; }
    for servers in cucm-pub,cucm-sub1 cucm-pub,cucm-sub1,cucm-sub2; do
        n=$(tr , '\n' <<<"$servers" | wc -l)
        "$root/tests/data/exports/export" export --servers "$n"
        import -o "import$n.yaml" --ctimanagers cucm-sub1,cucm-sub1
        "$REHOME" topology new "new$n.yaml" --servers "$servers" --phones 40 --agents 10 --ctimanagers cucm-sub1,cucm-sub1 </dev/null
        diff <(model "import$n.yaml") <(model "new$n.yaml")
    done
    grep -Fx 'policies: {partition: islands}' new2.yaml
}

@test "the scenarios in which a server dies apply to a new site of two servers" {
    "$REHOME" topology new --servers a,b --phones 60 --agents 20 --ctimanagers a,b </dev/null
    for scenario in subscriber-fails cti-server-fails rolling-restart; do
        "$REHOME" sim --scenario "$scenario" --topology site.yaml --seeds 1 | grep -F "$scenario: pass"
    done
}

#!/usr/bin/env bats
# rehome topology import: from Unified CM's export to a topology. tests/unit/cluster/site/test_import.c has the rules for single rows.

bats_require_minimum_version 1.5.0
load helper

SECRET=Zq7secret # in every password and person's name that tests/data/exports/export writes

setup() {
    rehome_find
    root=$PWD
    mkdir "$BATS_TEST_TMPDIR/work"
    cd "$BATS_TEST_TMPDIR/work" || return 1
    generate export
}

teardown() {
    [ ! -d "$REHOME_HOME/clusters" ] || "$REHOME" down --destroy --no-report
}

generate() { "$root/tests/data/exports/export" "$@" >"$BATS_TEST_TMPDIR/counts.json"; }
import() { "$REHOME" topology import "$@" </dev/null; }
holds() { jq_true "$1" <<<"$output" >/dev/null || { echo "not so: $1"; echo "$output"; return 1; }; }

# The last output, which is JSON, has the counts of the last export.
counts_agree() { holds "$(cat "$BATS_TEST_TMPDIR/counts.json") as \$made | . == . + \$made"; }

# same_site EXPORT: it gives the same two files as the folder `export`.
same_site() {
    [ -d reference ] || { mkdir reference && import export -o reference/site.yaml; }
    rm -rf variant && mkdir variant
    import "$1" -o variant/site.yaml
    [ -s variant/site-devices.csv ]
    diff -r reference variant
}

# saved_as COMMAND...: the export gives the same site if each of its tables went through this filter.
saved_as() {
    rm -rf saved && mkdir saved
    for table in export/*.csv; do
        [ ! -s "$table" ] || "$@" <"$table" >"saved/${table#*/}"
    done
    same_site saved
}

separated_by() {
    python3 -c 'import csv, sys; csv.writer(sys.stdout, delimiter=sys.argv[1]).writerows(csv.reader(sys.stdin))' "$1"
}

# refused CODE TEXT ARGUMENT...: the import fails with this message, and leaves no file.
refused() {
    local before
    before=$(ls -A)
    run "-$1" import "${@:3}"
    [[ "$output" == *"$2"* ]] || { echo "$output"; return 1; }
    [[ "$output" != *"$SECRET"* ]]
    [ "$(ls -A)" = "$before" ]
}

@test "an export becomes a valid topology with its servers, groups, devices and timers" {
    run -0 --separate-stderr import export -o site.yaml --json
    counts_agree
    holds '.schema == 1 and .ok and .file == "site.yaml" and .devices_file == "site-devices.csv" and .places == 2'
    holds '.assumptions | any(. == "cucm-pub.voice.example.com is the publisher.")'

    grep -Fx '  - {name: cucm-pub.voice.example.com, role: publisher, host: 1, services: [], guessed: [role]}' site.yaml
    grep -Fx '  - {name: "CMG Voice 2", members: [cucm-sub2.voice.example.com, cucm-sub1.voice.example.com]}' site.yaml
    grep -Fx '  phone_keepalive: 20s' site.yaml
    grep -Fx '  fallback_watch: 90s' site.yaml
    grep -Fx '# SRST reference SRST_Harbour at 198.51.100.7: 20 phones' site.yaml
    grep -Fx '  - {name: "Branch 2", srst: true}' site.yaml
    grep -Fx 'phone,SEP00AB00000002,="+442079000001",CMG Voice 2,Branch 2,fleet,,900002,agents,5000,' site-devices.csv
    grep -x 'phone,SEP00AB00000001,.*,sip' site-devices.csv
    [ "$(grep -c '^trunk,' site-devices.csv)" = 2 ]
    run ! grep imp-pub site.yaml

    run -0 "$REHOME" topology check site.yaml
    [[ "$output" == "site.yaml is fine: 9 processes, 45 devices, 10 agents"* ]]
}

@test "an imported site starts, and its phones move when their server dies" {
    rehome_daemons
    import export
    "$REHOME" up --topology site.yaml --quiet
    run -0 --separate-stderr "$REHOME" status --json
    holds '.devices.registered == 40 and .devices.unregistered == 0 and (.nodes | length) == 3'

    "$REHOME" kill cucm-sub1.voice.example.com --quiet
    moved() { "$REHOME" status --json | jq_true '.devices.by_node["cucm-sub2.voice.example.com"] == 40'; }
    eventually 30 moved
}

@test "the options answer what the export lacks, and what they answer is not assumed" {
    run -0 import export --name Harbour --publisher cucm-sub2 --pg-user PGUSER --ctimanagers CM_cucm-pub,cucm-sub1
    [[ "$output" == "wrote site.yaml and site-devices.csv"*"3 servers, 2 groups, 40 phones, 10 agents"*"rehome impact site.yaml" ]]
    grep -Fx 'name: "Harbour"' site.yaml
    grep -F 'cucm-sub2.voice.example.com, role: publisher' site.yaml
    grep -F 'side: A, host: 31, pair: 5000, ctimanager: cucm-pub.voice.example.com' site.yaml
    run ! grep -E 'is the publisher|logs in as|uses the CTI Manager' site.yaml
}

@test "on a terminal the import asks until an answer is valid, and an accepted guess stays an assumption" {
    printf '%s\n' nobody cucm-sub1 '' 'cucm-sub2 cucm-sub1' '' '' | script -qec "$REHOME topology import export" /dev/null >screen
    grep -F "the publisher [cucm-pub.voice.example.com]: " screen
    grep -F "'nobody' is not one of the servers" screen
    grep -F "application users that control phones: recording, pguser" screen
    grep -F 'cucm-sub1.voice.example.com, role: publisher' site.yaml
    grep -F 'side: A, host: 31, pair: 5000, ctimanager: cucm-sub2.voice.example.com' site.yaml
    [ "$(grep -E 'is the publisher|logs in as|uses the CTI Manager' site.yaml)" = "# assumed: The PG logs in as pguser." ]

    run -130 script -qec "$REHOME topology import export -o other.yaml" /dev/null <<<""
    [ ! -e other.yaml ]
}

@test "without a terminal the import does not choose between two PG users" {
    sed -i 's/^recording,/pguser2,/' export/appuser.csv
    refused 64 "pguser2, pguser"$'\n'"  next:  add --pg-user NAME" export

    run -0 --separate-stderr import export --pg-user pguser2,pguser --json
    holds '.route_points == 4 and .agents == 10'
    grep -F 'name: pg2b, side: B' site.yaml
}

@test "a site of one or two servers without a contact centre is imported" {
    for servers in 1 2; do
        generate "plain$servers" --servers "$servers" --agents 0 --trunks 0 --places 0
        run -0 --separate-stderr import "plain$servers" -o "plain$servers.yaml" --json
        counts_agree
        holds '.assumptions | any(startswith("The site has no contact centre"))'
    done
    grep -Fx 'policies: {partition: islands}' plain2.yaml
    [ "$(grep -c 'role: ' plain2.yaml)" = 2 ]
    run ! grep -F islands plain1.yaml
}

@test "an imported site of two servers outlives the loss of either" {
    rehome_daemons
    generate two --servers 2 --phones 40 --agents 10 --places 0
    import two >/dev/null
    "$REHOME" up --topology site.yaml --calls-per-second 2 --quiet
    "$REHOME" wait 'calls.media_flowing >= 2' --timeout 60s

    serves_all() { "$REHOME" status --json | jq_true "[.nodes[] | select(.state == \"up\") | .phones >= 40] == [true]"; }
    servers=$("$REHOME" status --json | jq_true -r '.nodes | select(length == 2)[].name')
    for server in $servers; do
        "$REHOME" kill "$server" --no-wait --quiet
        eventually 60 serves_all
        "$REHOME" start "$server" --quiet
        "$REHOME" wait 'healthy == true' --timeout 90s
    done
    "$REHOME" down --verdict
}

@test "an export gives the same site however it is packed" {
    for archive in export.tar export.tgz export.zip; do
        generate "$archive"
        same_site "$archive"
    done

    (cd export && printf '%s\n' * | sort -r | tar --format=pax -cf ../reversed.tar -T -)
    same_site reversed.tar
    tar -czf nested.tar.gz ./export
    same_site nested.tar.gz
}

@test "an export gives the same site however its tables were saved" {
    saved_as sed 's/$/\r/'
    saved_as sed '1s/^/\xef\xbb\xbf/'
    saved_as sed '1s/.*/\L&/'
    saved_as sed '1i Export of 5 January\n'
    saved_as iconv -f UTF-8 -t UTF-16
    saved_as iconv -f UTF-8 -t WINDOWS-1252
    saved_as separated_by ';'
    saved_as separated_by $'\t'
}

@test "no password and no person's name reaches the files or the screen" {
    [ "$(grep -l "$SECRET" export/* | wc -l)" -ge 6 ]
    import export -o text.yaml >screen 2>&1
    import export -o json.yaml --json >>screen 2>&1
    run -1 grep -i "$SECRET" screen text.yaml text-devices.csv json.yaml json-devices.csv .text.yaml.import

    # Without its quotes, the description moves a first name into the column of the pool.
    sed -i "3s/\"$SECRET, Zoë \([0-9]*\)\"/Zoë,$SECRET/" export/phone.csv
    refused 65 "phone.csv:3: the row has more cells than the heading" export
}

@test "--anonymize keeps the structure, and no name or number" {
    run -0 --separate-stderr import export --anonymize --json
    counts_agree
    echo "$output" >screen
    [ ! -e .site.yaml.import ]
    run -1 grep -iE 'cucm|example|VoiceCluster|CMG|DP_|branch [0-9]|harbour|SEP0|queue|carrier|pguser|4420|0800|198\.51|192\.0' \
        screen site.yaml site-devices.csv

    grep -Fx '  - {name: "group2", members: [server3, server2]}' site.yaml
    [ "$(grep -c '^phone,.*,group2,place2,' site-devices.csv)" = 20 ]
}

@test "a missing table and a dangling name are reported with file and line" {
    sed -i '5s/DP_Site2/DP_Gone/' export/phone.csv
    sed -i '3s/CM_cucm-sub1/CM_old/' export/callmanagergroup.csv
    refused 65 "phone.csv:5: there is no device pool 'DP_Gone' in devicepool.csv" export
    [[ "$output" == "callmanagergroup.csv:3: there is no CallManager 'CM_old' in callmanager.csv"*"export has 2 mistakes"* ]]

    sed -i 's/DP_Site/DP_/' export/devicepool.csv
    refused 65 "(the first are shown)" export
    [ "${#lines[@]}" = 11 ]

    rm export/devicepool.csv
    refused 65 "devicepool.csv: the export lacks this table" export

    run -65 --separate-stderr import export --json
    holds '.ok == false'
}

@test "a dangling name that the site can do without is a note with file and line" {
    sed -i 's/SEP00AB00000003/UDP_gone/' export/appuser.csv
    sed -i 2d export/srst.csv
    run -0 import export
    [[ "$output" == *"appuser.csv:4: note: "*"devicepool.csv:3: note: "*"9 agents"*"1 device is left out"* ]]
}

@test "what is no whole export is refused with the cause" {
    generate whole.tar
    head -c "$(grep -abo 'SEP00AB00000020' whole.tar | tail -n 1 | cut -d: -f1)" whole.tar >cut.tar
    mkdir empty twice
    cp -r export twice/a
    cp -r export twice/b

    refused 74 "nowhere" nowhere
    refused 65 "cut.tar" cut.tar
    refused 65 "export/phone.csv is neither an archive nor a folder" export/phone.csv
    refused 65 "empty has no table of an export" empty
    refused 65 "is a second" twice

    sed -i '1s/Device Pool/Pool/' export/phone.csv
    refused 65 "Device Pool" export
}

@test "the import replaces no file of another origin, and refuses a wrong option" {
    echo mine | tee taken.yaml >other-devices.csv
    ln -s nowhere link.yaml
    refused 73 "taken.yaml is there already" export -o taken.yaml
    refused 73 "other-devices.csv is there already" export -o other.yaml
    refused 73 "link.yaml is there already" export -o link.yaml
    refused 73 "cannot write no/site.yaml" export -o no/site.yaml
    [ "$(cat taken.yaml other-devices.csv)" = $'mine\nmine' ]

    refused 64 "--publisher: 'x' is not one of the servers" export --publisher x
    refused 64 "'imp-pub' is not in callmanager.csv" export --ctimanagers imp-pub,cucm-sub1
    refused 64 "--phones is for \`topology new\`" export --phones 5
    run -64 "$REHOME" topology new --anonymize
    [[ "$output" == *"--anonymize is for \`topology import\`"* ]]
}

@test "a failed write leaves neither file" {
    import export -o whole.yaml
    [ "$(wc -c <whole-devices.csv)" -gt 1024 ]
    rm whole.yaml whole-devices.csv .whole.yaml.import

    limited() { trap '' XFSZ && ulimit -f 1 && import export; }
    run -74 limited
    [[ "$output" == *"cannot write site-devices.csv: File too large"* ]]
    [ "$(ls -A)" = export ]
}

@test "the file may have any name" {
    mkdir 'my sites'
    import export -o 'my sites/Büro "1": #2.yml'
    [ -s 'my sites/Büro "1": #2-devices.csv' ]
    run -0 "$REHOME" topology check 'my sites/Büro "1": #2.yml'
}

@test "--cdr sets the traffic from the calls to the agents' phones and to the others" {
    echo cdrRecordType,globalCallID_callManagerId,globalCallID_callId,origLegCallIdentifier,dateTimeOrigination,dateTimeConnect,dateTimeDisconnect,destDeviceName >calls.csv
    for call in $(seq 54); do
        begin=$((1772442000 + call * 60))
        echo "1,1,$call,$call,$begin,$((begin + 4)),$((begin + 94)),SEP00AB000000$((call <= 36 ? 0 : 2))1"
    done >>calls.csv

    run -0 import export --cdr calls.csv
    [[ "$output" == *"2026-03-02"*"09:00"* ]]
    [ "$(grep -E '^  (.*_per_second|talk|ring):' site.yaml | xargs)" = \
        "agent_calls_per_second: 0.010 phone_calls_per_second: 0.005 talk: 90000ms ring: 4000ms" ]

    refused 74 "nowhere" export -o other.yaml --cdr nowhere
}

@test "impact shows the assumptions that are left in the file, as text" {
    import export
    sed -i '/is the publisher/d; 1i # assumed: <b>Bold</b> & "quoted"\n#   in two lines.' site.yaml
    iconv -f UTF-8 -t UTF-16 site.yaml >windows.yaml

    run -0 "$REHOME" impact site.yaml --quick --profile lab --quiet -o page.html
    [[ "$output" == *"Assumed in the file of VoiceCluster:"*'- <b>Bold</b> & "quoted" in two lines.'*"The PG logs in as pguser."* ]]
    [[ "$output" != *"is the publisher"* ]]
    grep -F '<li>&lt;b&gt;Bold&lt;/b&gt; &amp; ' page.html
    grep -F '<li>The PG logs in as pguser.' page.html

    run -0 --separate-stderr "$REHOME" impact windows.yaml --quick --profile lab --quiet --loss pga --json
    holds '.assumed_in_file[0] == "<b>Bold</b> & \"quoted\" in two lines." and .assumed_in_file - .assumptions == []'
}

# bats test_tags=computes
@test "an export of 11 servers and 20,000 phones is imported with the right counts" {
    generate large.tar --servers 11 --phones 20000 --agents 2000 --route-points 300 --trunks 8 --places 40
    run -0 --separate-stderr import large.tar --json
    counts_agree
    [ "$(cut -d, -f6 site-devices.csv | sort -u | xargs)" = "fleet fleet2" ]

    run -0 "$REHOME" topology check site.yaml
    [[ "$output" == *"20308 devices, 2000 agents"* ]]
}

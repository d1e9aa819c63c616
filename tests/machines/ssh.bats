#!/usr/bin/env bats
# The ssh backend, on machines that are namespaces of this host, each with its own sshd and clocks.

bats_require_minimum_version 1.5.0
load ../command/helper
load machines

setup() { machines_setup; }
teardown() { machines_teardown; }

nothing_is_left() {
    run processes_of "$MACHINES"
    echo "processes: $output"
    [ -z "$output" ]
    run find "$MACHINES"/disk -mindepth 2 ! -path '*/libexec*' -type f
    echo "files: $output"
    [ -z "$output" ]
    [ ! -e "$REHOME_HOME/clusters/machines" ]
    run pgrep -f "$REHOME_HOME"
    echo "connections: $output"
    [ -z "$output" ]
}

@test "up deploys keys and topology and measures clocks; down writes a report and leaves nothing behind" {
    machines_up
    run --separate-stderr rehome "${up[@]}" --json
    echo "$stderr"
    [ "$status" = 0 ]
    [ "$(jq -r '.backend, .healthy' <<<"$output" | paste -sd' ')" = "ssh true" ]
    # A machine has all public keys, but only its own secret key.
    [ "$(on sub1 "ls $MACHINES/there/etc/rehome/keys" | grep -c 'cert$')" = 8 ]
    [ "$(on sub1 "ls $MACHINES/there/etc/rehome/keys" | grep secret)" = sub1.cert_secret ]
    # The clocks all differ, and each offset is measured to within a few milliseconds.
    run cat "$REHOME_HOME/clusters/machines/ssh/clocks.json"
    echo "$output"
    [ "$(jq '[.[] | select((.shift_us | fabs) > 100000000)] | length' <<<"$output")" = 7 ]
    [ "$(jq '[.[] | select(.samples == 15 and .known_to_us < 20000)] | length' <<<"$output")" = 7 ]
    run rehome status
    echo "$output"
    [ "$status" = 0 ]
    run rehome events
    grep -q 'sub1 *process_start' <<<"$output"
    run rehome logs sub1
    [ "$status" = 0 ]
    [[ "$output" == *"event="* ]]
    run rehome up
    [ "$status" = 73 ]
    run rehome down --destroy --cluster machines
    echo "$output"
    [ "$status" = 0 ]
    [[ "$output" == *" checks passed"* ]]
    [[ "$output" != *"  fail "* ]]
    nothing_is_left
}

@test "the clocks are measured again by the page server, or else by the verdict, which gives their margin" {
    machines_up
    rehome "${up[@]}" --quiet
    cluster=$REHOME_HOME/clusters/machines
    has_points() { jq_true ".points | length >= $2" <"$cluster/ssh/$1.drift"; }
    eventually 120 has_points sub1 5

    kill -KILL "$(cut -d ' ' -f 1 "$cluster/page.pid")"
    is_old() { jq_true '.wall_us / 1e6 < now - 15' <"$cluster/ssh/fleet.drift"; }
    eventually 60 is_old
    points=$(jq '.points | length' "$cluster/ssh/fleet.drift")

    run --separate-stderr rehome check --json
    jq -c '.verdict, .clock_margin_us' <<<"$output"
    has_points fleet $((points + 1))
    jq_true '.verdict != "fail" and .clock_margin_us > 3000' <<<"$output"

    # The judges have the margin of these measurements, and not that of the first.
    measured=$(jq -s '[.[].margin | scan(":([0-9]+)")[0] | tonumber] | max' "$cluster"/ssh/*.drift)
    jq_true ".clock_margin_us <= $measured" <<<"$output"
}

@test "a kept cluster on machines follows its file" {
    machines_up
    cp "$TOPOLOGY" "$TOPOLOGY.all"
    sed -i -e '/name: sub2/d' -e '/name: pgb/d' -e 's/sub1, sub2/sub1/' "$TOPOLOGY"
    rehome "${up[@]}" --quiet --calls-per-second 0
    rehome forward 1040 1041 --quiet
    rehome kill icma --quiet
    rehome phone 1050 dial 1020
    rehome phone 1050 hangup
    eventually 30 on pga "grep tcd_written $MACHINES/there/var/lib/rehome/pga/events.jsonl"
    rehome down --no-report --quiet

    sed -i 's/name: pub,/name: sub2,/' "$TOPOLOGY"
    run -78 rehome "${up[@]}"
    [[ "$output" == *"pub is a Raft voter"*"--backend ssh"* ]]

    # Two processes come, and every phone gets another id. One machine has the remains of another life.
    on sub2 "mkdir -p $MACHINES/there/var/lib/rehome/sub2 $MACHINES/there/etc/rehome && touch $MACHINES/there/var/lib/rehome/sub2/joined"
    jq -r .owner "$REHOME_HOME/clusters/machines/ssh/machines.json" >"$MACHINES/disk/sub2/etc/rehome/cluster"
    sed 's/^phones:/&\n  - {first: 7001, count: 30, group: home, fleet: fleet}/' "$TOPOLOGY.all" >"$TOPOLOGY"
    run -0 rehome "${up[@]}" --calls-per-second 0
    [[ "$output" == *"servers added: sub2, pgb"*"voters added: sub2"* && "$output" != *"not reached"* ]]
    [[ "$(rehome forward 1040 1042 2>&1)" == *"forward 1040 1041"* ]]
    rehome wait 'icm[0].tcd_rows == 1'
    rehome tcd --json | jq_true '.rows[0].InstrumentPortNumber | tostring == "1020"'
    rm -r "$MACHINES"/disk/sub2/var/lib/rehome/sub2.removed-*
    rehome down --no-report --quiet

    sed -i -e '/name: pgb/d' -e 's/count: 30/count: 20/' "$TOPOLOGY"
    run -0 rehome "${up[@]}" --quiet
    [[ "$output" == *"the folder of pgb is set aside on its machine, as $MACHINES/there/var/lib/rehome/pgb.removed-"* ]]
    [ -s "$MACHINES"/disk/pgb/var/lib/rehome/pgb.removed-*/outbox.db ]
    rm -r "$MACHINES"/disk/pgb/var/lib/rehome/pgb.removed-*
    [[ "$(rehome forward 1040 1043 2>&1)" == *"forward 1040 1042"* ]]
    rehome down --destroy --json | jq_true '.verdict != "fail"'
    nothing_is_left
}

@test "the live page shows and breaks the machines, and lookups are judged" {
    [ -d build/web/node_modules ] || skip "cluster/web/live/client/make has not been run"
    machines_remove
    sed -e 's/^name: small/name: machines/' deploy/topologies/small.yaml >"$TOPOLOGY"
    printf 'networks: {visible: 192.168.56.0/24, private: 192.168.57.0/24}\n' >>"$TOPOLOGY"
    rm -r "$MACHINES"
    machines_make "$TOPOLOGY"
    machines_up

    echo "sub9 vagrant up sub9" >"$BATS_TEST_TMPDIR/hints"
    run -78 rehome "${up[@]}" --power-hints "$BATS_TEST_TMPDIR/hints"
    [[ "$output" == *"'sub9' is not a process"* ]]

    printf '\xef\xbb\xbfsub1 vagrant up sub1\r\n' >"$BATS_TEST_TMPDIR/hints"
    page=$(rehome "${up[@]}" --power-hints "$BATS_TEST_TMPDIR/hints" --json --quiet | jq -r .page)
    nsenter --net="/run/netns/$SPACE-op" node tests/system/browser/machines.cjs "$page"
    [ -z "$(ip netns pids "$SPACE-sub1")" ]
    rehome start sub1 --quiet

    # A killed server comes back at the same address, and still has every event.
    server=$(cut -d ' ' -f 1 "$REHOME_HOME/clusters/machines/page.pid")
    kill -KILL "$server"
    eventually 5 eval '! pgrep -f "open --daemon --cluster machines"'
    [ "$(rehome open --print)" = "$page" ]
    metric() { nsenter --net="/run/netns/$SPACE-op" curl -s "${page%/#*}/metrics" | grep -x "rehome_$1"; }
    eventually 30 metric 'node_phones{process="sub1"} 60'
    metric 'events_missing 0'

    run --separate-stderr rehome scenario run subscriber-fails --here --json
    echo "$output $stderr"
    [ "$(jq -r '.verdict, (.checks[] | select(.id == "REG-3") | .verdict)' <<<"$output" | paste -sd ' ')" = "pass pass" ]

    # After a restart of the cluster, the page's counters start from zero.
    rehome down --verdict
    page=$(rehome "${up[@]}" --json --quiet | jq -r .page)
    eventually 30 metric 'node_phones{process="sub1"} 60'
    metric 'faults_total 0'

    rehome down --destroy --no-report
    run -1 pgrep -f "open --daemon --cluster machines"
    nothing_is_left
}

state_of() {
    rehome status --json | jq -r --arg name "$1" '(.nodes + .pg + .icm)[] | select(.name == $name) | .state'
}

holds() {
    rehome status --json | jq_true --arg node "$1" --argjson least "$2" '.nodes[] | select(.name == $node) | .phones >= $least'
}

is() {
    [ "$(state_of "$1")" = "$2" ]
}

pid_on() {
    on "$1" "cut -d' ' -f1 $MACHINES/there/var/lib/rehome/$1/pid"
}

@test "kill names the way back before it cuts the power, and warns of what goes with the machine" {
    machines_up
    printf '%s\n' "icma vagrant up pga" "pgb vagrant up pgb" "fleet vagrant up pgb" >"$BATS_TEST_TMPDIR/hints"
    rehome "${up[@]}" --power-hints "$BATS_TEST_TMPDIR/hints" --quiet

    run -0 rehome kill sub2 --how power --no-wait
    [[ "$output" == *"undo:  rehome start sub2" && "$output" != *warning* ]]

    [ "$(rehome kill icma --how power --no-wait --json --quiet | jq -r '.. | .undo? // empty')" = "vagrant up pga" ]
    run -1 rehome status
    [[ "$output" == *"undo: rehome start sub2"*"undo: vagrant up pga"* ]]
    [[ "$(rehome faults)" == *"rehome start sub2"*"vagrant up pga"* ]]

    # The command runs on pgb, and the power program ends it.
    there op ip addr add 192.168.56.22/32 dev lo
    printf '#!/bin/sh\nkill -KILL "$COMMAND"\n' >"$MACHINES/power"
    run -137 sh -c 'COMMAND=$$ exec "$@"' sh nsenter --net="/run/netns/$SPACE-op" "$REHOME" kill pgb --how power
    [[ "$output" == *"the phones, the live page and this command go with the machine of pgb"*"vagrant up pgb" ]]

    # That machine is on again if it runs the next command.
    run rehome down --no-report
    [[ "$output" == *"not reached: sub2, icma; nothing was removed"* ]]
    there op ip addr del 192.168.56.22/32 dev lo
}

@test "a process recovers from a kill, a hang, a stop, an unplugged network and a power cut" {
    machines_up
    rehome "${up[@]}" --quiet
    # Cut the power right away: the deployed files and the fetched events must already be on disk.
    run rehome events --kind process_start
    [ "$(grep -c '^.*sub2 *process_start' <<<"$output")" = 1 ]
    run rehome kill sub2 --how power --no-wait
    echo "$output"
    [ "$status" = 0 ]
    [[ "$output" == *"The power of its machine is cut"* ]]
    [ -z "$(ip netns pids "$SPACE-sub2")" ]
    is sub2 down
    rehome start sub2 --quiet
    is sub2 up

    old=$(pid_on sub2)
    run rehome kill sub2 --no-wait
    echo "$output"
    [ "$status" = 0 ]
    [[ "$output" == *"SIGKILL"*"undo:  rehome start sub2"* ]]
    run ! on sub2 kill -0 "$old"
    is sub2 down
    rehome start sub2 --quiet
    is sub2 up
    [ "$(pid_on sub2)" != "$old" ]

    rehome kill pgb --how hang --no-wait --quiet
    [ "$(on pgb "cut -d' ' -f3 /proc/$(pid_on pgb)/stat")" = T ]
    is pgb hung
    rehome heal --quiet
    is pgb up
    rehome kill pgb --how stop --no-wait --quiet
    is pgb down
    rehome start pgb --quiet

    # Unplugging silences the visible and the private address, but not the one for ssh.
    reaches() { on "$1" "timeout 1 bash -c '</dev/tcp/$2/22'"; }
    rehome kill sub2 --how unplug --no-wait --quiet
    for net in 56 57; do
        run ! reaches sub1 "192.168.$net.3"
        run ! reaches sub2 "192.168.$net.2"
    done
    eventually 10 is sub2 hung # for 5 s after its start, a silent process counts as starting
    rehome start sub2 --quiet
    reaches sub1 192.168.56.3
    reaches sub2 192.168.57.2
    is sub2 up

    # The clock is measured again after the second boot, so the machine has one entry for each boot.
    [ "$(jq '[.[] | select(.machine == "sub2")] | length' "$REHOME_HOME/clusters/machines/ssh/clocks.json")" = 2 ]
    run rehome events --kind process_start
    echo "$output"
    [ "$(grep -c '^.*sub2 *process_start' <<<"$output")" = 3 ]
    rehome down --destroy --quiet --no-report
    nothing_is_left
}

@test "a machine that is power-cycled from outside rejoins the cluster, and the verdict passes" {
    machines_up
    rehome "${up[@]}" --quiet
    eventually 60 rehome status
    rehome events --kind process_start # fetch the events now: those not yet fetched are lost with the power
    machine_off sub1
    is sub1 down
    eventually 60 holds sub2 50 # phones in a call move later
    machine_back sub1
    run rehome start sub1
    echo "$output"
    [ "$status" = 0 ]
    is sub1 up
    # The reboot added a second clock measurement.
    [ "$(jq '[.[] | select(.machine == "sub1")] | length' "$REHOME_HOME/clusters/machines/ssh/clocks.json")" = 2 ]
    run --separate-stderr rehome down --json
    echo "$output" "$stderr"
    run rehome check --json
    echo "$output"
    [ "$(jq -r '[.checks[] | select(.verdict == "fail")] | length' <<<"$output")" = 0 ]
    [[ "$(jq -r '.checks[] | select(.id == "PROC-1") | .observed' <<<"$output")" == "8 starts, "*"a machine was turned off from outside" ]]
    jq_true '.devices | .moved > .kept_in_call and .moved + .kept_in_call == 64' <<<"$output"
}

# copy_state MACHINE FROM TO: with the machine off, copies a folder of its disk over another.
copy_state() {
    machine_off "$1"
    rm -rf "${MACHINES:?}/disk/$1/$3"
    cp -a "$MACHINES/disk/$1/$2" "$MACHINES/disk/$1/$3"
    sync --file-system "$MACHINES/disk/$1"
    machine_back "$1"
}

@test "a machine whose disk is restored is named, nobody is accused, and the next run is judged" {
    machines_up
    rehome "${up[@]}" --quiet
    rehome events --kind process_start
    copy_state sub1 var snapshot
    rehome start sub1
    rehome wait healthy --timeout 90s
    rehome forward 1001 1002
    rehome check --json | jq_true 'all(.checks[]; .id != "TIME-JUMP")'

    copy_state sub1 snapshot var
    rehome start sub1
    rehome wait healthy --timeout 90s
    run rehome down --verdict
    echo "$output"
    [ "$status" = 3 ]
    [[ "$output" == *"TIME-JUMP: The machine of sub1 went back in time."* ]]
    [[ "$output" != *"report a bug"* ]]

    copy_state sub1 snapshot var
    rehome "${up[@]}" --quiet
    rehome kill sub1 --for 3s
    rehome wait healthy --timeout 90s
    rehome down --verdict
}

@test "an emptied event file is read from its start; a pause and a rewritten file are jumps in time" {
    machines_up
    rehome "${up[@]}" --quiet
    events=$MACHINES/disk/pub/var/lib/rehome/pub/events.jsonl
    starts() { rehome events --kind process_start --node pub | grep -c process_start; }

    rehome kill pub
    [ "$(starts)" = 1 ]
    : >"$events"
    rehome start pub
    [ "$(starts)" = 2 ]
    rehome check --json | jq_true 'all(.checks[]; .id != "TIME-JUMP")'

    # A namespace's clock cannot stand still, so move the last measurement instead.
    drift=$REHOME_HOME/clusters/machines/ssh/sub2.drift
    { flock 4 && jq '.answered.last[2] -= 60e6' "$drift" >"$drift.moved" && mv "$drift.moved" "$drift"; } 4<"$drift.lock"
    rehome check --json | jq_true '.summary | test("sub2 was suspended")'

    # A machine that is restored with its memory may pass the old length before the next fetch.
    rehome kill pub
    [ "$(starts)" = 2 ]
    sed -i '2,$s/"seq":/"seq": /' "$events"
    rehome check --json | jq_true '.ending.reasons[0].text | test("pub went back in time")'
    [ "$(starts)" = 2 ]
}

@test "a machine that was off during down rejoins the same cluster, but is refused by a new one" {
    machines_up
    rehome "${up[@]}" --quiet
    rehome kill sub2 --how power --no-wait --quiet
    run rehome down --no-report
    echo "$output"
    [ "$status" = 0 ]
    [[ "$output" == *"not reached: sub2; nothing was removed there"* ]]
    machine_back sub2
    rehome "${up[@]}" --quiet
    is sub2 up
    rehome kill sub2 --how power --no-wait --quiet
    # If the power script fails, its output is shown.
    mv "$MACHINES/power" "$MACHINES/power.good"
    printf '#!/bin/sh\necho the fuse is gone\nexit 3\n' >"$MACHINES/power"
    chmod +x "$MACHINES/power"
    run rehome start sub2
    echo "$output"
    [ "$status" = 74 ]
    [[ "$output" == *"the fuse is gone"*"power on sub2 failed"* ]]
    rehome down --destroy --no-report --quiet
    machine_back sub2
    run rehome "${up[@]}" --quiet
    echo "$output"
    [ "$status" = 74 ]
    [[ "$output" == *"sub2: it has the state of another cluster: $MACHINES/there/var/lib/rehome/sub2"* ]]
}

@test "up reports at once a daemon that exits during the start, with its log" {
    machines_up
    on pgb "cd $MACHINES/there && rm libexec/rehome && mkdir libexec/rehome &&
        printf '#!/bin/sh\necho no such library >&2; exit 127\n' >libexec/rehome/rehome-pg && chmod +x libexec/rehome/rehome-pg"
    began=$SECONDS
    run rehome "${up[@]}" --quiet
    echo "$output"
    [ "$status" = 69 ]
    [[ "$output" == *"no such library"*"pgb ended"* ]]
    [ $((SECONDS - began)) -lt 30 ]
}

@test "up refuses a host that has a release before 1.5.0" {
    machines_up
    on pgb "cd $MACHINES/there && rm libexec/rehome && mkdir libexec/rehome &&
        printf '#!/bin/sh\necho rehome 1.4.0\n' >libexec/rehome/rehome-pg && chmod +x libexec/rehome/rehome-pg"
    run -78 rehome "${up[@]}" --quiet
    [[ "$output" == *"the host of pgb has rehome 1.4.0"*"upgrade all its hosts"* ]]
}

# try_connect FROM TO: prints "in" if FROM can connect to the operator port of TO.
try_connect() {
    on "$1" "timeout 1 bash -c '</dev/tcp/$2/9000' 2>&1 && echo in || true"
}

@test "a partition by address blocks traffic, counts packets, survives a reboot, and heals" {
    machines_up
    rehome "${up[@]}" --quiet
    address=$(awk '$1 == "sub2" { print "192.168.56." $2 }' "$MACHINES/list")
    [ "$(try_connect sub1 "$address")" = in ]
    run rehome partition "sub1 / rest" --no-wait
    echo "$output"
    [ "$status" = 0 ]
    [ "$(try_connect sub1 "$address")" = "" ]
    [ "$(try_connect pub "$address")" = in ]
    run rehome partition "pub / sub2" --reject --no-wait
    [[ "$(try_connect pub "$address")" == *refused* ]]
    [ "$(rehome faults --json | jq '[.faults[] | select(.packets > 0)] | length')" = 2 ]
    # A reboot clears the machine's firewall rules, so `rehome start` installs them again.
    rehome kill pub --how power --no-wait --quiet
    rehome start pub --no-wait --quiet
    on pub nft list ruleset | grep -q drop
    [[ "$(try_connect pub "$address")" == *refused* ]]
    rehome partition "pga / pgb" --net private --one-way --no-wait --quiet
    on pgb nft list ruleset | grep -q '192\.168\.57\..*drop'
    run ! grep -q '192\.168\.57' <(on pga nft list ruleset)
    rehome heal --quiet
    [ "$(try_connect sub1 "$address")" = in ]
    [ "$(rehome events --kind heal | grep -c 'partition$')" = 9 ]
    eventually 60 rehome status # agents log in again, and phones in a call come last
}

@test "a scenario on the machines is judged as on a single host" {
    machines_up
    run --separate-stderr rehome scenario run subscriber-fails --json "${up[@]:1}"
    echo "$output" "$stderr"
    [ "$(jq -r '[.checks[] | select(.verdict == "fail")] | length' <<<"$output")" = 0 ]
    [ "$(jq -r .ledger.lost <<<"$output")" = 0 ]
    report=$(jq -r .report <<<"$output")
    # The report says how the clocks of the machines differed.
    [ "$(grep -o '<h2>Clocks.*' "$report" | grep -oE '<td class=id>[a-z0-9]+<td class=n>[+-][0-9]{3,}\.' | wc -l)" = 7 ]
    nothing_is_left
}

@test "up reports missing networks, an unreachable machine, a misplaced option and a missing address" {
    run rehome up --topology small --backend ssh
    echo "$output"
    [ "$status" = 78 ]
    [[ "$output" == *"does not say in which networks"* ]]
    run rehome "${up[@]}" --quiet
    echo "$output"
    [ "$status" = 69 ]
    [[ "$output" == *"the machine pub cannot be reached: "*"ssh -F "* ]]
    run rehome up --prefix /opt/rehome
    [ "$status" = 64 ]
    machines_up
    on sub1 ip addr del "$(on sub1 ip -4 -o addr show dev private | awk '{ print $4 }')" dev private
    run rehome "${up[@]}" --quiet
    echo "$output"
    [ "$status" = 74 ]
    [[ "$output" == *"sub1: no interface has the address 192.168.57."* ]]
}

@test "logins that sshd drops, because too many come at once, are repeated" {
    echo 'MaxStartups 2' >>"$MACHINES/sshd"
    printf '%s\n' 'Host gate' "    HostName 192.168.121.$(awk '$1 == "pub" { print $2 }' "$MACHINES/list")" \
        'Host * !gate' '    ProxyJump gate' >>"$MACHINES/ssh"
    machines_up

    rehome "${up[@]}" --quiet
    rehome status --json | jq_true '.healthy and (.unreached | length) == 0'
    grep -q MaxStartups "$MACHINES/pub.log"
}

@test "a clock is measured although its login is dropped, and a machine that drops every login is unreachable" {
    # Of the logins at sub1, this one lets only every third through.
    cat >"$MACHINES/door" <<END
#!/usr/bin/env bash
echo >>"$MACHINES/knocks"
[ ! -e "$MACHINES/shut" ] && [ \$((\$(wc -l <"$MACHINES/knocks") % 3)) = 0 ] && exec ssh -F "$MACHINES/ssh" -W "\$1:22" pub
END
    chmod +x "$MACHINES/door"
    machines_up
    printf '%s\n' 'Host sub1' "    ProxyCommand $MACHINES/door %h" >>"$MACHINES/ssh"

    touch "$MACHINES/shut"
    run -69 rehome "${up[@]}" --quiet
    [[ "$output" == *"the machine sub1 cannot be reached"* ]]

    rm "$MACHINES/shut"
    rehome "${up[@]}" --quiet
    jq_true 'any(.[]; .machine == "sub1" and .samples == 15)' "$REHOME_HOME/clusters/machines/ssh/clocks.json"
}

@test "a login that takes long to fail is not repeated again and again" {
    machines_up
    printf '%s\n' 'Host sub1' "    ProxyCommand sh -c 'echo >>$MACHINES/knocks; sleep 4'" >>"$MACHINES/ssh"

    run -69 rehome "${up[@]}" --quiet
    [[ "$output" == *"the machine sub1 cannot be reached"* ]]
    [ "$(wc -l <"$MACHINES/knocks")" -le 3 ]
}

@test "a slow link that is healed while one of its machines is off is gone after the boot" {
    machines_up
    rehome "${up[@]}" --quiet
    rehome slow "pga / icma" --latency 20ms --no-wait
    rehome kill icma --how power --no-wait
    rehome heal 1 --no-wait
    rehome start icma --no-wait
    rehome wait healthy --timeout 30s
    [ -z "$(on icma tc filter show dev visible egress)" ]
}

@test "a chaos run with more than 50 faults of all kinds passes and leaves nothing behind" {
    machines_up
    kinds=$("$REHOME" chaos --backend sim --duration 5m --print | sed -n 's/.*fault: \([a-z_]*\).*/\1/p' | sort -u | paste -sd ,)
    run --separate-stderr rehome chaos "${up[@]:1}" --faults "$kinds" --seed 1 --duration 3m --rate 20 --json
    echo "$stderr"
    jq -r '.summary, (.checks[] | select(.verdict != "pass") | "\(.id): \(.observed)")' <<<"$output"
    [ "$status" = 0 ]
    [ "$(jq '(.faults | length) > 50 and (.faults | map(.fault) | unique | length) == 20' <<<"$output")" = true ]
    nothing_is_left
}

@test "impact confirms a loss on the machines" {
    machines_up
    rehome impact "$TOPOLOGY" --confirm sub1 --profile lab "${up[@]:3}"
}

@test "pcap and a run get the SIP messages from both files of a node's machine" {
    local line state=$MACHINES/there/var/lib/rehome/sub1
    sed -i '/^phones:/a\  - {number: 7101, group: home, sip: {}}' "$TOPOLOGY"
    machines_up
    rehome "${up[@]}" --quiet
    line='{"wall_us":1,"process":"sub1","incarnation":1,"skipped":0,"from":"192.168.56.254:5060","to":"192.168.56.2:5060","tcp":false,"text":"BYE"}'
    on sub1 "echo '$line' | tee $state/sip.older.jsonl >$state/sip.jsonl"

    [ "$(rehome pcap -o "$BATS_TEST_TMPDIR/now.pcap" --json | jq .messages)" = 2 ]
    rehome down --destroy --quiet || [ $? = 3 ]
    [ "$(rehome pcap latest -o "$BATS_TEST_TMPDIR/run.pcap" --json | jq .messages)" = 2 ]
}

@test "a cluster is recovered while two machines are off, and backed up and restored when they are back" {
    machines_up
    rehome "${up[@]}" --quiet
    rehome forward 1005 1006 --node sub2 --quiet
    rehome kill sub1 --how power --no-wait --quiet
    rehome events --kind process_start # fetch the events now: those not yet fetched are lost with the power
    machine_off pub

    rehome raft recover sub2 --yes --json | jq_true '.forwards == 1 and .standbys == ["pub", "sub1"]'
    rehome wait 'devices.registered == 64' --quiet
    machine_back pub
    rehome start pub --quiet
    rehome heal --quiet
    on sub1 "ls $MACHINES/there/var/lib/rehome/sub1" | grep -x raft.before-recovery
    rehome raft promote pub --quiet
    rehome raft promote sub1 --quiet

    rehome raft backup "$BATS_TEST_TMPDIR/backup" --json | jq_true '.complete and .forwards == 1'
    rehome forward 1007 1008 --quiet
    rehome raft restore "$BATS_TEST_TMPDIR/backup" --yes --quiet
    rehome wait 'healthy == true' --quiet
    rehome raft backup "$BATS_TEST_TMPDIR/backup" --json | jq_true '.forwards == 1 and .index > 4000000'
    rehome down --json | jq_true '.verdict != "fail"'
}

@test "the page server trims the copies here and the files on the machines, and the verdict stays" {
    machines_up
    rehome "${up[@]}" --budget 16MB --calls-per-second 10 --listen 0 --quiet
    rehome kill sub1 --for 1s --quiet
    procs=$REHOME_HOME/clusters/machines/proc

    # An older SIP log counts and is never trimmed, so it brings the cluster to its budget at once.
    head -c 16M /dev/urandom >"$procs/pub/sip.older.jsonl"
    is_past_the_fault() { head -1 "$procs/trimmed.jsonl" | jq_true '.cut_us - .began_us > 15000000'; }
    eventually 180 is_past_the_fault
    rm "$procs/pub/sip.older.jsonl"

    [ "$(head -c 4096 "$procs/fleet/events.jsonl" | tr -d '\0' | wc -c)" = 0 ]
    [ "$(on fleet "head -c 4096 $MACHINES/there/var/lib/rehome/fleet/events.jsonl | tr -d '\\0' | wc -c")" = 0 ]
    on fleet "tail -1 $MACHINES/there/var/lib/rehome/fleet/events.jsonl" | grep -q fleet
    rehome check --json | jq_true '.verdict == "pass" and .span.trimmed and .ledger.calls > 0'
}

# -- Machines that are made anew. --

@test "the machines of a node and of a PG side are made anew, and the verdict passes" {
    machines_up
    rehome "${up[@]}" --disks --quiet
    rehome forward 1040 1041 --quiet
    rehome wait 'icm[0].tcd_rows > 0' --quiet

    machine_anew sub1
    machine_anew pgb
    eventually 60 holds sub2 40
    run -0 rehome start sub1 pgb
    [[ "$output" == *"sub1 has lost its disk"*"pgb has lost its disk"* ]]
    rehome wait healthy --timeout 60s
    eventually 60 holds sub1 60 # phones in a call come last
    [[ "$(rehome forward 1040 1042 --node sub1 2>&1)" == *"forward 1040 1041"* ]]
    [ "$(rehome events --kind process_start | grep -c 'sub1 *process_start')" = 2 ]

    run rehome down --verdict --destroy
    echo "$output"
    [ "$status" = 0 ]
    rehome check --json | jq_true '.devices.moved + .devices.kept_in_call == 64 and (.summary | contains("sub1 and pgb came back with empty disks"))'
    nothing_is_left
}

@test "a host that is installed anew has another key and no programs, and the advice brings it back" {
    sed -i -e 's/Checking no/Checking accept-new/' -e "s|/dev/null|$MACHINES/known|" "$MACHINES/ssh"
    machines_up
    rehome "${up[@]}" --quiet

    machine_off sub2
    rm -r "${MACHINES:?}"/disk/sub2/{etc,var}
    mv "$MACHINES"/disk/sub2/{libexec,packages}
    ssh-keygen -q -t ed25519 -N '' -f "$MACHINES/sub2.host" <<<y
    machine_on sub2
    is_refused() { [[ "$(on sub2 true 2>&1)" == *"HAS CHANGED"* ]]; }
    eventually 10 is_refused

    run -69 rehome start sub2
    [[ "$output" == *"the host key of sub2 has changed"* ]]
    printf '#!/bin/sh\necho yes\n' >"$MACHINES/yes"
    chmod +x "$MACHINES/yes"
    SSH_ASKPASS=$MACHINES/yes SSH_ASKPASS_REQUIRE=force ip netns exec "$SPACE-op" sh -ec "${output##*next:}" </dev/null 3>&-

    rehome check --json | jq_true '.checks[] | select(.id == "PROC-1") | .verdict == "pass"'
    run -74 rehome start sub2
    [[ "$output" == *"sub2: there is no "*"install the packages"* ]]
    mv "$MACHINES"/disk/sub2/{packages,libexec}
    rehome start sub2
    rehome wait healthy --timeout 60s
    rehome down --json | jq_true '.verdict != "fail"'
}

@test "a majority that is made anew, or wiped while it runs, starts only after a recovery from the survivor" {
    machines_up
    rehome "${up[@]}" --quiet
    rehome forward 1040 1041 --node pub --quiet
    rehome kill sub2 --how hang --no-wait --quiet
    on sub2 "rm -r $MACHINES/there/var/lib/rehome/sub2"
    rehome kill sub2 --no-wait --quiet
    machine_anew sub1

    run -69 rehome start sub1 sub2
    [[ "$output" == *"no majority of the voters"*"rehome raft recover pub"* ]]
    rehome raft recover pub --yes --quiet
    rehome start sub1 sub2 --quiet
    rehome wait healthy --timeout 60s
    [[ "$(rehome forward 1040 1042 2>&1)" == *"forward 1040 1041"* ]]
    rehome down --json | jq_true '.verdict != "fail"'
}

@test "a command whose own machine is made anew evicts the old cluster, with its faults" {
    machines_up
    rehome "${up[@]}" --disks --quiet
    rehome partition "sub1 / rest" --no-wait --quiet
    rehome slow "pga / icma" --latency 2s --no-wait --quiet
    rehome kill sub2 --how unplug --no-wait --quiet
    old=$(pid_on pub)

    cluster=$REHOME_HOME/clusters/machines
    kill -KILL "$(cut -d ' ' -f 1 "$cluster/page.pid")"
    eventually 10 rm -r "$cluster"
    run -74 rehome "${up[@]}"
    [[ "$output" == *"state of another cluster"*"without its forwards"*"--evict" ]]
    on pub kill -0 "$old"

    eval "${output##*next:}"
    on pub "ls -d $MACHINES/there/var/lib/rehome/pub.removed-*/raft"

    # The cluster's own state is never evicted.
    rehome forward 1040 1041 --quiet
    rehome down --no-report --quiet
    rehome "${up[@]}" --evict --quiet
    [[ "$(rehome forward 1040 1042 2>&1)" == *"forward 1040 1041"* ]]
}

#!/usr/bin/env bats
# Each ssh host is made to match the list of faults, also if it was off, could not be reached, or lost its rules.

bats_require_minimum_version 1.5.0
load ../command/helper
load machines

setup() {
    machines_setup
    machines_up
    up+=(--quiet)
    rehome "${up[@]}"
}

teardown() { machines_teardown; }

listed() { rehome faults --json | jq -r '[.faults[].id] | join(" ")'; }
cuts_on() { there "$1" nft list ruleset | grep -oP 'counter name "cut\K\d+' | sort -u | paste -sd ' '; }
lanes_on() { there "$1" tc filter show dev visible egress | grep -oP 'Redirect to device slow\K\d+' | sort -u | paste -sd ' '; }

@test "while a machine is off, faults are made and healed on the others, and it gets its share when it starts" {
    rehome partition "sub1 / rest"
    rehome clock icma --skew +3s --no-wait
    rehome events --kind process_start # fetch the events now: those not yet fetched are lost with the power
    sync --file-system "$MACHINES/disk/icma"
    machine_off icma

    run -0 rehome heal
    [[ "$output" == *"not reached: icma"* ]]
    [ "$(listed)$(cuts_on pub)" = "" ]

    rehome partition "sub2 / rest" --no-wait
    rehome slow "icma / pga" --latency 1ms --no-wait
    [ "$(cuts_on pub), $(lanes_on pga)" = "3, 4" ]

    machine_back icma
    rehome start icma
    [ "$(cuts_on icma), $(lanes_on icma)" = "3, 4" ]
    [ ! -e "$MACHINES/disk/icma/var/lib/rehome/icma/fault.clock" ]

    rehome heal
    rehome wait healthy --timeout 90s
    rehome down --verdict
}

@test "a machine that reboots gets its share back, which is no lapse" {
    rehome partition "sub2 / rest" --no-wait
    rehome slow "sub2 / pgb" --latency 1ms --no-wait
    machine_off sub2
    machine_back sub2

    rehome start sub2 --no-wait
    [ "$(cuts_on sub2), $(lanes_on sub2)" = "1, 2" ]
    rehome faults --json | jq_true 'all(.faults[]; has("lapsed") | not)'
}

@test "a process that went with a reboot and was not started again has not crashed" {
    machine_off sub2
    machine_back sub2
    rehome wait 'nodes.sub1.raft.lease == true'
    rehome check --json | jq_true '.checks[] | select(.id == "PROC-1") | .verdict == "pass"'

    on pgb "read -r pid _ <'$MACHINES/there/var/lib/rehome/pgb/pid'; kill -KILL \$pid"
    crash_is_seen() { rehome check --json | jq_true '.checks[] | select(.id == "PROC-1") | .verdict == "fail"'; }
    eventually 30 crash_is_seen
}

@test "a machine that loses only ssh catches up at the next command, even status" {
    rehome partition "sub2 / rest" --no-wait
    rehome slow "sub2 / pub" --latency 1ms --no-wait
    lose_ssh sub2
    rehome heal --no-wait
    [ "$(listed), $(cuts_on sub2), $(lanes_on sub2)" = ", 1, 2" ]

    regain_ssh sub2
    rehome status || [ $? = 1 ]
    [ "$(cuts_on sub2)$(lanes_on sub2)" = "" ]

    rehome wait healthy --timeout 90s
    rehome down --json | jq_true '.verdict != "fail"'
}

@test "a machine that has lost ssh catches up during a wait" {
    rehome partition "sub2 / rest" --no-wait
    lose_ssh sub2
    rehome heal --no-wait

    # The wait must have failed to log in before ssh returns.
    printf '#!/bin/sh\n%s "$@" || touch %s/failed\n' "$(command -v ssh)" "$MACHINES" | install -D /dev/stdin "$MACHINES/bin/ssh"
    PATH=$MACHINES/bin:$PATH rehome wait healthy --timeout 90s &
    eventually 30 test -e "$MACHINES/failed"
    regain_ssh sub2

    wait $!
    [ "$(cuts_on sub2)" = "" ]
}

@test "processes that have lost only ssh are up, status says why they are not reached, and down fails until it can stop them" {
    runs() { ip netns pids "$SPACE-$1" | xargs ps -o comm= -p | grep -q rehome; }
    rehome kill sub2 --no-wait && rehome start sub2 && rehome wait healthy --timeout 90s

    mv "$MACHINES/authorized" "$MACHINES/expired"
    run -0 rehome status
    [[ "$(tr -s '\n ' ' ' <<<"$output")" == *"are not reached by ssh ("*"Permission denied"* ]]
    run -69 rehome check
    run -69 rehome down
    [[ "$output" == *"cannot stop the cluster: fleet is not reached by ssh"* && "$output" != *verdict* ]]
    mv "$MACHINES/expired" "$MACHINES/authorized"
    rehome status

    lose_ssh sub1
    rehome status --json | jq_true '.healthy and (.unreached | map(.name) == ["sub1"]) and (.unreached[0].why | contains("refused"))'
    run -69 rehome kill sub1
    [[ "$output" == *"sub1 is not reached by ssh"*"may still be running"* ]]
    run -69 rehome down --destroy
    runs sub1
    run ! runs sub2

    regain_ssh sub1
    run -0 rehome down
    [[ "$output" == *"verdict: "* && "$output" != *"verdict: fail"* && "$output" == *"phones   no outage"* ]]
    run ! runs sub1
}

@test "a machine that is off is down, and is no error for down" {
    machine_off sub2
    run -1 rehome status
    grep -E '^sub2 +down .* not reached by ssh' <<<"$output"

    run -0 rehome down
    [[ "$output" == *"sub2 is not reached by ssh ("*"nothing was stopped there"* && "$output" != *"verdict: fail"* ]]
}

# refuses_blindly: no command takes the machines for off, or changes the cluster's folder.
refuses_blindly() {
    local folder=$REHOME_HOME/clusters/machines before
    kept() { (cd "$folder" && ls --ignore "page.*" && sha256sum cluster.json keys/*); }
    before=$(kept)

    run -69 rehome down --destroy
    [[ "$output" == *"No machine answers"*"rm -r $folder"* && "$output" != *verdict* ]]
    run -69 rehome down --verdict
    run -69 rehome check
    diff <(echo "$before") <(kept)
}

@test "a down that reaches no machine fails and changes nothing, and works when the route is back" {
    route() { there op ip addr "$1" 192.168.121.254/24 dev ssh && there op ip addr "$1" 192.168.56.254/24 dev visible; }

    there op nft 'add table inet vpn; add chain inet vpn c { type filter hook output priority 0; }; add rule inet vpn c meta l4proto tcp reject'
    refuses_blindly
    there op nft delete table inet vpn

    route del
    refuses_blindly
    route add

    # The run has gone on.
    rehome kill sub2 --no-wait && rehome start sub2 && rehome wait healthy --timeout 90s
    run -0 rehome down
    [[ "$output" == *"sub2 was killed"* && "$output" != *"verdict: fail"* ]]

    route del
    run -69 rehome down --destroy
    route add
    rehome down --destroy
    [ ! -e "$MACHINES/disk/sub1/var/lib/rehome/sub1" ]
}

@test "a machine to which we have no route is not taken for off, although the others answer" {
    there op ip rule add to 192.168.121.3 unreachable
    there op ip rule add to 192.168.56.3 unreachable
    run -69 rehome kill sub2
    run -69 rehome down --destroy --no-report
    [[ "$output" == *"sub2 is not reached by ssh"*"may still be running"* ]]

    there op ip rule del to 192.168.121.3
    there op ip rule del to 192.168.56.3
    rehome down --destroy --no-report
    [ ! -e "$MACHINES/disk/sub2/var/lib/rehome/sub2" ]
}

# The order of the events shows it, whatever the load: ssh takes 15 s or more to give the machine up.
@test "a timed fault ends on the other machines before a machine that fell silent is given up" {
    has_cut() { [ "$(cuts_on pub)" = "$1" ]; }
    is_awaited() { there op ss --no-header --tcp --processes state established dst 192.168.121.22 | grep -qf <(pgrep -P "$1" | sed 's/.*/pid=&,/'); }

    (exec nsenter --net="/run/netns/$SPACE-op" "$REHOME" partition "sub2 / rest" --for 3s) &
    eventually 30 has_cut 1
    machine_off pgb

    eventually 60 has_cut ""
    is_awaited $!
    wait $!
    [ "$(listed)" = "" ]
}

@test "up removes what down could not reach, and leaves the administrator's filters" {
    there sub2 tc qdisc add dev visible clsact
    there sub2 tc filter add dev visible egress protocol ip pref 800 u32 match ip dst 192.0.2.1/32 flowid 1:1
    state() { there sub2 sh -c 'ip -br link; tc qdisc; tc filter show dev visible egress | grep match; nft list tables'; }
    before=$(state)

    rehome slow "sub2 / pub,sub1" --latency 40ms --no-wait
    rehome partition "sub2 / pga" --no-wait
    rehome starve sub2 --cpu 50% --no-wait
    group=$(tail -n 1 "$MACHINES/disk/sub2/var/lib/rehome/sub2/fault.cpu")
    rehome kill sub2 --how unplug --no-wait
    lose_ssh sub2
    rehome down --no-report
    regain_ssh sub2

    rehome "${up[@]}"
    [ "$(state)" = "$before" ]
    [ ! -e "$group" ]
}

@test "rules that someone else removes are set again, faults says so, and the run does not pass" {
    rehome partition "sub2 / rest" --no-wait
    rehome slow "pga / icma" --latency 1ms --no-wait
    rehome kill pgb --how unplug --no-wait
    there pub nft flush ruleset
    there pgb nft flush table inet rehome22_unplug
    there pga tc qdisc del dev visible clsact

    run -0 --separate-stderr rehome faults
    [[ "$output" == *"fault 1 was not in effect"*" at pub"*"fault 2 "*" at pga"*"fault 3 "*" at pgb" ]]
    [ "$(cuts_on pub), $(lanes_on pga)" = "1, 2" ]
    there pgb nft list table inet rehome22_unplug | grep drop
    rehome faults --json | jq_true 'all(.faults[]; .lapsed)'

    rehome heal
    rehome wait healthy --timeout 90s
    run -3 rehome down --verdict
    [[ "$output" == *"LAPSE"*"fault 1 was not in"* ]]

    # The lapse is also found if the next command is heal. The first one belongs to the last run.
    rehome "${up[@]}"
    rehome check --json | jq_true 'all(.checks[]; .id != "LAPSE")'
    rehome partition "sub2 / rest" --no-wait
    there sub2 nft flush ruleset
    rehome heal
    rehome check --json | jq_true '.verdict == "inconclusive" and any(.checks[]; .id == "LAPSE")'
}

@test "a cut that one machine refuses is taken back on all" {
    on sub1 "mount --bind /bin/false $(command -v nft)"

    run -74 rehome partition "sub2 / rest" --no-wait
    [ "$(listed)$(cuts_on pub)$(cuts_on sub2)" = "" ]
}

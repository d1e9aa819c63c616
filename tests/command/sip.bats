#!/usr/bin/env bats
# Real SIP phones against real processes: their accounts, registration, audio and failover. baresip records what it hears, and
# each phone sends another tone, so a frequency tells who is heard.

bats_require_minimum_version 1.5.0
load helper
load sip

AGENT_HZ=400

setup() {
    sip_setup
}

teardown() {
    [ -z "${background:-}" ] || kill "$background" 2>/dev/null || true
    sip_teardown
    for space in ${spaces:-}; do ip netns delete "$space"; done
}

# sipp_register NUMBER SECRET u1|t1: by UDP or TCP. The messages are in $BATS_TEST_TMPDIR/sipp.log.
sipp_register() {
    command -v sipp >/dev/null || skip "sipp is not installed"
    sipp "$(sip_server "$1" 0)" -sf tests/command/sipp/register.xml -s "$1" -au "$(sip_account "$1" .user)" -ap "$2" -t "$3" \
        -i 127.0.0.1 -ci 127.0.0.1 -m 1 -nostdin -default_behaviors abortunexp -timeout 30s -timeout_error \
        -trace_msg -message_file "$BATS_TEST_TMPDIR/sipp.log" >/dev/null
}

# The events show a registration even if the phone has gone since.
was_registered() {
    "$REHOME" events --json | jq_true --arg device "$(device_of "$1")" 'any(.events[]; .device == $device and .kind == "register_acked")'
}

device_of() {
    "$REHOME" registrations --json | jq_true --raw-output --arg number "$1" '.registrations[] | select(.number == $number).device'
}

packets_of() {
    sed -n 's/.* rcvd=\([0-9]*\).*/\1/p' "$PHONES/$1/log" | tail -n 1
}

# baresip records nothing after a hold, so ask it how many packets have arrived.
has_packets() {
    phone_press "$1" audio_debug
    [ "$(packets_of "$1")" -ge "$2" ]
}

verdict_is_not_red() {
    "$REHOME" heal --quiet
    "$REHOME" wait healthy --timeout 1m
    "$REHOME" down --json | tee /dev/stderr | jq_true '.verdict == "pass" or .verdict == "inconclusive"'
}

with_own_secret() {
    sed "s|{first: 7101, count: 4, group: home, sip: {}}|{number: 7101, group: home, sip: {user: desk1, secret: \"$1\"}}\n  - {first: 7102, count: 3, group: home, sip: {}}|" \
        deploy/topologies/sip.yaml >"$BATS_TEST_TMPDIR/own.yaml"
    sip_up --topology "$BATS_TEST_TMPDIR/own.yaml"
}

@test "an account lists the nodes in the order of the phone's group, and two SRV lists in opposite orders" {
    sip_up
    [ "$(sip_account 7101 '[.servers[].node] | join(" ")')" = "sub1 sub2" ]
    [ "$(sip_account 7201 '[.servers[].node] | join(" ")')" = "sub2 sub1" ]
    [ "$(sip_server 7101 0)" = "$("$REHOME" status --json | jq -r '.nodes[] | select(.name == "sub1").sip')" ]
    [ "$(sip_account 7101 .secret)" != "$(sip_account 7102 .secret)" ]

    run -0 "$REHOME" phone 7101 account
    [[ "$output" == *"secret       $(sip_account 7101 .secret)"* ]]
    [[ "$output" == *"_sip._tcp.first.home.rehome.test. IN SRV 10 0 5060 sub1.rehome.test."* ]]
    [[ "$output" == *"srv-host=_sip._tcp.second.home.rehome.test,sub2.rehome.test,5060,10"* ]]
}

@test "names that the DNS does not allow, and a group of one node, still give an account that registers" {
    sed 's/sub1/Sub_1/g; s/name: home, members: .*/name: home, members: [Sub_1]}/; s/: home\b/: Main_Site/' deploy/topologies/sip.yaml \
        >"$BATS_TEST_TMPDIR/odd.yaml"
    sip_up --topology "$BATS_TEST_TMPDIR/odd.yaml"
    [ "$(sip_account 7101 '.srv | map(.name + " " + .target) | join(",")')" = "_sip._tcp.first.group-1.rehome.test node-2.rehome.test" ]

    phone_write 7101 500
    softphone_start "$PHONES/7101"
    eventually "$SIP_WAIT_S" sip_is_on 7101 Sub_1
}

@test "only the owner can read the file with baresip's secret, and files of others are not replaced" {
    sip_up
    phone_write 7101 500
    phone_write 7101 600
    [ "$(stat -c %a "$PHONES/7101/accounts")" = 600 ]
    [ "$(grep -lF "$(sip_account 7101 .secret)" "$PHONES"/7101/*)" = "$PHONES/7101/accounts" ]

    "$REHOME" phone 7101 account --baresip - --tone 600 | tar --extract --directory "$BATS_TEST_TMPDIR"
    diff -r "$BATS_TEST_TMPDIR/7101" "$PHONES/7101"
    [ "$(stat -c %a "$BATS_TEST_TMPDIR/7101/accounts")" = 600 ]

    mkdir "$PHONES/mine" && echo mine >"$PHONES/mine/config"
    run -73 "$REHOME" phone 7101 account --baresip "$PHONES/mine"
    [ "$(cat "$PHONES"/mine/*)" = mine ]
}

@test "a request for an account that makes no sense is refused with advice" {
    sip_up
    run -64 "$REHOME" phone 1001 account
    [[ "$output" == *"simulated phone"*"phone 7101 account"* ]]
    run -64 "$REHOME" phone 80001 account
    run -64 "$REHOME" phone 7101 hold
    [[ "$output" == *"on the phone itself"* ]]
    run -64 "$REHOME" phone 7101 account --tone 500
    run -64 "$REHOME" phone 7101 account --baresip "$PHONES/7101" --tone 5
    run -64 "$REHOME" phone 7101 account --baresip - --json
    run -64 "$REHOME" phone 1001 hangup --baresip "$PHONES/7101"
    [ ! -e "$PHONES" ]
}

@test "sipp registers by UDP and by TCP, and not with a wrong password" {
    sip_up
    run -1 sipp_register 7103 wrong u1
    grep -qE '^SIP/2.0 40[13]' "$BATS_TEST_TMPDIR/sipp.log"
    run ! sip_is_on 7103 sub1
    "$REHOME" logs sub1 | grep -E 'event=sip_refused from=127[0-9.:]+ status=403 what="7103: wrong secret"'
    "$REHOME" events --kind sip_refused | grep -F '7103: wrong secret'
    "$REHOME" pcap -o "$BATS_TEST_TMPDIR/sip.pcap"
    grep -aq '^Warning: 399 rehome "wrong user or secret' "$BATS_TEST_TMPDIR/sip.pcap"
    grep -aqE 'response="x{32}"' "$BATS_TEST_TMPDIR/sip.pcap"

    sipp_register 7101 "$(sip_account 7101 .secret)" u1
    eventually "$SIP_WAIT_S" sip_is_on 7101 sub1
    sipp_register 7201 "$(sip_account 7201 .secret)" t1
    eventually "$SIP_WAIT_S" was_registered 7201
    verdict_is_not_red
}

@test "a phone's DNS server ends with it, and a second start of the same phone is refused" {
    sip_up
    phone_start 7101 500
    run -73 "$PHONES/7101/start"
    [[ "$output" == *"run already"* ]]

    phone_stop 7101
    phone_start 7101 500
    eventually "$SIP_WAIT_S" sip_is_on 7101 sub1
}

@test "two softphones on different nodes hear each other, hold, resume and hang up" {
    sip_up
    phone_start 7101 500
    phone_start 7201 700
    phone_call 7101 7201
    phone_hears 7101 700
    phone_hears 7201 500

    phone_press 7101 hold
    phone_says 7101 '^a=(recvonly|inactive)'
    phone_press 7101 resume
    phone_says 7101 '^a=sendrecv' 4
    eventually "$SIP_WAIT_S" has_packets 7101 0
    eventually "$SIP_WAIT_S" has_packets 7101 $(($(packets_of 7101) + 50))

    phone_press 7101 hangup
    phone_says 7201 '^BYE '
    verdict_is_not_red
}

@test "a softphone by UDP hears the tone of a simulated agent" {
    sip_up
    phone_write 7101 500
    sed -i "s/;sipnat=.*;audio_codecs/;outbound=\"sip:$(sip_server 7101 0);transport=udp\";audio_codecs/" "$PHONES/7101/accounts"
    softphone_start "$PHONES/7101"
    phone_says 7101 'UDP.*200 OK'

    phone_call 7101 80001
    phone_hears 7101 "$AGENT_HZ"
    phone_press 7101 hangup
    verdict_is_not_red
}

@test "the audio outlasts the node, both phones re-home, and they call again in both directions" {
    sip_up
    phone_start 7101 500
    phone_start 7102 700
    eventually "$SIP_WAIT_S" sip_is_on 7101 sub1
    eventually "$SIP_WAIT_S" sip_is_on 7102 sub1
    phone_call 7101 7102
    phone_hears 7101 700

    "$REHOME" kill sub1 --no-wait
    eventually "$SIP_WAIT_S" sip_is_on 7101 sub2
    eventually "$SIP_WAIT_S" sip_is_on 7102 sub2
    phone_hears 7101 700
    phone_hears 7102 500

    # The node that knew the call is gone, so only its RTP timeout tells 7102 of the hang-up.
    phone_press 7101 hangup
    phone_says 7102 'Call with .* terminated'

    phone_call 7102 7101
    phone_hears 7102 500
    phone_press 7102 hangup
    phone_says 7101 'Call with .* terminated' 2
    phone_call 7101 7102
    phone_hears 7101 700
    phone_press 7101 hangup
    verdict_is_not_red
}

@test "a call with a simulated agent outlasts the node, and the phone goes home when the node is back" {
    sip_up
    phone_start 7101 500
    eventually "$SIP_WAIT_S" sip_is_on 7101 sub1
    phone_call 7101 80001
    phone_hears 7101 "$AGENT_HZ"

    "$REHOME" kill sub1 --no-wait
    eventually "$SIP_WAIT_S" sip_is_on 7101 sub2
    phone_hears 7101 "$AGENT_HZ"
    phone_press 7101 hangup

    "$REHOME" start sub1
    eventually 120 sip_is_on 7101 sub1
    verdict_is_not_red
}

@test "no log, event, run, report or capture has a secret" {
    local own='0wn:s3cret,=#@/?' made
    with_own_secret "$own"
    made=$(sip_account 7102 .secret)
    phone_start 7101 500
    phone_start 7102 700
    phone_call 7101 7102
    phone_hears 7101 700
    phone_press 7101 hangup
    run -1 sipp_register 7103 wrong u1

    for command in status registrations events "logs sub1"; do
        # shellcheck disable=SC2086 # a command may have an argument
        "$REHOME" $command >>"$REHOME_HOME/printed" 2>&1
    done
    "$REHOME" pcap --output "$REHOME_HOME/sip.pcap"
    grep -qa 'INVITE sip:' "$REHOME_HOME/sip.pcap"
    "$REHOME" down
    [ -s "$REHOME_HOME/runs/latest/report.html" ]

    # The search must find the one file that does have them.
    [ "$(grep -rlF -e "$own" -e "$made" "$REHOME_HOME")" = "$REHOME_HOME/clusters/sip/keys/sip.secrets" ]
}

@test "the tour of demo --phone measures the audio, passes, and leaves nothing behind" {
    mkdir "$BATS_TEST_TMPDIR/tmp"
    TMPDIR=$BATS_TEST_TMPDIR/tmp run -0 deploy/phone-tour
    [[ "$output" == *"on sub2 after"*"7101 received"*"660 Hz"*"7102 received"*"440 Hz"* ]]
    [ -z "$(ls "$BATS_TEST_TMPDIR/tmp")$(processes_of "$REHOME_HOME")" ]
}

@test "the tour takes its phones and its cluster down when it is interrupted" {
    mkdir "$BATS_TEST_TMPDIR/tmp"
    TMPDIR=$BATS_TEST_TMPDIR/tmp env --default-signal deploy/phone-tour >"$BATS_TEST_TMPDIR/tour" 3>&- &
    background=$!
    as_soon_as "$background" grep -q 'calls 7102' "$BATS_TEST_TMPDIR/tour"
    local started pid code=0
    started=$(cat "$BATS_TEST_TMPDIR"/tmp/*/*/{pid,dnsmasq.pid})

    kill -INT "$background"
    wait "$background" || code=$?
    [ "$code" = 130 ]
    [ -z "$(ls "$BATS_TEST_TMPDIR/tmp")$(processes_of "$REHOME_HOME")" ]
    for pid in $started; do
        eventually 10 bash -c "! ps -o stat= -p $pid | grep -v Z"
    done
}

# Two network namespaces on one cable. From here on, the command runs in the first.
make_lan() {
    unshare --net true 2>/dev/null || skip "network namespaces are for root"
    server=rehome-lan-$$-server desk=rehome-lan-$$-desk
    spaces="$server $desk"
    ip netns add "$server"
    ip netns add "$desk"
    ip -n "$server" link add eth0 type veth peer name eth0 netns "$desk"
    ip -n "$server" address add 192.0.2.1/24 dev eth0
    ip -n "$desk" address add 192.0.2.2/24 dev eth0
    for space in $spaces; do
        ip -n "$space" link set lo up
        ip -n "$space" link set eth0 up
    done

    printf '#!/bin/sh\nexec nsenter --net=/run/netns/%s "%s" "$@"\n' "$server" "$REHOME" >"$BATS_TEST_TMPDIR/rehome"
    chmod +x "$BATS_TEST_TMPDIR/rehome"
    REHOME=$BATS_TEST_TMPDIR/rehome
}

open_ports() {
    ip netns exec "$server" ss -Hltun | awk '$5 !~ /^127\./ { print $1, $5 }' | sort | paste -sd ,
}

@test "only --lan opens ports beyond the loopback, and only those of SIP and RTP" {
    make_lan
    sip_up
    [ -z "$(open_ports)" ]
    "$REHOME" down --no-report

    run -64 sip_up --lan 0.0.0.0
    run -64 sip_up --lan 192.0.2.2
    run -64 sip_up --lan 192.0.2.255
    run -64 sip_up --lan 192.0.2.1:5070
    run -64 sip_up --lan 192.0.2.1 --topology small
    run -64 sip_up --lan 192.0.2.1 --backend netns

    run -0 sip_up --lan 192.0.2.1
    [[ "$output" == *"Other machines can reach SIP"* ]]
    [ "$(open_ports | sed 's/192.0.2.1://g')" = "tcp 5060,tcp 5062,tcp 5064,udp 16384,udp 5060,udp 5062,udp 5064" ]

    run -73 sip_up --lan 192.0.2.1 --cluster second
    [[ "$output" == *"192.0.2.1:5060 is in use"* ]]

    "$REHOME" down --no-report --cluster sip
    sip_up
    [ -z "$(open_ports)" ]
}

@test "a phone on the LAN hears an agent, re-homes and calls again" {
    make_lan
    sip_up --lan 192.0.2.1
    [ "$(sip_server 7101 0) $(sip_server 7101 1)" = "192.0.2.1:5062 192.0.2.1:5064" ]
    phone_write 7101 500
    softphone_start "$PHONES/7101" ip netns exec "$desk"
    phone_says 7101 '\{[12]/.*200 OK' 2
    eventually "$SIP_WAIT_S" sip_is_on 7101 sub1

    phone_call 7101 80001
    phone_hears 7101 "$AGENT_HZ"
    phone_says 7101 '^Contact: <sip:.*192.0.2.1:5062'
    "$REHOME" kill sub1 --no-wait
    eventually "$SIP_WAIT_S" sip_is_on 7101 sub2
    phone_hears 7101 "$AGENT_HZ"
    phone_press 7101 hangup

    phone_call 7101 1015
    phone_hears 7101 "$AGENT_HZ"
    phone_press 7101 hangup

    # The fleet's own calls use the same socket.
    "$REHOME" start sub1
    "$REHOME" phone 1016 dial 1017
    verdict_is_not_red
}

# linphone_start NUMBER HZ: start linphonec, which plays this tone and answers by itself. It takes commands from $PHONES/NUMBER/keys.
linphone_start() {
    local folder=$PHONES/$1 server
    server=$(sip_server "$1" 0)
    mkdir -p "$folder/.local/share/linphone"
    mkfifo "$folder/keys"

    python3 - "$folder/tone.wav" "$2" <<'END'
import math, struct, sys, wave
with wave.open(sys.argv[1], "wb") as tone:
    tone.setparams((1, 2, 8000, 0, "NONE", ""))
    tone.writeframes(120 * b"".join(struct.pack("<h", int(8000 * math.sin(math.tau * int(sys.argv[2]) * i / 8000))) for i in range(8000)))
END
    cat >"$folder/rc" <<END
[sip]
bind_address=127.0.0.1
sip_port=0
sip_tcp_port=-1
use_ipv6=0
default_proxy=0
[rtp]
bind_address=127.0.0.1
audio_rtp_port=-1
[sound]
echocancellation=0
[auth_info_0]
username=$1
passwd=$(sip_account "$1" .secret)
[proxy_0]
reg_proxy=<sip:$server;transport=tcp>
reg_route=<sip:$server;transport=tcp;lr>
reg_identity=sip:$1@${server%:*}
reg_expires=10
reg_sendregister=1
END

    # A pipe that nobody holds open loses its keys, so this shell opens it before the phone starts.
    { HOME=$folder linphonec -c "$folder/rc" -a <&0 >"$folder/log" 2>&1 3>&- & } <>"$folder/keys"
    echo $! >"$folder/pid"
    linphone_type "$1" "soundcard use files"
    linphone_type "$1" "play $folder/tone.wav"
}

linphone_type() { echo "$2" 1<>"$PHONES/$1/keys"; }

# bats test_tags=long
@test "linphone registers, calls and is called, and its audio outlasts the node" {
    command -v linphonec >/dev/null || skip "linphonec is not installed"
    sip_up
    phone_start 7101 500
    linphone_start 7102 900
    eventually "$SIP_WAIT_S" sip_is_on 7102 sub1

    linphone_type 7102 "call 7101"
    phone_hears 7101 900
    linphone_type 7102 terminate
    phone_says 7101 '^BYE '

    phone_call 7101 7102
    phone_hears 7101 900
    "$REHOME" kill sub1 --no-wait
    eventually "$SIP_WAIT_S" sip_is_on 7101 sub2
    phone_hears 7101 900
    phone_press 7101 hangup
    verdict_is_not_red
}

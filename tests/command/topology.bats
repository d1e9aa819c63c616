#!/usr/bin/env bats
# Topology files: each bad one is refused with file, line, column and what to write instead.
# bats file_tags=main

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
}

teardown() {
    [ ! -e "$REHOME_HOME/clusters/Büro 1" ] || "$REHOME" down --destroy --no-report
}

@test "every bundled topology passes topology check" {
    for file in deploy/topologies/*.yaml; do
        run "$REHOME" topology check "$file"
        [ "$status" = 0 ]
        [[ "$output" == *"$file is fine: "* ]]
        if [[ "$file" == */lesson-seven.yaml || "$file" == */playground.yaml ]]; then
            output=${output/warning: raft.pre_vote is off/} # as in the Raft paper
        fi
        [[ "$output" != *"warning: "* ]]
    done
}

# bats test_tags=full
@test "every bad topology exits 78 with file:line:col and its expected message" {
    local seen=0
    for file in tests/unit/node/config/topology/bad/*.yaml; do
        run "$REHOME" topology check "$file"
        echo "$file: $output"
        [ "$status" = 78 ]
        [[ "$output" =~ ^"$file":[0-9]+:[0-9]+:\  ]]
        [[ "$output" == *"$(cat "${file%.yaml}.txt")"* ]]
        seen=$((seen + 1))
    done
    [ "$seen" -ge 30 ]
}

@test "a file is refused at its 10,001st anchor, whatever the anchors mark" {
    for value in x '[]' '{}'; do
        seq -f "- &a%g $value" 70000 >"$BATS_TEST_TMPDIR/site.yaml"
        run -78 "$REHOME" topology check "$BATS_TEST_TMPDIR/site.yaml"
        [[ "$output" == *":10001:3: the file has too many anchors"* ]]
    done
}

@test "up with a bad topology exits 78, marks the error with a caret, and creates nothing" {
    cat >"$BATS_TEST_TMPDIR/my.yaml" <<'END'
name: my
nodes:
  - name: pub
    role: subscribr
    host: 1
    services: [callmanager]
groups:
  - {name: home, members: [pub]}
END
    cd "$BATS_TEST_TMPDIR"
    REHOME=$(readlink -f "$REHOME")
    run "$REHOME" up --topology my.yaml
    [ "$status" = 78 ]
    [ "${lines[0]}" = "my.yaml:4:11: role 'subscribr' is not one of publisher, subscriber" ]
    [ "${lines[1]}" = "    4 |     role: subscribr" ]
    [ "${lines[2]}" = "      |           ^ did you mean 'subscriber'?" ]
    [ ! -e "$REHOME_HOME" ]
}

@test "an unknown topology exits 78 and suggests the nearest bundled one" {
    run "$REHOME" up --topology defalt
    [ "$status" = 78 ]
    [[ "$output" == *"'default'"* ]]
    run "$REHOME" topology check /nowhere.yaml
    [ "$status" = 78 ]
    [[ "$output" == *"/nowhere.yaml: No such file or directory"* ]]
}

@test "the error for a missing topology file suggests topology new" {
    cd "$BATS_TEST_TMPDIR"
    for command in impact "up --topology" "chaos --backend sim --topology"; do
        # shellcheck disable=SC2086 # several words
        run -78 "$REHOME" $command "my site.yaml"
        [[ "$output" == *"the bundled examples are "*"small"*"rehome topology new 'my site.yaml'" ]]
    done
}

@test "an unknown profile exits 64 and suggests the nearest one" {
    run "$REHOME" up --profile srmd
    [ "$status" = 64 ]
    [[ "$output" == *"'srnd'"* ]]
}

@test "topology keys creates a private key for every process, with mode 0600, and keeps existing keys" {
    run "$REHOME" topology keys deploy/topologies/small.yaml "$BATS_TEST_TMPDIR/keys"
    [ "$status" = 0 ]
    [[ "$output" == *"each of the 8 processes"* ]]
    [ "$(find "$BATS_TEST_TMPDIR/keys" -name '*.cert' | wc -l)" = 9 ]
    [ "$(find "$BATS_TEST_TMPDIR/keys" -name '*.cert_secret' -perm 0600 | wc -l)" = 9 ]
    before=$(cat "$BATS_TEST_TMPDIR"/keys/*)
    run "$REHOME" topology keys deploy/topologies/small.yaml "$BATS_TEST_TMPDIR/keys"
    [ "$status" = 0 ]
    [ "$(cat "$BATS_TEST_TMPDIR"/keys/*)" = "$before" ]
}

@test "topology new writes a usable file from options, and does not overwrite an existing file" {
    local site="$BATS_TEST_TMPDIR/my site.yaml"
    run --separate-stderr "$REHOME" topology new "$site" --servers CUCM-PUB,CUCM-SUB1,CUCM-SUB2 --phones 60 --agents 20
    echo "$output" "$stderr"
    [ "$status" = 0 ]
    [ "${lines[0]}" = "wrote $site: 9 processes, 72 devices, 20 agents, profile lab" ]
    [[ "$stderr" == *"next:  "*"rehome up --topology '$site'"* ]]
    run "$REHOME" topology check "$site"
    [ "$status" = 0 ]
    run "$REHOME" topology new "$site"
    [ "$status" = 73 ]
    run "$REHOME" sim --scenario pg-side-fails --topology "$site" --seeds 1
    echo "$output"
    [ "$status" = 0 ]
}

@test "topology check notes agents whom no caller can reach, but accepts the file" {
    grep -v '"8000[24]"' deploy/topologies/small.yaml >"$BATS_TEST_TMPDIR/site.yaml"
    run --separate-stderr "$REHOME" topology check "$BATS_TEST_TMPDIR/site.yaml"
    [ "$status" = 0 ]
    [ "$stderr" = "note: no dialled number leads to the skill group service, so its 10 agents get no calls" ]
}

# small.yaml with another rate of agent calls. Each rings 1 s, talks 5 s and is wrapped up in 3 s.
small_at() {
    sed "s/agent_calls_per_second: .*/agent_calls_per_second: $1/" deploy/topologies/small.yaml >"$BATS_TEST_TMPDIR/site.yaml"
}

@test "topology check warns from the first agent that the traffic lacks, but accepts the file" {
    small_at 2.222
    run -0 --separate-stderr "$REHOME" topology check "$BATS_TEST_TMPDIR/site.yaml"
    [ -z "$stderr" ]

    small_at 2.223
    run -0 --separate-stderr "$REHOME" topology check "$BATS_TEST_TMPDIR/site.yaml"
    [[ "$output" == *"is fine: "* ]]
    [[ "$stderr" == "warning: the traffic needs 21 agents (agent_calls_per_second times 9 s "*"the site has 20, "* ]]
    [[ "$stderr" != *channels* ]]
}

@test "topology check --json lists the lack of agents and of channels, which wrap-up does not hold" {
    small_at 100
    run -0 "$REHOME" topology check "$BATS_TEST_TMPDIR/site.yaml" --json
    [ "$(jq -c '[.ok, (.warnings[] | split(" (")[0])]' <<<"$output")" = \
        '[true,"the traffic needs 900 agents","the traffic needs 600 gateway channels"]' ]
}

@test "topology new on a terminal repeats a question until the answer is valid" {
    printf 'Head office\nPUB SUB\n7\n8\n3\n\n' | script -qec "$REHOME topology new $BATS_TEST_TMPDIR/site.yaml" /dev/null >"$BATS_TEST_TMPDIR/screen"
    cat "$BATS_TEST_TMPDIR/screen"
    grep -q "'8' is not a number from 1 to 7" "$BATS_TEST_TMPDIR/screen"
    grep -q '^name: "Head office"' "$BATS_TEST_TMPDIR/site.yaml"
    grep -q 'ctimanager: SUB}' "$BATS_TEST_TMPDIR/site.yaml"
}

@test "an invalid or misplaced option of topology new exits 64 and writes no file" {
    cd "$BATS_TEST_TMPDIR"
    run "$REHOME" topology new --servers PUB,pub
    [ "$status" = 64 ]
    [[ "$output" == *"--servers: 'pub' is there twice"* ]]
    run "$REHOME" topology check site.yaml --phones 7
    [ "$status" = 64 ]
    [ ! -e site.yaml ]
}

@test "topology exits 64 for a wrong number of arguments or an unknown action" {
    for words in "check a b" "keys a" "chekc a"; do
        # shellcheck disable=SC2086
        run "$REHOME" topology $words
        [ "$status" = 64 ]
    done
}

@test "a cluster name that is unfit for a folder exits 64 as an option, and 78 with its position in a file" {
    local name
    for name in a/b ../x . .hidden "" "a name that is too long for a cluster" $'a\nb' $'caf\xe9'; do
        run "$REHOME" up --cluster "$name"
        echo "$name: $output"
        [ "$status" = 64 ]
        [[ "$output" == *"the name of the cluster "* ]]
    done
    sed 's|^name:.*|name: Site 1/2|' deploy/topologies/small.yaml >"$BATS_TEST_TMPDIR/site.yaml"
    run "$REHOME" up --topology "$BATS_TEST_TMPDIR/site.yaml"
    [ "$status" = 78 ]
    [[ "$output" == *"site.yaml:2:7: the name of the cluster contains a /"* ]]
    [ ! -e "$REHOME_HOME" ]
}

@test "a cluster name is quoted in ssh commands, so the name cannot inject a shell command" {
    mkdir "$BATS_TEST_TMPDIR/bin"
    # A fake ssh runs the remote command locally, in the folder of this test.
    cat >"$BATS_TEST_TMPDIR/bin/ssh" <<END
#!/bin/sh
[ "\$1" != -V ] || exit 0
cd "$BATS_TEST_TMPDIR" || exit
for last; do :; done
exec sh -c "\$last"
END
    # A user other than root is sent through `sudo -n NAME=VALUE COMMAND`. The fake one grants nothing.
    printf '#!/bin/sh\nshift\nexec env "$@"\n' >"$BATS_TEST_TMPDIR/bin/sudo"
    chmod +x "$BATS_TEST_TMPDIR"/bin/{ssh,sudo}
    sed "s/^name:.*/name: \"a';touch ouch;'\"/" deploy/topologies/vagrant.yaml >"$BATS_TEST_TMPDIR/site.yaml"
    PATH="$BATS_TEST_TMPDIR/bin:$PATH" run "$REHOME" up --backend ssh --prefix "$BATS_TEST_TMPDIR/machine" --topology "$BATS_TEST_TMPDIR/site.yaml"
    echo "$output"
    [ "$status" != 0 ]
    [[ "$output" == *"no interface has the address"* ]]
    [ ! -e "$BATS_TEST_TMPDIR/ouch" ]
}

@test "clusters are found by name among 300 in one REHOME_HOME" {
    mkdir -p "$REHOME_HOME/clusters"
    for i in {1..300}; do
        mkdir "$REHOME_HOME/clusters/c$i"
    done
    for i in {1..300..30}; do
        run "$REHOME" status --cluster "c$i"
        [[ "$output" == *"cluster.json"* ]]
    done
}

@test "a cluster works with server names in capitals, and leading zeros in hosts and dialled numbers" {
    rehome_daemons
    sed -e 's/^name:.*/name: Büro 1/' -e 's/sub1/CUCM-SUB1/g' -e 's/pga/PG_A/g' -e 's/host: 2,/host: 02,/' \
        -e 's/"80001"/0800123/' -e 's/\(_calls_per_second\): .*/\1: 0/' deploy/topologies/small.yaml >"$BATS_TEST_TMPDIR/site.yaml"
    "$REHOME" up --quiet --topology "$BATS_TEST_TMPDIR/site.yaml"
    run "$REHOME" status
    [[ "$output" == *"CUCM-SUB1 up "*"A active (CUCM-SUB1)"* ]]
    run "$REHOME" kill cucm-sub1
    [ "$status" = 64 ]
    [[ "$output" == *"the nearest name is 'CUCM-SUB1'"* ]]
    eventually 20 "$REHOME" agent 5001 ready
    "$REHOME" phone 1050 dial 0800123
    "$REHOME" phone 1050 hangup
    eventually 20 "$REHOME" tcd --call last
    run "$REHOME" tcd --call last
    echo "$output"
    [[ "$output" == *"1050 dials 0800123 (route point RP0800123), at CUCM-SUB1"* ]]
    run "$REHOME" registrations 0800123
    [[ "$output" == "RP0800123 (route_point): registered at CUCM-SUB1"* ]]
}

#!/usr/bin/env bats
# rehome works on ssh hosts as their administrators have set them up, and leaves their things alone.

bats_require_minimum_version 1.5.0
load ../command/helper
load machines

setup() {
    machines_setup
    machines_up
    up+=(--quiet)
}

teardown() {
    [ -z "${session:-}" ] || kill "$session" || true
    machines_teardown
}

@test "the user's own session survives down, although their configuration shares connections" {
    printf 'Host sub1\n    ControlMaster auto\n    ControlPath %s/shared\n' "$REHOME_HOME" >>"$MACHINES/ssh"
    ip netns exec "$SPACE-op" ssh -N -F "$MACHINES/ssh" sub1 >/dev/null 2>&1 3>&- &
    session=$!
    eventually 10 test -S "$REHOME_HOME/shared"

    rehome "${up[@]}"
    rehome down --no-report
    ssh -F "$MACHINES/ssh" -O check sub1
}

@test "a host whose login shell is tcsh is deployed, and its clock is measured" {
    command -v tcsh >/dev/null || skip "tcsh is not installed"
    sed "/^root:/s|[^:]*$|$(command -v tcsh)|" /etc/passwd >"$MACHINES/passwd"
    on sub1 "mount --no-mtab --bind $MACHINES/passwd /etc/passwd"
    [ -n "$(on sub1 'echo $tcsh')" ]

    rehome "${up[@]}"
    jq_true 'any(.[]; .machine == "sub1" and .samples == 15)' <"$REHOME_HOME/clusters/machines/ssh/clocks.json"
}

@test "a script runs as the folder's owner, also with a stat that takes a format with dashes for an option" {
    cat >"$MACHINES/stat" <<END
#!/bin/sh
case "\$1 \$2" in "-c --"*) echo "error: unexpected argument" >&2 && exit 1 ;; esac
exec $MACHINES/gnu/stat "\$@"
END
    chmod +x "$MACHINES/stat"
    install -D "$(command -v stat)" "$MACHINES/gnu/stat"
    rehome "${up[@]}"

    # That owner must be able to reach the folder, and to run the script.
    chmod o+x "$BATS_RUN_TMPDIR"
    chmod -R o+X "$MACHINES/disk/sub1/var"
    state=$MACHINES/there/var/lib/rehome/sub1
    on sub1 "mount --no-mtab --bind $MACHINES/stat $(command -v stat) && chown nobody: $state"

    rehome clock sub1 --skew +1s --no-wait
    [ "$(on sub1 "stat -c %U $state/fault.clock")" = nobody ]
}

@test "up and start tell a firewall from a hang" {
    firewall() {
        there sub1 nft 'add table inet wall; add chain inet wall c { type filter hook input priority 0; policy drop; }
            add rule inet wall c ct state established,related accept; add rule inet wall c tcp dport 22 accept'
    }

    rehome "${up[@]}"
    rehome kill sub1 --no-wait
    firewall
    run -75 rehome start sub1
    [[ "$output" == *"sub1 runs, but cannot be reached at 192.168.56.2:9000"*firewall* ]]

    rehome down --no-report
    run -75 rehome "${up[@]}"
    [[ "$output" == *"sub1 runs, but cannot be reached"*firewall* && "$output" != *hung* ]]
}

@test "a machine of another lab that answers for the address of a process is not taken for a firewall" {
    rehome "${up[@]}"
    rehome kill sub1 --no-wait

    ip netns add "$SPACE-other"
    plug other visible 192.168.56.2
    card=$(ip -n "$SPACE-other" -br link show visible | awk '{ print $3 }')
    there op ip neigh replace 192.168.56.2 lladdr "$card" dev visible

    run -75 rehome start sub1
    [[ "$output" == *"another machine has its address 192.168.56.2"*"$card"* && "$output" != *firewall* ]]
}

# A new sshd adds up 5 s for each refusal, and locks the address out when it has more than 15 s left. A busy machine makes fewer logins.
@test "the page server does not keep logging in to hosts that refuse its key" {
    refusals() { cat "$MACHINES"/{pga,pgb,icma,fleet}.log | grep -c 'closed by authenticating user' || true; }
    has_refused() { [ "$(refusals)" -ge "$1" ]; }
    rehome "${up[@]}"

    for name in pga pgb icma fleet; do machine_off "$name"; done
    : >"$MACHINES/authorized"
    began=$SECONDS
    for name in pga pgb icma fleet; do machine_on "$name"; done

    eventually 120 has_refused 4
    [ $((5 * $(refusals) - (SECONDS - began))) -le 5 ]
}

@test "what down --destroy has removed stays removed after a power cut" {
    rehome "${up[@]}"
    rehome down --destroy --no-report
    machine_off sub1

    [ -z "$(find "$MACHINES/disk/sub1"/{etc,var} -type f)" ]
}

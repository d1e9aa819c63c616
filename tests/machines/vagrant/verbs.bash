# verbs: the stages of tests/machines/vagrant/hosts for halt, reload, suspend, resume, snapshot and provision. Each does to the hosts what a
# provider does to its machines, and must end in a healthy cluster and a true verdict.
#
# A frozen host's clocks run on, and a snapshot here has no memory. tests/machines/vagrant/run has both on virtual machines.
#
# shellcheck disable=SC2154 # the names of tests/machines/vagrant/hosts

in_order=(pub sub1 sub2 pga pgb)
in_reverse=(pgb pga sub2 sub1 pub)

halt() {
    local name
    for name; do
        on "$name" systemctl start --no-block poweroff.target
        until_true 120 test ! -e "/proc/$(hosts_leader "$name")/ns/net" || { echo "$name does not shut down"; return 1; }
        hosts_stop "$name"
        touch "$work/dot/machines/$name/pretend/off"
    done
}

# One machine after the other, as with VirtualBox.
boot() {
    local name
    for name; do
        rm "$work/dot/machines/$name/pretend/off"
        hosts_start "$name=${number[$name]}" && vagrant up "$name" || return
    done
}

reload() {
    local name
    for name; do halt "$name" && boot "$name" || return; done
}

freeze() { echo "$2" >"$(hosts_cgroups "$1" | tail -n 1)/cgroup.freeze"; }

suspend() {
    local name
    for name; do freeze "$name" 1 || return; done
}

resume() {
    local name
    for name; do freeze "$name" 0 && vagrant up "$name" || return; done
}

snapshot_save() {
    local name
    for name; do cp -a "$hosts_folder/$name"/{upper,snapshot} || return; done
}

snapshot_restore() {
    local name
    for name; do rm -rf "${hosts_folder:?}/$name/upper" && mv "$hosts_folder/$name"/{snapshot,upper} || return; done
}

# prints PATTERN COMMAND...: the command must succeed, and print a matching line.
prints() {
    "${@:2}" 2>&1 | tee "$work/printed" || return
    grep -qE -- "$1" "$work/printed" || { echo "not printed: $1"; return 1; }
}

# ends_with PATTERN: the cluster gets healthy, and the ending of its run matches and blames no bug. Then the next run begins.
ends_with() {
    await_healthy && prints "$1" inside pub "rehome down 2>&1 | tr '\n' ' '" || return
    ! grep -e 'verdict: fail' -e 'report a bug' "$work/printed" && inside pub "rehome up --quiet"
}

a_call_was_recorded() { jq_true '.ledger.calls > 0' <<<"$(inside pub "rehome check --json")"; }

# A run in which no call has ended yet is inconclusive.
ends_in_a_pass() {
    until_true 90 a_call_was_recorded || { echo "no call was recorded"; return 1; }
    ends_with 'verdict: pass'
}

# A new run has had no fault, and a pass needs one.
ends_unbroken() { ends_with 'No fault was made|verdict: pass'; }

phones_moved() { until_true 90 status '.nodes[] | select(.name == "sub2") | .phones >= 400'; }

# -- The tests. --

a_subscriber_is_reloaded() {
    reload sub1 && ends_in_a_pass
}

the_last_machine_is_reloaded() {
    prints 'verdict: inconclusive' reload pgb && ends_unbroken
}

all_machines_are_reloaded() {
    prints 'verdict: inconclusive' reload "${in_order[@]}" && ends_unbroken
}

all_machines_are_halted_and_started() {
    halt "${in_reverse[@]}" && prints 'verdict: inconclusive' boot "${in_order[@]}" && ends_unbroken
}

# The event of the stop may not have been fetched before the machine is gone.
a_run_ends_while_a_subscriber_is_halted() {
    halt sub1 && phones_moved && prints 'sub1 was (stopped|turned off)' inside pub "rehome down" || return
    ! grep 'verdict: fail' "$work/printed" && boot sub1 && vagrant up && await_healthy
}

the_advice_for_halted_machines_works() {
    halt sub1 pgb && prints 'next:  vagrant up pgb' inside pub "! rehome status" || return
    prints 'machines are off: sub1$' boot pgb || return
    boot sub1 && prints 'verdict: inconclusive' vagrant up && ends_unbroken
}

a_subscriber_is_suspended_and_resumed() {
    suspend sub1 && phones_moved && resume sub1 && ends_in_a_pass
}

# Nobody is left to ask, so these pauses have a length: more than any timer of the profile lab.
the_last_machine_is_suspended_and_resumed() {
    suspend pgb && sleep 15 && resume pgb && ends_in_a_pass
}

all_machines_are_suspended_and_resumed() {
    suspend "${in_order[@]}" && sleep 15 && resume "${in_order[@]}" && ends_in_a_pass
}

a_subscriber_is_restored_from_a_snapshot() {
    halt sub1 && snapshot_save sub1 && boot sub1 && await_healthy || return
    inside pub "rehome forward 1004 1005" || return
    halt sub1 && snapshot_restore sub1 && boot sub1 && ends_with 'sub1[^.]* went back in time'
}

the_last_machine_is_restored_from_a_snapshot() {
    halt pgb && snapshot_save pgb && boot pgb && await_healthy || return
    inside pub "rehome forward 1004 1006" || return
    halt pgb && snapshot_restore pgb && prints 'verdict: inconclusive' boot pgb && ends_unbroken
}

all_machines_are_restored_from_a_snapshot() {
    halt "${in_reverse[@]}" && snapshot_save "${in_order[@]}" && boot "${in_order[@]}" && await_healthy || return
    inside pub "rehome forward 1004 off" || return
    halt "${in_reverse[@]}" && snapshot_restore "${in_order[@]}" && boot "${in_order[@]}" && ends_unbroken
}

# The version that each daemon's own program prints, which need not be that of the installed file.
running_versions() {
    local name
    for name in "${in_order[@]}"; do
        on "$name" sh -c 'find /proc/[0-9]*/exe -lname "/usr/libexec/rehome/*" -exec {} --version \; 2>/dev/null'
    done
}

provision_brings_an_edit_to_the_running_cluster() {
    sed -i 's/argp_program_version = "rehome /&edited /' "$tree/node/main/main_common.c"
    prints 'sources differ.*vagrant provision' vagrant up || return

    prints 'vagrant up pgb' vagrant provision sub1 || return
    [ "$(running_versions | grep -c edited)" = 0 ] || return
    prints 'verdict: (pass|inconclusive)' vagrant up pgb || return
    [ "$(running_versions | grep -c edited)" = 1 ] || return

    prints 'verdict: (pass|inconclusive)' vagrant provision || return
    [ "$(running_versions | grep -c edited)" = 9 ] || { running_versions; return 1; }

    prints healthy vagrant up && ! grep -e differ -e 'new version' "$work/printed"
}

# shellcheck disable=SC2034 # for tests/machines/vagrant/hosts
verbs_tests=(
    a_subscriber_is_reloaded
    a_subscriber_is_suspended_and_resumed
    the_last_machine_is_reloaded
    the_last_machine_is_suspended_and_resumed
    all_machines_are_reloaded
    all_machines_are_suspended_and_resumed
    all_machines_are_halted_and_started
    a_run_ends_while_a_subscriber_is_halted
    the_advice_for_halted_machines_works
    all_machines_are_restored_from_a_snapshot
    a_subscriber_is_restored_from_a_snapshot
    the_last_machine_is_restored_from_a_snapshot
)

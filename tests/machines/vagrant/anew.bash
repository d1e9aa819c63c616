# anew: the stages of tests/machines/vagrant/hosts in which machines are destroyed and made anew while the cluster runs.
#
# shellcheck disable=SC2034,SC2154 # names of tests/machines/vagrant/hosts

anew_tests=(
    a_new_last_machine_names_the_command_that_starts_afresh
    new_machines_of_a_node_and_a_pg_side_rejoin
    a_new_majority_gets_the_registry_of_the_survivor
)

# make_anew NAME...: as `vagrant destroy -f NAME...`, and the boot of the next `vagrant up`.
make_anew() {
    local name net
    hosts_stop "$@"
    for name; do
        rm -rf --one-file-system "${hosts_folder:?}/$name" "$work/dot/machines/$name"

        # A namespace keeps its interfaces until its last socket has timed out.
        for net in visible private third; do ip -n "$hosts_id-switch" link del "$net${number[$name]}" 2>/dev/null; done
        hosts_start "$name=${number[$name]}" || return
    done

    # The new interfaces have other hardware addresses.
    for name in switch "${!number[@]}"; do ip -n "$hosts_id-$name" neigh flush all; done
    allow_ssh "$@"
}

a_new_last_machine_names_the_command_that_starts_afresh() {
    local said
    make_anew pgb || return
    said=$(vagrant up 2>&1) && return 1
    echo "$said"
    [[ "$said" == *'next:  vagrant ssh pgb -c "rehome up --evict"'* ]] || return
    inside pgb "rehome up --evict" && await_healthy
}

new_machines_of_a_node_and_a_pg_side_rejoin() {
    inside pub "rehome wait 'icm[0].tcd_rows > 0' --timeout 60s" || return
    make_anew sub1 pga && vagrant up && await_healthy || return
    until_true 90 status '.devices | .by_node.sub1 == .registered' || return

    inside pub "rehome check --json" >"$work/check"
    jq -c '.summary, (.checks[] | select(.verdict == "fail"))' "$work/check"
    jq_true '.verdict != "fail" and (.summary | contains("sub1, pga and icma came back with empty disks"))' <"$work/check"
}

a_new_majority_gets_the_registry_of_the_survivor() {
    inside sub2 "rehome forward 1004 1005 --node sub2" || return
    make_anew pub sub1 && vagrant up && await_healthy || return
    [[ "$(inside sub2 "rehome forward 1004 off 2>&1")" == *"forward 1004 1005"* ]]
}

# upgrade: the stages of tests/machines/packages/run that upgrade a running cluster from the last release, as docs/reference/packages.md
# says. The release's packages are built from its commit, once, and kept in ~/.cache/rehome.
#
# shellcheck disable=SC2154 # the names of tests/machines/packages/run

upgrade_cache=${XDG_CACHE_HOME:-$HOME/.cache}/rehome/released/$(root_suite)
upgrade_release=$(<tests/compat/last.txt)

upgrade_build() { # upgrade_build COMMIT
    local source=$work/source built=$upgrade_cache/$1
    [ ! -d "$built" ] || return 0

    git clone --quiet --shared --no-checkout . "$source" && git -C "$source" checkout --quiet "$1" || return
    "$source/deploy/package" >/dev/null || return

    # The folder appears whole, so an interrupted run leaves no half of a release.
    mkdir -p "$built.$$" && cp "$source"/build/packages/rehome{-node,}_*.deb "$built.$$" && mv -T "$built.$$" "$built" || return
    rm -rf "$source"
}

purge_all() {
    local name
    for name in "${order[@]}"; do
        on "$name" dpkg --purge rehome rehome-node >"$work/$name.purge" 2>&1 || { cat "$work/$name.purge"; return 1; }
    done
    rm -rf "${work:?}/home"
}

# Whether the host's daemon is the program that is installed now, and not one that a package has replaced. The contents
# cannot tell: a daemon that has not changed since a release is the same in both packages.
runs_the_installed() { [ "/proc/$(hosts_pid "$1")/exe" -ef "$(hosts_root "$1")/usr/libexec/rehome/rehome-${kind[$1]}" ]; }

has_more_rows_than() { [ "$(rows | wc -l)" -gt "$1" ]; }

# forward_was NUMBER NODE: forwards 1060 to the next number at that node, and expects that it went to NUMBER before.
forward_was() {
    local said
    said=$(rehome forward 1060 $(($1 + 1)) --node "$2" 2>&1)
    [[ "$said" == *"forward 1060 $1"* ]] || { echo "$said"; return 1; }
}

start_release() { # start_release COMMIT
    local name
    purge_all || return
    for name in "${order[@]}"; do
        install_packages "$name" "$work/$1" || return
    done

    on_the_hosts "$work/$1/usr/share/rehome/topologies/small.yaml"
    rehome_of "$work/$1" up --backend ssh --topology "$work/topology.yaml" --ssh-config "$(hosts_ssh)" || return
    rehome_of "$work/$1" forward 1060 1030 || return
    until_true 60 has_more_rows_than 0
}

# apt refuses to go back to a lower version without asking, so this also proves that the new packages sort above the release.
install_over_the_release() {
    # shellcheck disable=SC2034 # for install_packages
    local name installer=(apt-get --yes install)
    for name in "${order[@]}"; do
        install_packages "$name" "$work/now" || return
        grep -q "^$name is held by an experiment" "$work/$name.install" || { cat "$work/$name.install"; return 1; }
        ! runs_the_installed "$name" || { echo "$name does not run the release"; return 1; }
    done
    await_healthy
}

# After each restart the mixed cluster must be healthy, commit a write through every node, and store call records.
# $target is the number that 1060 is forwarded to.
restart_one_by_one() {
    local name node stored
    for name in "${order[@]}"; do
        [ "$name" != fleet ] || continue # the ledger needs it as the witness of all calls
        rehome kill "$name" --how stop && rehome start "$name" && await_healthy || return
        runs_the_installed "$name" || { echo "$name still runs the release"; return 1; }

        for node in pub sub1 sub2; do
            forward_was $((target++)) "$node" || return
        done
        stored=$(rows | wc -l)
        until_true 60 has_more_rows_than "$stored" || { echo "no call was recorded after the restart of $name"; return 1; }
    done
}

# A message that cannot be decoded is rejected with the text "LINK: why". Neither the stale messages that roles reject after any restart
# count, nor a handshake that fails ("not permitted"): versions that could not connect would not become healthy.
all_was_understood() {
    rehome events --kind message_rejected --json |
        jq -c '[.events[] | select(.text | test("^[a-z]+: (?!not permitted)"))]' | tee /dev/stderr | jq_true '. == []'
}

a_cluster_of_the_last_release_is_upgraded_host_by_host() {
    local target=1030
    start_release "$upgrade_release" && rows >"$work/rows.before" || return
    install_over_the_release && restart_one_by_one || return

    [ -z "$(comm -23 <(sort "$work/rows.before") <(rows | sort))" ] || { echo "records are gone or changed"; return 1; }
    all_was_understood || return
    down_passes REG-1 CALL-1 TCD-1 || return

    up_again && runs_the_installed fleet && forward_was "$target" sub2 && rehome down --no-report
}

# down_passes ID...: stops the cluster. No check may fail, and these must pass.
down_passes() {
    local verdict=$work/home/runs/latest/verdict.json
    rehome down || return
    jq -c '.checks[] | select(.verdict != "pass")' "$verdict"

    # shellcheck disable=SC2016 # a variable of jq
    jq_true '.verdict != "fail" and $ARGS.positional - [.checks[] | select(.verdict == "pass").id] == []' "$verdict" --args "$@"
}

up_again() { rehome up --backend ssh --topology "$work/topology.yaml" --ssh-config "$(hosts_ssh)"; }

# These must work within the limits of the units, and with the secrets that `up` puts on the hosts.
the_upgraded_cluster_takes_sip_cti_and_a_desktop_server() {
    on pub ip address add "$hosts_visible.61/24" dev visible && on pub ip address add "$hosts_private.61/24" dev private || return
    sed -i 's/^phones:$/&\n  - {number: 7101, group: home, sip: {secret: s3cret}}/' "$work/topology.yaml"
    cat >>"$work/topology.yaml" <<END
cti_server: {password: s3cret, own_clients: {all_events: 1}}
desktop_servers: [{name: fina, host: 61, pair: 5000}]
END
    up_again || return
    on pub systemctl is-active rehome-desktop@fina || return
    rehome wait 'agents.logged_in == 20' || return

    operator sipp "$hosts_visible.${number[sub1]}:5060" -sf tests/command/sipp/register.xml -s 7101 -au 7101 -ap s3cret \
        -i "$hosts_visible.254" -m 1 -nostdin -default_behaviors abortunexp -timeout 30s -timeout_error >/dev/null || return
    rehome wait 'devices.sip.registered == 1' && until_true 60 has_more_rows_than $(($(rows | wc -l) + 10))
}

the_upgraded_cluster_is_restored_from_a_backup() {
    rehome forward 1060 1030 && rehome raft backup "$work/registry.backup" && forward_was 1030 pub || return
    rehome raft restore "$work/registry.backup" --yes && await_healthy && forward_was 1030 sub2 || return
    down_passes REG-1 CLI-1
}

# shellcheck shell=bash
# A sample of the cases of test_admission.c, for real processes. Either the cluster starts with every acknowledged write and every record,
# or `up` refuses and changes no folder, and the right folders then bring everything back.
#
# The caller defines `rehome`, `up`, `folder_of PROCESS`, and $cluster, the folder of a cluster with two controller sides.
# shellcheck disable=SC2154

disks=(pub sub1 sub2 pga pgb icma icmb)

stop() { rehome down --no-report --quiet; }

# save STATE: copies the cluster's folder, and those of the processes.
save() {
    local name
    mkdir "$BATS_TEST_TMPDIR/$1"
    cp -a "$cluster" "$BATS_TEST_TMPDIR/$1/cluster"
    for name in "${disks[@]}"; do cp -a "$(folder_of "$name")" "$BATS_TEST_TMPDIR/$1/$name"; done
}

# give PROCESS STATE: STATE is a saved one, `empty`, `old-log`, or another process.
give() {
    local folder
    folder=$(folder_of "$1")
    rm -rf "$folder"
    case $2 in
        empty) ;;
        own | older | later | stranger) cp -a "$BATS_TEST_TMPDIR/$2/$1" "$folder" ;;
        old-log)
            give "$1" own
            rm -r "$folder/raft"
            cp -a "$BATS_TEST_TMPDIR/older/$1/raft" "$folder"
            ;;
        *) cp -a "$BATS_TEST_TMPDIR/own/$2" "$folder" ;;
    esac
}

go_back_to() {
    local name
    rm -r "$cluster"
    cp -a "$BATS_TEST_TMPDIR/$1/cluster" "$cluster"
    for name in "${disks[@]}"; do give "$name" "$1"; done
}

# Today pub has missed the last write, icmb the last records, and further records wait in an outbox.
make_history() {
    up --calls-per-second 0 --quiet
    rehome forward 1040 1042 --quiet
    stop
    save stranger
    rehome down --destroy --no-report --quiet

    up --quiet
    stop
    save older
    up --quiet
    rehome forward 1040 1043 --quiet
    stop
    save later

    go_back_to older
    up --quiet
    rehome kill pub icmb --no-wait --quiet
    eventually 30 rehome forward 1040 1041 --node sub1 --quiet
    rehome wait 'icm[0].tcd_rows >= 2' --timeout 60s --quiet
    rehome kill icma --no-wait --quiet
    has_outbox() { { rehome status --json || true; } | jq_true '[.pg[].outbox] | add >= 2'; }
    eventually 60 has_outbox
    stop
    save own

    records=$(records_of "$BATS_TEST_TMPDIR/own/icma")
    [ "$(records_of "$BATS_TEST_TMPDIR/own/icmb" | wc -l)" -lt "$(wc -l <<<"$records")" ]
}

# SQLite writes beside a database that it reads, so it gets a copy.
records_of() {
    rm -f "$BATS_TEST_TMPDIR"/icm.db*
    cp "$1"/icm.db* "$BATS_TEST_TMPDIR"
    sqlite3 "$BATS_TEST_TMPDIR/icm.db" 'SELECT ICRCallKey, PeripheralCallKey FROM Termination_Call_Detail' | sort
}

has_all_records() {
    local side now
    for side in icma icmb; do
        now=$(records_of "$(folder_of $side)") || return
        [ -z "$(comm -23 <(echo "$records") <(echo "$now"))" ] || return
        [ "$(wc -l <<<"$now")" -ge $(($(wc -l <<<"$records") + 2)) ] || return
    done
}

has_write() { rehome forward --node "$1" --read linearizable --json | jq_true '.forwards["1040"] == "1041"'; }

sums_of_folders() {
    local name
    for name in "${disks[@]}"; do
        find "$(folder_of "$name")" -printf '%p %s %T@\n' 2>&1 | sort
    done
    cksum <"$cluster/marks.json"
}

# play CODE WORDS PROCESS=STATE...: with these folders, `up` must exit with CODE and say WORDS.
play() {
    local change name before
    echo "case: $*"
    go_back_to own
    for change in "${@:3}"; do give "${change%=*}" "${change#*=}"; done

    before=$(sums_of_folders)
    run "-$1" up
    echo "$output"
    # shellcheck disable=SC2053 # WORDS is a pattern
    [[ "$output" == *$2* ]]

    if [ "$1" != 0 ]; then
        diff <(echo "$before") <(sums_of_folders)
        stop
        for change in "${@:3}"; do give "${change%=*}" own; done
        run -0 up
        [[ "$output" != *lost* ]]
    fi

    for name in pub sub1 sub2; do eventually 30 has_write "$name"; done
    eventually 60 has_all_records
    stop
}

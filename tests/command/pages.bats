#!/usr/bin/env bats
# The manual pages and the shell completion, both generated from --help.

load helper

setup() {
    rehome_find
    PATH="$(dirname "$REHOME"):$PATH"
}

@test "the manual page has every command with every option, and every exit code" {
    deploy/man/generate "$REHOME" "$BATS_TEST_TMPDIR/rehome.1"
    page=$(sed 's/\\//g' "$BATS_TEST_TMPDIR/rehome.1")
    for command in $(rehome --help | awk '/^  [a-z]/ {print $1}'); do
        grep -q "^\.SS rehome $command " <<<"$page"
    done
    [ "$(grep -c '^\.B .*--quiet$' <<<"$page")" = "$(grep -c '^\.SS ' <<<"$page")" ]
    grep -qx '.B --block 127.X.Y' <<<"$page"
    grep -qx '.B --for TIME' <<<"$page"
    for code in 0 64 78 130; do grep -qx ".B $code" <<<"$page"; done
    for name in REHOME_HOME REHOME_SHARE '~/.local/state/rehome/runs/ID'; do grep -qxF ".B $name" <<<"$page"; done
    [ -z "$(LC_ALL=C grep -n '[^ -~]' <<<"$page")" ] # what `man` cannot show in every locale
    [ "$(sed -n '/^\.SH NAME/{n;p}' <<<"$page")" = "rehome - a contact-centre cluster that you can break on purpose" ]
}

@test "the manual page of a daemon has its options" {
    daemon=$(dirname "$REHOME")/../../node/main/rehome-node
    deploy/man/generate "$daemon" "$BATS_TEST_TMPDIR/rehome-node.8"
    page=$(sed 's/\\//g' "$BATS_TEST_TMPDIR/rehome-node.8")
    [ "$(head -n 1 <<<"$page")" = ".TH REHOME-NODE 8 \"\" \"$("$daemon" --version)\"" ]
    for option in block keys name private-block state topology help; do
        grep -qE "^\.B .*--$option" <<<"$page"
    done
}

completion() {
    [ -r /usr/share/bash-completion/bash_completion ] || skip "bash-completion is not installed"
}

completed() { # completed WORD...: what is offered for the last of them
    output=$(set +eu # neither is written for them
        source /usr/share/bash-completion/bash_completion
        source deploy/completion/rehome
        COMP_LINE="$*" COMP_POINT=${#COMP_LINE} COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)) COMPREPLY=()
        _rehome
        echo "${COMPREPLY[*]}"
    )
}

offers() { # offers TEXT WORD...: exactly that
    completed "${@:2}"
    [ "$output" = "$1" ] || { echo "${*:2}: '$output'"; return 1; }
}

@test "the completion offers commands, options, the words of an option, and names" {
    completion
    offers "status start starve" rehome st
    offers "crash power stop hang unplug" rehome kill --how ""
    offers "--topology" rehome up --t
    REHOME_SHARE=$PWD/deploy offers "small" rehome up --topology sm
    offers "subscriber-fails" rehome scenario run sub
    offers "node callmanager network" rehome scenario run subscriber-fails --trigger ""
    offers "check import keys new" rehome topology ""
    offers "members log trace snapshot timeout transfer add remove promote demote recover backup restore" rehome raft ""
    offers "on off" rehome traffic ""
    REHOME_SHARE=$PWD/deploy offers "commit-latency" rehome sweep commit
    offers "raft.voters=" rehome sweep pre-vote --vary raft.v
    offers "deploy/topologies/small.yaml" rehome topology check deploy/topologies/sm
    offers "pg_active" rehome events --kind pg_a
    offers "HOME-1 HOME-2" rehome explain HOME
    mkdir -p "$REHOME_HOME/runs/one"
    offers "one" rehome status --run o
}

@test "the completion of a checkout asks the command of the checkout" {
    completion
    PATH=/usr/bin:/bin offers "tcd" "$REHOME" tc
}

@test "the completion offers the targets of faults: the processes of the cluster, and roles" {
    rehome_daemons
    completion
    rehome up --topology small --phones 10 --quiet
    completed rehome kill ""
    targets=$output
    completed rehome start p
    started=$output
    rehome down --destroy --no-report --quiet
    for target in pub icma fleet leader pg:active any:subscriber; do
        [[ " $targets " == *" $target "* ]]
    done
    [ "$started" = "pub pga pgb" ]
}

#!/usr/bin/env bats
# The documentation is correct: each command on a page is run, and must print what the page shows.
# bats file_tags=docs

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    # A folder like the root of a clone, whose ./rehome is the command under test.
    place="$BATS_TEST_TMPDIR/clone"
    mkdir "$place"
    ln -s "$PWD"/deploy "$PWD"/docs "$place/"
    printf '#!/bin/sh\nREHOME_CALLED=$0 exec "%s" "$@"\n' "$REHOME" >"$place/rehome"
    chmod +x "$place/rehome"
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

needs_root() { unshare --net true 2>/dev/null && [ -w /dev/fuse ] || skip "network namespaces and disks are for root"; }

page() {
    run python3 tests/docs/run.py "$place" "$@"
    echo "$output"
    [ "$status" = 0 ]
}

@test "the docs checker reports each wrong line of a page" {
    run python3 tests/docs/run.py "$place" tests/docs/planted/lies.md
    echo "$output"
    [ "$status" = 1 ]
    [ "$(grep -c 'lies.md:[0-9]*: ' <<<"$output")" = 6 ]
    [[ "$output" == *"lies.md:4: ./rehome explain 69: line 5 is not what it prints: 69 (exit code): all is well"* ]]
    [[ "$output" == *"lies.md:8: ./rehome explain no_such_word: ends with 64, not 0"* ]]
    [[ "$output" == *"lies.md:13: "*": line 15 is not what it prints: icma: … records, … callers have waited (but: "* ]]
    [[ "$output" == *"lies.md:19: ./rehome topology check deploy/topologies/no-such.yaml: ends with 78"* ]]
    [[ "$output" == *"lies.md:22: there is no \`rehome fly\`"* ]]
    [[ "$output" == *"lies.md:22: \`rehome status\` has no --loud"* ]]
}

# bats test_tags=no-program
@test "the docs checker refuses pages without any command" {
    echo "nothing" >"$BATS_TEST_TMPDIR/nothing.md"
    run python3 tests/docs/run.py "$place" "$BATS_TEST_TMPDIR/nothing.md"
    [ "$status" = 2 ]
}

# bats test_tags=no-program
@test "a transcript of the demo may differ in numbers, units and line breaks, but not in words" {
    cd "$BATS_TEST_TMPDIR"
    compare() { python3 "$BATS_TEST_DIRNAME/../docs/run.py" --demo printed page.md; }
    printf '%s\n' '```console' '$ ./demo' 'healthy in 0.8 s' '…' '' 'Phones were out for 39' 'ms. No record is missing.' '```' >page.md

    printf '%s\n' 'healthy in 12.1 s' 'more' '' 'Phones were out for 1.21 s. No' 'record is missing.' >printed
    run -0 compare
    sed -i 's/out for/& up to/' printed
    run -0 compare
    sed -i 's/No$/One/' printed
    run -1 compare
    [[ "$output" == *"page.md:7: ./demo does not print: ms. No record is missing."* ]]
    sed -i 's/One$/No/; s/healthy/ready/' printed
    run -1 compare
    [[ "$output" == *"page.md:3: ./demo does not print: healthy in 0.8 s"*"1 findings" ]]

    echo "no transcript" >page.md
    run -2 compare
}

@test "a wrong figure in the transcript of a simulation is found, and renewed" {
    stale=$BATS_TEST_TMPDIR/stale.md
    printf '%s\n' 'Before.' '```console' '$ ./rehome sim --seeds 1..2 --profile lab --faults none' '3 seeds, 0 failed: …' '10 faults, …' '```' 'After.' >"$stale"
    sed 's/^3 seeds/2 seeds/; s/^10 faults/0 faults/' "$stale" >"$stale.right"

    run -1 python3 tests/docs/run.py "$place" "$stale"
    [[ "$output" == *"stale.md:3: "*"does not print: 3 seeds, 0 failed:"* ]]

    REHOME_WRITE=1 page "$stale"
    diff "$stale" "$stale.right"
    page "$stale"

    # Other words are not guessed.
    sed -i 's/^0 faults, …/all is well/' "$stale"
    REHOME_WRITE=1 run -1 python3 tests/docs/run.py "$place" "$stale"
    grep 'all is well' "$stale"
}

# bats test_tags=pages
@test "the commands in the README work as shown" {
    page README.md
}

# bats test_tags=pages
@test "the guide to chaos testing works as shown" {
    page docs/chaos.md
}

# bats test_tags=pages
@test "the guide to replication works as shown" {
    page docs/replication.md
}

# bats test_tags=pages
@test "the guide to exercises works as shown" {
    page docs/exercises.md
    grep -qF 'expire_leader(r, message);' node/replica/replica_seam.c # the line after which to add one
}

# bats test_tags=pages
@test "the guide to load and experiments works as shown" {
    page docs/experiments.md
    sed -n 's/^-\(  .*\)/\1/p' docs/experiments.md | grep -qxFf - node/replica/replica.c # the line to change
}

# bats test_tags=pages
@test "the guide to your own site works as shown" {
    page docs/site.md docs/reference/import.md
}

# bats test_tags=pages
@test "the half about phones of the guide to your own phone or client works as shown" {
    sed '/^## 4\. /,$d' docs/sip.md >"$BATS_TEST_TMPDIR/sip.md"
    page "$BATS_TEST_TMPDIR/sip.md"
}

# bats test_tags=pages,long
@test "the commands on the page about faults work as shown" {
    needs_root
    page docs/reference/faults.md
}

@test "the commands in the sentences about faults and Vagrant exist" {
    # The transcripts of these pages run in the long test above, and in tests/machines/vagrant/containers. The copies have none.
    for name in reference/faults vagrant; do
        sed -E 's/^```(console|sh)$/```text/' "docs/$name.md" >"$BATS_TEST_TMPDIR/${name##*/}.md"
    done
    page "$BATS_TEST_TMPDIR/faults.md" "$BATS_TEST_TMPDIR/vagrant.md"
}

# bats test_tags=pages,long
@test "the commands on the page about impact work as shown" {
    page docs/reference/impact.md
}

# bats test_tags=pages,long
@test "the whole guide to your own phone or client works as shown" {
    page docs/sip.md
}

# bats test_tags=pages
@test "the commands on all other pages work as shown" {
    others=$(find docs SECURITY.md CHANGELOG.md -name '*.md' |
        grep -vE '^docs/(vagrant|chaos|replication|exercises|experiments|site|sip|reference/(faults|impact))\.md$' | sort)
    [ "$(wc -l <<<"$others")" -ge 20 ]
    # shellcheck disable=SC2086
    page $others
}

# examples GROUPS [OPTION...]
examples() {
    run python3 -B tests/docs/examples.py "$place" "$@"
    echo "$output"
    [ "$status" = 0 ]
}

@test "an example of a --help that fails, or spoils the verdict, is found" {
    mv "$place/rehome" "$place/real"
    cat >"$place/rehome" <<'END'
#!/bin/sh
case "$*" in
--help) ./real --help && printf 'Planted:\n  planted  two wrong examples\n' ;;
"planted --help") printf '\nfor example:\n  rehome forward 1 2\n  rehome config get\n' ;;
"down --destroy --verdict") exit 1 ;;
*) exec ./real "$@" ;;
esac
END
    chmod +x "$place/rehome"

    run -1 python3 -B tests/docs/examples.py "$place" Planted
    echo "$output"
    [[ "$output" == *"ends with 64: ./rehome forward 1 2"*"ends with 1: ./rehome down"*"2 examples, 2 findings" ]]
}

@test "the examples of --help work on a cluster under traffic, and its verdict does not fail" {
    examples '(?!Break|Play|Plan)'
}

@test "so do the examples that break the cluster" {
    needs_root
    examples Break --backend netns --disks
}

# bats test_tags=long
@test "so do those examples with faults of their whole length" {
    needs_root
    REHOME_WHOLE=1 examples Break --backend netns --disks
}

# bats test_tags=long
@test "so do the examples that play failures or plan a site, which compute for minutes" {
    needs_root
    examples 'Play|Plan'
}

# snippets SEEDS
snippets() {
    mapfile -t pages < <(find README.md docs -name '*.md' | sort)
    run python3 -B tests/docs/snippets.py "$place" "$1" "${pages[@]}"
    echo "$output"
    [ "$status" = 0 ]
}

@test "a piece of a scenario that fails some seeds is found" {
    printf '%s\n' 'Text.' '```text' '- {step: write, target: sub1, number: 1005, value: 1006}' \
        '- {step: read, target: sub2, read: linearizable, value: 1007}' '```' >"$BATS_TEST_TMPDIR/page.md"
    run -1 python3 -B tests/docs/snippets.py "$place" 1..1 "$BATS_TEST_TMPDIR/page.md"
    echo "$output"
    [[ "$output" == *"page.md:2: does not pass"*"and not"*1007* ]]
}

@test "each piece of a scenario in the manual passes five seeds" {
    snippets 1..5
}

# bats test_tags=long
@test "each piece of a scenario in the manual passes on real processes" {
    needs_root
    snippets real
}

# bats test_tags=no-program
@test "the state diagrams match the transition tables of the code, and a wrong diagram is detected" {
    run python3 tests/docs/fsm.py .
    echo "$output"
    [ "$status" = 0 ]
    mkdir -p "$place/docs.d/docs/development/fsm"
    ln -s "$PWD/node" "$place/docs.d/node"
    sed -e 's/registered --> preserved/registered --> unregistered/' docs/development/fsm/phone.md >"$place/docs.d/docs/development/fsm/phone.md"
    run python3 tests/docs/fsm.py "$place/docs.d"
    [ "$status" = 1 ]
    [[ "$output" == *"phone.md:6: the diagram is not the table of node/station/station.c"* ]]
}

# bats test_tags=no-program
@test "the page about ZeroMQ names every option that is set, and no other, and every port" {
    set_in_code=$(grep -rhoP '\bz(sock|sys)_set_\K(?!logstream)\w+(?=\()|zmq_(setsockopt|ctx_set)\([^,]*, *ZMQ_\K\w+' node/runtime |
        sed -e 's/.*/ZMQ_\U&/' | sort -u)
    on_page=$(sed -n '/^## Options/,/^Not set/p' docs/development/zeromq.md | grep -oE 'ZMQ_[A-Z0-9_]+' | sort -u)
    diff <(echo "$set_in_code") <(grep -v HEARTBEAT <<<"$on_page")
    links=$(sed -n '/define LINK_MAP/,/OPERATOR/p' proto/msg.h | sed -nE 's/ *X\(([A-Z]+), [a-z]+, ([0-9]+), ([0-9]+),.*/| \1 | \2 | \3 |/p' | grep -v LOCAL)
    [ "$(wc -l <<<"$links")" = 8 ]
    while read -r row; do grep -qF -- "$row" docs/development/zeromq.md; done <<<"$links"
}

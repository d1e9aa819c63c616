#!/usr/bin/env bats
# How ./check names the parts that it left out, and how --long remembers those that passed (tests/steps.bash).
# bats file_tags=no-program

bats_require_minimum_version 1.5.0

setup() {
    mkdir -p "$BATS_TEST_TMPDIR/clone/build"
    cd "$BATS_TEST_TMPDIR/clone" || return
    echo build >.gitignore
    echo one >source
    cat >check <<END
. "$BATS_TEST_DIRNAME/../steps.bash"
END
    cat >>check <<'END'
rm -rf build/check && mkdir build/check
steps_begin build/check "$@"
part() { echo "$1" >>build/ran; . "./build/$1"; }
builds() { part builds; }
parts=("first part:part first" "second:part second")
steps_choose "$ONLY" "${parts[@]}" || exit 64
prepare builds builds
if [ -n "$ONLY" ]; then steps_run_chosen; else each step "${parts[@]}"; fi
finish
END
    echo 'echo built' >build/builds
    echo 'echo "2 passed, 0 failed"' >build/first
    cp build/first build/second
    git init --quiet
}

# ran PARTS: exactly these parts have run since the last call.
ran() {
    [ "$(paste -sd ' ' build/ran)" = "$1" ]
    rm build/ran
}

@test "a second run repeats only the builds and what failed, and counts everything" {
    echo 'echo "1 passed, 1 failed"' >build/second
    run -1 bash check build/passed
    ran "builds first second"

    cp build/first build/second
    run -0 bash check build/passed
    ran "builds second"
    [[ "$output" == *"PART "*"RESULT "*"TIME "*"first part "*" ok "*"in an earlier run"*"second "*" ok "* ]]
    [ "${lines[-1]}" = "4 passed, 0 failed, 0 skipped" ]
}

@test "a run that is killed keeps the parts that it had finished" {
    echo 'kill -KILL $$' >build/second
    run -137 bash check build/passed
    ran "builds first second"

    cp build/first build/second
    run -0 bash check build/passed
    ran "builds second"
}

@test "a skipped part is tried again" {
    echo 'echo "skip: not here"' >build/second
    run -0 bash check build/passed
    ran "builds first second"

    run -0 bash check build/passed
    ran "builds second"
}

@test "an edited or a new file makes every part run again, with git and without" {
    for _ in git none; do
        run -0 bash check build/passed
        run -0 bash check build/passed
        ran "builds first second builds"

        echo more >>source
        run -0 bash check build/passed
        ran "builds first second"

        mktemp new.XXXX
        run -0 bash check build/passed
        ran "builds first second"
        rm -rf .git build/passed
    done
}

@test "a change of documents voids only the parts that read them, with git and without" {
    mkdir -p docs/development/adr docs/reference docs/pictures
    export reading_documents=second
    for _ in git none; do
        run -0 bash check build/passed
        ran "builds first second"

        for document in README.md docs/reference/raft.md docs/development/adr/0001.md docs/pictures/live.png; do
            echo more >>"$document"
            run -0 bash check build/passed
            ran "builds second"
        done

        for input in docs/glossary.md docs/reference/terms.md docs/example.yaml; do
            echo more >>"$input"
            run -0 bash check build/passed
            ran "builds first second"
        done
        rm -rf .git build/passed
    done
}

@test "a document that is edited during a part voids it only if the part reads documents" {
    export reading_documents=second
    echo 'echo more >>README.md; echo "2 passed, 0 failed"' | tee build/first >build/second
    run -0 bash check build/passed
    ran "builds first second"

    rm README.md
    run -0 bash check build/passed
    ran "builds second"
}

@test "the last lines name the parts that were left out, and the rounds of one part as a range" {
    sed -i 's/^finish$/steps_leave_out ".\/check --all" "page source:a" "seeds "{1..3}":b"\n&/' check
    run -0 bash check
    [ "${lines[-3]}" = "Left out; ./check --all runs them too:" ]
    [ "${lines[-2]}" = "    page-source seeds-1..3" ]
    [ "${lines[-1]}" = "4 passed, 0 failed, 0 skipped" ]
}

@test "a part during which a file changed is not remembered" {
    echo 'echo two >source; echo "2 passed, 0 failed"' >build/second
    run -0 bash check build/passed
    [[ "$output" == *"files changed during this run"* ]]
    ran "builds first second"

    echo one >source
    cp build/first build/second
    run -0 bash check build/passed
    ran "builds second"
}

@test "without --long nothing is remembered" {
    run -0 bash check
    run -0 bash check
    ran "builds first second builds first second"
}

@test "named parts run in the order given, and the table says what is still to do" {
    ONLY="second first-part" run -0 bash check
    ran "builds second first"

    ONLY=second run -0 bash check build/passed
    ran "builds second"
    [[ "$output" == *"first part       to do"*"still to do: 1"* ]]
    [ "${lines[-1]}" = "2 passed, 0 failed, 0 skipped" ]
}

@test "the parts that passed in two clones add up to one table" {
    cp -a . ../other
    (cd ../other && ONLY=second bash check build/passed)
    cp -r ../other/build/passed build/

    ONLY=first-part run -0 bash check build/passed
    ran "builds first"
    [[ "$output" != *"to do"* ]]
    [ "${lines[-1]}" = "4 passed, 0 failed, 0 skipped" ]
}

@test "a wrong name of a part is refused before anything runs" {
    ONLY="second first" run -64 bash check
    [[ "$output" == *"no part first."*"first-part second"* ]]
    [ ! -e build/ran ]
}

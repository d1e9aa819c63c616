#!/usr/bin/env bats
# How ./check runs its table of parts (tests/steps.bash).
# bats file_tags=no-program

bats_require_minimum_version 1.5.0

setup() {
    root=$BATS_TEST_DIRNAME/../..
    cd "$BATS_TEST_TMPDIR" || return
    mkdir logs
    cat >check <<END
. "$root/tests/steps.bash"
END
    cat >>check <<'END'
parts='
  last    main       alone     check  part last
  first   main       waits     check  part first
  beside  main       computes  check  part beside
  other   full,long  waits     full   part other
  search  slow       fills     check  part search
  second  slow       also      check  part second
  front   slow       waits     check  part front
  ending  slow       alone     check  part ending
  rare    name       -         long   part rare
'
part() { . "./$1"; echo "$1" >>ran; }
steps_refuse_unknown "$parts" "$2" || exit 64
echo "needs $(steps_needs "$parts" "$1" "$2")"
steps_begin logs
[ ! -d .git ] || steps_keep passed
for name in $2; do steps_run_named "$parts" "$name"; done
for group in $1; do steps_run_group "$parts" "$group"; done
finish
END
    echo 'echo "2 passed, 0 failed"' | tee first beside last other search second front ending >rare
}

ran() { [ "$(paste -sd ' ' ran)" = "$1" ]; }

@test "a group runs its lanes side by side, and then the parts that need the machine alone" {
    mkfifo turn
    echo 'echo go >turn' >>first
    echo 'timeout 60 cat turn && until grep -qs first ran; do sleep 0.01; done' >>beside

    run -0 bash check main ""
    ran "first beside last"
    [ "${lines[0]}" = "needs check" ]
    [ "${lines[-1]}" = "6 passed, 0 failed, 0 skipped" ]
}

@test "the parts that need the machine alone wait for the second queue, and not for a search, whose failure still counts" {
    after() { echo "timeout 60 sh -c 'until grep -qs $1 ran; do sleep 0.01; done'"; }
    after front >>second
    { after ending && echo 'echo "0 passed, 1 failed"'; } >search

    run -1 bash check slow ""
    ran "front second ending search"
    [ "${lines[-1]}" = "6 passed, 1 failed, 0 skipped" ]
}

@test "a part that fails in the background fails the run, and the others still run" {
    echo 'echo "not ok 1 the cause"; echo "1 passed, 1 failed"' >beside
    run -1 bash check "main full" ""
    [[ "$output" == "needs full"*"beside "*FAILED*"the cause"* ]]
    [ "${lines[-1]}" = "7 passed, 1 failed, 0 skipped" ]
}

@test "a part that ran no test fails, and one that cannot run here is skipped" {
    echo 'echo "0 passed, 0 failed"' >first
    echo 'echo "skip: not here"' >other
    run -1 bash check "" "first other"
    [ "${lines[-1]}" = "0 passed, 1 failed, 1 skipped" ]
}

@test "a part of two groups runs in either" {
    run -0 bash check full ""
    run -0 bash check long ""
    ran "other other"
    [ "${lines[0]}" = "needs full" ]
}

@test "named parts run in the order given" {
    run -0 bash check "" "rare first"
    ran "rare first"
    [ "${lines[0]}" = "needs long" ]
}

@test "a wrong name of a part is refused before anything runs" {
    run -64 bash check "" "first third"
    [[ "$output" == *"no part third."*"last first beside other search second front ending rare"* ]]
    [ ! -e ran ]
}

# Make the table a commit, so that results are kept. What the parts do is no part of it.
commit() {
    git init --quiet && printf '%s\n' '*' '!source' >.git/info/exclude && echo "$1" >source && git add source &&
        git -c user.name=test -c user.email=test@example.org commit --quiet --message "$1"
}

@test "a second run on a commit repeats only the parts that failed or could not run, and counts them all" {
    commit one
    echo 'echo "1 passed, 1 failed"' >second
    echo 'echo "skip: not here"' >ending
    run -1 bash check slow ""

    rm -r ran logs/*
    echo 'echo "2 passed, 0 failed"' | tee second >ending
    run -0 bash check slow ""
    ran "second ending"
    [[ "$output" == *"have passed on $(git rev-parse --short=8 HEAD), and are not run again"*search*front*"The other parts"*second*ending* ]]
    [ "${lines[-1]}" = "8 passed, 0 failed, 0 skipped" ]
}

@test "results are not taken over to another commit, nor from or to changed files" {
    commit one
    run -0 bash check long ""
    commit two
    echo changed >source
    run -0 bash check long ""
    [[ "$output" == *"not the files of a commit"* ]]

    git checkout --quiet source
    echo 'echo changed >source' >>other
    run -0 bash check long ""
    git checkout --quiet source
    run -0 bash check long ""
    ran "other other other other"
}

@test "a named part runs although it has passed, and its failure undoes that" {
    commit one
    run -0 bash check long ""
    echo 'echo "0 passed, 1 failed"' >other
    run -1 bash check "" other
    run -1 bash check long ""
    ran "other other other"
}

@test "Ctrl-C ends every queue, and the next run repeats the parts that it cut short" {
    commit one
    mkfifo began
    # Like a campaign, these end in good order when they are interrupted.
    local lasts="timeout --foreground 60 sh -c 'trap \"echo 1 passed, 0 failed; exit 0\" INT; echo >began; tail --follow /dev/null'"
    echo "$lasts" | tee second >search

    exec 8<>began
    setsid env --default-signal bash check slow "" 3>&- 8>&- | cat >said 3>&- &
    read -r -t 60 -u 8 && read -r -t 60 -u 8
    timeout 60 sh -c 'until grep -qs "^front " said; do sleep 0.01; done'
    kill -INT -- "-$(jobs -p)"
    # The pipe stays open while any queue runs.
    timeout 30 tail --pid $! --sleep-interval 0.01 --follow /dev/null
    ran front

    echo 'echo "2 passed, 0 failed"' | tee second >search
    run -0 bash check slow ""
    [ "$(sort ran | paste -sd ' ')" = "ending front search second" ]
}

@test "every part of check names a function or a script that exists" {
    local name command n=0
    cd "$root"
    scope="" source tests/parts.bash

    while read -r name _ _ _ command _; do
        [ -n "$name" ] || continue
        declare -F "$command" >/dev/null || [ -x "$command" ]
        n=$((n + 1))
    done < <(sed -n "/^parts='/,/^'/{/^ /p}" check)
    [ "$n" -ge 40 ]
}

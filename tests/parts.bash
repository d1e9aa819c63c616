# shellcheck shell=bash
# The functions that the table in ./check names.
#
# shellcheck disable=SC2154 # the variables of ./check and tests/steps.bash

jobs=$(nproc)

# Some parts have a longer form.
long=""
[ "$scope" != --long ] || long=yes

# Build a preset. The last line, which the summary shows, counts the objects.
build() {
    cmake --preset "$1" && cmake --build --preset "$1" -j "$jobs" && echo "$(find "build/$1" -name '*.o' | wc -l) objects"
}

packages() {
    local lists
    read -ra lists <<<"$(system_lists "$tools")"
    [ "$plan" = install ] || { echo "the tools and libraries are there"; return; }
    REHOME_NOTICES=8 deploy/provision/packages "${lists[@]}" && echo "of ${lists[*]#deploy/}"
}

build_targets() { cmake --build --preset release -j "$jobs" --target "$@"; }

# The unit tests are compiled later, while the tests of real processes wait. The lanes of --long would build side by side, so it
# builds all that they need at once.
build_release() {
    cmake --preset release -DBUILD_TESTING=ON && build_targets programs ${long:+test_pieces test_one_fault test_damage sip-phones rehome-witnessed} && ./rehome --version
}
build_unit_tests() { build_targets quick-tests; }

analysis() { tests/lint/tidy ${long:+--all}; }

# ctest_over PRESET NAME JOBS OPTION...
ctest_over() {
    local results=$PWD/$logs/$2.xml total bad left status
    ctest --preset "$1" -j "$3" "${@:4}" --output-junit "$results"
    status=$?
    total=$(grep -c '<testcase ' "$results")
    bad=$(grep -c '<failure ' "$results")
    left=$(grep -c '<skipped' "$results")
    echo "$((total - bad - left)) passed, $bad failed, $left skipped"
    return "$status"
}

# The quick tests wait for most of their time. deploy/cmake/rehome.cmake says which tests are slow. The inputs of the fuzzers are
# left to the sanitizers.
unit_tests() { build_unit_tests && ctest_over release unit $((4 * jobs)) --label-exclude 'slow|long|fuzz'; }
sanitized_tests() { ctest_over dev sanitizers "$jobs" --label-exclude 'slow|long'; }
slow_tests() { ctest_over dev slow "$jobs" --label-regex '^slow$'; }
slowest_tests() { build_targets slowest-tests && ctest_over release slowest "$jobs" --label-regex slowest; }

# bats_over FILES JOBS TAGS...: the tests that match one of the lists of TAGS. FILES are folders or files.
# The tests of one file may share a cluster.
bats_over() {
    local tests status good bad left tags filters=()
    for tags in "${@:3}"; do filters+=(--filter-tags "$tags"); done
    # shellcheck disable=SC2086 # a list
    tests=$(bats --formatter tap --timing "${filters[@]}" --jobs "$2" --no-parallelize-within-files --recursive $1)
    status=$?
    echo "$tests"
    left=$(grep -c '^ok .* # skip' <<<"$tests")
    good=$(($(grep -c '^ok ' <<<"$tests") - left))
    bad=$(grep -c '^not ok ' <<<"$tests")
    echo "$good passed, $bad failed, $left skipped"
    return "$status"
}

# Tests of real processes mostly wait. Those with the tag `computes` have no deadline, and fill the gaps. The tag `full`
# takes a slow test out of a file that has the tag `main`. bats takes seconds to read the other files, so it does not get them.
main_tests() {
    bats_over "$(grep -lE '^# bats [a-z]+_tags=(.*,)?main' tests/command/*.bats)" $((2 * jobs)) 'main,!full,!long,!docs,!no-program'
}
command_tests() { bats_over tests/command $((jobs + 1)) {'!main',full}',!long,!docs,!computes,!no-program'; }
computing_tests() { bats_over tests/command "$jobs" '!main,!long,!docs,computes,!no-program'; }
long_tests() { bats_over tests/command "$jobs" 'long,!longest,!docs,!no-program'; }
longest_tests() { bats_over tests/command "$jobs" longest; }
doc_tests() { bats_over tests/command "$jobs" 'docs,!long,!no-program' ${long:+'docs,long,!no-program'}; }

# With a stub in place of the program every test must fail, except those with the tag `no-program`, which must not call it.
# The browser's tests are among them, and making the page installs their driver.
stub() { page_source >/dev/null && tests/meta/stub/run; }

scenarios() {
    if [ -n "$long" ]; then tests/system/scenario/run --long 1; else tests/system/scenario/run --basic; fi
}

gross_bugs() {
    if [ -n "$long" ]; then tests/meta/gross/run.py; else tests/meta/gross/run.py --quick; fi
}

procedures() {
    if [ -n "$long" ]; then tests/sim/procedures/run --supplied 1..1; else tests/sim/procedures/run 1..10; fi
}

harm() { tests/system/harm/run.py build/release/cluster/command/rehome --sample 10; }

# Each version has 100,000 seeds of its own, so that a release test gives one result. tests/search plays new ones.
first_seed() {
    local major minor patch
    IFS=. read -r major minor patch < <(sed -nE 's/^project\(rehome VERSION ([0-9.]+) .*/\1/p' CMakeLists.txt)
    echo $((((major * 100 + minor) * 100 + patch) * 100000))
}

# version_seeds COUNT: the first so many of them, as a range.
version_seeds() { echo "$(first_seed)..$(($(first_seed) + $1 - 1))"; }

sequences() {
    if [ -n "$long" ]; then
        tests/system/sequences/planted.py && tests/system/sequences/run.py "$(version_seeds 20)"
    else
        # Together these have every site and backend, and most kinds of step.
        tests/system/sequences/run.py 7 11 22 94 113 120 355 363 500
    fi
}

habits() {
    if [ -n "$long" ]; then
        tests/system/sequences/run.py "$(version_seeds 12)" --habits
    else
        # Together these have keys, reads, a restore, an edit and a recovery.
        tests/system/sequences/run.py 4 8 31 --habits --whole
    fi
}

old_files() {
    if [ -n "$long" ]; then
        tests/compat/variants.py ' -$' && tests/compat/variants.py --seed "$(first_seed)" --sample 100
    else
        tests/compat/variants.py --sample 15
    fi
}

drawn_files() {
    if [ -n "$long" ]; then tests/compat/variants.py --drawn "$(version_seeds 100)"; else tests/compat/variants.py --drawn 1..20; fi
}

lasting() {
    local run=tests/sim/lasting/run.py
    if [ -n "$long" ]; then
        "$run" --seed "$(first_seed)" loss --sample 40 && "$run" --seed "$(first_seed)" --sample 60
    else
        "$run" --sample 15
    fi
}

# A fixed range of seeds, and a few derived from the commit hash, so that one commit gives one result. A failing
# seed prints the command that reproduces it.
simulation() {
    local commit fresh log=$logs/seeds status=0
    commit=$(git rev-parse HEAD 2>/dev/null) || commit=0
    fresh=$((16#${commit:0:7}))000

    ./rehome sim --quiet --seeds 1..40 >"$log" || status=1
    ./rehome sim --quiet --seeds 1..10 --profile lab --faults remove,replace,crash,hang,partition >>"$log" || status=1
    ./rehome sim --quiet --seeds 1..10 --sip >>"$log" || status=1
    ./rehome sim --quiet --seeds 1..10 --cti >>"$log" || status=1
    ./rehome sim --quiet --seeds 1..10 --islands >>"$log" || status=1
    ./rehome sim --quiet --seeds "$fresh..$((fresh + 4))" >>"$log" || status=1
    cat "$log"
    return "$status"
}

raft_search() {
    if [ -n "$long" ]; then play "$(version_seeds 20000)" --raft; else play 1..1000 --raft; fi
}

# CI plays the cases, and the release test shows that each can still fail.
regression() {
    if [ -n "$long" ]; then tests/sim/regress/mistakes.py; else tests/sim/regress/run; fi
}

mistakes() {
    if [ -n "$long" ]; then tests/sim/search/run.py --shrink; else tests/sim/search/run.py --shrink votes-twice; fi
}

play() { ./rehome sim --quiet --seeds "$@"; }
seeds() {
    local edges=1..2 plain=1..10 edge status=0
    if [ -n "$long" ]; then
        edges=$(version_seeds 50) plain=$(version_seeds 150)
        play "$edges" --profile lab --faults remove,replace,crash,power,hang,partition,one_way,slow,disk_slow,disk_full || status=1
    fi
    for edge in --sip --cti --islands; do play "$edges" "$edge" || status=1; done
    play "$plain" && return "$status"
}

# Random faults on real processes: a minute on a site with two controller sides, and a hard run.
short_campaign() {
    local folder site status=0
    folder=$(mktemp -d "$PWD/build/campaign.XXXX")
    for site in duplex-icm "small --hard"; do
        # shellcheck disable=SC2086 # a name, and perhaps an option
        REHOME_HOME=$folder ./rehome chaos --backend netns --seed "$(first_seed)" --duration 1m --topology $site || status=1
    done
    return "$status"
}

# Each of these has one cluster, and mostly waits. The changes of the members take as long as the others together.
chaos() {
    local members status=0
    (interruptible && tests/system/chaos/members) >"$logs/chaos-members.log" 2>&1 &
    members=$!
    short_campaign && DURATION=1m tests/system/chaos/sip 1 && tests/system/chaos/islands 1..1 || status=1
    wait "$members" || status=1
    cat "$logs/chaos-members.log"
    return "$status"
}

# Compare the reported figures of 40 chaos runs and 30 losses with probe calls and the call log.
truth() { build_targets rehome-probed >/dev/null && tests/sim/truth/run.py 1..40; }

# Compare every statement in the answers of drawn exercises with the messages that the simulator delivered.
answers() {
    build_targets rehome-witnessed >/dev/null || return
    if [ -n "$long" ]; then tests/sim/exercises/compare.py "$(version_seeds 1000)"; else tests/sim/exercises/compare.py 1..100; fi
}

# with_figures TEST: a unit test without cmocka's lines of progress, so that the summary shows its figures.
with_figures() { build_targets "$1" >/dev/null && "build/release/cluster/chaos/$1" 2>&1 | sed -E '/^\[ *(OK|PASSED|RUN|=)/d'; }
damage() {
    with_figures test_pieces && REHOME_ONE_FAULT_SEEDS=1001..1050 with_figures test_one_fault && with_figures test_damage
}

week() {
    if [ -n "$long" ]; then tests/system/soak/week; else tests/system/soak/week 4; fi
}

published() { tests/sim/published/run ${long:+--long}; }

page_source() { cluster/web/live/client/make --check; }
# Making the page installs the driver of the browser.
browser() { page_source && tests/system/browser/run ${long:+--long}; }

# The tests that need these packages skip without them.
more_packages() {
    local obstacle="this system has no apt"
    if ! command -v apt-get >/dev/null || ! obstacle=$(deploy/provision/packages --possible deploy/packages-long.txt); then
        echo "skip: $obstacle"
        return
    fi
    REHOME_NOTICES=8 deploy/provision/packages deploy/packages-long.txt && echo "of deploy/packages-long.txt"
}

containers() { tests/machines/container/run ${long:+--long}; }
vagrant_docker() { tests/machines/vagrant/containers ${long:+--long}; }
machines() { tests/system/sequences/run.py 1..6 --hosts && bats_over tests/machines "$jobs"; }
fuzz() { build fuzz && tests/fuzz/run 60; }

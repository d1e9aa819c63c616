#!/usr/bin/env bats
# How tests/compat/record adds a release to the lists that released.bats reads.
# bats file_tags=no-program

bats_require_minimum_version 1.5.0
load ../compat/face

@test "recording a release adds its new names once, and takes none away" {
    mkdir "$BATS_TEST_TMPDIR"/{kept,new}
    cd "$BATS_TEST_TMPDIR"
    printf '%s\n' gone same | tee kept/{options,json,http,junit}.txt
    printf '%s\n' same added added | tee new/{options,json,http,junit}.txt
    printf '%s\n' 'longer: a,b' 'moved: a,b' 'renamed: a,b' 'shorter: a,b' >kept/csv.txt
    printf '%s\n' 'longer: a,b,c' 'moved: b,a' 'renamed: a,bc' 'shorter: a' >new/csv.txt

    face_add new kept

    for list in options json http junit; do
        diff "kept/$list.txt" <(printf '%s\n' added gone same)
    done
    diff kept/csv.txt <(printf '%s\n' 'longer: a,b,c' 'moved: a,b' 'moved: b,a' 'renamed: a,b' 'renamed: a,bc' 'shorter: a,b')
}

@test "a description that is wrapped before the name of an option adds no option" {
    stand_in() {
        if [ "$1" = --help ]; then
            echo '  sim  plays seeds'
        else
            printf '%s\n' '  -s, --seeds A..B   which seeds' '      --shrink N     the least that fails; with' \
                '                     --raft, the shortest exercise'
        fi
    }

    diff <(REHOME=stand_in face_options | LC_ALL=C sort) <(printf '%s\n' sim 'sim --seeds' 'sim --shrink' 'sim -s')
}

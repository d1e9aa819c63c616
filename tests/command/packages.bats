#!/usr/bin/env bats
# deploy/provision/packages: where backports come from, and what counts as missing.

# bats file_tags=no-program
setup() {
    source "$BATS_TEST_DIRNAME/../../deploy/provision/packages"
    set +u +o pipefail
    apt="$BATS_TEST_TMPDIR/apt"
    mkdir -p "$apt/sources.list.d"
}

@test "a deb822 source gives its address and its key to the backports" {
    cat >"$apt/sources.list.d/debian.sources" <<'END'
Types: deb deb-src
# a remark inside a stanza
URIs: http://mirror.example/debian
Suites: bookworm bookworm-updates
Components: main contrib
Signed-By: /usr/share/keyrings/some.gpg

Types: deb
URIs: http://mirror.example/security
Suites: bookworm-security
Components: main
END
    run derived "$apt" bookworm bookworm-backports
    [ "$status" = 0 ]
    [ "$output" = "Types: deb
URIs: http://mirror.example/debian
Suites: bookworm-backports
Components: main
Signed-By: /usr/share/keyrings/some.gpg" ]
}

@test "a one-line source gives its address and its options to the backports" {
    cat >"$apt/sources.list" <<'END'
# deb http://not.example/debian bookworm main
deb-src http://source.example/debian bookworm main
deb http://mirror.example/debian-security bookworm-security main
deb [ signed-by=/a/key.gpg arch=amd64 ] http://mirror.example/debian bookworm main contrib # the one
END
    run derived "$apt" bookworm bookworm-backports
    [ "$status" = 0 ]
    [ "$output" = "Types: deb
URIs: http://mirror.example/debian
Suites: bookworm-backports
Components: main
Signed-By: /a/key.gpg
Architectures: amd64" ]
}

@test "a one-line source without options needs none" {
    echo "deb cdrom-or-other:/pool bookworm main" >"$apt/sources.list"
    run derived "$apt" bookworm bookworm-backports
    [ "$status" = 0 ]
    [ "$output" = "Types: deb
URIs: cdrom-or-other:/pool
Suites: bookworm-backports
Components: main" ]
}

@test "a key inside a stanza is carried over whole" {
    cat >"$apt/sources.list.d/debian.sources" <<'END'
Types: deb
URIs: http://mirror.example/debian
Suites: bookworm
Components: main
Signed-By:
 -----BEGIN PGP PUBLIC KEY BLOCK-----
 .
 mDMEY865UxYJKwYBBAHaRw8BAQdAd7Z0srwuhlB6JKFkcf4HU4SSS==
 -----END PGP PUBLIC KEY BLOCK-----
END
    run derived "$apt" bookworm bookworm-backports
    [ "$status" = 0 ]
    [ "${lines[4]}" = "Signed-By: " ]
    [ "${lines[5]}" = " -----BEGIN PGP PUBLIC KEY BLOCK-----" ]
    [ "${lines[7]}" = " mDMEY865UxYJKwYBBAHaRw8BAQdAd7Z0srwuhlB6JKFkcf4HU4SSS==" ]
    [ "${lines[8]}" = " -----END PGP PUBLIC KEY BLOCK-----" ]
}

@test "a disabled source is no source" {
    cat >"$apt/sources.list.d/debian.sources" <<'END'
Enabled: no
Types: deb
URIs: http://mirror.example/debian
Suites: bookworm
Components: main
END
    run derived "$apt" bookworm bookworm-backports
    [ "$status" = 1 ]
    [[ "$output" == *"no source of packages for bookworm"* ]]
}

@test "a source of another release is not taken" {
    echo "deb http://mirror.example/debian trixie main" >"$apt/sources.list"
    run derived "$apt" bookworm bookworm-backports
    [ "$status" = 1 ]
}

@test "backports that are configured already are found in both forms" {
    run serves "$apt" bookworm-backports
    [ "$status" = 1 ]
    echo "deb http://mirror.example/debian bookworm-backports main" >"$apt/sources.list.d/mine.list"
    run serves "$apt" bookworm-backports
    [ "$status" = 0 ]
    rm "$apt/sources.list.d/mine.list"
    printf 'Types: deb\nURIs: http://m.example\nSuites: bookworm bookworm-backports\nComponents: main\n' \
        >"$apt/sources.list.d/mine.sources"
    run serves "$apt" bookworm-backports
    [ "$status" = 0 ]
}

@test "a package counts as missing if it is not installed or too old" {
    cat >"$BATS_TEST_TMPDIR/list" <<'END'
# a comment
dpkg                               # installed
awk                                # provided by another
no-such-package-anywhere
bash >= 999:1.0                    # too old
dpkg >= 1.0                        # new enough
END
    run missing "$BATS_TEST_TMPDIR/list"
    [ "$status" = 0 ]
    [ "$output" = "no-such-package-anywhere 
bash 999:1.0" ]
}

@test "a distribution release offers its own package versions, and no later ones" {
    offers dpkg 1.0
    run offers dpkg 999:1.0
    [ "$status" = 1 ]
    run offers no-such-package-anywhere 1.0
    [ "$status" = 1 ]
}

@test "exactly those ports of rehome that lie in the ephemeral range are reserved" {
    ports=$(sed -nE -e 's/^    X\([A-Z]+, [a-z]+, ([0-9]+), .*/\1/p' -e 's/^#define [A-Z0-9_]+_PORT[A-Z_]* +([0-9]+).*/\1/p' \
        "$BATS_TEST_DIRNAME"/../../{proto/*.h,node/*/*.h,node/*/*/*.h} | awk '$1 >= 32768' | sort -nu | paste -sd,)
    [ -n "$ports" ]
    grep -qx "net.ipv4.ip_local_reserved_ports = $ports" "$BATS_TEST_DIRNAME/../../deploy/systemd/rehome.sysctl"
}

@test "the lists name every package once" {
    cd "$BATS_TEST_DIRNAME/../../deploy"
    names() { sed -e 's/#.*//' "$@" | awk 'NF { print $1 }' | sort; }
    [ "$(names packages{,-check,-full,-long}.txt | uniq -d)" = "" ]

    # ./demo installs a part of what the tests need.
    [ "$(comm -23 <(names packages-{phone,netns}.txt) <(names packages-{check,full}.txt))" = "" ]
}

# A system whose apt has libraft 0.15.0, and in its backports the version in $backported, if that is set.
stand_in_apt() { # stand_in_apt ID CODENAME
    apt_folder=$apt own_source=$apt/sources.list.d/rehome-backports.sources os_release=$apt/os-release
    printf 'ID=%s\nVERSION_CODENAME=%s\nPRETTY_NAME="The %s"\n' "$1" "$2" "$2" >"$os_release"
    echo "deb http://mirror.example/debian $2 main" >"$apt/sources.list"
    printf 'absent-tool\nabsent-raft >= 0.22.1\nunoffered optional\n' >"$apt/list"
    : >"$apt/asked"

    as_root() {
        echo "$*" >>"$apt/asked"
        [[ "$1" != tee && "$1" != rm ]] || "$@"
    }
    apt-cache() {
        case "$1 $2" in
            *unoffered) ;;
            policy*) echo "  Candidate: 0.15.0" ;;
            madison*) [ -z "${backported:-}" ] || echo "$2 | $backported | http://mirror.example/debian bookworm-backports/main" ;;
        esac
    }
}

@test "a library that Ubuntu has too old is refused before root is asked for" {
    stand_in_apt ubuntu noble
    run install_missing "$apt/list"
    [ "$status" = 69 ]
    [[ "$output" == *"apt offers no absent-raft 0.22.1 or later on The noble"* ]]
    [ ! -s "$apt/asked" ]
}

@test "unavailable backports leave no apt source, install nothing, and Debian 13 is advised" {
    stand_in_apt debian bookworm
    run install_missing "$apt/list"
    [ "$status" = 69 ]
    [[ "$output" == *"Debian 13"* ]]
    grep -q "^tee $own_source" "$apt/asked"
    [ ! -e "$own_source" ]
    [[ "$(<"$apt/asked")" != *install* ]]
}

@test "backports that have the version are used, and an optional package that apt lacks is left out" {
    stand_in_apt debian bookworm
    backported=0.22.1-1~bpo12+1
    run install_missing "$apt/list"
    grep -q ' install --no-install-recommends absent-tool absent-raft/bookworm-backports$' "$apt/asked"
    [ -s "$own_source" ]
}

@test "installing without root prints one line and exits 77" {
    stand_in_apt debian trixie
    as_root() { false; }
    only_asks=yes
    run install_missing "$apt/list"
    [ "$status" = 77 ]
    [ "$output" = "installing the missing packages needs root or sudo" ]
}

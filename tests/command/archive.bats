#!/usr/bin/env bats
# How the scripts that install packages reach Debian's archive, and what they say if they cannot. apt and dpkg are the real ones,
# in a folder of the test. Its source names an address at which nothing listens; only the proxy finds the archive.

# bats file_tags=no-program
bats_require_minimum_version 1.5.0

# make_package NAME VERSION [DEPENDS]: an empty one, in the current folder.
make_package() {
    mkdir -p -m 755 "$BATS_FILE_TMPDIR/$1/DEBIAN"
    printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: a <a@b>\nDescription: empty\n' "$1" "$2" >"$BATS_FILE_TMPDIR/$1/DEBIAN/control"
    [ -z "${3:-}" ] || echo "Depends: $3" >>"$BATS_FILE_TMPDIR/$1/DEBIAN/control"
    dpkg-deb --root-owner-group --build "$BATS_FILE_TMPDIR/$1" . >/dev/null
}

# make_suite SUITE NAME=VERSION...
make_suite() (
    local package index=main/binary-amd64/Packages
    mkdir -p "$served/debian/"{"pool/$1","dists/$1/${index%/*}"} && cd "$served/debian/pool/$1"
    for package in "${@:2}"; do make_package "${package%=*}" "${package#*=}"; done

    cd ../.. && dpkg-scanpackages "pool/$1" 2>/dev/null >"dists/$1/$index" && cd "dists/$1"
    printf 'Suite: %s\nCodename: %s\nDate: %s\nComponents: main\nArchitectures: amd64\nSHA256:\n %s %s %s\n' "$1" "$1" "$(date -uR)" \
        "$(sha256sum <$index | cut -c 1-64)" "$(stat -c %s $index)" $index | gpg --quiet --clearsign >InRelease
)

setup_file() {
    local tool
    for tool in apt-get dpkg-scanpackages gpg python3 tinyproxy; do
        command -v "$tool" >/dev/null || skip "$tool is not installed"
    done

    export served=$BATS_FILE_TMPDIR/served GNUPGHOME=$BATS_FILE_TMPDIR/keys
    mkdir -m 700 "$GNUPGHOME"
    gpg --quiet --batch --passphrase '' --quick-generate-key archive ed25519 sign 3>&-
    gpg --export >"$BATS_FILE_TMPDIR/key.gpg"

    make_suite trixie base-files=13 tool=1 nftables=1
    make_suite bookworm base-files=12 tool=1 nftables=1
    make_suite bookworm-backports tool=2
    gpgconf --kill gpg-agent
    (cd "$BATS_FILE_TMPDIR" && make_package rehome 1 tool)
}

setup() {
    cd "$BATS_TEST_DIRNAME/../.."
    source tests/machines/vagrant/tinyproxy.bash
    unset {http,https,no}_proxy {HTTP,HTTPS,NO}_PROXY REHOME_MIRROR
    root=$BATS_TEST_TMPDIR/root bin=$BATS_TEST_TMPDIR/bin

    cp -r "$served" "$BATS_TEST_TMPDIR/served"
    tests/machines/vagrant/archive.py "$BATS_TEST_TMPDIR/served" "$BATS_TEST_TMPDIR" 3>&- &
    server=$!
    (source tests/stages.bash && until_true 30 test -e "$BATS_TEST_TMPDIR/port")
    port=$(<"$BATS_TEST_TMPDIR/port")

    tinyproxy_start "$BATS_TEST_TMPDIR" "Upstream http 127.0.0.1:$port"
    proxy=127.0.0.1:$tinyproxy_port
    make_system trixie
}

teardown() {
    kill ${server:+"$server"} ${tinyproxy_pid:+"$tinyproxy_pid"}
}

# make_system CODENAME: a Debian without packages or lists, whose user needs sudo. That drops the environment, and logs.
make_system() {
    mkdir -p "$bin" "$root"/{tmp,etc/apt/{apt.conf,preferences,sources.list,trusted.gpg}.d,var/{cache/apt,lib/{apt/lists,dpkg},log/apt}}
    : >"$root/var/lib/dpkg/status"
    cp "$BATS_FILE_TMPDIR/key.gpg" "$root/etc/apt/trusted.gpg.d/"
    printf 'NAME="Debian GNU/Linux"\nPRETTY_NAME=Debian\nID=debian\nVERSION_CODENAME=%s\n' "$1" >"$root/etc/os-release"
    echo "deb http://127.0.0.2:$port/debian $1 main" >"$root/etc/apt/sources.list"

    export APT_CONFIG=$root/apt.conf DPKG_ROOT=$root DPKG_FORCE=not-root,bad-path TMPDIR=$root/tmp
    cat >"$APT_CONFIG" <<END
Dir "$root";
APT { Architecture "amd64"; Sandbox::User "$(command -p id -un)"; };
Acquire::Retries "0";
END
    echo "log $root/var/log/dpkg.log" >"$root/.dpkg.cfg"

    printf '#!/bin/sh\necho 1000\n' >"$bin/id"
    cat >"$bin/sudo" <<END
#!/bin/sh
echo "\$*" >>"$root/var/log/sudo"
exec env -i PATH="\$PATH:/usr/sbin:/sbin" HOME="$root" APT_CONFIG="$APT_CONFIG" DPKG_ROOT="$root" DPKG_FORCE="$DPKG_FORCE" "\$@"
END
    chmod +x "$bin"/*

    copy() { sed "s|\([ =]\)/etc/|\1$root/etc/|" "$1" | install /dev/stdin "$bin/$2"; }
    copy deploy/provision/packages packages
    copy deploy/vagrant/machine/packages machine-packages
    copy deploy/provision/archive.bash archive.bash
}

# packages [OPTION] LINE: install a list of one line.
packages() { PATH=$bin:$PATH "$bin/packages" "${@:1:$#-1}" <(echo "${!#}"); }

machine() { PATH=$bin:$PATH "$bin/machine-packages" "$BATS_FILE_TMPDIR/rehome_1_all.deb"; }

has() { [ "$(dpkg-query --admindir "$root/var/lib/dpkg" -W -f '${db:Status-Status} ${Version}' "$1")" = "installed $2" ]; }

# unreachable REASON: the last two lines of the output say so, and nothing blames the release.
unreachable() {
    [[ "${lines[-2]}" == "packages: Debian's archive cannot be reached: "*"$1"* && "${lines[-1]}" == "next:  "* ]]
    [[ "$output" != *"offers no"* && "$output" != *"Debian 13"* ]]
}

no_secret() {
    [[ "$output" != *"$1"* ]]
    run -1 grep -rlF "$1" "$root"
}

@test "an archive that cannot be reached is not taken for one that lacks a package" {
    run -69 packages tool
    unreachable "Connection refused"
    [[ "${lines[-1]}" == *http_proxy*REHOME_MIRROR* ]]

    run -75 packages --possible tool
    [[ "${#lines[@]}" = 1 && "$output" == "Debian's archive cannot be reached: "* ]]

    run -69 machine
    unreachable "Connection refused"
}

# hold_lock FILE: lock it as apt does, until the output has a notice of the wait.
hold_lock() {
    python3 - "$root/$1" "$BATS_TEST_TMPDIR" 3>&- <<'END' &
import fcntl, pathlib, sys, time
folder = pathlib.Path(sys.argv[2])
lock = open(sys.argv[1], "w")
fcntl.lockf(lock, fcntl.LOCK_EX)
(folder / "held").touch()
for _ in range(1200):
    if "waiting" in (folder / "said").read_text():
        break
    time.sleep(0.05)
END
    (source tests/stages.bash && until_true 30 rm "$BATS_TEST_TMPDIR/held")
}

@test "the installation waits for each lock of another apt, and says so once" {
    local said=$BATS_TEST_TMPDIR/said
    export http_proxy=http://$tinyproxy_login@$proxy

    : >"$said"
    hold_lock var/lib/apt/lists/lock
    packages --possible tool 2>"$said"
    [ "$(grep -c "^packages: waiting up to 15 minutes for another apt" "$said")" = 1 ]

    : >"$said"
    hold_lock var/lib/dpkg/lock-frontend
    REHOME_NOTICES=8 packages tool 8>"$said"
    grep -q "lock-frontend. It is held by process" "$said"
    has tool 1
}

@test "a lock that stays is named after the wait" {
    sed -i 's/^archive_lock_wait_s=.*/archive_lock_wait_s=0/' "$bin/archive.bash"
    : >"$BATS_TEST_TMPDIR/said"
    hold_lock var/lib/apt/lists/lock

    run -69 packages tool
    echo waiting >"$BATS_TEST_TMPDIR/said"
    [[ "${lines[-2]}" == "packages: apt is in use: Could not get lock "* ]]
}

@test "a source that names a list of mirrors, as in Debian's disk image, is understood with and without lists" {
    echo "http://127.0.0.2:$port/debian" >"$root/etc/apt/debian.list"
    echo "deb mirror+file://$root/etc/apt/debian.list trixie main" >"$root/etc/apt/sources.list"
    run -69 packages tool
    unreachable "Connection refused"

    http_proxy=http://$tinyproxy_login@$proxy run -0 packages tool
    run -69 packages absent
    unreachable "Connection refused"
}

@test "a package that the archive lacks is still called so, although another source is broken" {
    echo "deb http://127.0.0.1:$port/debian trixie main" >"$root/etc/apt/sources.list.d/archive.list"
    run -69 packages absent
    [ "${lines[-2]}" = "packages: apt offers no absent on Debian" ]
    [[ "${lines[-1]}" != *"use Debian 13"* ]]
}

@test "the proxy gets through sudo to apt, however its variable is written, and its password stays nowhere" {
    local setting
    for setting in {http_proxy=http://,HTTP_PROXY=,https_proxy=http://,HTTPS_PROXY=HTTP://}"$tinyproxy_login@$proxy"; do
        rm -rf "$root" && make_system trixie
        export "${setting?}"
        run -0 packages tool
        unset "${setting%%=*}"
        has tool 1
        no_secret "$tinyproxy_secret"
    done
}

@test "a machine gets what rehome depends on through the proxy" {
    http_proxy=http://$tinyproxy_login@$proxy run -0 machine
    has rehome 1
    has nftables 1
    no_secret "$tinyproxy_secret"
}

# interrupted PACKAGE STATUS: leave the package as a dpkg does that loses its power: with an entry in the journal.
interrupted() {
    mkdir -p "$root"/var/lib/dpkg/{info,updates}
    dpkg-query --admindir "$root/var/lib/dpkg" --status "$1" | sed "s/^Status: .*/Status: install $2/" >"$root/entry"
    mv "$root/entry" "$root/var/lib/dpkg/updates/0000"
}

@test "a machine finishes what an interrupted dpkg has left, before a build and before an installation" {
    local state
    export http_proxy=http://$tinyproxy_login@$proxy
    run -0 machine
    [[ "$output" != *skipping* ]]

    for state in "reinstreq half-installed" "ok unpacked" "ok half-configured" "ok installed"; do
        interrupted tool "$state"
        packages --repair nftables
        has tool 1
        [ -z "$(ls "$root/var/lib/dpkg/updates")" ]

        interrupted nftables "$state"
        machine
        has nftables 1
    done
}

@test "a machine fetches the lists again that a power cut has emptied, before a build and before an installation" {
    export http_proxy=http://$tinyproxy_login@$proxy
    power_cut() { find "$root/var/lib/apt/lists" -name '*_Packages*' -exec truncate --size 0 {} \; -print | grep .; }
    packages base-files

    power_cut
    packages --repair nftables
    has nftables 1

    power_cut
    machine
    has tool 1
}

@test "lists that are younger than the machine's clock are accepted" {
    export http_proxy=http://$tinyproxy_login@$proxy
    (cd "$BATS_TEST_TMPDIR/served/debian/dists/trixie" && gpg --quiet --decrypt InRelease 2>/dev/null |
        sed "s/^Date: .*/Date: $(date -uR -d '2 days')/" | gpg --quiet --clearsign >later 3>&- && mv later InRelease)
    gpgconf --kill gpg-agent

    packages --repair tool
    has tool 1
}

@test "a proxy that refuses https is named, with the archive's http address as the mirror" {
    local source
    kill "$tinyproxy_pid"
    tinyproxy_start "$BATS_TEST_TMPDIR" "ConnectPort 1"
    export https_proxy=http://$tinyproxy_login@127.0.0.1:$tinyproxy_port
    echo "https://127.0.0.1:$port/debian" >"$root/etc/apt/debian.list"

    for source in "https://127.0.0.1:$port/debian" "mirror+file://$root/etc/apt/debian.list"; do
        echo "deb $source trixie main" >"$root/etc/apt/sources.list"
        run -69 machine
        [[ "${lines[-1]}" == "next:  the proxy refuses https: set REHOME_MIRROR=http://127.0.0.1:$port/debian; "* ]]
    done
}

@test "a proxy that wants a login is named, without the login" {
    http_proxy=http://$proxy run -69 packages tool
    unreachable " 407 "
    [[ "${lines[-1]}" == *USER:PASSWORD* ]]

    http_proxy=http://user:not-sesame@$proxy run -69 machine
    unreachable "http_proxy=http://$proxy"
    no_secret not-sesame
}

@test "a password with special characters reaches the proxy, encoded or not, and is never printed" {
    local password=$'Xq7/@:#? \'"$(x)\\&%zü'
    http_proxy="http://CORP\\user:$password@127.0.0.1:$port" run -0 packages tool
    [ "$(<"$BATS_TEST_TMPDIR/login")" = "CORP\\user:$password" ]

    http_proxy="http://user:Xq7%2F%40@127.0.0.1:$port/" run -0 packages nftables
    [ "$(<"$BATS_TEST_TMPDIR/login")" = "user:Xq7/@" ]

    http_proxy="http://user:$password@127.0.0.2:$port" run -69 packages absent
    unreachable "http_proxy=http://127.0.0.2:$port"
    no_secret Xq7
}

@test "no_proxy keeps the archive away from the proxy, in each of its spellings" {
    local setting
    echo "deb http://127.0.0.1:$port/debian trixie main" >"$root/etc/apt/sources.list"
    export http_proxy=http://$proxy
    run -75 packages --possible tool

    for setting in no_proxy=127.0.0.1 "NO_PROXY=localhost, 127.0.0.1" "no_proxy=*.0.0.1" "no_proxy=*"; do
        rm -r "$root"/var/lib/apt/lists/*
        export "${setting?}"
        run -0 packages --possible tool
        unset "${setting%%=*}"
    done
}

@test "with lists of an earlier day, the download and the backports say that the archive cannot be reached" {
    make_system bookworm
    http_proxy=http://$tinyproxy_login@$proxy packages --possible tool

    run -69 packages tool
    unreachable "/pool/bookworm/tool_1_all.deb"

    run -69 packages "tool >= 2"
    unreachable "Connection refused"
    [ -z "$(ls "$root/etc/apt/sources.list.d")" ]

    run -69 machine
    unreachable "Connection refused"
}

@test "Debian 13 is advised only if the archive answers that it has no backports" {
    make_system bookworm
    export http_proxy=http://$tinyproxy_login@$proxy
    rm -r "$BATS_TEST_TMPDIR/served/debian/dists/bookworm-backports"

    run -69 packages "tool >= 2"
    [ "${lines[-1]}" = "next:  use Debian 13, or ./demo --container" ]
}

@test "a mirror stands in for the archive and its backports, and changes no source" {
    make_system bookworm
    cp -r "$root/etc" "$BATS_TEST_TMPDIR/before"
    export REHOME_MIRROR=http://127.0.0.1:$port/debian/ http_proxy=http://$proxy

    run -0 machine
    has nftables 1
    run -0 packages "tool >= 2"
    has tool 2
    diff -r "$BATS_TEST_TMPDIR/before" "$root/etc"
}

@test "a wrong mirror is named, and one with a login is refused" {
    REHOME_MIRROR=http://127.0.0.1:$port/elsewhere run -69 packages tool
    [[ "${lines[-2]}" == *"/elsewhere trixie Release' does not have a Release file"* && "${lines[-1]}" == *"correct REHOME_MIRROR"* ]]

    REHOME_MIRROR=http://$tinyproxy_login@127.0.0.1:$port/debian run -78 packages tool
    no_secret "$tinyproxy_secret"
}

@test "the sign-in page of a network is not taken for an archive that lacks a package" {
    echo '<html>Please sign in</html>' >"$BATS_TEST_TMPDIR/served/debian/dists/trixie/InRelease"
    http_proxy=http://$tinyproxy_login@$proxy run -69 packages tool
    unreachable InRelease
}

@test "the build of an image finds the host's loopback under the engine's name for it" {
    source deploy/provision/archive.bash
    timeout() { [ "${*: -2}" = "$listens 3128" ]; }

    listens=host.docker.internal
    [ "$(archive_from_container http://a:b@localhost:3128/)" = http://a:b@host.docker.internal:3128/ ]
    [ "$(archive_from_container http://10.1.1.1:3128)" = http://10.1.1.1:3128 ]
    listens=host.containers.internal
    [ "$(archive_from_container 'http://[::1]:3128')" = http://host.containers.internal:3128 ]
    listens=127.0.0.1
    [ "$(archive_from_container http://127.0.0.1:3128)" = http://127.0.0.1:3128 ]
}

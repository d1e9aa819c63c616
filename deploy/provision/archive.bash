# archive: how apt gets to the distribution's archive, and what to say if it does not (docs/reference/machines.md, "Proxies and mirrors").
#
#   archive_begin FOLDER      take the proxy and the mirror from the environment; FOLDER is an empty one that the caller removes
#   archive_leave_container   in the build of an image: look for the host's loopback where the engine offers it
#   archive_get ARG...        apt-get, as root; it waits while another apt holds a lock, and says so on the descriptor REHOME_NOTICES
#   archive_cache ARG...      apt-cache
#   archive_update            apt-get update
#   archive_distrust_lists    make the next archive_update fetch all lists again
#   archive_failed            whether that failed for the archive's own lists; archive_own_trouble prints how
#   archive_download_failed   whether the last archive_get could not fetch a file
#   archive_finish_dpkg       finish what an interrupted dpkg has left; fails if apt must do the rest
#   archive_half_unpacked     the packages that apt must then install again
#   archive_explain           after a failure, sets archive_what and archive_next
#
# Nothing here changes apt's configuration, so no password of a proxy reaches a disk.

apt_folder=/etc/apt
os_release=/etc/os-release

# A machine's clock is behind after its host has slept, and apt would refuse lists that are younger. Old lists are still refused.
archive_options=(-o Acquire::Max-FutureTime=31536000)
archive_cache_options=()

# The warnings and errors of the last apt-get.
archive_trouble=""

# How long to wait for another apt. A new machine may spend minutes on its own updates.
archive_lock_wait_s=900

as_root() {
    if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi
}

# A field of /etc/os-release.
release() {
    # shellcheck disable=SC1090 # a file of the system
    (. "$os_release" && echo "${!1:-}")
}

# --- The proxy and the mirror ---

# Percent-encodes its argument, except what is encoded already.
archive_encoded() {
    local LC_ALL=C rest=$1
    while [ -n "$rest" ]; do
        case $rest in
            [A-Za-z0-9._~-]* | %[0-9A-Fa-f][0-9A-Fa-f]*) printf %s "${rest:0:1}" ;;
            *) printf %%%02X "'${rest:0:1}" ;;
        esac
        rest=${rest:1}
    done
}

# The address of a proxy as apt needs it. apt would take a part of a password with a slash for the host, and print it.
archive_proxy() {
    local scheme=http rest=$1 login=""
    [ -n "$rest" ] || return 0
    [[ ! $rest =~ ^([A-Za-z0-9]+)://(.*) ]] || scheme=${BASH_REMATCH[1],,} rest=${BASH_REMATCH[2]}

    if [[ $rest == *@* ]]; then
        login=$(archive_encoded "${rest%@*}")@
        login=${login/\%3A/:}
    fi
    echo "$scheme://$login${rest##*@}"
}

# archive_on_loopback ADDRESS: if so, BASH_REMATCH has what precedes the host in 1, the host in 3, and what follows in 4.
archive_on_loopback() {
    [[ $1 =~ ^([a-z0-9]+://([^/]*@)?)(localhost|127\.[0-9.]+|\[::1\])((:([0-9]+))?(/.*)?)$ ]]
}

# apt reads only the lower-case variables, and its no_proxy knows neither blanks nor stars.
archive_take_proxy() {
    http_proxy=$(archive_proxy "${http_proxy:-${HTTP_PROXY:-}}")
    https_proxy=$(archive_proxy "${https_proxy:-${HTTPS_PROXY:-$http_proxy}}")

    no_proxy=${no_proxy:-${NO_PROXY:-}}
    no_proxy=${no_proxy// /,}
    [[ ,$no_proxy, != *,\*,* ]] || http_proxy="" https_proxy=""
    no_proxy=$(tr -d '*' <<<"$no_proxy" | tr -s , | sed -e 's/^,//' -e 's/,$//')
}

# The system may have packages from the security archive, and their -dev packages must be of the same version. A mirror that
# has that archive keeps it under this name.
archive_write_sources() {
    local codename
    codename=$(release VERSION_CODENAME)
    printf 'deb %s %s main\n' "$archive_mirror" "$codename" "$archive_mirror" "$codename-updates" \
        "$archive_mirror-security" "$codename-security" >"$apt_folder/sources.list"
}

# The mirror replaces apt's sources for this run only. The lists of the system's own sources stay.
archive_take_mirror() {
    archive_mirror=${REHOME_MIRROR:-}
    archive_mirror=${archive_mirror%/}
    [ "$(release ID)" = debian ] || archive_mirror=""
    [ -n "$archive_mirror" ] || return 0

    if [[ ! $archive_mirror =~ ^https?://[^@[:space:]]+$ ]]; then
        echo "packages: REHOME_MIRROR must be an http or https address without a login, which an image would keep" >&2
        echo "next:  set it like http://HOST/debian, or unset it" >&2
        exit 78
    fi

    # A proxy has a loopback of its own.
    ! archive_on_loopback "$archive_mirror" || http_proxy="" https_proxy=""

    apt_folder=$1
    mkdir "$apt_folder/sources.list.d"
    archive_write_sources
    archive_options+=(-o "Dir::Etc::SourceList=$apt_folder/sources.list" -o "Dir::Etc::SourceParts=$apt_folder/sources.list.d"
        -o APT::Get::List-Cleanup=false)
}

archive_begin() {
    archive_take_proxy
    archive_take_mirror "$1"

    # Container images turn apt's cache off, and each apt-cache would then take seconds to read the lists.
    archive_cache_options=(-o "Dir::Cache::pkgcache=$1/pkgcache.bin")
}

# Prints ADDRESS as a container reaches it. With the host's network that is the address itself; Docker Desktop and podman's
# virtual machine have a name for the host's loopback.
archive_from_container() {
    local before own after port host
    archive_on_loopback "$1" || { echo "$1" && return; }
    before=${BASH_REMATCH[1]} own=${BASH_REMATCH[3]} after=${BASH_REMATCH[4]} port=${BASH_REMATCH[6]:-80}

    for host in "$own" host.docker.internal host.containers.internal; do
        # shellcheck disable=SC2016 # for the inner bash
        ! timeout 10 bash -c ': <"/dev/tcp/$0/$1"' "${host//[][]/}" "$port" 2>/dev/null || { echo "$before$host$after" && return; }
    done
    echo "$1"
}

archive_leave_container() {
    http_proxy=$(archive_from_container "$http_proxy")
    https_proxy=$(archive_from_container "$https_proxy")
    [ -n "$archive_mirror" ] || return 0

    archive_mirror=$(archive_from_container "$archive_mirror")
    archive_write_sources
}

# --- apt ---

archive_cache() {
    LC_ALL=C apt-cache "$@" "${archive_options[@]}" "${archive_cache_options[@]}"
}

# sudo drops the proxy's variables, and writes those that it is told to keep into the system's log. Every user can read a
# command line. So they go to root through a pipe.
archive_get_once() {
    local errors name status=0
    errors=$(mktemp)

    # shellcheck disable=SC2016 # for root's shell
    as_root bash -c 'eval "$(cat)" && LC_ALL=C DEBIAN_FRONTEND=noninteractive exec "$@"' bash apt-get "${archive_options[@]}" "$@" \
        2>"$errors" < <(
        for name in http_proxy https_proxy no_proxy; do
            [ -z "${!name:-}" ] || printf 'export %s=%q\n' "$name" "${!name}"
        done
    ) || status=$?

    archive_errors=$(<"$errors")
    archive_trouble=$(grep '^[WE]: ' "$errors") || true
    rm -f "$errors"
    return "$status"
}

# apt can wait for the lock of dpkg by itself, but not for those of its lists and downloads.
archive_get() {
    local archive_errors status lock told="" deadline=$((SECONDS + archive_lock_wait_s))

    while true; do
        status=0
        archive_get_once "$@" || status=$?
        lock=$(grep -m 1 '^E: Could not get lock ' <<<"$archive_trouble") || break
        [ "$SECONDS" -lt "$deadline" ] || break

        if [ -z "$told" ]; then
            told=yes
            printf 'packages: waiting up to %d minutes for another apt to end\n          %s\n' \
                $((archive_lock_wait_s / 60)) "${lock#E: }" >&"${REHOME_NOTICES:-2}"
        fi
        sleep 2
    done

    [ -z "$archive_errors" ] || echo "$archive_errors" >&2
    return "$status"
}

# apt does not sync its lists, so a power cut can empty them. It would keep those for as long as the archive does not change.
archive_distrust_lists() {
    archive_lists_suspect=yes
}

archive_discard_lists() {
    local lists
    eval "$(apt-config shell lists Dir::State::lists/d)"
    as_root find "${lists:?}" -type f ! -name lock -delete
    archive_lists_suspect=""
}

# apt-get exits with 0 if the network fails, so its status does not tell whether the lists were fetched: archive_failed does.
archive_update() {
    local status=0
    [ -z "${archive_lists_suspect:-}" ] || archive_discard_lists
    archive_get -q update || status=$?

    # Many set only https_proxy, and Debian's container images ask for the archive by http.
    if [ -z "${http_proxy:-}" ] && [ -n "${https_proxy:-}" ] && archive_failed; then
        http_proxy=$https_proxy status=0
        archive_get -q update || status=$?
    fi
    return "$status"
}

# Prints the lines of archive_trouble that concern the distribution's archive: the source that has base-files, and the
# backports. Another source may be broken without harm. If apt knows no base-files, it has never read the archive.
archive_own_trouble() {
    local addresses address patterns=(-e "/dists/$(release VERSION_CODENAME)-backports/" -e "Could not get lock")
    [ -n "$archive_trouble" ] || return 0

    addresses=$(archive_cache madison base-files 2>/dev/null | awk -F '|' '{ split($3, word, " "); print word[1] }') || true
    [ -n "$addresses" ] || { echo "$archive_trouble" && return; }

    for address in $addresses; do patterns+=(-e "Failed to fetch $address/"); done
    grep -F "${patterns[@]}" <<<"$archive_trouble" || true
}

archive_failed() {
    [ -n "$(archive_own_trouble)" ]
}

archive_download_failed() {
    [[ $archive_trouble == *"Failed to fetch"* ]]
}

# shellcheck disable=SC2016 # fields of dpkg
archive_half_unpacked() {
    dpkg-query -W -f '${db:Status-Status} ${binary:Package}\n' | sed -n 's/^half-installed //p'
}

# dpkg alone cannot finish a package that is half unpacked, or whose dependencies were not unpacked yet.
archive_finish_dpkg() {
    as_root env DEBIAN_FRONTEND=noninteractive dpkg --configure --pending >/dev/null 2>&1 && [ -z "$(archive_half_unpacked)" ]
}

# --- Messages ---

# The line of apt that says the most: the one about the release itself, or else about any download.
archive_reason() {
    local own pattern
    own=$(archive_own_trouble)
    for pattern in "Failed to fetch .*/dists/$(release VERSION_CODENAME)/" "^E: .* $(release VERSION_CODENAME) " "Failed to fetch" "^E: " .; do
        ! grep -m 1 -e "$pattern" <<<"${own:-$archive_trouble}" || return 0
    done
}

# The variables that apt was given, without the proxy's login.
archive_settings() {
    local name said=""
    for name in http_proxy https_proxy; do
        [ -z "${!name:-}" ] || said+=", $name=${!name/:\/\/*@/://}"
    done

    if [ -z "$said" ]; then
        said=", no http_proxy"
    elif [ -n "${no_proxy:-}" ]; then
        said+=", no_proxy=$no_proxy"
    fi
    echo "apt was given ${said#, }"
}

# archive_by_http FILE: the archive that has this file of apt's message, with http for its scheme. Debian's disk image names its
# archive in a list: mirror+file:/etc/apt/mirrors/debian.list/dists/trixie/InRelease.
archive_by_http() {
    local address=${1%%/dists/*}
    address=${address%%/pool/*}
    [[ $address != mirror+file:* ]] || address=$(grep -m 1 -o '^https\?://[^[:space:]]*' "${address#mirror+file:}")

    address=${address%-security}
    echo "http://${address#*://}"
}

# shellcheck disable=SC2034 # for the caller
archive_explain() {
    local archive reason mirror="" again="; then run the same command again"
    archive=$(release NAME)
    archive="${archive%% *}'s archive"
    [ "$(release ID)" != debian ] || mirror=", or set REHOME_MIRROR to a mirror such as http://HOST/debian"
    [ -z "${archive_mirror:-}" ] || mirror=", or correct REHOME_MIRROR"

    reason=$(archive_reason | tr -s ' ')
    reason=${reason#?: }
    archive_what="$archive cannot be reached: ${reason#Failed to fetch } ($(archive_settings))"

    case $reason in
        *" 407 "*)
            archive_next="the proxy wants a valid login: set http_proxy and https_proxy to http://USER:PASSWORD@HOST:PORT$again"
            ;;
        "Failed to fetch "*"Invalid response from proxy"*)
            archive_next="the proxy refuses https: set REHOME_MIRROR=$(archive_by_http "${reason#Failed to fetch }")$again"
            [ "$(release ID)" = debian ] || archive_next="the proxy refuses https: give apt's sources http addresses$again"
            ;;
        *[Cc]ertificate*)
            archive_next="apt does not trust the certificate that it was shown: use an archive with an http address$mirror$again"
            ;;
        *"Could not get lock"*)
            archive_what="apt is in use: $reason" archive_next="wait for that process to end$again"
            ;;
        "Failed to fetch "*" 404 "* | *"Hash Sum mismatch"* | *"unexpected size"*)
            archive_what="$archive did not deliver a file: ${reason#Failed to fetch }" archive_next="wait a while$mirror$again"
            ;;
        "Failed to fetch "*)
            archive_next="check the network; behind a proxy, set http_proxy and https_proxy to http://HOST:PORT$mirror$again"
            ;;
        *)
            archive_what="apt cannot use $archive: $reason" archive_next="check the system's clock and apt's sources$mirror$again"
            ;;
    esac
}

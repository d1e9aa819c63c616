# shellcheck shell=sh
# system: how ./demo and ./check decide between this system and a container, and how they get the container's image.
#
#   system_plan WHO     WHO is demo, check, or full for `check --full`. Sets `plan` to ready, install or container; for a
#                       container also `obstacle`
#   system_lists WHO    prints the lists of Debian's packages that WHO needs
#   system_plan_phone   after a plan without a container: changes it if the softphone of `demo --phone` is missing
#   system_engine WHO   sets `engine` to a working one and prints why a container is used, or exits with advice
#   system_image WHO    builds the image; system_image_name prints its name
#
# Source it at the root of the clone. It must work in any POSIX shell, on macOS, too.

# shellcheck disable=SC1091 # it is checked as a file of its own
. deploy/provision/versions.sh

# ./check looks for its tools here first, before those of a user's version manager.
system_check_path=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:

# Docker Desktop would print an advertisement after a command on a terminal.
export DOCKER_CLI_HINTS=false

# The tools that the steps of ./check cannot do without; the tests that need any other tool skip.
system_check_tools='bats parallel python3 jq sqlite3 curl'
system_full_tools='gcc clang-22 clang-format-22 clang-tidy-22 shellcheck npm chromium'

system_lists() {
    case $1 in
        demo) echo deploy/packages.txt ;;
        check) echo deploy/packages.txt deploy/packages-check.txt ;;
        full) echo deploy/packages.txt deploy/packages-check.txt deploy/packages-full.txt deploy/packages-deb.txt ;;
    esac
}

system_has() {
    command -v "$1" >/dev/null 2>&1
}

# The libraries that have no file for pkg-config, as HEADER:NAME.
system_plain_libraries='csv.h:libcsv utlist.h:uthash'

# Whether the compiler finds the header, where CMake would look for it.
system_has_header() {
    echo "#include <$1>" | CPATH=${CPATH:-}:$(echo "${CMAKE_PREFIX_PATH:-/usr}:" | sed 's|:|/include:|g') cc -E -x c - >/dev/null 2>&1
}

# What WHO needs and this system lacks, under the names that every distribution knows, as one line.
system_lacks() {
    {
        tools='cc cmake ninja pkg-config protoc protoc-gen-c'
        [ "$1" = demo ] || tools="$tools $system_check_tools"
        [ "$1" != full ] || tools="$tools $system_full_tools"
        for tool in $tools; do
            system_has "$tool" || echo "$tool"
        done

        # The indented libraries are those of the tests.
        indent=''
        [ "$1" = demo ] || indent=' *'
        sed -n "s/^${indent}rehome_package([^ ]* \"*\([^\")]*\)\"*)\$/\1/p" deploy/cmake/packages.cmake | sed -e 's/>=/ >= /' |
            while read -r module; do
                pkg-config --exists "$module" 2>/dev/null || echo "$module"
            done

        for library in $system_plain_libraries; do
            system_has_header "${library%:*}" || echo "${library#*:}"
        done
    } | paste -s -d , - | sed -e 's/,/, /g'
}

# system_offered PACKAGE: the major and minor version that apt would install, as far as its lists tell without root.
system_offered() {
    LC_ALL=C apt-cache policy "$1" 2>/dev/null | sed -n 's/^  Candidate: \([0-9]*:\)\{0,1\}\([0-9]*\.[0-9]*\).*/\2/p'
}

# Whether this is a release whose own compiler is known to be too old. A new system has no lists that would tell.
system_is_old_release() {
    grep -qsE '^(VERSION|UBUNTU)_CODENAME="?(bullseye|bookworm|focal|jammy|noble)' /etc/os-release
}

# system_too_old_in_apt COMMAND PACKAGE TOOL: prints the obstacle if the command is missing, and apt's package will not do.
system_too_old_in_apt() {
    ! system_has "$1" && system_has apt-get || return 0

    offered=$(system_offered "$2")
    if [ -n "$offered" ] && versions_old users "$3" "$offered"; then
        echo "rehome needs $3 $(versions_least users "$3"), but apt would install $3 $offered"
    elif [ -z "$offered" ] && system_is_old_release; then
        echo "rehome needs $3 $(versions_least users "$3"), but apt would install an older one"
    fi
}

# Prints the obstacle if the tools that WHO would build with are too old. It is never cached, so an upgrade ends it.
# shellcheck disable=SC2030 # PATH is for this function only
system_too_old() (
    [ "$1" = demo ] || PATH=$system_check_path$PATH
    if [ "$1" = full ]; then
        versions_outdated developers | sed -e 's/^/development /'
    else
        compiler=${CC:-cc}
        {
            versions_outdated users | sed -e 's/^/rehome /'
            system_too_old_in_apt "${compiler%% *}" gcc GCC
            system_too_old_in_apt cmake cmake CMake
        } | sed -n 1p
    fi
)

# Whether the tools are too old for WHO. Sets `obstacle`, and `other_way` to what would let it build here.
system_refuses_tools() {
    too_old=$(system_too_old "$1")
    [ -n "$too_old" ] || return 1

    plan=container obstacle=$too_old
    other_way="use Debian 13, or put GCC $(versions_least users GCC) and CMake $(versions_least users CMake) or later into /usr/local/bin"
    [ "$1" != full ] || other_way="deploy/provision/tools, which installs them from conda-forge"
}

# A cached obstacle holds only for the same release, tools and lists of packages.
system_fingerprint() {
    # shellcheck disable=SC2046 # a list of files
    { versions_found GCC "${CC:-cc}"; versions_found CMake; cat /etc/os-release $(system_lists "$1"); } 2>/dev/null | cksum
}

# shellcheck disable=SC2034 # for the caller
system_plan() {
    plan=container obstacle='' obstacle_code=69 lacking='' other_way=''
    if [ "$(uname -s)" != Linux ]; then
        obstacle="rehome needs Linux, and this is $(uname -s)"
        return
    fi

    ! system_refuses_tools "$1" || return 0
    versions_forget_old build/release

    lacking=$(system_lacks "$1")
    if [ "$1" = demo ] && [ -z "$lacking" ]; then
        plan=ready
        return
    fi

    obstacle="this system has no apt to install the missing tools and libraries"
    if system_has apt-get && system_has dpkg-query; then
        obstacle_file=build/container/obstacle-$1 obstacle_key=$(system_fingerprint "$1")

        # Use the cached answer: asking apt again would cost time and a sudo password at every call.
        if [ -n "$lacking" ] && [ "$(sed -n 2p "$obstacle_file" 2>/dev/null)" = "$obstacle_key" ]; then
            obstacle=$(sed -n 1p "$obstacle_file")
            return
        fi

        # shellcheck disable=SC2046 # a list of files
        obstacle=$(deploy/provision/packages --possible $(system_lists "$1"))
        case $? in
            0) plan=install ;;
            77) obstacle_code=77 ;;
            69) obstacle_lasts=yes ;;
            75) obstacle_is_archive=yes ;;
            78) exit 78 ;;
            *) exit 70 ;;
        esac

        # apt may have had no lists until now.
        [ "$plan" != install ] || ! system_refuses_tools "$1" || return 0
    fi

    [ "$plan" = install ] || [ -n "$lacking" ] || plan=ready
}

# shellcheck disable=SC2034,SC2031 # for the caller; its own PATH
system_plan_phone() {
    if system_has baresip && (PATH=$PATH:/usr/sbin:/sbin && system_has dnsmasq); then
        return
    fi

    plan=container obstacle="this system has no apt to install baresip and dnsmasq" obstacle_code=69
    if system_has apt-get && system_has dpkg-query; then
        obstacle=$(deploy/provision/packages --possible deploy/packages-phone.txt)
        case $? in
            0) plan=install ;;
            77) obstacle_code=77 ;;
            75) obstacle_is_archive=yes ;;
            78) exit 78 ;;
        esac
    fi
}

system_engine() {
    silent=''
    for engine in ${REHOME_ENGINE:-docker podman}; do
        system_has "$engine" || continue
        if "$engine" info >/dev/null 2>&1; then
            [ -z "${obstacle:-}" ] || echo "$1: $obstacle, so rehome runs in a Debian 13 container ($engine)." >&2
            return
        fi
        silent=${silent:-$engine}
    done

    # An engine may have a way to the archive that apt lacks, but that is no reason to install one.
    if [ -n "${obstacle_is_archive:-}" ]; then
        echo "$1: $obstacle" >&2
        echo "next:  mend that, and run ./$1 again. A proxy is set by http_proxy and https_proxy (http://USER:PASSWORD@HOST:PORT)," \
            "a mirror of Debian by REHOME_MIRROR" >&2
        exit 69
    fi

    if [ -n "$silent" ]; then
        trouble="$silent is installed but does not answer"
        next="start $silent, or get the right to use it; \`$silent info\` says what is wrong"
    else
        trouble="neither Docker nor podman is installed"
        [ -z "${REHOME_ENGINE:-}" ] || trouble="REHOME_ENGINE names $REHOME_ENGINE, which is not installed"
        next="install ${REHOME_ENGINE:-Docker or podman}, and run ./$1 again"
    fi

    echo "$1: ${obstacle:---container needs Docker or podman}, and $trouble." >&2
    echo "next:  $next" >&2
    if [ -n "${other_way:-}" ]; then
        echo "or:    $other_way" >&2
    elif [ -n "${lacking:-}" ]; then
        echo "or:    install these, the libraries with their headers: $lacking" >&2
    fi
    exit "${obstacle_code:-69}"
}

# Each clone has images of its own, because two clones may hold different versions.
system_image_name() {
    echo "localhost/rehome-$1:$(pwd -P | cksum | cut -d ' ' -f 1)"
}

# system_network_options FLAG: the options that take the proxy and the mirror into a build (--build-arg) or a container (--env).
# Each names a variable, and the engine reads its value, so that no password stands in a command line.
system_network_options() {
    network=''
    for name in http_proxy https_proxy no_proxy HTTP_PROXY HTTPS_PROXY NO_PROXY REHOME_MIRROR; do
        eval "value=\${$name:-}"
        [ -n "$value" ] || continue
        echo "$1 $name"

        # Other systems run the build in a virtual machine, whose network is not the host's (deploy/provision/archive.bash).
        value=${value##*@}
        case $(uname -s):$name:${value#*://} in
            *:no_proxy:* | *:NO_PROXY:*) ;;
            Linux:"$name":localhost* | Linux:"$name":127.* | Linux:"$name":"[::1]"*) network=--network=host ;;
        esac
    done
    echo "$network"
}

system_image() {
    file=Dockerfile
    [ "$1" = demo ] || file=deploy/container/check.Dockerfile

    # shellcheck disable=SC2046,SC2086 # lists of options
    BUILDKIT_PROGRESS=plain "$engine" build --file "$file" --tag "$(system_image_name "$1")" --force-rm \
        ${REHOME_WERROR:+--build-arg REHOME_WERROR} \
        $(system_network_options --build-arg) ${REHOME_BASE_IMAGE:+--build-arg "REHOME_BASE_IMAGE=$REHOME_BASE_IMAGE"} \
        ${REHOME_MAMBA_IMAGE:+--build-arg "REHOME_MAMBA_IMAGE=$REHOME_MAMBA_IMAGE"} ${REHOME_BUILD_OPTIONS:-} . || return

    mkdir -p build/container
    [ -z "${obstacle_lasts:-}" ] || printf '%s\n' "$obstacle" "$obstacle_key" >"$obstacle_file"
}

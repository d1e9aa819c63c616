# shellcheck shell=sh
# versions: whether the tools are as new as deploy/tools.txt demands. WHO is users or developers, and TOOL a name of that table.
#
#   versions_least WHO TOOL        prints the oldest version that will do
#   versions_found TOOL [COMMAND]  prints the tool and its version, or nothing; a compiler is GCC or clang, whichever it says
#   versions_old WHO TOOL VERSION  whether that version is too old
#   versions_outdated WHO          prints `needs …, but …` if a tool is too old; for developers also if one is missing
#   versions_require_node WHAT     ends the script, with advice, unless Node.js will do
#   versions_forget_old FOLDER...  makes CMake look for a compiler again where it remembers one that is too old for users
#
# Source it at the root of the clone. It must work in any POSIX shell.

versions_table=$PWD/deploy/tools.txt

versions_least() {
    while read -r versions_tool versions_users versions_developers; do
        [ "$versions_tool" = "$2" ] || continue
        if [ "$1" = users ]; then echo "$versions_users"; else echo "$versions_developers"; fi
    done <"$versions_table"
}

versions_found() {
    # shellcheck disable=SC2086 # CC may have several words
    case $1 in
        GCC) echo '__clang_major__ __GNUC__' | $2 -E -x c - |
            sed -n -e 's/^__clang_major__ \([0-9][0-9]*\)$/GCC \1/p' -e 's/^\([0-9][0-9]*\) [0-9]*$/clang \1/p' ;;
        CMake) cmake --version | sed -n 's/^cmake version \([0-9]*\.[0-9]*\).*/CMake \1/p' ;;
        Node.js) node --version | sed -n 's/^v\([0-9]*\)\..*/Node.js \1/p' ;;
    esac 2>/dev/null || true
}

# MAJOR[.MINOR] as one number.
versions_number() {
    set -- "$1.0"
    set -- "${1%%.*}" "${1#*.}"
    echo $(($1 * 1000 + ${2%%.*}))
}

versions_old() {
    [ "$(versions_number "$3")" -lt "$(versions_number "$(versions_least "$1" "$2")")" ]
}

# versions_lack WHO TOOL [FOUND VERSION]: prints `NEEDED|PRESENT` unless what was found will do. A compiler that is neither GCC nor clang
# is left to CMake.
versions_lack() {
    if [ $# = 4 ]; then
        ! versions_old "$1" "$3" "$4" || echo "$3 $(versions_least "$1" "$3")|$3 $4"
    elif [ "$1" = developers ]; then
        echo "$2 $(versions_least "$1" "$2")|no $2"
    fi
}

# versions_words FIELD LINES: that field of each line, as `a, b and c`.
versions_words() {
    echo "$2" | cut -d '|' -f "$1" | paste -s -d , - | sed -e 's/,/, /g' -e 's/\(.*\),/\1 and/'
}

# shellcheck disable=SC2046 # a tool and its version
versions_outdated() {
    versions_lacks=$(
        if [ "$1" = users ]; then
            versions_lack "$1" GCC $(versions_found GCC "${CC:-cc}")
            versions_lack "$1" CMake $(versions_found CMake)
        else
            versions_lack "$1" GCC $(versions_found GCC gcc)
            versions_lack "$1" CMake $(versions_found CMake)
            versions_lack "$1" Node.js $(versions_found Node.js)
        fi
    )
    [ -z "$versions_lacks" ] || echo "needs $(versions_words 1 "$versions_lacks"), but this system has $(versions_words 2 "$versions_lacks")"
}

# shellcheck disable=SC2046 # a tool and its version
versions_require_node() {
    versions_lacks=$(versions_lack developers Node.js $(versions_found Node.js))
    [ -n "$versions_lacks" ] || return 0

    echo "$1 needs ${versions_lacks%|*}, but this system has ${versions_lacks#*|}." >&2
    echo "next:  deploy/provision/tools, which installs it" >&2
    exit 69
}

versions_forget_old() {
    for versions_folder; do
        for versions_file in "$versions_folder"/CMakeFiles/*/CMakeCCompiler.cmake; do
            [ -f "$versions_file" ] || continue
            versions_name=$(sed -n -e 's/^set(CMAKE_C_COMPILER_ID "GNU")/GCC/p' -e 's/^set(CMAKE_C_COMPILER_ID "Clang")/clang/p' "$versions_file")
            versions_major=$(sed -n 's/^set(CMAKE_C_COMPILER_VERSION "\([0-9]*\)\..*/\1/p' "$versions_file")

            if [ -n "$versions_name" ] && versions_old users "$versions_name" "${versions_major:-0}"; then
                rm -rf "$versions_folder/CMakeCache.txt" "$versions_folder/CMakeFiles"
            fi
        done
    done
}

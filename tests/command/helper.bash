# Shared by the command tests: the path of the command, and a separate REHOME_HOME for each test.

# shellcheck source=tests/jq.bash
source "${BASH_SOURCE[0]%/*}/../jq.bash"

rehome_find() {
    local root="$BATS_TEST_DIRNAME/../.."
    if [ -z "${REHOME:-}" ]; then
        for preset in release dev; do
            if [ -x "$root/build/$preset/cluster/command/rehome" ]; then
                REHOME="$root/build/$preset/cluster/command/rehome"
                break
            fi
        done
    fi
    [ -x "${REHOME:-}" ] || { echo "the command is not built"; return 1; }
    export REHOME
    export REHOME_HOME="$BATS_TEST_TMPDIR/home"
    cd "$root" || return 1
}

# For tests that need the daemons.
rehome_daemons() {
    local bin
    bin="$(dirname "$REHOME")/../../node/main"
    for name in node pg icm fleet; do
        [ -x "$bin/rehome-$name" ] || { echo "rehome-$name is not built"; return 1; }
    done
}

# For tests that attack a cluster: the program that does it, of the preset that has tests.
hostile_find() {
    HOSTILE="$(dirname "$REHOME")/../../../dev/tests/command/hostile/hostile"
    [ -x "$HOSTILE" ] || { echo "hostile is not built"; return 1; }
}

# eventually SECONDS COMMAND...: until it succeeds; fails with its last output if it never does. The pauses grow from
# 50 to 400 ms, because each try starts programs, and a long wait should leave the processors to the cluster. The stub of
# tests/meta/stub/run never changes its answer, so there is one try with it.
eventually() {
    local end=$((SECONDS + $1)) output pause=5
    shift
    until output=$("$@" 2>&1); do
        if [ "$SECONDS" -ge "$end" ] || [ -n "${REHOME_STUB:-}" ]; then
            echo "never: $*"
            echo "$output"
            return 1
        fi
        sleep "$(printf '0.%02d' "$pause")"
        pause=$((pause < 30 ? pause * 4 / 3 + 1 : 40))
    done
}

# as_soon_as PID COMMAND...: retry COMMAND until it succeeds; fail if process PID exits first.
as_soon_as() {
    until "${@:2}"; do
        kill -0 "$1" 2>/dev/null || { "${@:2}"; return; }
        sleep 0.002
    done
}

# Processes that have this home in their command line: 'pid command', one a line.
processes_of() {
    pgrep -af "rehome-.*$1" || true
}

# unpacked FILE: the text of a replay file, with its parts unpacked.
unpacked() {
    python3 -c '
import base64, re, sys, zlib
text = open(sys.argv[1]).read()
print(re.sub(r"(?<=id=)[a-z]+-\d+[^>\s]*>([^<]+)", lambda part: zlib.decompress(base64.b64decode(part[1])).decode(), text))' "$1"
}

# face: lists the public interface of the command $REHOME, one item on each line, sorted. A build must keep all items of
# the last release (tests/command/released.bats). An item that an upgrade step of the changelog takes away is deleted from its list.

# face_add NEW KEPT: adds the items of the five lists in the folder NEW to those in KEPT. It takes no item away.
face_add() {
    local list headings
    for list in options json http junit csv; do
        LC_ALL=C sort -u -o "$2/$list.txt" "$1/$list.txt" "$2/$list.txt"
    done

    # A heading that has only gained columns holds the promise of the shorter one, which sorts just before it.
    headings=$(awk 'NR > 1 && index($0, before ",") != 1 { print before } { before = $0 } END { print before }' "$2/csv.txt")
    echo "$headings" >"$2/csv.txt"
}

# "COMMAND", "COMMAND --option", and "COMMAND --option word" for each word that the option takes.
face_options() {
    local command
    for command in $("$REHOME" --help | awk '/^  [a-z]/ { print $1 }'); do
        echo "$command"
        "$REHOME" "$command" --help | awk -v command="$command" '
            /^  (-[a-z], |    )--[a-z]/ {
                sub(/^ +/, "")
                if (match($0, /^-[a-z], /)) { print command " " substr($0, 1, 2); $0 = substr($0, 5) }
                print command " " $1
                if ($2 ~ /^[a-z]+(\|[a-z]+)+$/) {
                    n = split($2, words, "|")
                    for (i = 1; i <= n; i++) print command " " $1 " " words[i]
                }
            }'
    done | sort
}

# face_values LOOK: prints "LOOK: .key[].key type" for each scalar other than null in the JSON object on stdin. The keys
# of Raft's followers and entries depend on the elections, and are printed as a star.
face_values() {
    jq -r --arg look "$1" '
        paths(scalars | select(. != null)) as $p
        | "\($look): \($p | map(if type == "number" then "[]" else ".\(.)" end) | join("")) \(getpath($p) | type)"' |
        sed -E 's/(\.raft\.entries|\.followers)\.[^.]+/\1.*/' | sort -u
}

# face_columns LOOK: prints "LOOK: column NAME" for each column of the CSV file on stdin.
face_columns() {
    sed -n '1s/,/\n/gp' | tr -d '\r' | sed "s/^/$1: column /"
}

# The JSON keys of the read-only commands. It needs a running cluster in which phone 1003 has had a call.
face_json() {
    local look
    for look in status "registrations" "registrations 1003" raft "raft log" calls agents pg tcd "tcd --check" \
        "events --node pgb" faults check "scenario list" "scenario show 1" "explain pg_active" "topology check deploy/topologies/small.yaml" \
        "sim --seeds 1 --faults none"; do
        # shellcheck disable=SC2086 # split into words on purpose
        face_values "$look" <<<"$("$REHOME" $look --json 2>/dev/null)"
    done
}

# face_later_json FOLDER: the same for the commands that came after the first release and need no cluster. They leave a
# campaign in FOLDER/campaign, and an impact result in $REHOME_HOME.
face_later_json() {
    face_values impact <<<"$("$REHOME" impact small --quick --json 2>/dev/null)"
    face_values chaos <<<"$("$REHOME" chaos "${face_chaos[@]}" --seed 1 --json 2>/dev/null)"
    face_values campaign <<<"$("$REHOME" chaos "${face_chaos[@]}" --seeds 1..2 --report "$1/campaign" --json 2>/dev/null)"
    face_values runs <<<"$("$REHOME" runs --json 2>/dev/null)"
    face_values "topology import" <<<"$("$REHOME" topology import docs/example-export -o "$1/imported.yaml" --json </dev/null 2>/dev/null)"
    face_values sweep <<<"$("$REHOME" sweep election-timeout --vary raft.voters=3,5 --seeds 1..2 --report "$1/sweep" --json 2>/dev/null)"
    face_columns trials.csv <"$1/sweep/trials.csv"
    "$REHOME" events --run latest --csv | face_columns "events --csv"
}
face_chaos=(--backend sim --topology small --duration 5s)

# face_csv FOLDER: prints "LOOK: HEADING" for each kind of CSV file that the commands write.
face_csv() {
    local look
    "$REHOME" sim --scenario subscriber-fails --seeds 1 --report "$1/csv-run" --quiet >/dev/null
    for look in events "events --kind fault" "events --kind raft_state" "events --kind call_end" calls tcd; do
        # shellcheck disable=SC2086 # split into words on purpose
        "$REHOME" $look --run "$1/csv-run" --csv | sed -n "1s/^/$look --csv: /p"
    done

    "$REHOME" sweep election-timeout --vary raft.voters=3 --seeds 1 --report "$1/csv-sweep" --json >/dev/null 2>&1
    sed -n '1s/^/trials.csv: /p' "$1/csv-sweep/trials.csv"
    "$REHOME" topology import docs/example-export -o "$1/csv-site.yaml" --json </dev/null >/dev/null 2>&1
    sed -n '1s/^/devices.csv: /p' "$1/csv-site-devices.csv"
}

# face_junit FOLDER: the names of the suites and cases in the JUnit files of a chaos run, a campaign and a scenario.
face_junit() {
    "$REHOME" chaos "${face_chaos[@]}" --seed 1 --junit "$1/chaos.xml" --quiet >/dev/null
    "$REHOME" chaos "${face_chaos[@]}" --seeds 1..2 --report "$1/junit-campaign" --junit "$1/campaign.xml" --quiet >/dev/null
    "$REHOME" sim --scenario subscriber-fails --seeds 1 --report "$1/junit-run" --quiet >/dev/null
    "$REHOME" check "$1/junit-run" --junit "$1/scenario.xml" >/dev/null
    (cd "$1" && grep -oE '<test(suites?|case)( classname="[^"]*")? name="[^"]*"' {chaos,campaign,scenario}.xml) | sort -u
}

# "METHOD PATH" for each route in the table of the server's source.
face_routes() {
    sed -nE 's/^ *\{"(GET|POST)", "([^"]+)".*/\1 \2/p' cluster/web/live/api.c
}

# For each "METHOD PATH" on stdin, the response of the running cluster's live page: its status and content type, the
# values of its JSON, and the names, types and labels of the metrics. $REHOME_HOME must hold a run with a report.
face_http() {
    local page base bearer run body method path options answer
    page=$("$REHOME" open --print)
    base=${page%/#*}
    bearer="Authorization: Bearer ${page#*token=}"
    run=$(basename "$(readlink -f "$REHOME_HOME/runs/latest")")
    body=$(mktemp)

    while read -r method path; do
        case $path in
            */commands) options=(--data '["explain"]') ;;
            */report | */verdict) options=(--get --data "run=$run") ;;
            */frames | */events) options=(--head) ;; # a stream has no end
            *) options=() ;;
        esac
        answer=$(curl --noproxy '*' -s -m 30 -o "$body" -w '%{http_code} %{content_type}' -H "$bearer" "${options[@]}" "$base$path")
        echo "$method $path ${answer%;*}"

        if [[ $answer == *json* ]]; then
            face_values "$path" <"$body"
        elif [ "$path" = /metrics ]; then
            sed -nE -e 's/^# TYPE /metric /p' -e 's/^([a-z_]+)\{([a-z_]+)=.*/metric \1 label \2/p' "$body"
        fi
    done | sort -u
    rm "$body"
}

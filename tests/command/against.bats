#!/usr/bin/env bats
# The folder of a sweep: its files, `rehome report --against`, and `rehome sweep --from`.
# shellcheck disable=SC2154 # bats sets $stderr

# bats file_tags=computes
bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    cd "$BATS_TEST_TMPDIR" || return
    cat >mine.yaml <<'END'
name: mine
title: "A <b>leader</b> hangs"
topology: lesson-three
exact: true
faults: [{at: 0s, for: 2s, fault: hang, target: leader}]
given:
  - {step: healthy, within: 60s, text: healthy}
  - {step: look_on, within: 100ms, by: 100ms, text: a random time}
when: [{step: faults, within: 1ms, text: it hangs}]
then: [{step: look_on, within: 100ms, text: it follows}]
finally: [{step: healthy, within: 60s, text: healthy}]
sweep: {figures: [elect_ms], trials: 4, parts: [{vary: ["raft.heartbeat=20ms,40ms"], labels: ["<i>&", slow]}]}
END
}

# sweep FOLDER OPTION...
sweep() {
    "$REHOME" sweep ./mine.yaml --jobs 1 --quiet --report "$@" >/dev/null
}

# holds FILTER: the JSON of the last `run` satisfies it.
holds() {
    jq_true "$1" <<<"$output"
}

# refused CODE TEXT WORD...
refused() {
    run "-$1" "$REHOME" "${@:3}"
    [[ "$output" == *"$2"* ]]
}

@test "sweep: the folder has the JSON, the build, the tables and each chart" {
    run -0 --separate-stderr "$REHOME" sweep ./mine.yaml --report out --json
    [ "$(jq -c . out/sweep.json)" = "$(jq -c . <<<"$output")" ]
    holds '.build | test("^[0-9a-f]{16}$")'

    python3 - <<'END'
import csv, glob, json, xml.etree.ElementTree as tree
sweep = json.load(open("out/sweep.json"))
page = open("out/sweep.html", encoding="utf-8").read()
assert sweep["build"] in page
assert sorted(glob.glob("*.svg", root_dir="out")) == sorted(sweep["charts"]) and len(sweep["charts"]) == page.count("<figure>") == 2
for name in sweep["charts"]:
    svg = open(f"out/{name}", encoding="utf-8").read().strip()
    assert svg in page and tree.fromstring(svg).tag == "{http://www.w3.org/2000/svg}svg"
for line, row in zip(csv.DictReader(open("out/summary.csv")), sweep["rows"], strict=True):
    figure = row["figures"][line["figure"]]
    assert line["raft.heartbeat"] == row["settings"]["raft.heartbeat"] and line["build"] == sweep["build"]
    assert all(float(line[key]) == figure[key] for key in ("n", "mean", "p50", "max"))
    assert abs(figure["mean"] + float(line["ci95"]) - figure["mean_ci95"][1]) < 0.01
END

    touch out/mine.svg
    sweep out --figures commit_max_ms --seeds 1
    [ "$(cd out && echo ./*.svg)" = "./mine-1-commit_max_ms-distribution.svg ./mine-1-commit_max_ms.svg ./mine.svg" ]
}

@test "sweep: the median of an even count is the mean of the middle two" {
    sweep out
    python3 - <<'END'
import csv, json, statistics
times = sorted(float(trial["elect_ms"]) for trial in csv.DictReader(open("out/trials.csv")) if trial["variant"] == "1")
assert times[1] != times[2]
assert json.load(open("out/sweep.json"))["rows"][0]["figures"]["elect_ms"]["p50"] == statistics.median(times)
END
}

@test "sweep: a page begins with its results, and keeps the names of fixed settings folded" {
    "$REHOME" sweep election-timeout --seeds 1 --jobs 1 --quiet --report out >/dev/null
    python3 - <<'END'
import re
page = open("out/sweep.html", encoding="utf-8").read()
assert "given.1.within" in page and "given.1.within" not in re.sub("<details>.*?</details>", "", page, flags=re.S)
assert page.index("Time until a leader is elected:</b> on average") < page.index("Without randomness") < page.index("<figure>")
END
}

@test "against: each figure has its difference and Welch's interval, and both curves share a chart" {
    sweep before
    sweep after --vary raft.election_timeout=600ms --seeds 1..6
    run -0 --separate-stderr "$REHOME" report before --against after -o both.html --json
    holds '.report == "both.html" and .builds[0] == .builds[1] and (.builds[0] | length == 16)'
    holds '[.rows[].settings] == [{"raft.heartbeat": "20ms"}, {"raft.heartbeat": "40ms"}]'
    holds '.settings_that_differ == {"raft.election_timeout": {"a": null, "b": "600ms"}}'
    holds '.notes | join(" ") | test("same build.*settings differ: raft.election_timeout.*seeds differ: A has 1..4, and B 1..6")'

    python3 - "$output" <<'END'
import csv, json, math, re, statistics, sys
STUDENT = {3: 3.182, 4: 2.776, 5: 2.571, 6: 2.447, 7: 2.365, 8: 2.306}
a, b = ([float(t["elect_ms"]) for t in csv.DictReader(open(f"{side}/trials.csv")) if t["variant"] == "2"] for side in ("before", "after"))
va, vb = (statistics.variance(side) / len(side) for side in (a, b))
margin = STUDENT[int((va + vb) ** 2 / (va**2 / 3 + vb**2 / 5))] * math.sqrt(va + vb)
difference = statistics.mean(b) - statistics.mean(a)
got = json.loads(sys.argv[1])["rows"][1]["figures"]["elect_ms"]
wanted = [statistics.mean(a), statistics.mean(b), difference, difference - margin, difference + margin]
assert all(abs(x - y) < 0.01 for x, y in zip([got["a"], got["b"], got["difference"], *got["difference_ci95"]], wanted, strict=True))

page = open("both.html", encoding="utf-8").read()
chart = re.search("<svg.*?</svg>", page)[0]
assert ">A</text>" in chart and ">B</text>" in chart and "&lt;i&gt;&amp;" in chart
assert "B is higher in 2 of 2 rows" in page and "<i>&" not in page and "<b>leader" not in page
END

    run -0 "$REHOME" report after --against before
    [[ "$output" =~ slow\ +[0-9]+\ +[0-9]+\ +-[0-9]+\ +\+-[0-9] && "$output" == *"B is lower in 2 of 2 rows"* ]]
    [ -s after/against.html ]
}

@test "against: it says if nothing has changed, if the builds differ, and which field of the file does" {
    sweep before
    cp -r before after
    run -0 "$REHOME" report before --against after
    [[ "$output" == *"same build"*"settings are the same"*"same figures in all trials"*"no difference is beyond chance"* ]]

    sed -i 's/for: 2s/for: 3s/' mine.yaml
    sweep after --vary raft.heartbeat=0.04s,60ms
    jq '.build = "0123456789abcdef"' after/sweep.json >edited && mv edited after/sweep.json
    run -0 --separate-stderr "$REHOME" report before --against after --json
    holds '(.rows | length == 1) and .builds[1] == "0123456789abcdef" and .settings_that_differ == {"faults.1.for": {"a": "2s", "b": "3s"}}'
    holds '.notes | join(" ") | test("builds differ.*1 row of A is left out.*1 row of B is left out")'
}

@test "against: a setting of the command line may replace one in which the parts differ" {
    sed -i 's/parts: .*/parts: [{title: near, set: [link_latency=1ms]}, {title: far, set: [link_latency=2ms]}]}/' mine.yaml
    sweep before --seeds 1
    sweep after --seeds 1 --vary link_latency=2ms
    run -0 --separate-stderr "$REHOME" report before --against after --json
    holds '[.rows[].settings.link_latency] == ["1ms", "2ms"] and .settings_that_differ == {"link_latency": {"a": "1ms", "b": "2ms"}}'
}

@test "against: the folder of an older sweep opens, which has no sweep.json" {
    tar -xf "$BATS_TEST_DIRNAME/../compat/sweep-1.tar.xz"
    "$REHOME" sweep election-timeout --vary raft.voters=3,5 --vary link_latency=1ms,5ms --seeds 1..3 --jobs 1 --quiet --report new >/dev/null
    run -0 --separate-stderr "$REHOME" report older --against new --json
    holds '.builds[0] == null and (.rows | length == 4 and all(.figures.elect_ms.a > 100)) and .settings_that_differ == {}'
    holds '.notes[0] | test("builds differ: A is of a release before 2.1.0")'

    run -0 "$REHOME" report older --against older
    [[ "$output" == *"builds are unknown"*"VOTERS LINK_LATENCY"* ]]

    rm -r older/variants
    run -0 --separate-stderr "$REHOME" report older --against new --json
    holds '.rows | length == 4'
}

@test "against: two runs are told apart by their builds and settings" {
    "$REHOME" scenario run ./mine.yaml --backend sim --report a --quiet >/dev/null
    echo 'link_latency: 5ms' >>mine.yaml
    "$REHOME" scenario run ./mine.yaml --backend sim --report b --quiet >/dev/null
    run -0 --separate-stderr "$REHOME" report a --against b -o both.html
    [[ "$output" == both.html && "$stderr" == *"same build"*"settings differ: link_latency."* ]]

    python3 -c 'import sqlite3; sqlite3.connect("b/run.db", isolation_level=None).execute("UPDATE meta SET value = ? WHERE key = ?", ("0123456789abcdef", "build"))'
    run -0 --separate-stderr "$REHOME" report a --against b -o both.html --json
    holds '.builds[1] == "0123456789abcdef" and (.builds[0] | length == 16) and (.settings_that_differ | keys == ["link_latency"])'
    grep -q 'The builds differ' both.html
}

@test "against: what cannot be compared is refused" {
    sweep a --seeds 1
    sweep b --seeds 1 --vary raft.heartbeat=25ms,35ms
    refused 65 "the settings differ in every row" report a --against b
    refused 64 "has its report in sweep.html" report a
    refused 64 "name the other sweep" report --against a
    refused 64 "nowhere is no folder" report a --against nowhere

    jq '.schema = 2' a/sweep.json >b/sweep.json
    refused 65 "a later release" report a --against b
    jq '.parts = []' a/sweep.json >b/sweep.json
    refused 65 "damaged" report a --against b
    rm b/sweep.json
    sed -i '3s/^2,/999,/' b/trials.csv
    refused 65 "trials.csv:3:" report a --against b
    rm b/trials.csv
    refused 65 "has not finished" report a --against b
    [ ! -e a/against.html ]
}

@test "sweep --from: parts give the files and the table of one run, and only the rest is played" {
    printf '%s\n' 'writes: 10' 'reads: 40' 'read: local' >>mine.yaml
    sed -i 's/\[elect_ms\]/[elect_ms, stale_reads_percent]/; s/for: 2s/for: 1s/' mine.yaml
    sweep parts/1 --seeds 1..2
    sweep parts/2 --seeds 2..3
    sweep last --seeds 5..7

    "$REHOME" sweep ./mine.yaml --seeds 1..6 --report out >whole.txt
    mv out whole
    run -0 --separate-stderr "$REHOME" sweep ./mine.yaml --seeds 1..6 --report out --from parts --from last
    [[ "$output" == "$(cat whole.txt)" && "$stderr" == *"--from has 10 of the 12 trials"*"2 trials in virtual time"* ]]
    diff -r whole out
    [ -s out/mine-1-stale_reads_percent-freshness.svg ]

    run -0 --separate-stderr "$REHOME" sweep ./mine.yaml --seeds 1..6 --report out --from out
    [ "$stderr" = "--from has 12 of the 12 trials in virtual time" ]
    diff -r whole out
}

@test "sweep --from: a part's failure counts, and a part of another build or of other options is refused" {
    sed -i 's/^then:.*/then: [{step: no_quorum, within: 1s, text: never true}]/' mine.yaml
    run -1 sweep part --seeds 1
    refused 1 "STEP: never true" sweep ./mine.yaml --seeds 1 --from part

    refused 65 "--vary link_latency is not given there" sweep ./mine.yaml --vary link_latency=1ms --from part --report out
    sed 's/for: 2s/for: 3s/' mine.yaml >other.yaml
    refused 65 "the hash of the scenario" sweep ./other.yaml --from part --report out

    mv part/trials.json kept.json
    jq '.build = "0123456789abcdef"' kept.json >part/trials.json
    refused 65 "another build" sweep ./mine.yaml --from part --report out
    for damage in '.trials[0][1] = 2' '.trials[0][3] = 9' '.trials[0][10] = []' '.trials = 1'; do
        jq "$damage" kept.json >part/trials.json
        refused 65 "damaged" sweep ./mine.yaml --from part --report out
    done
    [ ! -e out ]
}

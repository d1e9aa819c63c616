# The figures of versus-etcd as a Markdown table. A target bounds the ratio to etcd, or, where etcd is not measured, the figure.
def median: sort | .[length / 2 | floor];
def shown: if . == null then "-" elif . >= 100 then round else . * 100 | round / 100 end | tostring;
def line: [., [50, 7, 7, 11, 5, 16]] | transpose | map(.[0] + (" " * (.[1] - (.[0] | length)) // "")) | "| \(join(" | ")) |";

def row($what; $case; figure; $sign; $target):
    [("now", "before", "etcd") as $who | map(select(.case == $case and .who == $who) | figure | values) | median]
    | (if .[2] then .[0] / .[2] else null end) as $ratio
    | ($ratio // .[0] | . != null and if $sign == "≥" then . >= $target else . <= $target end) as $met
    | [$what, (.[], $ratio | shown),
       if $target then "\($sign) \($target)\(if $ratio then " ×" else "" end): \(if $met then "met" else "MISSED" end)" else "" end]
    | line;

(["medians of \($runs) alternating runs", "rehome", $before, $etcd, "ratio", "target"] | line),
"|---|--:|--:|--:|--:|---|",
row("registrations/s, 1,000 clients"; "1000"; .registrations_per_s; "≥"; 25),
row("registrations/s, 64 clients"; "64"; .registrations_per_s; "≥"; 3),
row("one registration alone, p50, ms"; "1"; .latency_us.p50 / 1000; "≤"; 0.4),
row("the same at a follower, ms"; "follower"; .latency_us.p50 / 1000; ""; null),
row("reads/s by index, 1,000 clients"; "index 1000"; .reads_per_s; "≥"; 20),
row("one read alone at the leader, p50, ms"; "index leader"; .latency_us.p50 / 1000; "≤"; 0.5),
row("the same at a follower, ms"; "index follower"; .latency_us.p50 / 1000; "≤"; 0.5),
row("reads/s by an entry, 1,000 clients"; "entry 1000"; .reads_per_s; ""; null),
row("… one alone at the leader, p50, ms"; "entry leader"; .latency_us.p50 / 1000; ""; null),
row("… at a follower, ms"; "entry follower"; .latency_us.p50 / 1000; ""; null),
row("leader killed → next commit, ms"; "crash"; .commit_gap_ms.p50; "≤"; 0.05),
row("leader hangs → next commit, ms"; "hang"; .commit_gap_ms.p50; "≤"; 1.2),
row("p99 at half the maximum rate, ms"; "half"; .latency_us.p99 / 1000; "≤"; 5),
row("40,000 phones: up, ms"; "phones"; .up_ms; "≤"; 3000),
row("… all re-homed after SIGKILL, ms"; "phones"; .last_rehome_ms; "≤"; 1000),
row("… bytes a device in a node"; "phones"; .bytes_per_device; "≤"; 400),
row("with 5,000 agents: the other PG side active, ms"; "agents"; .pg_active_ms; "≤"; 2000),
row("… all re-homed, ms"; "agents"; .last_rehome_ms; ""; null),
row("restart, 50,000 phones, 10⁶ registrations, ms"; "restart"; .serving_ms; "≤"; 2000),
row("… the slowest of those registrations, ms"; "restart"; .slowest_registration_ms; ""; null),
row("events/s into the run file"; "events"; .events_per_s; ""; null),
"",
"\(.[0].machine | "\(.cores) cores of \(.cpu), Linux \(.kernel)"); a synced write takes \(map(.machine.sync_us | values) | median) µs."

# The textbook's answer to each exercise of this folder, as a test of the object `raft` of its verdict.
def winners: [.elections[] | select(.won) | .candidate];
def log($node): .logs[] | select(.node == $node);
def running: [.logs[] | select(.state != "down")];
def agree: running | (map(.terms) | unique | length == 1) and all(.commit == (.terms | length));
def begin_with($terms): running | all(.terms[:$terms | length] == $terms);
def refusals($why): [.refused[] | select(.why == $why) | .node];
def answers: [.operations[] | [.kind, .node, .outcome, .value, .stale]];

{
  "figure-7": (
    (.elections[0] | .candidate == "f" and .term == 8 and (.won | not) and .votes == ["f"]
                     and refusals("log") == ["a", "b", "c", "d", "e"] and .silent == ["L"])
    and (winners | length > 0 and inside(["a", "c", "d"]))
    and agree and begin_with([1, 1, 1, 4, 4, 5, 5, 6, 6]) and ([log("f").overwritten[:8]] == [[range(4; 12)]])),
  "figure-7-leader": (
    (.elections | length == 1) and (.elections[0] | .won and .votes == ["L", "a", "b", "e", "f"] and refusals("log") == ["c", "d"])
    and agree and begin_with([1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8])
    and [.logs[].overwritten] == [[], [], [], [11], [11, 12], [6, 7], [range(4; 12)]]),
  "figure-8-d": (
    winners == ["S5"] and .elections[0].votes == ["S2", "S3", "S4", "S5"]
    and agree and begin_with([1, 3, 5]) and [.logs[].overwritten] == [[2, 3], [2], [2], [], []]),
  "figure-8-e": (
    (.elections[0] | .candidate == "S5" and .votes == ["S4", "S5"] and refusals("log") == ["S2", "S3"])
    and (winners | length > 0 and inside(["S2", "S3"])) and agree and begin_with([1, 2, 4])),
  "longest-log": (
    (.elections[0] | .term == 4 and .votes == ["S1"] and refusals("log") == ["S2", "S3"])
    and (winners | length > 0 and inside(["S2", "S3"])) and agree and begin_with([1, 3]) and [log("S1").overwritten] == [[2, 3]]),
  "deposed-leader": (
    answers == [["write", "S1", "ok", "21", false], ["write", "S2", "ok", "22", false],
                ["read", "S1", "ok", "21", true], ["read", "S1", "refused", null, false]]),
  "stale-follower": (answers[2:] == [["read", "S3", "ok", "1", true], ["read", "S3", "ok", "2", false]]),
  "overwritten": (
    answers == [["write", "S1", "unknown", "21", false], ["write", "S3", "ok", "22", false], ["read", "S1", "ok", "22", false]]
    and agree and [.logs[].overwritten[0]] == [3, 3, null, null, null]),
  "successor": (winners == ["S1", "S3"] and answers[1:] == [["read", "S2", "ok", "21", false]]),
  "restarted-voter": (
    [.elections[] | [.term, .votes]] == [[2, ["S1", "S2", "S3"]], [3, ["S2", "S3"]]] and answers[1][3] == "21"),
  "split-vote": (
    [.elections[] | select(.term == 2) | [.won, .votes, (refusals("voted") | length)]] == [[false, ["S1", "S2"], 2], [false, ["S3", "S4"], 2]]
    and (winners | length > 0) and agree),
  "pre-vote": (
    [.elections[] | [.term, .candidate]] == [[2, "S1"]] and all(.logs[]; .term == 2 and .terms == [1, 2])
    and any(.pre_votes[]; .candidate == "S2" and refusals("leader") == ["S1", "S3", "S4", "S5"])),
  "no-majority": (
    winners == [] and answers == [["write", "C", "refused", "3", false], ["read", "A", "refused", null, false]])
}[$name]

# Figure 8 with a leader that commits old entries by counting copies. The verdict is fail.
name: figure-8-bug
lesson: 9
title: Figure 8 with a bug
topology: lesson-three
raft_bug: counts-old-terms
start_together: true

given:
  - {step: look_on, within: 50ms, text: the servers are connected}
  - {step: time_out, target: S1}
  - {step: until, within: 2s, text: "S1 has a majority, and leads term 2"}
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: look_on, within: 200ms, text: all logs are equal}

when:
  - step: say
    show: servers
    text: >-
      We play Figure 8 again, with a bug that we have planted: a leader commits any entry that a majority holds,
      whatever its term.
  - {step: write, target: S1}
  - {step: look_on, within: 4ms, text: time passes}
  - {step: drop, sides: "S1 / S2,S3"}
  - {step: break, target: S1}
  - {step: look_on, within: 1ms, text: time passes}

  - step: say
    show: roles terms logs commits messages
    text: >-
      (a) S1 led term 2, and appended entry 5. Both messages were lost, and then S1 crashed.
  - {step: until, within: 3s, text: "S2 has a majority, and leads term 3"}
  - {step: until, within: 3s, text: "S2 has entry 5"}
  - {step: drop, sides: "S2 / S3"}
  - {step: break, target: S2}
  - {step: look_on, within: 1ms, text: time passes}

  - step: say
    text: >-
      (b) S2 won term 3 with the vote of S3. It appended another entry 5, and crashed before that reached anyone.
  - {step: heal, target: S1}
  - {step: until, within: 3s, text: "S1 has a majority, and leads term 4"}
  - {step: until, within: 3s, text: "S1 has entry 7"}

  - step: say
    text: >-
      S1 is back, has won term 4, and has appended its empty entries. Its first box is hollow: a restarted server must
      learn again what is committed.
  - {step: until, within: 3s, text: "S1 notes for S3: match 5"}
  - {step: look_on, within: 4ms, text: time passes}

  - step: ask
    text: >-
      (c) S1 has copied its old entry 5 to S3. Because of the bug it has committed and applied it: the box is filled.
      Can the entry still be lost?
    choices: "Yes | No"
    answer: "Yes"
  - {step: drop, sides: "S1 / S3"}
  - {step: break, target: S1}
  - {step: heal, target: S2}
  - {step: until, within: 3s, text: "S2 has a majority"}
  - {step: look_on, within: 2ms, text: time passes}

  - step: say
    text: >-
      (d) Entry 6 was lost, and S1 has crashed. S2 is back, and has won as before. It leads without the committed
      entry.
  - {step: until, within: 3s, text: "S3 drops 1 uncommitted entry"}
  - {step: until, within: 3s, text: "S2 takes requests"}

  - step: say
    text: >-
      S2 has committed its own entry 5. Two filled boxes with one number now differ: the very thing that Raft exists
      to prevent.
  - {step: heal, target: S1}
  - {step: until, within: 3s, text: "S1 drops"}
  - {step: until, within: 3s, text: "S1 learns that entry 7"}

  - step: say
    text: >-
      S1 is back, has forgotten its commit, and has overwritten the entry. The logs are equal, and hide the loss. Will
      the checks find it?

  - step: claim
    text: >-
      A leader that commits an old entry by counting its copies can lose a committed entry.
    evidence: >-
      S1 commits up to entry | S2 has a majority | S1 drops
    fails: LEADER-COMPLETENESS STATE-MACHINE-SAFETY RAFT-3

promises:
  - {id: ELECTION-SAFETY, judge: election_safety, must: true,
     text: "Election Safety: a term has at most one leader."}
  - {id: LEADER-APPEND-ONLY, judge: leader_append_only, must: true,
     text: "Leader Append-Only: a leader only adds to its log, and never changes an entry."}
  - {id: LOG-MATCHING, judge: log_matching, must: true,
     text: "Log Matching: logs with an entry of the same number and term are equal up to it."}
  - {id: LEADER-COMPLETENESS, judge: leader_completeness, must: true,
     text: "Leader Completeness: a new leader has every committed entry."}
  - {id: STATE-MACHINE-SAFETY, judge: state_machine_safety, must: true,
     text: "State Machine Safety: no two servers apply different entries with the same number."}

# Figure 8 of the Raft paper: an entry of an old term is on a majority, and can still be overwritten.
name: figure-8
lesson: 8
title: Figure 8
topology: lesson-three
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
      Is an entry safe once a majority has stored it? Not always. Figure 8 of the paper that introduced Raft shows
      why, in the stages (a) to (e).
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
      (c) S1 has copied its old entry 5 to S3, and knows that two of three servers hold it. May S1 commit it?
    choices: "Yes | No"
    answer: "No"

  - step: choose
    text: >-
      A leader counts copies only for entries of its own term. Entry 6 is one, and is on its way. S1 will soon crash
      again. What shall happen to entry 6?
    choices: "Lose it: stage (d) | Let it arrive: stage (e)"
  - {branch: 1, step: drop, sides: "S1 / S3"}
  - {branch: 1, step: break, target: S1}
  - {branch: 1, step: heal, target: S2}
  - {branch: 1, step: until, within: 3s, text: "S2 has a majority"}
  - {branch: 1, step: look_on, within: 2ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      (d) S1 has crashed, and S2 is back and has won. S3 voted for it, because the log of S2 ended in term 3, and its
      own only in term 2.
  - {branch: 1, step: until, within: 3s, text: "S3 drops 1 uncommitted entry"}
  - {branch: 1, step: look_on, within: 5ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      S2 makes S3 overwrite the entry that a majority held. That is safe only because S1 had not committed it.
  - {branch: 1, step: until, within: 3s, text: "S2 takes requests"}
  - {branch: 1, step: heal, target: S1}
  - {branch: 1, step: until, within: 3s, text: "S1 drops"}
  - {branch: 1, step: until, within: 3s, text: "S1 learns that entry 7"}

  - step: say
    branch: 1
    text: >-
      S1 is back, and has overwritten its entries too. No server ever applied the entry of term 2.

  - step: claim
    branch: 1
    text: >-
      An entry of an old term was stored by a majority, was not committed, and was overwritten.
    evidence: >-
      S3 appends entry 5 of term 2 | not S1 commits | S3 drops 1 uncommitted entry from index 5
  - {branch: 2, step: until, within: 3s, text: "S1 commits up to entry 6"}

  - step: say
    branch: 2
    text: >-
      (e) A majority holds entry 6, of the leader's own term. S1 commits it, and entry 5 with it.
  - {branch: 2, step: break, target: S1}
  - {branch: 2, step: heal, target: S2}
  - {branch: 2, step: until, within: 3s, text: "S3 has a majority"}
  - {branch: 2, step: look_on, within: 2ms, text: time passes}

  - step: say
    branch: 2
    text: >-
      S1 has crashed, and S2 is back. But the log of S3 now ends in a later term than that of S2, so only S3 could
      win.
  - {branch: 2, step: until, within: 3s, text: "S2 drops 1 uncommitted entry"}
  - {branch: 2, step: look_on, within: 5ms, text: time passes}

  - step: say
    branch: 2
    text: >-
      This time it is S2 that overwrites its entry 5. The committed one stays.

  - step: claim
    branch: 2
    text: >-
      Once an entry of the leader's own term was on a majority, the old entry before it was safe.
    evidence: >-
      S1 commits up to entry 6 | not S2 has a majority | S3 has a majority | S2 appends entry 5 of term 2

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

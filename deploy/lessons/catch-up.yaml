# A follower misses three entries, and the leader finds where the logs agree.
name: catch-up
lesson: 5
title: A follower catches up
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
      A follower that has crashed misses entries. How does it get them when it is back?
  - {step: break, target: S2}
  - {step: look_on, within: 30ms, text: time passes}
  - {step: write, target: S1}
  - {step: until, within: 3s, text: "S1 commits up to entry 5"}
  - {step: write, target: S1}
  - {step: until, within: 3s, text: "S1 commits up to entry 6"}
  - {step: write, target: S1}
  - {step: until, within: 3s, text: "S3 learns that entry 7"}

  - step: say
    show: roles terms logs commits messages
    text: >-
      S2 has crashed. S1 and S3 are a majority, and have committed three entries without it. Each forwards the phone's
      calls to another telephone number.

  - step: ask
    show: roles terms logs commits messages match
    text: >-
      The mark ▲ shows how far the leader knows a follower's log to equal its own. A log survives a crash. What will
      S1 send when we restart S2?
    choices: "The whole log | Only entries 5 to 7"
    answer: "Only entries 5 to 7"
  - {step: heal, target: S2}
  - {step: until, within: 3s, text: "S1 sends S2 entry 5"}
  - {step: look_on, within: 5ms, text: time passes}

  - step: say
    text: >-
      S2 is back, and S1 goes on after the ▲, with entry 5. The box of S2 is hollow: a restarted server must learn
      again what is committed.
  - {step: until, within: 3s, text: "S1 sends S2 entry 6"}
  - {step: look_on, within: 5ms, text: time passes}

  - step: choose
    text: >-
      S2 has stored entry 5, and its ▲ has moved on. Now entry 6 is on its way. What shall happen to it?
    choices: "Lose it | Let it arrive"
  - {branch: 1, step: drop, sides: "S1 / S2"}
  - {branch: 1, step: look_on, within: 1ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      Entry 6 is lost, and S1 does not know that.
  - {branch: 1, step: until, within: 3s, text: "S1 sends S2 a heartbeat"}
  - {branch: 1, step: look_on, within: 5ms, text: time passes}

  - step: say
    branch: 1
    show: roles terms logs commits messages match heartbeats
    text: >-
      But each message of S1, even a heartbeat, also names the entry that S1 expects the follower to have by now. We
      do not draw that; the ♥ for S2 names "entry 6, of term 2".
  - {branch: 1, step: until, within: 3s, text: "S2 sends S1 a refusal at entry 6"}
  - {branch: 1, step: look_on, within: 5ms, text: time passes}

  - step: say
    branch: 1
    show: roles terms logs commits messages match
    text: >-
      S2 has no such entry, so it refuses the message, and answers "lacks 6". That rule keeps gaps out of a log.
  - {branch: 1, step: until, within: 3s, text: "S1 sends S2 entry 6"}
  - {branch: 1, step: look_on, within: 5ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      So the leader sends entry 6 again. This message expects only entry 5, which S2 has.
  - {branch: 2, step: until, within: 3s, text: "S2 sends S1 an ack of entry 6"}
  - {branch: 2, step: look_on, within: 5ms, text: time passes}

  - step: say
    branch: 2
    text: >-
      The message also named the entry that S1 expected S2 to have: "entry 5, of term 2". Without it, S2 would have
      refused. So "has 6" proves the logs equal up to 6, and will move the ▲ when it arrives.
  - {step: until, within: 3s, text: "S1 notes for S2: match 7"}

  - step: say
    text: >-
      S2 has caught up: all three logs are equal.

  - step: claim
    branch: 1
    text: >-
      The follower noticed the lost entry, and got the rest of the log without a gap.
    evidence: >-
      S2 sends S1 a refusal at entry 6 | not S2 appends entry 7 | S2 appends entry 6 | S2 appends entry 7

  - step: claim
    branch: 2
    text: >-
      The follower kept its log through the crash, and got only what it had missed.
    evidence: >-
      S2 has loaded its log up to entry 4 | not S1 sends S2 entry 4 | S1 sends S2 entry 5 | S2 has entry 7

promises:
  - {id: ELECTION-SAFETY, judge: election_safety, must: true,
     text: "Election Safety: a term has at most one leader."}
  - {id: LEADER-APPEND-ONLY, judge: leader_append_only, must: true,
     text: "Leader Append-Only: a leader only adds to its log, and never changes an entry."}
  - {id: LOG-MATCHING, judge: log_matching, must: true,
     text: "Log Matching: logs with an entry of the same number and term are equal up to it."}
  - {id: STATE-MACHINE-SAFETY, judge: state_machine_safety, must: true,
     text: "State Machine Safety: no two servers apply different entries with the same number."}

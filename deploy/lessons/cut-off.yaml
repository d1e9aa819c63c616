# An isolated leader appends an entry that it cannot commit.
name: cut-off
lesson: 6
title: A leader that is cut off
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
      A server can also be *cut off*: it runs, but no message reaches it or leaves it. Nothing tells it so.

  - step: choose
    show: roles terms logs commits messages timers
    text: >-
      We cut one server off, and then ask S1 for a change. Which server shall it be?
    choices: "The leader S1 | The follower S2"
  - {branch: 1, step: cut, sides: "S1 / S2,S3"}
  - {branch: 1, step: write, target: S1}
  - {branch: 1, step: until, within: 3s, text: "S1 has entry 5"}
  - {branch: 1, step: look_on, within: 5ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      S1 still believes that it leads, and has appended entry 5. But it cannot get a second copy.
  - {branch: 1, step: until, within: 3s, text: "S1 steps down"}

  - step: say
    branch: 1
    text: >-
      No majority has answered for a while, so S1 *steps down*: it stops leading. It has not committed entry 5, and
      has told nobody that the change is made.
  - {branch: 1, step: until, within: 3s, text: "learns that entry 5"}

  - step: ask
    branch: 1
    text: >-
      The other two have elected a leader, which has made its own entry 5. Two different entries have one number.
      Which stays when we repair the cut?
    choices: "That of S1, which is older | That of the new leader"
    answer: "That of the new leader"
  - {branch: 1, step: heal}
  - {branch: 1, step: until, within: 3s, text: "S1 drops 1 uncommitted entry"}
  - {branch: 1, step: look_on, within: 5ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      The leader's log always wins: S1 has *overwritten* its entry 5. That is safe, because that entry was never
      committed.
  - {branch: 1, step: until, within: 3s, text: "S1 learns that entry 6"}
  - {branch: 1, step: look_on, within: 60ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      S1 has handed the change to the new leader, which made it entry 6. The logs are equal again.

  - step: claim
    branch: 1
    text: >-
      A leader that is cut off commits nothing, and its entry can be overwritten.
    evidence: >-
      S1 has entry 5 | not S1 commits | S1 drops 1 uncommitted entry from index 5 | not has a majority
  - {branch: 2, step: cut, sides: "S2 / S1,S3"}
  - {branch: 2, step: write, target: S1}
  - {branch: 2, step: until, within: 3s, text: "S2 asks S3 for a pre-vote"}
  - {branch: 2, step: look_on, within: 20ms, text: time passes}

  - step: say
    branch: 2
    text: >-
      S1 and S3 have committed entry 5. S2 hears no heartbeat, and is a candidate. But it gets no pre-vote, so it
      stays in term 2.
  - {branch: 2, step: heal}
  - {branch: 2, step: until, within: 3s, text: "S2 learns that entry 5"}
  - {branch: 2, step: look_on, within: 80ms, text: time passes}

  - step: say
    branch: 2
    text: >-
      The cut is repaired, and S2 has caught up. Without pre-votes it would have come back with a later term, and
      forced a needless election.

  - step: claim
    branch: 2
    text: >-
      A follower that is cut off stops nobody, and causes no election when it returns.
    evidence: >-
      S1 commits up to entry 5 | S2 asks S3 for a pre-vote | not for a vote | S2 appends entry 5 | not for a vote

promises:
  - {id: ELECTION-SAFETY, judge: election_safety, must: true,
     text: "Election Safety: a term has at most one leader."}
  - {id: LEADER-APPEND-ONLY, judge: leader_append_only, must: true,
     text: "Leader Append-Only: a leader only adds to its log, and never changes an entry."}
  - {id: LOG-MATCHING, judge: log_matching, must: true,
     text: "Log Matching: logs with an entry of the same number and term are equal up to it."}
  - {id: LEADER-COMPLETENESS, judge: leader_completeness,
     text: "Leader Completeness: a new leader has every committed entry."}
  - {id: STATE-MACHINE-SAFETY, judge: state_machine_safety, must: true,
     text: "State Machine Safety: no two servers apply different entries with the same number."}

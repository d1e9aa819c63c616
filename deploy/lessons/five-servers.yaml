# Five voters are cut into two and three. Only the three commit.
name: five-servers
lesson: 7
title: Five servers, cut in two
topology: lesson-five
seed: 2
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
      With five servers, a majority is three. Any two majorities share a server, so there cannot be two that know
      nothing of each other.

  - step: choose
    show: roles terms logs commits messages
    text: >-
      We cut the five into a side of two and a side of three. Such a cut is a *partition*. Where shall the leader S1
      be?
    choices: "Among the two | Among the three"
  - {branch: 1, step: cut, sides: "S1,S2 / S3,S4,S5"}
  - {branch: 1, step: write, target: S1}
  - {branch: 1, step: until, within: 3s, text: "S1 notes for S2: match 5"}

  - step: ask
    branch: 1
    text: >-
      We have asked S1 for a change. It has appended entry 5, and S2 has stored it. Can S1 commit it?
    choices: "Yes | No"
    answer: "No"
  - {branch: 1, step: until, within: 3s, text: "has a majority, and leads term 3"}
  - {branch: 1, step: look_on, within: 2ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      Two of five are no majority. The three have heard no heartbeat, and have elected a leader for term 3.
  - {branch: 1, step: until, within: 3s, text: "takes requests"}
  - {branch: 1, step: write, target: S4}
  - {branch: 1, step: until, within: 3s, text: "commits up to entry 6"}
  - {branch: 1, step: look_on, within: 100ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      We have asked the three for a change too, and they have committed it. S1 has stepped down, and the two can elect
      nobody.
  - {branch: 1, step: heal}
  - {branch: 1, step: until, within: 3s, text: "drops 1 uncommitted entry"}
  - {branch: 1, step: until, within: 3s, text: "drops 1 uncommitted entry"}
  - {branch: 1, step: look_on, within: 5ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      The cut is repaired. S1 and S2 see the later term, follow its leader, and overwrite their entry 5.
  - {branch: 1, step: look_on, within: 700ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      All five logs are equal. S1 has handed its change to the new leader, which has put it after the other one.

  - step: claim
    branch: 1
    text: >-
      Only the side with three of five servers committed entries, and its log won.
    evidence: >-
      S2 has entry 5 | not S1 commits | leads term 3 | not S1 commits | commits up to entry 6 | not S1 commits | drops
      1 uncommitted entry | drops 1 uncommitted entry
  - {branch: 2, step: cut, sides: "S1,S2,S5 / S3,S4"}
  - {branch: 2, step: write, target: S1}
  - {branch: 2, step: until, within: 3s, text: "S1 commits up to entry 5"}
  - {branch: 2, step: look_on, within: 60ms, text: time passes}

  - step: say
    branch: 2
    text: >-
      We have asked S1 for a change. With S2 and S5 it has a majority, so it has committed entry 5 as usual.
  - {branch: 2, step: until, within: 3s, text: "for a pre-vote"}
  - {branch: 2, step: look_on, within: 15ms, text: time passes}

  - step: say
    branch: 2
    text: >-
      S3 and S4 hear no heartbeat, and try an election. But two pre-votes of five are too few even to begin a term.
  - {branch: 2, step: heal}
  - {branch: 2, step: until, within: 3s, text: "has entry 5"}
  - {branch: 2, step: until, within: 3s, text: "has entry 5"}
  - {branch: 2, step: look_on, within: 100ms, text: time passes}

  - step: say
    branch: 2
    text: >-
      The cut is repaired, and the two have caught up. S1 has led all the time.

  - step: claim
    branch: 2
    text: >-
      A leader with three of five servers goes on, and the other two cannot disturb it.
    evidence: >-
      S1 commits up to entry 5 | for a pre-vote | not for a vote | S4 has entry 5 | not for a vote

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

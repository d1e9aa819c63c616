# Both followers stand at the same moment, so a term has no leader.
name: two-candidates
lesson: 4
title: Two candidates
topology: lesson-three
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
      A server has only one vote in each term. What if two candidates want it?
  - {step: until, within: 3s, text: "S3 receives from S1 a heartbeat"}
  - {step: break, target: S1, how: power}
  - {step: look_on, within: 147ms, text: time passes}

  - step: choose
    show: roles timers terms messages
    text: >-
      The leader S1 has crashed, and the timers of S2 and S3 run down. Which shall we make run out?
    choices: "Both at the same moment | That of S2 first"
  - {branch: 1, step: time_out, target: S2}
  - {branch: 1, step: time_out, target: S3}
  - {branch: 1, step: until, within: 3s, text: "S3 asks S2 for a pre-vote"}
  - {branch: 1, step: look_on, within: 4ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      Both are candidates, and ask each other for a pre-vote. Their logs are equal, and a pre-vote binds nobody, so
      both will say yes.
  - {branch: 1, step: until, within: 3s, text: "S3 asks S2 for a vote in term 3"}
  - {branch: 1, step: look_on, within: 4ms, text: time passes}

  - step: ask
    branch: 1
    show: roles timers terms messages votes
    text: >-
      Each has begun term 3, has voted for itself, and asks for the vote of the other. Who will lead term 3?
    choices: "S2 | S3 | Nobody"
    answer: "Nobody"
  - {branch: 1, step: until, within: 3s, text: "no: I voted for myself"}
  - {branch: 1, step: until, within: 3s, text: "no: I voted for myself"}
  - {branch: 1, step: look_on, within: 4ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      Each has used its one vote, and says no. That is a *split vote*: nobody has a majority, and term 3 will never
      have a leader.
  - {branch: 1, step: until, within: 3s, text: "S3 asks S2 for a pre-vote in term 4"}
  - {branch: 1, step: look_on, within: 5ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      To break the tie, each server sets its timer to a random length. That of S3 ran out first: S3 has restarted it,
      and asks again while S2 still waits.
  - {branch: 1, step: until, within: 3s, text: "S3 has a majority, and leads term 4"}
  - {branch: 1, step: until, within: 3s, text: "learns that entry 5"}

  - step: say
    branch: 1
    show: roles timers terms messages votes logs commits
    text: >-
      S3 has won term 4, and committed its empty entry. No log has an entry of term 3.

  - step: claim
    branch: 1
    text: >-
      A split vote costs time, but does no harm: term 3 had no leader, and term 4 had one.
    evidence: >-
      no: I voted for myself | no: I voted for myself | not leads term 3 | leads term 4
  - {branch: 2, step: time_out, target: S2}
  - {branch: 2, step: until, within: 3s, text: "S3 to S2, vote in term 3 - yes"}
  - {branch: 2, step: look_on, within: 5ms, text: time passes}

  - step: say
    branch: 2
    show: roles timers terms messages votes
    text: >-
      S2 got its pre-vote, and asked for the vote before the timer of S3 ran out. S3 still had its vote for term 3,
      and says yes. Giving a vote also restarts its timer.
  - {branch: 2, step: until, within: 3s, text: "S3 learns that entry 5"}

  - step: say
    branch: 2
    show: roles timers terms messages votes logs commits
    text: >-
      S2 leads term 3. This is the usual case: each server sets its timer to a random length, so two rarely run out
      together.

  - step: claim
    branch: 2
    text: >-
      A candidate with a head start wins at the first try.
    evidence: >-
      not S3 asks | S2 has a majority, and leads term 3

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

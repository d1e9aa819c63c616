# The leader compacts its log, so a spare that joins gets a snapshot.
name: new-member
lesson: 10
title: A snapshot, and a new member
topology: lesson-spare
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
      Servers wear out, and must be replaced. S1, S2 and S3 are the *members*: they keep the log. S4 is a *spare*,
      which takes no part yet.
  - {step: write, target: S1}
  - {step: until, within: 3s, text: "S1 commits up to entry 5"}
  - {step: write, target: S1}
  - {step: until, within: 3s, text: "S1 commits up to entry 6"}
  - {step: look_on, within: 70ms, text: time passes}

  - step: say
    show: roles logs commits messages
    text: >-
      The members have committed two more entries. A log cannot grow for ever.
  - {step: snapshot, target: S1}
  - {step: until, within: 3s, text: "S1 has taken a snapshot"}
  - {step: look_on, within: 70ms, text: time passes}

  - step: ask
    text: >-
      S1 has saved its whole registry as a *snapshot*, and deleted the old entries, now striped. We make S4 a member.
      What will it get in their place?
    choices: "The entries, from a follower | The snapshot"
    answer: "The snapshot"
  - {step: add, target: S4}
  - {step: until, within: 3s, text: "S1 sends S4 a snapshot up to"}
  - {step: look_on, within: 5ms, text: time passes}

  - step: say
    text: >-
      The list of members is itself changed by entries. They make S4 a *standby*, which gets the log but has no vote.
      The snapshot is on its way.
  - {step: until, within: 3s, text: "voters S1,S2,S3,S4"}
  - {step: look_on, within: 100ms, text: time passes}

  - step: say
    text: >-
      S4 has caught up, and one more entry has given it a vote. A majority is now three of four. Members change one at
      a time, so an old and a new majority always share a server.
  - {step: remove, target: S2}
  - {step: until, within: 3s, text: "voters S1,S3,S4"}
  - {step: look_on, within: 200ms, text: time passes}

  - step: say
    text: >-
      Four servers survive only one crash, as three do. So we have removed S2: it is a spare, and its log no longer
      counts.

  - step: claim
    text: >-
      A new server caught up from a snapshot before it got a vote, and then replaced an old one.
    evidence: >-
      S4 has installed a snapshot | voters S1,S2,S3,S4 | voters S1,S3,S4

promises:
  - {id: ELECTION-SAFETY, judge: election_safety, must: true,
     text: "Election Safety: a term has at most one leader."}
  - {id: LEADER-APPEND-ONLY, judge: leader_append_only, must: true,
     text: "Leader Append-Only: a leader only adds to its log, and never changes an entry."}
  - {id: LOG-MATCHING, judge: log_matching, must: true,
     text: "Log Matching: logs with an entry of the same number and term are equal up to it."}
  - {id: STATE-MACHINE-SAFETY, judge: state_machine_safety, must: true,
     text: "State Machine Safety: no two servers apply different entries with the same number."}

# The leader loses its power, and only the follower with the longer log can win.
name: election
lesson: 3
title: An election
topology: lesson-three
seed: 5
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
      Each lesson starts afresh, with new servers. If the leader crashes, the other servers choose a new one by
      voting. That is an *election*. But how do they notice the crash?
  - {step: until, within: 3s, text: "S1 sends S2 a heartbeat"}
  - {step: look_on, within: 5ms, text: time passes}

  - step: say
    show: roles messages heartbeats
    text: >-
      Again and again, the leader sends a *heartbeat* (♥): a message that says "I am still here".
  - {step: look_on, within: 20ms, text: time passes}

  - step: say
    show: roles messages heartbeats timers
    text: >-
      The ring around a follower is its *timer*. It runs down, and each message from the leader fills it again. If it
      runs out, the follower tries to become the leader.

  - step: say
    show: roles messages timers terms
    text: >-
      Each election begins a new numbered period, a *term*. The servers started in term 1, and S1 has won term 2. Each
      shows the latest term that it knows.
  - {step: write, target: S1}
  - {step: look_on, within: 4ms, text: time passes}

  - step: say
    show: roles timers terms logs commits messages
    text: >-
      A new change: "calls to 21" forwards the phone's calls to telephone number 21. An entry keeps the term in which
      it was made: here term 2, in blue. The setup spans terms 1 and 2, and stays grey.
  - {step: drop, sides: "S1 / S2"}
  - {step: until, within: 3s, text: "S1 commits up to entry 5"}

  - step: say
    text: >-
      The message to S2 was lost. But S3 has stored entry 5, so S1 has committed it.
  - {step: break, target: S1, how: power}
  - {step: look_on, within: 138ms, text: time passes}

  - step: choose
    text: >-
      S1 has crashed, so no heartbeats come, and the timers run down. Which timer shall we make run out first?
    choices: "That of S2, which lacks entry 5 | That of S3, which has it"
  - {branch: 1, step: time_out, target: S2}
  - {branch: 1, step: until, within: 3s, text: "S2 asks S3 for a pre-vote"}
  - {branch: 1, step: look_on, within: 5ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      S2 is now a *candidate*: it wants to lead. It restarts its timer, and first asks "would you vote for me?". This
      trial is a *pre-vote*; it begins no term yet.
  - {branch: 1, step: until, within: 3s, text: "no: my log is longer"}
  - {branch: 1, step: look_on, within: 5ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      S3 says no. A server never votes for a candidate whose log is *behind* its own: it ends in an earlier term, or
      in the same term but is shorter. That protects entry 5.
  - {branch: 1, step: until, within: 3s, text: "S3 asks S2 for a pre-vote"}
  - {branch: 1, step: look_on, within: 5ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      Now the timer of S3 has run out too. S3 has restarted it, and asks for a pre-vote.
  - {branch: 2, step: time_out, target: S3}
  - {branch: 2, step: until, within: 3s, text: "S3 asks S2 for a pre-vote"}
  - {branch: 2, step: look_on, within: 5ms, text: time passes}

  - step: say
    branch: 2
    text: >-
      S3 is now a *candidate*: it wants to lead. It restarts its timer, and first asks "would you vote for me?". This
      trial is a *pre-vote*; it begins no term yet.
  - {step: until, within: 3s, text: "S3 asks S2 for a vote in term 3"}
  - {step: look_on, within: 5ms, text: time passes}

  - step: say
    show: roles timers terms logs commits messages votes
    text: >-
      S2 has said yes, because the log of S3 is at least as new as its own. So S3 begins term 3, votes for itself, and
      asks for the real vote (Raft calls that RequestVote).
  - {step: until, within: 3s, text: "S3 has a majority"}
  - {step: until, within: 3s, text: "S3 has entry 7"}

  - step: say
    text: >-
      Two votes of three are a majority: S3 leads. A new leader appends one or two *empty* entries, which change
      nothing. Committing them also commits all before them.
  - {step: until, within: 3s, text: "S2 learns that entry 7"}

  - step: say
    show: roles timers terms logs commits messages
    text: >-
      S3 has sent S2 what it lacked. Entry 5 has survived the crash of the leader that made it.

  - step: claim
    branch: 1
    text: >-
      The server that lacked a committed entry asked first, and still could not win.
    evidence: >-
      S1 commits up to entry 5 | no: my log is longer | not S2 has a majority | S3 has a majority | S2 appends entry 5
      of term 2

  - step: claim
    branch: 2
    text: >-
      The server that had the committed entry won, and passed the entry on.
    evidence: >-
      S1 commits up to entry 5 | S3 has a majority | S2 appends entry 5 of term 2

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

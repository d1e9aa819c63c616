# Two of three nodes are lost. The third has missed a committed entry.
name: worst-day
lesson: 12
title: The worst day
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
      Raft keeps every committed entry as long as a majority keeps its logs. What is left when a fire takes two
      servers of three?
  - {step: break, target: S3}
  - {step: write, target: S1}
  - {step: until, within: 3s, text: "S2 learns that entry 5"}

  - step: say
    show: roles logs commits
    text: >-
      S3 has crashed, and S1 and S2 have committed entry 5 without it.
  - {step: break, target: S1, how: power}
  - {step: break, target: S2, how: power}
  - {step: heal, target: S3}
  - {step: look_on, within: 600ms, text: time passes}

  - step: say
    show: roles logs commits phone
    text: >-
      Now S1 and S2 are gone, and S3 is back. Alone it wins no election, so it cannot register the phone.

  - step: choose
    text: >-
      Only a person can know whether the others will return. A *recovery* steps outside Raft: it starts anew from the
      log of one server. What do you do?
    choices: "Recover from S3 | Wait for S2"
  - {branch: 1, step: recover, target: S3}
  - {branch: 1, step: until, within: 3s, text: "a phone is registered with S3"}
  - {branch: 1, step: look_on, within: 20ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      S3 now has the only vote, and serves the phone, but without entry 5. Its entry numbers have leapt ahead, so that
      no old number gets a second meaning.
  - {branch: 1, step: heal, target: S1}
  - {branch: 1, step: heal, target: S2}
  - {branch: 1, step: until, within: 3s, text: "follows S3"}
  - {branch: 1, step: until, within: 3s, text: "follows S3"}
  - {branch: 1, step: look_on, within: 400ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      S1 and S2 were not gone after all. Each has given up its old log, with the committed entry 5, and follows S3 as
      a standby.
  - {branch: 1, step: promote, target: S1}
  - {branch: 1, step: until, within: 3s, text: "voters S1,S3"}
  - {branch: 1, step: look_on, within: 200ms, text: time passes}
  - {branch: 1, step: promote, target: S2}
  - {branch: 1, step: until, within: 3s, text: "voters S1,S2,S3"}
  - {branch: 1, step: look_on, within: 200ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      We have given both their votes back. A recovery can lose committed entries, so it is refused while a majority
      answers.

  - step: claim
    branch: 1
    text: >-
      A recovery brought the service back, at the price of a committed entry.
    evidence: >-
      S1 commits up to entry 5 | not S3 appends entry 5 of | S3 starts in the era | a phone is registered with S3
  - {branch: 2, step: heal, target: S2}
  - {branch: 2, step: until, within: 3s, text: "S2 has a majority"}
  - {branch: 2, step: until, within: 3s, text: "a phone is registered with S3"}
  - {branch: 2, step: look_on, within: 60ms, text: time passes}

  - step: say
    branch: 2
    text: >-
      We were lucky: S2 could be repaired. It has won the election, and passed entry 5 on. The phone had to wait all
      that time.

  - step: claim
    branch: 2
    text: >-
      Waiting for a majority kept the committed entry, at the price of a longer outage.
    evidence: >-
      S1 commits up to entry 5 | not a phone is registered | S2 has a majority | S3 appends entry 5 of term 2 | a
      phone is registered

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

# ReadIndex, as in section 8 of the Raft paper: a majority confirms the leader, and nothing is written.
name: stale-read-index
lesson: 13
title: Must a read write to the log?
topology: lesson-index
start_together: true
# The messages of a read must take as long as those of libraft.
link_latency: 10ms
raft_latency: 0ms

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
      So far each linearizable read added an entry, which every server wrote to its disk. Now the servers read as the
      Raft paper and etcd do, and rehome by default. That way is called *ReadIndex*.
  - {step: write, target: S1, number: 1001, value: 21}
  - {step: until, within: 1s, text: "S1 answers a write"}
  - {step: read, target: S2, read: linearizable}
  - {step: look_on, within: 4ms, text: time passes}

  - step: ask
    show: roles logs commits messages forwards requests
    text: >-
      S1 has just committed entry 5. S2 does not know that yet, so it asks S1 which entry a read must see. May S1 simply
      answer "5"?
    choices: "Yes, it is the leader | No, it may have been replaced"
    answer: "No, it may have been replaced"
  - {step: until, within: 1s, text: "S1 sends S3 a request to confirm its lead"}
  - {step: look_on, within: 4ms, text: time passes}

  - step: say
    text: >-
      A newer leader could have committed more. So S1 notes its commit index, 5, as the *read index*. Then it asks the
      others whether it still leads: the paper's round of heartbeats.
  - {step: until, within: 1s, text: "S1 sends S2 the read index 5"}
  - {step: look_on, within: 4ms, text: time passes}

  - step: say
    text: >-
      A majority has said yes, so no newer leader existed when the read began. S1 sends the read index. One such round
      serves all reads that wait for it.
  - {step: until, within: 1s, text: "S2 answers a linearizable read"}

  - step: say
    text: >-
      S2 answers once it has applied entry 5. That took two round trips, as with an entry. But no log has grown, and
      nobody waited for a disk. A read at the leader takes one round trip.
  - {step: look_on, within: 60ms, text: time passes}
  - {step: cut, sides: "S1 / S2,S3"}
  - {step: break, target: S1, how: hang}
  - {step: until, within: 3s, text: "takes requests"}
  - {step: write, target: S2, value: 22}
  - {step: until, within: 3s, text: "S2 answers a write"}
  - {step: look_on, within: 60ms, text: time passes}

  - step: say
    text: >-
      S1 hangs, and is cut off. The others elect a leader. It answers no read until it has committed an entry of its own
      term, here 6, since its commit index could be behind. Then 22 is written.
  - {step: heal, target: S1}
  - {step: read, target: S1, read: linearizable}

  - step: ask
    text: >-
      S1 wakes up, still believes that it leads, and gets a linearizable read. Its commit index is 5. What does it
      answer?
    choices: "21 | 22 | It refuses"
    answer: "It refuses"
  - {step: until, within: 5s, text: "S1 fails a linearizable read"}

  - step: say
    text: >-
      No majority confirms S1, so it refuses. A *lease read* would skip the round for a short time after the last one. That
      is only safe if the clocks are good, and rehome does not do it.

  - step: claim
    text: >-
      The read at S2 was right, and added no entry. The deposed leader refused to answer.
    evidence: >-
      S1 answers a write of 1001: 21 | not appends | S2 answers a linearizable read of 1001: 21 |
      S2 answers a write of 1001: 22 | S1 fails a linearizable read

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

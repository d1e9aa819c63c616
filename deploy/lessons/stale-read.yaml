# A local read may be stale, at a follower and at a deposed leader. A linearizable read waits for a majority.
name: stale-read
lesson: 13
title: Can a read be out of date?
topology: lesson-three
start_together: true
# The question of a follower must take as long as the messages of libraft.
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
      So far we have only written. Now we forward the calls of phone 1001 to another number, and *read* that back.
  - {step: write, target: S1, number: 1001, value: 21}
  - {step: until, within: 1s, text: "S1 answers a write"}

  - step: ask
    show: roles logs commits messages requests
    text: >-
      S1 has committed the write, and acknowledged it. A *local read* takes what one server has applied. What does it
      find at S2 now?
    choices: "21 | Nothing"
    answer: "Nothing"
  - {step: read, target: S2, read: local}

  - step: say
    show: roles logs commits messages forwards requests
    text: >-
      S2 has stored entry 5, but does not know yet that it is committed. So the read is *stale*: it has missed a write
      that was already acknowledged.
  - {step: read, target: S2, read: linearizable}
  - {step: until, within: 1s, text: "S1 appends entry 6"}
  - {step: look_on, within: 4ms, text: time passes}

  - step: say
    text: >-
      A *linearizable read* is never stale. S2 asks the leader how far it has committed. S1 must first prove that it
      still leads. One way, which these servers use, is to commit an empty entry.
  - {step: until, within: 1s, text: "S2 answers a linearizable read"}

  - step: say
    text: >-
      A majority has stored that entry, and S2 has learnt that it is committed. Only now does it answer. The Raft
      paper has a way without an entry, which the second part of this lesson shows.
  - {step: look_on, within: 60ms, text: time passes}
  - {step: cut, sides: "S1 / S2,S3"}
  - {step: break, target: S1, how: hang}
  - {step: until, within: 3s, text: "takes requests"}
  - {step: write, target: S2, value: 22}
  - {step: until, within: 3s, text: "S2 answers a write"}
  - {step: look_on, within: 60ms, text: time passes}

  - step: ask
    text: >-
      Is a local read safe at the leader? S1 hangs, and is cut off. The others elect a leader, and write 22. Then S1
      wakes up. What does it answer?
    choices: "21 | 22 | It refuses"
    answer: "21"
  - {step: heal, target: S1}
  - {step: read, target: S1, read: local}
  - {step: read, target: S1, read: linearizable}

  - step: say
    text: >-
      S1 is a *deposed leader*. Nothing has told it of the new term, and its local read is stale. We also ask it for a
      linearizable read.
  - {step: until, within: 5s, text: "S1 fails a linearizable read"}

  - step: say
    text: >-
      S1 reaches no majority, so it cannot prove that its value is the newest. It refuses. A linearizable read gives the
      right answer or none.

  - step: claim
    text: >-
      Local reads were stale at a follower and at a deposed leader. No linearizable read was.
    evidence: >-
      S1 answers a write of 1001: 21 | S2 answers a local read of 1001: off | S2 answers a linearizable read of 1001: 21 |
      S2 answers a write of 1001: 22 | S1 answers a local read of 1001: 21 | S1 fails a linearizable read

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

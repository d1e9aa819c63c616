# Figure 8 of the Raft paper: an entry of an old term is on a majority, and is overwritten.
name: figure-8
lesson: 7
title: Figure 8
topology: classroom

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: lead, target: pub, within: 5s, text: pub leads}
  - {step: look_on, within: 300ms, text: all logs are equal}

when:
  - step: say
    text: >-
      Figure 8 of the Raft paper shows that an entry on a majority of the disks can still be lost. It is played here on
      libraft, a Raft library in production use, with three nodes.
  - {step: write, target: pub}
  - {step: drop, sides: "pub / sub1,sub2"}
  - {step: until, within: 2s, text: "pub has entry"}
  - {step: break, target: pub}
  - {step: look_on, within: 1ms, text: time passes}

  - step: say
    text: >-
      (a) pub has appended an entry, and was killed. We dropped both copies.
  - {step: until, within: 2s, text: "sub1 has a majority"}
  - {step: until, within: 2s, text: "sub1 has entry"}
  - {step: drop, sides: "sub1 / sub2"}
  - {step: break, target: sub1}
  - {step: look_on, within: 1ms, text: time passes}

  - step: say
    text: >-
      (b) sub1 has won the next term with the vote of sub2, appended another entry at the same index, and was killed
      before that reached anyone.
  - {step: heal, target: pub}
  - {step: until, within: 2s, text: "pub has a majority"}
  - {step: look_on, within: 2ms, text: time passes}

  - step: say
    text: >-
      pub is back, has won a new term, and has appended barriers, entries that change nothing. Its cells are pale because
      a node does not keep its commit index on disk.
  - {step: until, within: 2s, text: "sub2 has entry"}
  - {step: until, within: 2s, text: "pub notes for sub2"}
  - {step: drop, sides: "pub / sub2"}
  - {step: look_on, within: 1ms, text: time passes}

  - step: ask
    text: >-
      (c) pub has copied its old entry 15 to sub2, so two of three disks hold it; we dropped the message with entry 16.
      Is entry 15 committed?
    choices: Yes | No
    answer: No
  - {step: break, target: pub}
  - {step: heal, target: sub1}
  - {step: until, within: 2s, text: "sub1 has a majority"}

  - step: say
    text: >-
      (d) pub was killed again, and sub1 is back and has won. sub2 voted for it, because the last entry of sub1 has a
      later term than the last entry of sub2.
  - {step: until, within: 2s, text: "sub2 drops 1 uncommitted entry"}
  - {step: look_on, within: 2ms, text: time passes}

  - step: say
    text: >-
      sub1 overwrites the entry that a majority held. That is safe only because pub had not committed it: a leader
      counts copies only for entries of its own term.
  - {step: until, within: 2s, text: "sub1 takes requests"}
  - {step: heal, target: pub}
  - {step: until, within: 2s, text: "pub drops"}
  - {step: look_on, within: 300ms, text: time passes}

  - step: say
    text: >-
      (e) Had entry 16 reached sub2 in (c), pub would have committed both entries, and sub2 would have refused sub1.
      With rehome installed you can try it: take over at (c), play for a moment, kill pub and restart sub1.

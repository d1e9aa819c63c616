# Figure 8 with a leader that commits old entries by counting copies. The verdict is fail.
name: figure-8-bug
lesson: 8
title: Figure 8 with a bug
topology: classroom

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: lead, target: pub, within: 5s, text: pub leads}
  - {step: look_on, within: 300ms, text: all logs are equal}

when:
  - step: say
    text: >-
      This is Figure 8 again, with a bug planted in libraft: a leader commits any entry that a majority holds, whatever
      its term. Watch the commit index of pub.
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
      (c) pub has copied its old entry 15 to sub2, and we dropped the message with entry 16. Because of the bug, pub has
      committed entry 15; can it still be lost?
    choices: Yes | No
    answer: Yes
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
      sub1 overwrites the entry that pub had committed and applied, which breaks Raft's central promise. The nodes call
      it uncommitted, because only pub knew better, and pub has forgotten.
  - {step: until, within: 2s, text: "sub1 takes requests"}
  - {step: heal, target: pub}
  - {step: until, within: 2s, text: "pub drops"}
  - {step: look_on, within: 300ms, text: time passes}

  - step: say
    text: >-
      The logs are equal again, and nothing in them shows the loss. Open the verdict: the check RAFT-3 names the lost
      entry.

raft_bug: counts-old-terms

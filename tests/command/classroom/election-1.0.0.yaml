# The leader is killed, and the follower with the longer log wins.
name: election
lesson: 2
title: An election
topology: classroom

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: lead, target: pub, within: 5s, text: pub leads}
  - {step: look_on, within: 300ms, text: all logs are equal}

when:
  - step: say
    text: >-
      A term has at most one leader, and the number in each cell is the term of the leader that wrote it. We first let
      sub1 miss one entry.
  - {step: write, target: pub}
  - {step: drop, sides: "pub / sub1"}
  - {step: until, within: 2s, text: "pub commits up to entry"}
  - {step: break, target: pub}
  - {step: look_on, within: 1ms, text: time passes}

  - step: ask
    text: >-
      pub has committed that entry with sub2, and is now killed. Who can win the next election?
    choices: sub1 | sub2 | Either of them
    answer: sub2
  - {step: until, within: 2s, text: "sub1 asks sub2 for a pre-vote"}
  - {step: look_on, within: 4ms, text: time passes}

  - step: say
    text: >-
      sub1 saw the connection to pub close, so it does not wait for its timer. It first asks whether it would get a
      vote; this pre-vote changes nothing, so a node that cannot win disturbs nobody.
  - {step: until, within: 2s, text: "no: my log is longer"}
  - {step: look_on, within: 4ms, text: time passes}

  - step: say
    text: >-
      sub2 refuses: a node never votes for a log that is behind its own, by the term of the last entry and then by
      length. That rule keeps the committed entry safe.
  - {step: until, within: 2s, text: "sub2 asks sub1 for a vote"}
  - {step: look_on, within: 4ms, text: time passes}

  - step: say
    text: >-
      sub2 got its pre-vote, so it has begun a new term, voted for itself, and asks for real votes. One more makes a
      majority.
  - {step: until, within: 2s, text: "sub2 has a majority"}

  - step: say
    text: >-
      sub2 leads. At once it appends barriers, entries of its own term that change nothing, and it serves only when they
      are committed.
  - {step: until, within: 2s, text: "sub2 takes requests"}
  - {step: look_on, within: 40ms, text: time passes}

  - step: say
    text: >-
      sub1 has received the entry that it had missed. To see all votes at once, choose "the last election" in the
      diagram below the logs.

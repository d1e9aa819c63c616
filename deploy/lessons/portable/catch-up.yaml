# A follower misses entries and an election, and the new leader finds where the logs agree.
name: catch-up
lesson: 4
title: A follower catches up
topology: classroom

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: lead, target: pub, within: 5s, text: pub leads}
  - {step: look_on, within: 300ms, text: all logs are equal}

when:
  - step: say
    text: >-
      Two of three nodes are a majority, so the cluster can write without the third. We kill sub2 and write three
      entries.
  - {step: break, target: sub2}
  - {step: look_on, within: 30ms, text: time passes}
  - {step: write, target: pub}
  - {step: until, within: 2s, text: "pub commits"}
  - {step: write, target: pub}
  - {step: until, within: 2s, text: "pub commits"}
  - {step: write, target: pub}
  - {step: until, within: 2s, text: "pub commits"}
  - {step: look_on, within: 40ms, text: time passes}

  - step: ask
    text: >-
      Under a follower's log, ▲ marks the last entry that the leader knows to match, and ▷ its guess at what to send
      next. We now restart sub2, which has missed our three entries and a phone's; does it get the whole log?
    choices: Yes | Only the entries that it lacks
    answer: Only the entries that it lacks
  - {step: heal, target: sub2}
  - {step: until, within: 2s, text: "pub sends sub2 entry"}
  - {step: look_on, within: 4ms, text: time passes}

  - step: say
    text: >-
      sub2 forgot its commit index, but kept its log. Each message names the index and term of the entry before it, and
      a follower that lacks that entry refuses, so one acknowledgement proves that the logs are equal up to there.
  - {step: until, within: 2s, text: "pub has brought sub2 up to date"}
  - {step: look_on, within: 40ms, text: time passes}

  - step: say
    text: >-
      sub2 is up to date. In the classroom a message holds one entry, so that you can follow it; a real leader sends up
      to 32 without waiting.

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
      The marks under a follower's log are what the leader knows of it: ▲ is the last entry that matches, and ▷ the next
      that it will send. We now restart sub2; does the leader send it the whole log?
    choices: Yes | Only the entries that it lacks
    answer: Only the entries that it lacks
  - {step: heal, target: sub2}
  - {step: until, within: 2s, text: "pub sends sub2 entry"}
  - {step: look_on, within: 4ms, text: time passes}

  - step: say
    text: >-
      Each message names the index and term of the entry before it, and a follower accepts it only if it has that entry.
      So one acknowledgement proves that the two logs are equal up to there.
  - {step: until, within: 2s, text: "pub has brought sub2 up to date"}
  - {step: look_on, within: 40ms, text: time passes}

  - step: say
    text: >-
      sub2 is up to date. In the classroom a message holds one entry, so that you can follow it; a real leader sends up
      to 32 without waiting.

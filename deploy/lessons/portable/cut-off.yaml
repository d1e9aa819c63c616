# An isolated leader appends an entry that it cannot commit, and loses it.
name: cut-off
lesson: 6
title: A leader that is cut off
topology: classroom

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: lead, target: pub, within: 5s, text: pub leads}
  - {step: look_on, within: 300ms, text: all logs are equal}

when:
  - step: say
    text: >-
      A leader gets no signal that it is cut off. We isolate pub, and at once ask it to write an entry.
  - {step: break, target: pub, how: unplug}
  - {step: write, target: pub}
  - {step: until, within: 2s, text: "pub has entry"}
  - {step: look_on, within: 20ms, text: time passes}

  - step: ask
    text: >-
      pub still calls itself the leader, and has entry 15 on its disk, but its messages reach nobody. What becomes of
      the entry if pub stays cut off for a second?
    choices: It is committed when pub returns | It is overwritten
    answer: It is overwritten
  - {step: until, within: 2s, text: "pub steps down"}

  - step: say
    text: >-
      No majority has answered for an election timeout, so pub steps down. It never committed the entry, and never
      confirmed the write.
  - {step: until, within: 2s, text: "takes requests"}
  - {step: look_on, within: 40ms, text: time passes}

  - step: say
    text: >-
      The other two have elected a leader, which wrote its own entry at the same index. The red frame marks where the
      logs conflict.
  - {step: heal, target: pub}
  - {step: until, within: 2s, text: "pub drops 1 uncommitted entry"}
  - {step: look_on, within: 2ms, text: time passes}

  - step: say
    text: >-
      pub is back, and the leader's log wins: its entry 15 is gone. Raft broke no promise, because nobody was told that
      this entry was written.
  - {step: look_on, within: 300ms, text: time passes}

  - step: say
    text: >-
      pub follows again, and has handed the write to the new leader, which made it entry 17. Its pre-votes went
      unanswered while it was cut off, so its term did not rise and it caused no new election.

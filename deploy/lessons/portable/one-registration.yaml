# One phone registers, and its entry is appended, copied, committed and applied.
name: one-registration
lesson: 1
title: One registration, three copies
topology: classroom

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: lead, target: pub, within: 5s, text: pub leads}
  - {step: look_on, within: 300ms, text: all logs are equal}

when:
  - step: say
    text: >-
      Three phone servers, pub, sub1 and sub2, must agree on which of them serves which phone; the two spares take no
      part. Each keeps a copy of one log, and the leader, pub, decides what goes into it.
  - {step: until, within: 2s, text: "pub sends sub1 a heartbeat"}
  - {step: look_on, within: 5ms, text: time passes}

  - step: say
    text: >-
      Even with nothing to write, the leader sends heartbeats. Each one refills the ring around a follower, which is its
      election timer.
  - {step: register}
  - {step: until, within: 2s, text: "pub appends entry"}
  - {step: look_on, within: 4ms, text: time passes}

  - step: ask
    text: >-
      A phone has asked sub1 to register it. pub has appended an entry for that and is sending it to both followers;
      when does the phone get its answer?
    choices: Now | When pub knows that two disks have it | When all three disks have it
    answer: When pub knows that two disks have it
  - {step: delay, sides: "pub / sub2", by: 35ms}
  - {step: until, within: 2s, text: "sub1 has entry"}
  - {step: look_on, within: 3ms, text: time passes}

  - step: say
    text: >-
      We have delayed the copy for sub2. sub1 has the entry on its disk and acknowledges it, but the phone still waits,
      because pub does not know that yet.
  - {step: until, within: 2s, text: "pub commits up to entry"}

  - step: say
    text: >-
      pub now counts two disks of three, so the entry is committed: every later leader will have it. sub2 was not
      needed.
  - {step: until, within: 2s, text: "sub1 learns that entry"}
  - {step: look_on, within: 2ms, text: time passes}

  - step: say
    text: >-
      sub1 has learnt of the commit, applied the entry to its registry, and answered the phone. A server that dies now
      cannot make the cluster forget this registration.
  - {step: until, within: 2s, text: "sub2 learns that entry"}

  - step: say
    text: >-
      sub2 has caught up, so all three disks hold entry 15. Point at a cell of a log to read its entry.

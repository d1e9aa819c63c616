# One phone registers, and its entry is appended, copied, committed and applied.
name: one-registration
lesson: 2
title: One registration, three copies
topology: lesson-phone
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
      How do three servers keep their copies equal? They make the same changes, in the same order.

  - step: say
    show: roles
    text: >-
      One server, the *leader* (green), decides the order. The others are *followers*. The next lesson shows how the
      leader is chosen.

  - step: say
    show: roles logs
    text: >-
      Each server stores the changes in a numbered list, its *log*. One change is an *entry*. Entries 1 to 4 set the
      servers up, so we draw them as one box.

  - step: say
    show: roles logs commits
    text: >-
      An entry is *committed* when it is final, and will never be taken back. From now on we fill a box if its server
      knows that. All three know it of the setup.
  - {step: register}
  - {step: until, within: 3s, text: "S1 sends S3 entry 5"}
  - {step: look_on, within: 3ms, text: time passes}

  - step: say
    show: roles logs commits phone
    text: >-
      The phone registers again, as it does when it is plugged in. The leader *appends* entry 5 for that: it adds it
      at the end of its log.
  - {step: look_on, within: 2ms, text: time passes}

  - step: choose
    show: roles logs commits phone messages
    text: >-
      The leader sends each follower a *message* with the entry (Raft calls it AppendEntries). Messages can get lost
      on the way. Which shall we lose?
    choices: "Lose the one to S3 | Lose both"
  - {branch: 1, step: drop, sides: "S1 / S3"}
  - {branch: 1, step: until, within: 3s, text: "S2 sends S1 an ack of entry 5"}
  - {branch: 1, step: look_on, within: 5ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      The red message is lost. S2 has stored entry 5, and answers "has 5". The phone still waits: the leader does not
      know yet that a majority has the entry.
  - {branch: 1, step: until, within: 3s, text: "S1 commits up to entry 5"}

  - step: say
    branch: 1
    text: >-
      The answer has arrived. The leader counts two copies of three, a majority, and commits entry 5. S2 does not know
      that yet.
  - {branch: 1, step: until, within: 3s, text: "a phone is registered with S1"}

  - step: say
    branch: 1
    text: >-
      Only now does S1 *apply* the entry: it makes the change in its registry, and answers the phone. It did not have
      to wait for S3.
  - {branch: 1, step: until, within: 3s, text: "S3 learns that entry 5"}
  - {branch: 1, step: look_on, within: 15ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      The leader has sent S3 the entry again, and told both followers that it is committed. They apply it too.

  - step: claim
    branch: 1
    text: >-
      The phone got its answer when two of three servers had the entry, and no earlier.
    evidence: >-
      not a phone is registered | S2 has entry 5 | S1 commits up to entry 5 | a phone is registered | S3 has entry 5
  - {branch: 2, step: drop, sides: "S1 / S2,S3"}
  - {branch: 2, step: look_on, within: 6ms, text: time passes}

  - step: say
    branch: 2
    text: >-
      Both messages are lost (red), so only the leader has entry 5. One of three is no majority, so the phone must
      wait.
  - {branch: 2, step: until, within: 3s, text: "S1 sends S2 entry 5"}
  - {branch: 2, step: look_on, within: 5ms, text: time passes}

  - step: say
    branch: 2
    text: >-
      The leader keeps asking the followers how far their logs go. It has found that they lack entry 5, and sends it
      again.
  - {branch: 2, step: until, within: 3s, text: "S1 commits up to entry 5"}
  - {branch: 2, step: until, within: 3s, text: "a phone is registered with S1"}
  - {branch: 2, step: look_on, within: 4ms, text: time passes}

  - step: say
    branch: 2
    text: >-
      Both followers have answered that they have it; one would have been enough. The leader commits the entry, and
      *applies* it: it makes the change in its registry, and answers the phone.
  - {branch: 2, step: look_on, within: 70ms, text: time passes}

  - step: say
    branch: 2
    text: >-
      The leader has told both followers that entry 5 is committed. They apply it too.

  - step: claim
    branch: 2
    text: >-
      Lost messages only delay the phone's answer: the leader sends the entry again.
    evidence: >-
      is dropped | not a phone is registered | S1 sends S2 entry 5 | not a phone is registered | S1 commits up to
      entry 5 | a phone is registered

promises:
  - {id: LEADER-APPEND-ONLY, judge: leader_append_only, must: true,
     text: "Leader Append-Only: a leader only adds to its log, and never changes an entry."}
  - {id: STATE-MACHINE-SAFETY, judge: state_machine_safety, must: true,
     text: "State Machine Safety: no two servers apply different entries with the same number."}

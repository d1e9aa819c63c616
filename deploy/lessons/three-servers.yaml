# The second part of the lesson that one-server.yaml begins: the same crash, with three servers.
name: three-servers
lesson: 1
title: Why several servers?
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
      We try again with three servers: S1, S2 and S3.

  - step: say
    show: phone registry
    text: >-
      Each keeps a copy of the registry. Keeping copies equal is called *replication*, and *Raft* is a set of rules
      for it.

  - step: say
    text: >-
      Raft's main rule: a change of the registry counts only when a *majority*, more than half of the servers, has
      stored it. Here that is two of three.

  - step: choose
    text: >-
      Now you decide what goes wrong.
    choices: "Crash S1 | Crash S1 and S3"
  - {branch: 1, step: break, target: S1}
  - {branch: 1, step: look_on, within: 2ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      S1 has crashed, as before. But now the phone can turn to another server.
  - {branch: 1, step: until, within: 3s, text: "a phone is registered with S2"}
  - {branch: 1, step: look_on, within: 70ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      S2 and S3 are a majority. Both have changed their copy, and the phone is registered with S2. The copy of S1 is
      out of date.
  - {branch: 1, step: heal, target: S1}
  - {branch: 1, step: until, within: 3s, text: "S1 learns that entry"}
  - {branch: 1, step: look_on, within: 150ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      We have restarted S1. The others have told it what it missed, so all three copies are equal again.

  - step: claim
    branch: 1
    text: >-
      With three servers, the phone registers again while one of them is still crashed.
    evidence: >-
      a phone is registered with S2 | S1 has loaded its log
  - {branch: 2, step: break, target: S3}
  - {branch: 2, step: break, target: S1}
  - {branch: 2, step: look_on, within: 700ms, text: time passes}

  - step: say
    branch: 2
    text: >-
      S2 runs, but one of three is no majority, so it does not register the phone.

  - step: say
    branch: 2
    text: >-
      Why so strict? S2 cannot tell a crash from a broken cable. S1 and S3 might be running, and making other changes
      without it.
  - {branch: 2, step: heal, target: S3}
  - {branch: 2, step: until, within: 3s, text: "a phone is registered with"}
  - {branch: 2, step: look_on, within: 70ms, text: time passes}

  - step: say
    branch: 2
    text: >-
      We have restarted S3. Two servers are a majority again, and the phone is registered.

  - step: claim
    branch: 2
    text: >-
      One server of three registers no phone. Two do.
    evidence: >-
      not a phone is registered | S3 has loaded its log | a phone is registered

promises:
  - {id: STATE-MACHINE-SAFETY, judge: state_machine_safety, must: true,
     text: "State Machine Safety: Raft's name for the rule that a server may lag behind, but never makes other changes than the rest, or in another order."}

# One server, one phone and one crash. three-servers.yaml is the second part of this lesson.
name: one-server
lesson: 1
title: Why several servers?
topology: lesson-one
start_together: true

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}

when:
  - step: say
    show: servers
    text: >-
      The circle is a *server*: a computer that works for others. We call it S1. Go on with Next, or the → key. ("Show
      everything" opens a detailed view for experts. You do not need it.)

  - step: say
    show: phone
    text: >-
      S1 connects telephone calls. To get its calls, a phone *registers* with a server: it says "I am here", and waits
      for the answer.

  - step: say
    show: phone registry
    text: >-
      The server writes down where the phone is registered. That record is the *registry*. Without it, no call finds
      the phone.

  - step: ask
    text: >-
      Computers *crash*: they stop without warning. What happens to the phone when S1 crashes?
    choices: "It registers elsewhere | It gets no calls"
    answer: "It gets no calls"
  - {step: break, target: S1}
  - {step: look_on, within: 300ms, text: time passes}

  - step: say
    text: >-
      S1 has crashed (red), and the only registry is out of reach. The phone has no server, and gets no calls.
  - {step: heal, target: S1}
  - {step: until, within: 3s, text: "a phone is registered with S1"}
  - {step: look_on, within: 2ms, text: time passes}

  - step: say
    text: >-
      Somebody has restarted S1, and the phone has registered again. Such a repair can take hours.

  - step: claim
    text: >-
      With one server, a crash leaves the phone without a server until the restart.
    evidence: >-
      not a phone is registered | S1 has loaded its log | a phone is registered with S1

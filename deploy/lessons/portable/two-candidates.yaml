# Both followers stand at the same moment, so a term has no leader.
name: two-candidates
lesson: 3
title: A split vote
topology: classroom

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: lead, target: pub, within: 5s, text: pub leads}
  - {step: look_on, within: 300ms, text: all logs are equal}

when:
  - step: say
    text: >-
      Election timeouts are random, so that one follower usually asks first. Here we kill the leader and make both
      timers expire at once.
  - {step: break, target: pub}
  - {step: until, within: 2s, text: "sub1 asks sub2 for a pre-vote"}
  - {step: look_on, within: 1ms, text: time passes}
  - {step: time_out, target: sub2}
  - {step: until, within: 2s, text: "sub2 asks sub1 for a vote"}
  - {step: look_on, within: 4ms, text: time passes}

  - step: ask
    text: >-
      Each has given the other a pre-vote. Both have now voted for themselves in a new term, and their requests cross;
      who leads that term?
    choices: sub1 | sub2 | Nobody
    answer: Nobody
  - {step: until, within: 2s, text: "no: I voted for myself"}
  - {step: until, within: 2s, text: "no: I voted for myself"}
  - {step: look_on, within: 4ms, text: time passes}

  - step: say
    text: >-
      A node votes once in a term, so each refuses the other. Neither has two votes, and this term will never have a
      leader.
  - {step: until, within: 2s, text: "for a pre-vote"}
  - {step: look_on, within: 4ms, text: time passes}

  - step: say
    text: >-
      Both drew a new random timeout, and the shorter one has expired. This time only one node asks.
  - {step: until, within: 2s, text: "has a majority"}
  - {step: look_on, within: 60ms, text: time passes}

  - step: say
    text: >-
      It leads the next term. The split term has no entry, so the terms in the log have a gap.

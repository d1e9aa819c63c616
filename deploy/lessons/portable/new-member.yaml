# The leader compacts its log, so a spare that joins gets a snapshot.
name: new-member
lesson: 5
title: A snapshot, and a new member
topology: classroom

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: lead, target: pub, within: 5s, text: pub leads}
  - {step: look_on, within: 300ms, text: all logs are equal}

when:
  - step: say
    text: >-
      A log cannot grow for ever. A node saves its registry as a snapshot, and drops all but the last few entries that
      the snapshot holds.
  - {step: snapshot, target: pub}
  - {step: until, within: 2s, text: "pub has taken a snapshot"}
  - {step: look_on, within: 40ms, text: time passes}

  - step: ask
    text: >-
      The striped cells of pub are now only in its snapshot. The spare sub3 is about to join, and has only the first
      entry; what does pub send it?
    choices: The entries, from a follower | The snapshot | Nothing
    answer: The snapshot
  - {step: add, target: sub3}
  - {step: until, within: 2s, text: "pub sends sub3 a snapshot up to"}
  - {step: look_on, within: 4ms, text: time passes}

  - step: say
    text: >-
      The list of members is itself an entry of the log. sub3 is first a standby, which gets the log but has no vote,
      and the snapshot is on its way.
  - {step: until, within: 2s, text: "sub3 holds entry"}
  - {step: until, within: 2s, text: "voters pub,sub1,sub2,sub3"}
  - {step: look_on, within: 100ms, text: time passes}

  - step: say
    text: >-
      sub3 has caught up and is a voter, so a majority is now three of four. Only one node changes at a time, so every
      old majority overlaps every new one.
  - {step: remove, target: sub2}
  - {step: until, within: 2s, text: "voters pub,sub1,sub3"}
  - {step: look_on, within: 200ms, text: time passes}

  - step: say
    text: >-
      Four voters survive one failure, as three do, so we have removed sub2. It is a spare now, and its log no longer
      counts.

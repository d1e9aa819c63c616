# The time from the leader's append of an entry until it is committed.
name: commit-latency
title: What do distance and more voters cost a commit?
topology: seven
link_latency: 10ms
exact: true
lookups: 5 # with raft.reads=entry, each is an entry too

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
when:
  # The figures count from the first fault. This one leaves Raft alone.
  - {step: break, target: S6, service: callmanager, how: stop, text: an unused CallManager stops}
  - {step: entries, count: 40, within: 30s, text: forty entries are committed}
then:
  - {step: heal, text: it starts again}
  - {step: quorum, within: 10s, text: every member has a lease}
finally:
  - {step: healthy, within: 10s, text: the cluster is still healthy}

sweep:
  figures: [commit_p50_ms]
  formula: round_trip
  trials: 30
  set: [raft.election_timeout=500ms, raft.reads=entry] # the timeout is well above the longest round trip
  parts:
    - vary: ["link_latency=1ms,10ms,20ms,40ms,80ms", "raft.voters=3,5,7"]
      text: >-
        A commit takes one round trip and a write, whatever the number of voters. The leader sends to all
        followers at once, and waits only for the fastest majority. More voters cost messages, not time.

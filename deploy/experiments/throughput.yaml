# Writes are due at an even rate, whatever the answers: an open loop. Each goes through a random node.
name: throughput
title: How does a writer's wait grow with the load?
topology: seven
link_latency: 20ms
exact: true
writes: 400
lookups: 1
client_timeout: 5s
faults:
  # The figures cover the time of the faults. This one leaves Raft alone.
  - {at: 500ms, for: 2s, fault: service_stop, service: callmanager, target: S6}

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
when:
  - {step: faults, within: 1ms, text: the load is measured while an unused CallManager stops}
then:
  - {step: quorum, within: 30s, text: every member has a lease}
finally:
  - {step: healthy, within: 30s, text: the cluster is healthy}

sweep:
  figures: [write_p50_ms, write_p99_ms, writes_per_s]
  formula: load
  trials: 3
  set: [raft.election_timeout=500ms] # well above the round trip
  parts:
    - title: One write in each entry
      set: [raft.commands_per_entry=1]
      vary: ["writes=100,300,500,700,900,1200", "raft.voters=3,5"]
      text: >-
        A commit takes a round trip of 40 ms, and the leader has 32 entries in flight. So the log takes 800 writes a second.
        Up to that knee nothing queues, and a write through a follower takes two round trips. Beyond it the rate stays, and the
        wait grows for as long as the load lasts. Five voters are as fast as three, because the leader sends to all at once.
    - title: With batches
      vary: ["writes=100,1200,5000", "raft.voters=3,5"]
      text: >-
        By default, all writes that arrive during a commit form the next entry. A write then waits for half as long again,
        because it must let the batches before it finish. In return the entries grow with the load, and the links set no
        knee at these rates. On real processes the processors set one, which rehome bench measures.

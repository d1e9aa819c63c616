# A follower crashes, misses a number of entries, and starts again.
name: catch-up
title: How long does a follower take to catch up?
topology: lesson-index
link_latency: 20ms
exact: true
writes: 0
lookups: 1
client_timeout: 5s

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: lead, target: S1, within: 5s, text: S1 leads}
when:
  - {step: break, target: S2, how: crash, text: S2 crashes}
  - {step: entries, count: 400, within: 120s, text: S2 misses entries}
then:
  - {step: heal, text: S2 starts again}
  - {step: look_on, within: 3s, text: S2 catches up}
finally:
  - {step: healthy, within: 30s, text: the cluster is healthy}

sweep:
  figures: [catch_up_ms]
  formula: catch_up
  trials: 10
  set: [raft.election_timeout=500ms, raft.commands_per_entry=1] # the timeout is well above the round trip
  parts:
    - title: By the log
      set: [raft.snapshot_every=100000]
      vary: ["entries.count=200,400,600,800", "writes=0,400"]
      text: >-
        The leader sends 32 entries in each round trip of 40 ms, so the time grows with the entries that were missed. A load
        does not slow that, because its entries come after them. The points scatter around the formula, because the
        node and its leader take up to 200 ms to connect again.
    - title: By a snapshot
      set: [raft.snapshot_every=64, raft.snapshot_keeps=64]
      vary: ["entries.count=200,400,600,800", "writes=0,400"]
      text: >-
        The leader has dropped the entries, and sends its state in their place. The time no longer depends on how many were
        missed, and most of it passes before the transfer, while the node connects. This registry has one phone. A large one
        would also take time to send, which the simulation does not know.

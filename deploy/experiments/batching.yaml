# Each client sends its next write when its last one is acknowledged: a closed loop.
name: batching
title: What do batches and pipelining buy?
topology: lesson-index
link_latency: 5ms
exact: true
clients: 10
lookups: 1
client_timeout: 5s
faults:
  # The figures cover the time of the faults. This one leaves Raft alone.
  - {at: 500ms, for: 2s, fault: disk_slow, target: "all:nodes", latency: 20ms}

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
when:
  - {step: faults, within: 1ms, text: the load is measured while the disks are slow}
then:
  - {step: quorum, within: 30s, text: every member has a lease}
finally:
  - {step: healthy, within: 30s, text: the cluster is healthy}

sweep:
  figures: [writes_per_s, write_p50_ms, commands_per_entry]
  formula: load
  trials: 3
  set: [raft.election_timeout=500ms] # well above a commit
  parts:
    - title: Without pipelining
      set: [raft_batch=1]
      vary: ["clients=1,10,100,1000", "raft.commands_per_entry=1,10,1000"]
      text: >-
        A commit takes a round trip of 10 ms and a sync of 20 ms. With one write in an entry and one entry in flight, that
        makes 33 writes a second, and more clients only wait longer. Batches share the commit, so the rate grows with the
        clients until the entries are full. A single client gains nothing. A wait ends with its trial, so those of over a
        second are too short here; in the long run a client waits for the number of clients divided by the rate.
    - title: With pipelining
      set: [raft_batch=32]
      vary: ["clients=1,10,100,1000", "raft.commands_per_entry=1,10,1000"]
      text: >-
        The leader appends a full entry at once, until 32 are in flight. That raises the limit about 25 times: not 32, because
        an entry now waits for the sync of those before it. Below the limit, small entries are faster than large ones, since
        no write waits for a batch to finish. Entries of up to 1,000 writes never fill, so pipelining does not change them.

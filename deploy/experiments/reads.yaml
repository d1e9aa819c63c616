# A client writes and reads at an even rate, each time through a random node.
name: reads
title: What does a linearizable read cost, and how stale is a local one?
topology: lesson-three
exact: true
writes: 13 # out of step with the reads
reads: 50
client_timeout: 2s
lookups: 1 # a lookup is an entry, which would tell the followers of a commit sooner
faults:
  - {at: 0s, for: 10s, fault: slow, target: "all:nodes", latency: 10ms}

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
when:
  - {step: faults, within: 1ms, text: the links between the nodes are slow for a while}
then:
  - {step: quorum, within: 30s, text: every member has a lease}
finally:
  - {step: healthy, within: 30s, text: the cluster is healthy}

sweep:
  figures: [read_p50_ms, stale_reads_percent, stale_max_ms]
  trials: 20
  set: [raft.election_timeout=500ms, raft.heartbeat=30ms] # the timeout is well above the longest round trip
  parts:
    - vary: ["slow.latency=1ms,10ms,40ms,80ms", "read=linearizable,local"]
      text: >-
        A linearizable read waits while the leader commits an empty entry, which takes a round trip. A follower needs
        another one to ask the leader, and must then learn of that commit, which the next entry or heartbeat tells it.
        A read may also queue behind the one before it. A local read is answered at once. At a follower it is stale until
        the same news has come, so its staleness depends on the heartbeat as much as on the delay.

# A client writes and reads at an even rate, each time through a random node unless a part says where.
name: reads
title: What does a linearizable read cost, and how stale is a local one?
topology: lesson-index
exact: true
writes: 13 # out of step with the reads
reads: 50
client_timeout: 2s
lookups: 1 # a lookup would tell the followers of a commit sooner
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
  formula: read
  trials: 10
  set: [raft.election_timeout=500ms, raft.heartbeat=30ms] # the timeout is well above the longest round trip
  parts:
    - title: Local or linearizable, through any node
      vary: ["slow.latency=1ms,10ms,40ms,80ms", "read=linearizable,local"]
      text: >-
        A local read is answered at once, but may be stale, even on a fast network. A follower applies a write only when
        it hears that the write is committed, and unless it waits for that entry, only the next entry or heartbeat tells
        it. The leader has just sent the entry, so the next heartbeat is 30 to 60 ms away. A longer round trip uses up
        more of that time before the write is acknowledged, so stale reads at first become fewer. Then the delay of the
        news itself takes over. Try --vary raft.heartbeat=5ms. A linearizable read is never stale. It takes one round
        trip at the leader, and two at a follower.
    - title: The three ways, at the leader and at a follower
      vary: ["read=local,linearizable,linearizable", "read_at=leader,follower"]
      along: ["raft.reads=entry,entry,index"]
      labels: [local, entry, index]
      text: >-
        The links take 10 ms. With index, the default and the ReadIndex of the Raft paper, the leader confirms by a round
        of messages that it still leads, and writes nothing. Rounds may overlap, so no read waits for another. With
        entry, the leader commits an empty entry, one at a time, so at 50 reads a second most reads also wait for the one
        before. A local read at the leader is fresh here only because no leader is replaced; lesson 13 shows a stale one.
    - title: Slow links, at the leader
      vary: ["slow.latency=1ms,20ms,40ms,80ms", "raft.reads=entry,index"]
      set: [read_at=leader, reads=2, writes=0]
      text: >-
        From here on there are two reads a second and no writes, so that nothing queues. Both ways take one round trip
        to a majority, so their lines cover each other.
    - title: Slow links, at a follower
      vary: ["slow.latency=1ms,20ms,40ms,80ms", "raft.reads=entry,index"]
      set: [read_at=follower, reads=2, writes=0]
      text: >-
        A follower needs a second round trip, to ask the leader. So a linearizable read there is slower than at the
        leader, in both ways.
    - title: Slow disks, at the leader
      vary: ["disk_slow.latency=5ms,25ms,50ms,100ms", "raft.reads=entry,index"]
      set: [read_at=leader, reads=2, writes=0, link_latency=5ms, faults.1.fault=disk_slow]
      text: >-
        The links take 5 ms. An entry is committed only when a majority has synced it, so entry pays for the disks, and
        index does not.
    - title: Slow disks, at a follower
      vary: ["disk_slow.latency=5ms,25ms,50ms,100ms", "raft.reads=entry,index"]
      set: [read_at=follower, reads=2, writes=0, link_latency=5ms, faults.1.fault=disk_slow]
      text: >-
        A follower adds its round trip to the leader, and no further sync: it has stored the entry at the same time as
        the others.

# Figure 16 of the Raft paper on a fast network. A vote takes 15 ms, as there: one sync for the term, and one for the vote.
name: election-disks
title: How long is a cluster without a leader, if each vote is a disk write?
topology: seven
link_latency: 0.2ms
exact: true
lose_quorum: true
raft_trace: true
faults:
  - {at: 0s, for: 10s, fault: disk_slow, target: S2, latency: 7.5ms}
  - {at: 0s, for: 10s, fault: disk_slow, target: S3, latency: 7.5ms}
  - {at: 0s, for: 10s, fault: disk_slow, target: S4, latency: 7.5ms}
  - {at: 0s, for: 10s, fault: disk_slow, target: S5, latency: 7.5ms}
  - {at: 10ms, for: 9990ms, fault: crash, target: S1}

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: lead, target: S1, within: 5s, text: S1 leads}
  - {step: look_on, within: 200ms, by: 300ms, text: a random time passes}
when:
  - {step: faults, within: 1ms, text: "the disks of the four other voters become slow, and the leader crashes"}
then:
  - {step: quorum, within: 10s, text: a new leader serves}
finally:
  - {step: healthy, within: 10s, text: the cluster is healthy}

sweep:
  figures: [elect_ms]
  trials: 50
  set: [raft.pre_vote=false, raft.fast_failover=false, raft.election_timeout=150ms, raft.heartbeat=75ms]
  parts:
    - vary: ["raft.election_spread=5ms,25ms,50ms,150ms"]
      source: Measured with LogCabin (Ongaro's dissertation, chapter 9).
      published:
        - {at: 5ms, stat: median, value: 287}
        - {at: 50ms, stat: worst, value: 513}
      text: >-
        A candidate of libraft writes its own vote before it asks for others. For those 15 ms nothing stops a
        rival, so a spread of 5 ms splits nearly every vote. A time of 10 s means that nobody won until the disks
        were fast again. The paper also gave two of the four survivors logs too short to win; ours are equal.

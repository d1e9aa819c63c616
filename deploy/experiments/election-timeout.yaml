# Figure 16 of the Raft paper, and the wide-area elections of Ongaro's dissertation.
name: election-timeout
title: How long is a cluster without a leader?
topology: seven
link_latency: 7.5ms
exact: true
raft_trace: true # also turns the lookups off, which would act as heartbeats

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: look_on, within: 200ms, by: 300ms, text: a random time passes}
when:
  - {step: break, target: leader, how: crash, text: the leader crashes}
then:
  - {step: quorum, within: 10s, text: a new leader serves within 10 s}
finally:
  - {step: rehomed, within: 1s, text: the phone has a server}
  - {step: look_on, within: 100ms, text: its registration is complete}

sweep:
  figures: [elect_ms]
  formula: election
  trials: 200
  set: [raft.pre_vote=false, raft.fast_failover=false] # as in the paper
  parts:
    - title: How much randomness? (Figure 16, top)
      set: [raft.election_timeout=150ms, raft.heartbeat=75ms, given.1.within=3s]
      fails: [STEP, LIVE-1, LIVE-2] # nobody is elected
      vary: ["raft.election_spread=0ms,5ms,25ms,50ms,150ms"]
      source: Measured with LogCabin (Ongaro's dissertation, chapter 9).
      published:
        - {at: 0ms, stat: median, value: 10000, or_more: true}
        - {at: 5ms, stat: median, value: 287}
        - {at: 50ms, stat: worst, value: 513}
      text: >-
        Without randomness all followers stand at once, and the vote splits again and again. Often not even
        a first leader is found, and such a trial is unplayed. A spread of a few one-way delays ends that.
        At 5 ms we are slower than the paper: a request for votes takes 7.5 ms, and comes too late to stop a rival.
        With a link_latency of 2 ms our median is near the published one. The paper's 15 ms for a round of messages
        included a disk write, which the experiment election-disks plays. It also gave two of the four survivors
        logs too short to win; ours are equal.

    - title: How short a timeout? (Figure 16, bottom)
      vary: ["raft.election_timeout=12ms,25ms,50ms,100ms,150ms"]
      along: ["raft.heartbeat=6ms,12ms,25ms,50ms,75ms"]
      set: [given.1.within=3s]
      fails: [STEP, LIVE-1, LIVE-2, REG-1] # no leader lasts, so a follower may never catch up
      source: Measured with LogCabin (Ongaro's dissertation, chapter 9).
      published:
        - {at: 12ms, stat: mean, value: 35}
        - {at: 12ms, stat: worst, value: 152}
      text: >-
        The spread equals the timeout, and the heartbeat is half of it. A shorter timeout is faster until it
        nears the round trip of 15 ms. At 12 ms we differ from the paper: a leader of libraft steps down unless
        a majority answers within one timeout, so leaders seldom last, and some clusters never become healthy.
        With a link_latency of 4 ms they do, and our mean is near the published one.

    - title: Five servers on a wide-area network
      set: [link_latency=30ms, link_jitter=10ms, raft.election_timeout=300ms]
      vary: ["raft.voters=5,4"] # one failure of four leaves what two of five do: three voters, all needed
      labels: [one fails, two fail]
      source: Simulated with AvailSim, in 10,000 trials (Ongaro's dissertation, chapter 9).
      published:
        - {at: 5, stat: mean, value: 475}
        - {at: 4, stat: mean, value: 650}
        - {at: 5, stat: p99.9, value: 1500}
        - {at: 4, stat: p99.9, value: 3000}
      text: >-
        After two failures a candidate needs every remaining vote. A second candidate then always splits the
        vote, which costs another timeout and makes the steps in the curve. The formula knows no split votes.
        The published times start all timers at the crash, so they are half a heartbeat too long. Our p99.9
        needs 1,000 seeds.

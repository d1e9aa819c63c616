# The links between the nodes lose packets, which TCP sends again.
name: packet-loss
title: How much packet loss does the leader survive?
topology: lesson-three
exact: true
writes: 10
faults:
  - {at: 0s, for: 10s, fault: slow, target: "all:nodes", latency: 5ms, loss: 10%}

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
when:
  - {step: faults, within: 1ms, text: the links between the nodes lose packets for a while}
then:
  - {step: quorum, within: 30s, text: every member has a lease}
finally:
  - {step: healthy, within: 30s, text: the cluster is healthy}

sweep:
  figures: [elections, write_max_ms]
  trials: 20
  parts:
    - title: More and more loss
      vary: ["slow.loss=1%,2%,5%,10%,20%"]
      text: >-
        TCP repairs most losses within a few round trips. A packet that is lost again and again waits for a
        retransmission timeout of 200 ms or more, and all later messages wait behind it. Only then is there an election.
        Above 5 % the simulation is too kind: real processes lose more leaders, as --backend netns shows.
    - title: How many heartbeats in a timeout, at a loss of 10 %?
      vary: ["raft.heartbeat=15ms,30ms,75ms", "raft.election_timeout=150ms,300ms,600ms"]
      text: >-
        The ratio hardly matters, because more heartbeats only queue behind the lost one. What helps is an election
        timeout that is well above TCP's retransmission timeout.

# A partial partition: one follower loses the leader, but both still reach the third voter.
name: pre-vote
title: What does one cut link do, with and without pre-vote?
topology: lesson-three
link_latency: 5ms
exact: true
faults:
  - {at: 0s, for: 2s, fault: partition, sides: leader / follower}

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: look_on, within: 200ms, by: 300ms, text: a random time passes}
when:
  - {step: faults, within: 1ms, text: the link between the leader and one follower is cut for a while}
then:
  - {step: quorum, within: 30s, text: every member has a lease again}
  - {step: look_on, within: 2s, text: any election ends}
finally:
  - {step: healthy, within: 30s, text: the cluster is healthy}

sweep:
  figures: [elections, terms]
  trials: 50
  parts:
    - vary: ["partition.for=500ms,1s,2s,3s,4s", "raft.pre_vote=true,false"]
      text: >-
        With pre-vote, the follower first asks whether it could win. The third voter still hears the leader and
        says no, so nothing changes. Without it, the follower begins a new term at every timeout. The third voter
        ignores that too, but when the link is back, the higher term deposes the healthy leader.

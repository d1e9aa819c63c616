# A session greeting that the network had lost was delayed until TCP retransmitted it.
name: silent-greeting-waits
number: 0
title: Regression case silent-greeting-waits
backends: [netns, sim]
site: {profile: lab, nodes: 5, pg_pairs: 1, controllers: 1, fleets: 1, groups: 1, phones: 34, agents: 2, gateways: 2,
       agent_calls_per_second: 0.000, phone_calls_per_second: 0.000, snapshot_every: 14}
seed: 30
lookups: 4
writes: 5
fickle_percent: 10
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10.00s, text: the cluster has started}
when:
  - {step: faults, within: 54.08s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 24.28s, for: 29.80s, fault: one_way, sides: leader / rest}

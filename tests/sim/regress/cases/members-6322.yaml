# False alarm of STATE-SIM: a phone rings just after its move, which the CTI Manager's node hears of late.
name: case-members-6322
number: 0
title: Regression case members-6322
backends: [netns, sim]
site: {profile: lab, nodes: 4, pg_pairs: 1, controllers: 2, fleets: 1, groups: 2, phones: 47, agents: 15, gateways: 4,
       agent_calls_per_second: 0.639, phone_calls_per_second: 0.387, snapshot_every: 17, reads: entry}
seed: 6322
lookups: 4
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10.00s, text: the cluster has started}
when:
  - {step: faults, within: 30.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true

# icma stopped serving for a moment, so icmb asked twice for the state. The audit knew no cause for the third transfer that follows.
name: seed-1798969952
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: lab, nodes: 5, pg_pairs: 1, controllers: 2, fleets: 1, groups: 3, phones: 57, agents: 23, gateways: 4,
       agent_calls_per_second: 0.407, phone_calls_per_second: 0.918, cti_clients: 3, snapshot_every: 22, reads: entry}
seed: 1798969952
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
faults:
  - {at: 162.231ms, for: 1036.872ms, fault: one_way, sides: "pgb,sub2,icmb / rest"}
  - {at: 2623.860ms, for: 7441.841ms, fault: stop, target: "pg:active"}
  - {at: 6852.174ms, for: 1366.372ms, fault: stop, target: "controller:B"}
  - {at: 7214.555ms, for: 5695.431ms, fault: one_way, sides: "icma,sub1,sub2,sub3 / rest"}
  - {at: 7811.297ms, for: 535.410ms, fault: stop, target: "pg:active"}

# False alarm of STATE-SIM: a PG side wakes, yields on its peer's last status, and loses the private link in the same turn.
name: case-35974228280357
number: 0
title: Regression case 35974228280357
backends: [netns, sim]
site: {profile: lab, nodes: 4, pg_pairs: 2, controllers: 1, fleets: 1, groups: 3, phones: 105, agents: 13, gateways: 4,
       agent_calls_per_second: 0.000, phone_calls_per_second: 0.000, snapshot_every: 55, reads: entry}
seed: 35974228280357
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
  - {at: 23916.519ms, for: 6083.481ms, fault: hang, target: "controller:A"}
  - {at: 24637.774ms, for: 5362.226ms, fault: private, sides: "pg:active / pg:standby"}
  - {at: 24997.942ms, for: 2546.181ms, fault: hang, target: "pg:active"}

# A PG side's link to its CTI Manager stayed half open after a cut (AGT-1).
name: case-35972426862461
number: 0
title: Regression case 35972426862461
backends: [netns, sim]
site: {profile: srnd, nodes: 3, pg_pairs: 2, controllers: 2, fleets: 2, groups: 2, phones: 54, agents: 11, gateways: 4,
       agent_calls_per_second: 0.089, phone_calls_per_second: 0.067, reads: entry}
seed: 35972426862461
lookups: 1
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 120.00s, text: the cluster has started}
when:
  - {step: faults, within: 400.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 540.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 222965.323ms, for: 42788.250ms, fault: stop, target: pub}
  - {at: 305043.508ms, for: 81063.345ms, fault: partition, sides: "icmb,pgb,fleet / rest"}
  - {at: 377232.925ms, for: 8489.689ms, fault: partition, sides: leader / rest, reject: true}

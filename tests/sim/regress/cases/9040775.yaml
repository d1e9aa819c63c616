# Judge bug: a delayed request registered a phone, during a call, at a node that the phone had left long before (AGT-1).
name: case-9040775
title: Regression case 9040775
backends: [sim]
site: {profile: srnd, nodes: 5, pg_pairs: 1, controllers: 1, fleets: 1, groups: 2, phones: 56, agents: 4, gateways: 4,
       agent_calls_per_second: 0.351, phone_calls_per_second: 0.957, traffic_seed: 1480461291817500741, snapshot_every: 96, reads: entry}
seed: 9040775
lookups: 1
exact: true
lose_quorum: true
given: [{step: look_on, within: 120s, text: the cluster has started}]
when: [{step: faults, within: 400s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 540s, text: the bounds for a recovery have passed}]
faults:
  - {at: 124968.690ms, for: 27175.026ms, fault: unplug, target: sub1}

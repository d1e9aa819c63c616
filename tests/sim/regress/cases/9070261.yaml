# Judge bugs (TCD-1): a record that waits for a full disk is lost with its PG side; a node that hangs for 0.2 s keeps
# its route points.
name: case-9070261
title: Regression case 9070261
backends: [sim]
site: {profile: lab, nodes: 7, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 22, agents: 2, gateways: 2,
       agent_calls_per_second: 0.142, phone_calls_per_second: 0.306, traffic_seed: 16200134709443932247, reads: entry}
seed: 9070261
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 299.008ms, for: 5136.070ms, fault: hang, target: pga}
  - {at: 10677.016ms, for: 201.657ms, fault: hang, target: sub3}
  - {at: 18113.000ms, for: 6674.569ms, fault: hang, target: sub1}

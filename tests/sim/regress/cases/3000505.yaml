# Judge bug: a gateway waited for a gateway of another group that drained at the same node.
name: case-3000505
title: Regression case 3000505
backends: [sim]
site: {profile: lab, nodes: 7, pg_pairs: 2, controllers: 1, fleets: 1, groups: 3, phones: 129, agents: 5, gateways: 3,
       agent_calls_per_second: 0.156, phone_calls_per_second: 1.685, traffic_seed: 204451397926562288, snapshot_every: 64, reads: entry}
seed: 3000505
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 3562.773ms, for: 493.933ms, fault: unplug, target: pgc}
  - {at: 7659.977ms, for: 2638.990ms, fault: unplug, target: sub3}
  - {at: 11518.508ms, for: 349.802ms, fault: slow, target: pgb, latency: 53.098ms, jitter: 26.549ms, loss: 2.310%}
  - {at: 11939.346ms, for: 3863.725ms, fault: private, sides: pgc / pgd}
  - {at: 14387.963ms, for: 7520.494ms, fault: unplug, target: pub}
  - {at: 15179.690ms, for: 1341.195ms, fault: unplug, target: pgb}
  - {at: 16757.207ms, for: 7303.773ms, fault: unplug, target: sub2}
  - {at: 17932.771ms, for: 4541.844ms, fault: unplug, target: sub1}
  - {at: 18292.417ms, for: 6618.030ms, fault: unplug, target: sub3}
  - {at: 19128.399ms, for: 3750.201ms, fault: unplug, target: sub4}
  - {at: 23856.277ms, for: 6143.723ms, fault: unplug, target: pub}
  - {at: 26322.138ms, for: 1501.262ms, fault: unplug, target: sub2}
  - {at: 27517.360ms, for: 330.119ms, fault: slow, target: pgd, latency: 76.334ms, jitter: 38.167ms, loss: 1.633%}
  - {at: 28907.624ms, for: 1092.376ms, fault: private, sides: pgd / pgc}

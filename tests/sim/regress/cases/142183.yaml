# The controller confirmed one PG side as active while its grant to the other side was being written to disk (PG-2).
name: case-142183
title: Regression case 142183
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 2, controllers: 1, fleets: 2, groups: 3, phones: 257, agents: 95, gateways: 2,
       agent_calls_per_second: 0.476, phone_calls_per_second: 5.380, traffic_seed: 17753357761655639245, snapshot_every: 19, reads: entry}
seed: 142183
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 427.277ms, for: 5491.565ms, fault: hang, target: pgd}
  - {at: 3532.260ms, for: 7040.470ms, fault: hang, target: sub2}
  - {at: 3566.401ms, for: 1019.646ms, fault: hang, target: sub1}
  - {at: 3859.946ms, for: 5003.596ms, fault: hang, target: pga}
  - {at: 4475.286ms, for: 4164.093ms, fault: hang, target: icma}
  - {at: 8312.998ms, for: 3968.167ms, fault: service_stop, target: sub1, service: callmanager}
  - {at: 14313.931ms, for: 6101.496ms, fault: power, target: sub1}
  - {at: 14848.102ms, for: 4083.033ms, fault: power, target: pgb}
  - {at: 15141.849ms, for: 4637.837ms, fault: service_stop, target: pub, service: callmanager}
  - {at: 15883.005ms, for: 6080.473ms, fault: hang, target: icma}
  - {at: 20093.293ms, for: 1248.790ms, fault: power, target: pub}
  - {at: 22228.737ms, for: 3602.091ms, fault: power, target: pgc}
  - {at: 22933.648ms, for: 4144.520ms, fault: hang, target: icma}
  - {at: 23315.348ms, for: 3467.662ms, fault: hang, target: pgd}
  - {at: 27792.465ms, for: 2207.535ms, fault: hang, target: pgb}
  - {at: 28420.839ms, for: 916.949ms, fault: power, target: pub}
  - {at: 28948.262ms, for: 1051.738ms, fault: hang, target: pga}

# Judge bug: the controller chose by side weight between two PG sides whose private link was still down, and did not log
# that (PG-2).
name: case-321761
title: Regression case 321761
backends: [sim]
site: {profile: lab, nodes: 7, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 110, agents: 32, gateways: 3,
       agent_calls_per_second: 1.727, phone_calls_per_second: 2.313, traffic_seed: 732071938024317249, snapshot_every: 31, reads: entry}
seed: 321761
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1494.111ms, for: 7274.800ms, fault: partition, sides: "sub2,pub,sub1,sub6,fleet / rest"}
  - {at: 1880.977ms, for: 3465.659ms, fault: stop, target: icma}
  - {at: 5789.089ms, for: 1015.706ms, fault: stop, target: sub4}
  - {at: 9270.571ms, for: 529.241ms, fault: private, sides: pgb / pga}
  - {at: 20028.130ms, for: 5218.310ms, fault: partition, sides: pgb / rest}
  - {at: 21324.487ms, for: 3623.737ms, fault: private, sides: pgc / pgd}
  - {at: 24353.322ms, for: 4684.309ms, fault: partition, sides: pga / rest}
  - {at: 26926.167ms, for: 3073.833ms, fault: partition, sides: "pub,sub3,sub6,icma / rest"}
  - {at: 27070.628ms, for: 2929.372ms, fault: private, sides: pgb / pga}
  - {at: 27881.380ms, for: 2118.620ms, fault: partition, sides: "pgd,sub2,icma / rest"}
  - {at: 29732.371ms, for: 267.629ms, fault: stop, target: icma}

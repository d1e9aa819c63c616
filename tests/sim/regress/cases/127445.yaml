# Judge bug: a phone rang again in one call, at a node where the registry had placed it without its knowledge (TCD-1).
name: case-127445
title: Regression case 127445
backends: [sim]
site: {profile: lab, nodes: 7, pg_pairs: 2, controllers: 1, fleets: 1, groups: 3, phones: 58, agents: 20, gateways: 2,
       agent_calls_per_second: 0.654, phone_calls_per_second: 1.303, traffic_seed: 13067020593355160179, snapshot_every: 70, reads: entry}
seed: 127445
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 107.610ms, for: 3620.714ms, fault: one_way, sides: sub4 / rest}
  - {at: 1305.084ms, for: 7674.041ms, fault: unplug, target: sub3}
  - {at: 1462.537ms, for: 6121.221ms, fault: partition, sides: "sub2,sub1,sub5,pga,pgc,icma / rest"}
  - {at: 3314.079ms, for: 3743.713ms, fault: unplug, target: icma}
  - {at: 6880.317ms, for: 1824.977ms, fault: partition, sides: sub4 / rest}
  - {at: 6921.132ms, for: 7633.880ms, fault: unplug, target: pgd}
  - {at: 7277.179ms, for: 6804.124ms, fault: disk_full, target: sub6}
  - {at: 14089.593ms, for: 3201.790ms, fault: unplug, target: pgc}
  - {at: 14285.633ms, for: 4161.888ms, fault: unplug, target: sub1}
  - {at: 14889.700ms, for: 7021.921ms, fault: partition, sides: sub2 / rest}
  - {at: 16952.477ms, for: 5283.643ms, fault: one_way, sides: "sub6,pub,sub1 / rest"}
  - {at: 19015.484ms, for: 1170.620ms, fault: disk_full, target: sub3}
  - {at: 21496.157ms, for: 666.937ms, fault: power, target: sub5}
  - {at: 24963.317ms, for: 3828.417ms, fault: unplug, target: sub1}
  - {at: 25561.853ms, for: 2250.108ms, fault: partition, sides: pgd / rest}
  - {at: 27121.595ms, for: 1682.838ms, fault: one_way, sides: icma / rest}
  - {at: 28830.435ms, for: 400.231ms, fault: partition, sides: "pga,sub4,sub6,pgc / rest"}

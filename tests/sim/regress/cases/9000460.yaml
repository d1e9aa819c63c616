# Judge bug: a resumed node forwards a call before it learns that it lost the route point, so that leg has no record.
name: case-9000460
title: Regression case 9000460
backends: [sim]
site: {profile: lab, nodes: 7, pg_pairs: 1, controllers: 1, fleets: 2, groups: 2, phones: 160, agents: 71, gateways: 4,
       agent_calls_per_second: 5.668, phone_calls_per_second: 1.968, traffic_seed: 12544185308385977469, reads: entry}
seed: 9000460
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 541.716ms, for: 7232.210ms, fault: disk_error, target: sub5}
  - {at: 1812.986ms, for: 1395.529ms, fault: hang, target: sub3}
  - {at: 3704.588ms, for: 1834.493ms, fault: disk_error, target: pga}
  - {at: 12155.852ms, for: 1242.407ms, fault: disk_error, target: pgb}
  - {at: 12526.099ms, for: 4228.524ms, fault: power, target: sub1}
  - {at: 14382.057ms, for: 4600.767ms, fault: power, target: pub}
  - {at: 14795.920ms, for: 7083.947ms, fault: crash, target: pgb}
  - {at: 19133.116ms, for: 3577.375ms, fault: hang, target: sub5}
  - {at: 28595.829ms, for: 1404.171ms, fault: hang, target: sub2}

# Judge bugs (TCD-1): a record that waits for a full disk is lost with its PG side; a node that hangs for 0.2 s keeps
# its route points.
name: case-9070144
title: Regression case 9070144
backends: [sim]
site: {profile: lab, nodes: 4, pg_pairs: 2, controllers: 1, fleets: 1, groups: 1, phones: 55, agents: 11, gateways: 2,
       agent_calls_per_second: 0.845, phone_calls_per_second: 1.481, traffic_seed: 17817797730889105628, snapshot_every: 61, reads: entry}
seed: 9070144
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1450.851ms, for: 1180.562ms, fault: disk_full, target: pgc}
  - {at: 2288.363ms, for: 4139.071ms, fault: disk_full, target: icma}
  - {at: 3244.145ms, for: 5432.158ms, fault: crash, target: pgd}
  - {at: 4924.110ms, for: 7573.685ms, fault: disk_full, target: pgb}
  - {at: 5365.528ms, for: 6352.194ms, fault: disk_stall, target: sub1}
  - {at: 6336.119ms, for: 3379.519ms, fault: disk_full, target: pgc}
  - {at: 6783.423ms, for: 5743.426ms, fault: disk_full, target: pga}
  - {at: 8948.128ms, for: 5659.929ms, fault: crash, target: icma}
  - {at: 10140.027ms, for: 1736.916ms, fault: crash, target: pgc}
  - {at: 13748.811ms, for: 3092.682ms, fault: disk_full, target: sub2}
  - {at: 13753.058ms, for: 987.084ms, fault: crash, target: pgd}
  - {at: 15801.446ms, for: 5160.986ms, fault: crash, target: sub1}
  - {at: 17232.655ms, for: 353.968ms, fault: disk_full, target: pgd}
  - {at: 20067.325ms, for: 942.552ms, fault: disk_stall, target: sub2}
  - {at: 20206.214ms, for: 6210.128ms, fault: disk_full, target: sub3}
  - {at: 20936.162ms, for: 6236.348ms, fault: disk_full, target: pub}
  - {at: 22312.843ms, for: 5329.897ms, fault: disk_full, target: pgb}
  - {at: 22702.081ms, for: 1715.909ms, fault: crash, target: icma}
  - {at: 29084.210ms, for: 382.808ms, fault: disk_full, target: sub1}
  - {at: 29507.308ms, for: 492.692ms, fault: disk_stall, target: pga}

# A resumed leader took messages queued during its pause for fresh heartbeats, and granted itself a lease. The judge
# also expected that leader to hold entries that its successor had committed (RAFT-3).
name: case-140762
title: Regression case 140762
backends: [sim]
site: {profile: lab, nodes: 4, pg_pairs: 1, controllers: 1, fleets: 1, groups: 2, phones: 267, agents: 94, gateways: 1,
       agent_calls_per_second: 4.746, phone_calls_per_second: 4.918, traffic_seed: 10394210234525331030, reads: entry}
seed: 140762
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 156.130ms, for: 1457.444ms, fault: service_stop, target: sub3, service: ctimanager}
  - {at: 164.445ms, for: 207.639ms, fault: disk_stall, target: sub2}
  - {at: 2294.298ms, for: 7471.268ms, fault: hang, target: pub}
  - {at: 2926.630ms, for: 3421.223ms, fault: hang, target: sub3}
  - {at: 7819.947ms, for: 482.296ms, fault: disk_stall, target: sub2}
  - {at: 8407.082ms, for: 5263.821ms, fault: hang, target: sub2}
  - {at: 8722.716ms, for: 2046.057ms, fault: private, sides: pga / pgb}
  - {at: 11438.033ms, for: 2679.035ms, fault: hang, target: sub3}
  - {at: 11948.920ms, for: 4165.212ms, fault: disk_stall, target: icma}
  - {at: 13857.352ms, for: 1693.542ms, fault: disk_stall, target: sub1}
  - {at: 14037.325ms, for: 6104.901ms, fault: hang, target: pub}
  - {at: 15169.608ms, for: 3939.656ms, fault: hang, target: pga}
  - {at: 15326.076ms, for: 6646.145ms, fault: service_stop, target: sub2, service: ctimanager}
  - {at: 19712.104ms, for: 1021.309ms, fault: service_stop, target: sub1, service: callmanager}
  - {at: 24323.318ms, for: 1436.370ms, fault: hang, target: icma}
  - {at: 26006.935ms, for: 3172.671ms, fault: disk_stall, target: sub3}

# Judge bug: a record that was truncated during the second leg of a call at an agent's phone was attributed to the first
# leg.
name: case-3000752
title: Regression case 3000752
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 86, agents: 3, gateways: 1,
       agent_calls_per_second: 0.336, phone_calls_per_second: 1.973, traffic_seed: 3030014599975931536, snapshot_every: 15, reads: entry}
seed: 3000752
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 471.694ms, for: 4673.117ms, fault: service_crash, target: sub1, service: ctimanager}
  - {at: 7103.166ms, for: 643.635ms, fault: power, target: sub2}
  - {at: 7694.322ms, for: 4341.221ms, fault: power, target: sub1}
  - {at: 7982.418ms, for: 7936.754ms, fault: power, target: pgd}
  - {at: 8480.642ms, for: 6125.834ms, fault: disk_full, target: pgb}
  - {at: 12047.229ms, for: 4954.952ms, fault: power, target: pgc}
  - {at: 12478.768ms, for: 4033.910ms, fault: power, target: pub}
  - {at: 14631.843ms, for: 2375.571ms, fault: service_crash, target: sub2, service: callmanager}
  - {at: 15924.964ms, for: 3053.482ms, fault: power, target: sub1}
  - {at: 20850.860ms, for: 1800.383ms, fault: power, target: icma}
  - {at: 21838.605ms, for: 7320.537ms, fault: disk_full, target: sub1}
  - {at: 22974.943ms, for: 4956.616ms, fault: power, target: pgb}
  - {at: 27305.857ms, for: 1119.087ms, fault: service_crash, target: sub2, service: ctimanager}

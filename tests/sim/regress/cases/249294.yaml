# Judge bug: a PG side was granted its old epoch again, and learned a moment later that it had been replaced. The judge
# took it for the only active side, although its successor had been active throughout (LIVE-1).
name: case-249294
title: Regression case 249294
backends: [sim]
site: {profile: lab, nodes: 4, pg_pairs: 2, controllers: 2, fleets: 1, groups: 3, phones: 54, agents: 16, gateways: 4,
       agent_calls_per_second: 0.721, phone_calls_per_second: 0.173, traffic_seed: 15479598367565438200, snapshot_every: 94, reads: entry}
seed: 249294
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 3319.066ms, for: 2827.093ms, fault: unplug, target: sub3}
  - {at: 5971.178ms, for: 7544.052ms, fault: disk_slow, target: icma, latency: 41.212ms}
  - {at: 6462.130ms, for: 7094.352ms, fault: unplug, target: pga}
  - {at: 13640.396ms, for: 3665.351ms, fault: disk_slow, target: pgb, latency: 22.913ms}
  - {at: 17570.948ms, for: 1846.419ms, fault: unplug, target: icma}
  - {at: 17824.223ms, for: 5588.072ms, fault: disk_slow, target: icmb, latency: 11.217ms}
  - {at: 18863.537ms, for: 2890.190ms, fault: private, sides: pgd / pgc}
  - {at: 20977.663ms, for: 3236.984ms, fault: private, sides: pga / pgb}
  - {at: 28598.684ms, for: 1401.316ms, fault: unplug, target: icmb}
  - {at: 28865.109ms, for: 1134.891ms, fault: unplug, target: pgb}
  - {at: 29118.438ms, for: 881.562ms, fault: unplug, target: sub3}

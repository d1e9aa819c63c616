# Judge bug: a gateway that waits for its fall-back still takes calls, and the next gateway waits for those calls too
# (HOME-1).
name: case-205464
title: Regression case 205464
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 2, controllers: 2, fleets: 2, groups: 1, phones: 14, agents: 6, gateways: 4,
       agent_calls_per_second: 0.498, phone_calls_per_second: 0.033, traffic_seed: 14453832070492078639, snapshot_every: 62, reads: entry}
seed: 205464
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1730.416ms, for: 778.434ms, fault: disk_stall, target: pga}
  - {at: 8976.707ms, for: 2838.793ms, fault: disk_stall, target: pub}
  - {at: 18086.946ms, for: 5122.536ms, fault: disk_stall, target: icmb}
  - {at: 18649.505ms, for: 5257.333ms, fault: crash, target: sub1}

# A call was dropped at a route point whose node restarted at once, and its record was not marked as truncated.
name: case-134
title: Regression case 134
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 15, agents: 2, gateways: 1,
       agent_calls_per_second: 0.139, phone_calls_per_second: 0.314, traffic_seed: 14377244514706688760, snapshot_every: 35, reads: entry}
seed: 134
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 823.273ms, for: 7678.274ms, fault: unplug, target: pgc}
  - {at: 1005.028ms, for: 5291.110ms, fault: slow, target: icma, latency: 22.319ms, jitter: 11.159ms, loss: 2.232%}
  - {at: 2038.640ms, for: 2637.802ms, fault: disk_stall, target: sub1}
  - {at: 2641.083ms, for: 667.455ms, fault: crash, target: sub2}
  - {at: 3678.623ms, for: 3535.194ms, fault: unplug, target: pga}
  - {at: 9686.878ms, for: 1274.177ms, fault: crash, target: pga}
  - {at: 9913.675ms, for: 5228.103ms, fault: disk_stall, target: pgb}
  - {at: 12994.017ms, for: 268.917ms, fault: crash, target: icma}
  - {at: 14276.809ms, for: 1074.725ms, fault: unplug, target: pgd}
  - {at: 14456.848ms, for: 6219.856ms, fault: disk_stall, target: sub1}
  - {at: 14682.929ms, for: 6770.837ms, fault: disk_stall, target: sub2}
  - {at: 15520.247ms, for: 7963.802ms, fault: slow, target: icma, latency: 9.651ms, jitter: 4.825ms, loss: 0.965%}
  - {at: 16051.351ms, for: 2759.034ms, fault: slow, target: pgc, latency: 52.735ms, jitter: 26.367ms, loss: 2.274%}
  - {at: 18885.188ms, for: 410.589ms, fault: disk_stall, target: pgb}
  - {at: 28377.650ms, for: 1622.350ms, fault: slow, target: sub1, latency: 27.760ms, jitter: 13.880ms, loss: 2.776%}

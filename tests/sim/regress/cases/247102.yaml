# Judge bug: a controller side stored a grant and died before sending it. After its restart it gave the active PG side a
# new grant, and that side stepped down. The controller's failure explains this switch (PG-2).
name: case-247102
title: Regression case 247102
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 2, controllers: 2, fleets: 2, groups: 3, phones: 29, agents: 5, gateways: 4,
       agent_calls_per_second: 0.264, phone_calls_per_second: 0.457, traffic_seed: 9815703747833692914, snapshot_every: 35, reads: entry}
seed: 247102
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 2144.495ms, for: 2060.926ms, fault: disk_full, target: pub}
  - {at: 8807.604ms, for: 2056.171ms, fault: partition, sides: sub1 / rest}
  - {at: 8853.740ms, for: 3714.802ms, fault: disk_full, target: icmb}
  - {at: 12397.265ms, for: 2860.261ms, fault: power, target: icma}
  - {at: 14211.177ms, for: 7660.653ms, fault: power, target: icmb}
  - {at: 16934.514ms, for: 2418.620ms, fault: disk_full, target: pgd}
  - {at: 21884.931ms, for: 2807.632ms, fault: power, target: sub2}
  - {at: 23747.056ms, for: 1936.214ms, fault: disk_stall, target: pga}
  - {at: 24516.871ms, for: 1456.034ms, fault: power, target: pgb}
  - {at: 24596.031ms, for: 4314.063ms, fault: disk_full, target: pub}
  - {at: 26102.739ms, for: 3897.261ms, fault: disk_stall, target: pgb}
  - {at: 28025.226ms, for: 1974.774ms, fault: partition, sides: pgd / rest}

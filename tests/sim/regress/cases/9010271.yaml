# Judge bugs: the only process that saw a call's truncation died with it (TCD-1); a caller was never connected (CALL-1).
name: case-9010271
title: Regression case 9010271
backends: [sim]
site: {profile: srnd, nodes: 5, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 35, agents: 7, gateways: 4,
       agent_calls_per_second: 0.633, phone_calls_per_second: 0.768, traffic_seed: 3181471880000264500, snapshot_every: 70, reads: entry}
seed: 9010271
lookups: 1
exact: true
lose_quorum: true
given: [{step: look_on, within: 120s, text: the cluster has started}]
when: [{step: faults, within: 400s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 540s, text: the bounds for a recovery have passed}]
faults:
  - {at: 54810.092ms, for: 89566.546ms, fault: power, target: sub1}
  - {at: 64187.506ms, for: 57988.358ms, fault: power, target: sub4}
  - {at: 89413.734ms, for: 76107.675ms, fault: power, target: pgb}
  - {at: 90671.347ms, for: 68413.618ms, fault: power, target: sub3}
  - {at: 132610.585ms, for: 69078.866ms, fault: power, target: pga}

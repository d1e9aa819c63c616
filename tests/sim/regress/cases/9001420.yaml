# Judge bugs: a half-established conference (CALL-1); a PG side that stepped down without a controller (PG-2); two
# outages of one node (HOME-1).
name: case-9001420
title: Regression case 9001420
backends: [sim]
site: {profile: lab, nodes: 5, pg_pairs: 1, controllers: 1, fleets: 1, groups: 2, phones: 287, agents: 140, gateways: 2,
       agent_calls_per_second: 6.074, phone_calls_per_second: 3.743, traffic_seed: 3204136950286603880, reads: entry}
seed: 9001420
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 5015.571ms, for: 5612.819ms, fault: hang, target: sub3}
  - {at: 5397.304ms, for: 304.711ms, fault: hang, target: sub1}
  - {at: 5998.447ms, for: 2246.885ms, fault: slow, target: pgb, latency: 17.154ms, jitter: 8.577ms, loss: 1.715%}
  - {at: 7050.601ms, for: 2183.569ms, fault: crash, target: pga}
  - {at: 10208.313ms, for: 1541.509ms, fault: crash, target: sub1}
  - {at: 11893.647ms, for: 6603.703ms, fault: hang, target: sub2}
  - {at: 12295.674ms, for: 7806.087ms, fault: disk_full, target: sub3}
  - {at: 12809.749ms, for: 7766.072ms, fault: slow, target: pga, latency: 73.504ms, jitter: 36.752ms, loss: 1.350%}
  - {at: 20059.327ms, for: 3178.220ms, fault: disk_full, target: icma}

# Both PG sides sent a record of the same failure, and the two loggers received them in opposite order.
name: case-136
title: Regression case 136
backends: [sim]
site: {profile: lab, nodes: 4, pg_pairs: 2, controllers: 2, fleets: 1, groups: 3, phones: 11, agents: 2, gateways: 4,
       agent_calls_per_second: 0.231, phone_calls_per_second: 0.106, traffic_seed: 13539864920231919147, reads: entry}
seed: 136
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1143.532ms, for: 493.182ms, fault: hang, target: pgc}
  - {at: 1819.089ms, for: 1054.176ms, fault: hang, target: pgb}
  - {at: 2922.250ms, for: 6213.965ms, fault: hang, target: icma}
  - {at: 3184.728ms, for: 6783.227ms, fault: hang, target: pgc}
  - {at: 6463.802ms, for: 1588.836ms, fault: hang, target: sub1}
  - {at: 8954.247ms, for: 1910.607ms, fault: hang, target: sub2}
  - {at: 10827.842ms, for: 7648.635ms, fault: hang, target: pga}
  - {at: 11660.773ms, for: 748.972ms, fault: hang, target: pgb}
  - {at: 12804.986ms, for: 7031.412ms, fault: hang, target: pgd}
  - {at: 14679.167ms, for: 3464.256ms, fault: hang, target: icma}
  - {at: 16367.532ms, for: 2559.948ms, fault: hang, target: icmb}
  - {at: 16568.369ms, for: 1036.447ms, fault: hang, target: sub2}
  - {at: 16980.706ms, for: 6447.053ms, fault: hang, target: sub3}
  - {at: 18295.865ms, for: 1699.050ms, fault: hang, target: sub1}
  - {at: 21221.762ms, for: 1886.475ms, fault: hang, target: icmb}
  - {at: 21479.057ms, for: 288.261ms, fault: hang, target: pgb}
  - {at: 22896.956ms, for: 3721.624ms, fault: hang, target: sub2}
  - {at: 23280.063ms, for: 2846.623ms, fault: hang, target: sub1}
  - {at: 23893.931ms, for: 4917.330ms, fault: hang, target: icma}
  - {at: 26324.086ms, for: 3675.914ms, fault: hang, target: sub1}
  - {at: 29173.390ms, for: 826.610ms, fault: hang, target: icmb}

# Both PG sides sent a record of the same failure, and the two loggers received them in opposite order.
name: case-158
title: Regression case 158
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 2, fleets: 1, groups: 1, phones: 224, agents: 31, gateways: 3,
       agent_calls_per_second: 1.008, phone_calls_per_second: 6.696, traffic_seed: 14391923209549902578, snapshot_every: 89, reads: entry}
seed: 158
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1212.693ms, for: 5577.564ms, fault: stop, target: icma}
  - {at: 1486.746ms, for: 3218.631ms, fault: disk_full, target: sub2}
  - {at: 2281.465ms, for: 5393.108ms, fault: disk_stall, target: pgb}
  - {at: 3538.845ms, for: 5167.037ms, fault: disk_full, target: pub}
  - {at: 6267.188ms, for: 4812.639ms, fault: stop, target: sub2}
  - {at: 6337.666ms, for: 5170.430ms, fault: disk_full, target: icmb}
  - {at: 9240.233ms, for: 1578.534ms, fault: crash, target: sub1}
  - {at: 13303.536ms, for: 2466.790ms, fault: disk_full, target: pga}
  - {at: 15561.475ms, for: 7864.520ms, fault: disk_stall, target: icmb}
  - {at: 17893.939ms, for: 765.166ms, fault: disk_full, target: icma}
  - {at: 20275.837ms, for: 3873.676ms, fault: stop, target: pga}
  - {at: 23495.572ms, for: 4225.677ms, fault: disk_full, target: sub1}
  - {at: 23534.495ms, for: 1866.851ms, fault: disk_full, target: icmb}
  - {at: 24169.319ms, for: 906.693ms, fault: disk_stall, target: pga}
  - {at: 25238.740ms, for: 1665.362ms, fault: stop, target: pgb}
  - {at: 25636.633ms, for: 1032.515ms, fault: disk_stall, target: icmb}
  - {at: 29170.330ms, for: 829.670ms, fault: stop, target: icma}

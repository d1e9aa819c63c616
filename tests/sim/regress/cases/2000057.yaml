# A leader backed up to the first entry for a follower whose log began later, and libraft dereferenced NULL.
name: case-2000057
title: Regression case 2000057
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 1, fleets: 1, groups: 2, phones: 58, agents: 22, gateways: 4,
       agent_calls_per_second: 1.348, phone_calls_per_second: 1.016, traffic_seed: 532305106020086073, snapshot_every: 21, reads: entry}
seed: 2000057
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1203.794ms, for: 1357.339ms, fault: hang, target: pga}
  - {at: 3583.259ms, for: 2089.328ms, fault: private, sides: pga / pgb}
  - {at: 6447.845ms, for: 6935.095ms, fault: disk_full, target: pgb}
  - {at: 7507.383ms, for: 7418.297ms, fault: private, sides: pga / pgb}
  - {at: 9485.794ms, for: 1904.107ms, fault: disk_full, target: sub2}
  - {at: 11441.129ms, for: 2841.429ms, fault: disk_full, target: pub}
  - {at: 14004.387ms, for: 3533.395ms, fault: disk_full, target: sub2}
  - {at: 14626.492ms, for: 3410.740ms, fault: disk_full, target: sub1}
  - {at: 14767.049ms, for: 3691.126ms, fault: hang, target: pgb}
  - {at: 18096.545ms, for: 4963.979ms, fault: hang, target: pub}
  - {at: 18606.596ms, for: 6658.306ms, fault: disk_full, target: sub1}
  - {at: 20385.895ms, for: 1663.936ms, fault: disk_full, target: pgb}
  - {at: 22748.438ms, for: 397.835ms, fault: private, sides: pga / pgb}
  - {at: 24721.234ms, for: 4155.083ms, fault: hang, target: icma}
  - {at: 27344.010ms, for: 1922.580ms, fault: disk_full, target: pub}
  - {at: 28017.485ms, for: 1536.590ms, fault: private, sides: pga / pgb}
  - {at: 29520.506ms, for: 479.494ms, fault: hang, target: pgb}

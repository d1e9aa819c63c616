# libraft: a candidate that could not win kept campaigning, and a follower refused its vote because it still followed a
# dead leader. No leader was elected for 5 s (HOME-1).
name: case-154243
title: Regression case 154243
backends: [sim]
site: {profile: lab, nodes: 5, pg_pairs: 1, controllers: 1, fleets: 1, groups: 1, phones: 19, agents: 7, gateways: 1,
       agent_calls_per_second: 0.545, phone_calls_per_second: 0.181, traffic_seed: 527159217778907923, snapshot_every: 75, reads: entry}
seed: 154243
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 251.222ms, for: 7109.770ms, fault: disk_error, target: sub1}
  - {at: 414.931ms, for: 5175.066ms, fault: disk_error, target: sub2}
  - {at: 7361.957ms, for: 6375.738ms, fault: disk_error, target: pub}
  - {at: 10719.737ms, for: 3056.257ms, fault: disk_error, target: sub2}
  - {at: 21339.383ms, for: 1222.970ms, fault: disk_error, target: sub2}
  - {at: 22146.584ms, for: 4869.489ms, fault: disk_error, target: icma}

# Judge bugs: the only process that saw a call's truncation died with it (TCD-1); a caller was never connected (CALL-1).
name: case-9020491
title: Regression case 9020491
backends: [sim]
site: {profile: lab, nodes: 7, pg_pairs: 2, controllers: 1, fleets: 1, groups: 3, phones: 225, agents: 80, gateways: 4,
       agent_calls_per_second: 2.626, phone_calls_per_second: 6.514, traffic_seed: 18162325138003119876, snapshot_every: 67, reads: entry}
seed: 9020491
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 12263.085ms, for: 3979.727ms, fault: crash, target: sub2}
  - {at: 14031.835ms, for: 7915.918ms, fault: power, target: sub1}
  - {at: 21836.721ms, for: 3465.481ms, fault: power, target: icma}

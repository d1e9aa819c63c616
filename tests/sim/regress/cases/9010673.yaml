# A restarted CallManager reported no calls for its previous incarnation, so preserved calls were recorded as ended.
name: case-9010673
title: Regression case 9010673
backends: [sim]
site: {profile: lab, nodes: 6, pg_pairs: 1, controllers: 1, fleets: 2, groups: 3, phones: 192, agents: 87, gateways: 4,
       agent_calls_per_second: 6.538, phone_calls_per_second: 2.629, traffic_seed: 10999497095391019408, snapshot_every: 17, reads: entry}
seed: 9010673
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 14780.090ms, for: 523.382ms, fault: power, target: sub2}
  - {at: 29521.534ms, for: 478.466ms, fault: disk_full, target: sub4}

# Judge bug: a call ended just before the run did, and its record, still in flight, was counted as missing (TCD-1).
name: case-7723417
title: Regression case 7723417
backends: [sim]
site: {profile: lab, nodes: 6, pg_pairs: 2, controllers: 1, fleets: 2, groups: 3, phones: 52, agents: 3, gateways: 3,
       agent_calls_per_second: 0.293, phone_calls_per_second: 0.047, traffic_seed: 9515347948807305014, reads: entry}
seed: 7723417
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 9642.756ms, for: 7203.408ms, fault: power, target: sub3}
  - {at: 22851.595ms, for: 5152.534ms, fault: power, target: pub}
  - {at: 25643.337ms, for: 2257.560ms, fault: power, target: sub3}
  - {at: 29494.943ms, for: 505.057ms, fault: power, target: sub4}

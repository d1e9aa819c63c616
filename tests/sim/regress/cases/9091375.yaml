# Judge bug: an active PG side that is cut off from the controller and its peer is replaced when the controller resumes
# (PG-2).
name: case-9091375
title: Regression case 9091375
backends: [sim]
site: {profile: lab, nodes: 5, pg_pairs: 2, controllers: 1, fleets: 2, groups: 2, phones: 10, agents: 2, gateways: 3,
       agent_calls_per_second: 0.193, phone_calls_per_second: 0.259, traffic_seed: 936284607366136221, snapshot_every: 18, reads: entry}
seed: 9091375
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 3081.493ms, for: 746.855ms, fault: hang, target: sub2}
  - {at: 4290.253ms, for: 3918.406ms, fault: hang, target: pgb}
  - {at: 7396.083ms, for: 952.373ms, fault: hang, target: icma}

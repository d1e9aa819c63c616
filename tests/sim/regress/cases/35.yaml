# A release that was sent to a dead owner left the agent in the state talking for ever.
name: case-35
title: Regression case 35
backends: [sim]
site: {profile: lab, nodes: 5, pg_pairs: 1, controllers: 1, fleets: 1, groups: 3, phones: 31, agents: 8, gateways: 2,
       agent_calls_per_second: 0.525, phone_calls_per_second: 0.569, traffic_seed: 12288578607178394096, snapshot_every: 94, reads: entry}
seed: 35
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 4947.078ms, for: 5196.801ms, fault: power, target: sub2}

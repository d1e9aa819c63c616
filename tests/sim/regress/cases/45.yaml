# A release that was sent to a dead owner left the agent in the state talking for ever.
name: case-45
title: Regression case 45
backends: [sim]
site: {profile: lab, nodes: 7, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 253, agents: 48, gateways: 3,
       agent_calls_per_second: 2.506, phone_calls_per_second: 3.178, traffic_seed: 10908637687664555356, snapshot_every: 9, reads: entry}
seed: 45
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 461.380ms, for: 3650.661ms, fault: unplug, target: sub2}

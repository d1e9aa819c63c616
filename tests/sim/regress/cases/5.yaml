# Judge bug: one record too many was expected for a call that was queued during a PG switch.
name: case-5
title: Regression case 5
backends: [sim]
site: {profile: lab, nodes: 5, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 128, agents: 52, gateways: 3,
       agent_calls_per_second: 3.813, phone_calls_per_second: 1.039, traffic_seed: 4922175824252752592, snapshot_every: 59, reads: entry}
seed: 5
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 4502.801ms, for: 1635.880ms, fault: crash, target: pgc}

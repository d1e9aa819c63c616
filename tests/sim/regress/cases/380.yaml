# An assertion failed when a PG side got a grant while its link to the CTI Manager was being resumed.
name: case-380
title: Regression case 380
backends: [sim]
site: {profile: lab, nodes: 7, pg_pairs: 2, controllers: 1, fleets: 1, groups: 3, phones: 37, agents: 9, gateways: 4,
       agent_calls_per_second: 0.584, phone_calls_per_second: 0.813, traffic_seed: 5280408031671377614, snapshot_every: 33, reads: entry}
seed: 380
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 2272.016ms, for: 429.373ms, fault: crash, target: sub1}
  - {at: 2351.102ms, for: 4104.868ms, fault: crash, target: sub2}

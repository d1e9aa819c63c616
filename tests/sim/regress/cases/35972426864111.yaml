# A node that woke rang a phone for an offer that had failed, while the caller waited at the route point (TCD-1).
name: case-35972426864111
number: 0
title: Regression case 35972426864111
backends: [netns, sim]
site: {profile: srnd, nodes: 6, pg_pairs: 2, controllers: 1, fleets: 1, groups: 3, phones: 36, agents: 11, gateways: 2,
       agent_calls_per_second: 0.791, phone_calls_per_second: 0.953, snapshot_every: 56, reads: entry}
seed: 35972426864111
lookups: 1
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 120.00s, text: the cluster has started}
when:
  - {step: faults, within: 400.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 540.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 54070.432ms, for: 16284.964ms, fault: hang, target: "pg:ctimanager"}

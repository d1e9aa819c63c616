# Judge bug: a PG side stayed active unnoticed until it got a new grant, so both sides recorded the ends of calls
# (TCD-1).
name: case-9050233
title: Regression case 9050233
backends: [sim]
site: {profile: srnd, nodes: 4, pg_pairs: 2, controllers: 1, fleets: 1, groups: 1, phones: 207, agents: 25, gateways: 3,
       agent_calls_per_second: 1.475, phone_calls_per_second: 3.861, traffic_seed: 1710720295907770759, snapshot_every: 98, reads: entry}
seed: 9050233
lookups: 1
exact: true
lose_quorum: true
given: [{step: look_on, within: 120s, text: the cluster has started}]
when: [{step: faults, within: 400s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 540s, text: the bounds for a recovery have passed}]
faults:
  - {at: 108326.111ms, for: 86713.666ms, fault: unplug, target: pgc}
  - {at: 129805.588ms, for: 50983.357ms, fault: unplug, target: pga}
  - {at: 162812.242ms, for: 41501.840ms, fault: unplug, target: pgb}

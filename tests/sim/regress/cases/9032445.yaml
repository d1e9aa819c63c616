# Judge bug: a desktop waits as long for a PG side without power as for a hung one; its wrap-ups are lost when the next
# side dies.
name: case-9032445
title: Regression case 9032445
backends: [sim]
site: {profile: srnd, nodes: 4, pg_pairs: 1, controllers: 1, fleets: 2, groups: 1, phones: 35, agents: 11, gateways: 4,
       agent_calls_per_second: 0.884, phone_calls_per_second: 0.678, traffic_seed: 11550747624492699491, snapshot_every: 27, reads: entry}
seed: 9032445
lookups: 1
exact: true
lose_quorum: true
given: [{step: look_on, within: 120s, text: the cluster has started}]
when: [{step: faults, within: 400s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 540s, text: the bounds for a recovery have passed}]
faults:
  - {at: 33380.164ms, for: 57475.002ms, fault: power, target: pga}
  - {at: 66979.332ms, for: 72493.805ms, fault: power, target: pgb}

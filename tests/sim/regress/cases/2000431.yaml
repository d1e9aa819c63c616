# Judge bugs: a live node that was declared down truncates a call twice; a PG side dies during a wrap-up; a hang hides
# events; a phone rings twice.
name: case-2000431
title: Regression case 2000431
backends: [sim]
site: {profile: lab, nodes: 5, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 155, agents: 11, gateways: 1,
       agent_calls_per_second: 0.651, phone_calls_per_second: 2.064, traffic_seed: 4262384774690900101, reads: entry}
seed: 2000431
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 2374.550ms, for: 6684.678ms, fault: power, target: pgc}
  - {at: 8367.933ms, for: 6320.769ms, fault: power, target: pgd}
  - {at: 13517.525ms, for: 5202.970ms, fault: power, target: pub}
  - {at: 15373.125ms, for: 3888.915ms, fault: power, target: sub4}
  - {at: 26870.846ms, for: 1282.074ms, fault: power, target: sub2}

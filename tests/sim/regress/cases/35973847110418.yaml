# False alarm of AGT-1: a PG side hears its CTI Manager through a one-way cut, until the other way is cut too.
name: case-35973847110418
number: 0
title: Regression case 35973847110418
backends: [netns, sim]
site: {profile: srnd, nodes: 6, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 159, agents: 51, gateways: 4,
       agent_calls_per_second: 3.937, phone_calls_per_second: 1.123, snapshot_every: 21, reads: entry}
seed: 35973847110418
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
  - {at: 4461.676ms, for: 83961.016ms, fault: one_way, sides: "pgc,pub,pgd,fleet / rest"}
  - {at: 26676.994ms, for: 45470.257ms, fault: hang, target: pgc}
  - {at: 76469.908ms, for: 88862.206ms, fault: one_way, sides: "pg:active / controller:A"}
  - {at: 150451.824ms, for: 82059.879ms, fault: one_way, sides: "pga,sub4,pgb,pgc,fleet / rest"}
  - {at: 182162.862ms, for: 47375.136ms, fault: one_way, sides: "rest / pg:active"}

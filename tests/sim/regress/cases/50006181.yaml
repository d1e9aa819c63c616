# False alarm of AGT-1: another pair asks for the route to an agent whose PG side is cut off.
name: case-50006181
number: 0
title: Regression case 50006181
backends: [netns, sim]
site: {profile: srnd, nodes: 6, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 75, agents: 29, gateways: 4,
       agent_calls_per_second: 1.839, phone_calls_per_second: 1.989, reads: entry}
seed: 50006181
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
  - {at: 66666.278ms, for: 10352.966ms, fault: partition, sides: "pg:active / pg:ctimanager"}
  - {at: 72217.386ms, for: 65494.054ms, fault: disk_error, target: sub1}

# A standby fetched the state of a granted side that had not begun, and then got no inputs (STATE-SIM).
name: case-35972549995637
number: 0
title: Regression case 35972549995637
backends: [netns, sim]
site: {profile: lab, nodes: 5, pg_pairs: 2, controllers: 1, fleets: 2, groups: 3, phones: 12, agents: 3, gateways: 2,
       agent_calls_per_second: 0.262, phone_calls_per_second: 0.330, reads: entry}
seed: 35972549995637
lookups: 4
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10.00s, text: the cluster has started}
when:
  - {step: faults, within: 30.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 17714.496ms, for: 1122.995ms, fault: disk_full, target: sub1}
  - {at: 24655.319ms, for: 3663.257ms, fault: one_way, sides: pga / rest}
  - {at: 28258.359ms, for: 296.474ms, fault: stop, target: "pg:active"}
  - {at: 28558.098ms, for: 1441.902ms, fault: one_way, sides: "pgb,pub,pgd / rest"}

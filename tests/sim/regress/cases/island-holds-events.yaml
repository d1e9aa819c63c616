# In an island, a CTI Manager held an event back for an epoch that never came.
name: island-holds-events
number: 0
title: Regression case island-holds-events
backends: [netns, sim]
site: {profile: lab, nodes: 4, pg_pairs: 1, controllers: 1, fleets: 1, groups: 3, phones: 131, agents: 7, gateways: 1,
       agent_calls_per_second: 0.592, phone_calls_per_second: 0.739, islands: true, reads: entry}
seed: 91
lookups: 4
writes: 5
fickle_percent: 10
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
  - {at: 1204.514ms, for: 2422.549ms, fault: one_way, sides: "rest / phones:callmanager"}
  - {at: 2923.736ms, for: 4926.819ms, fault: one_way, sides: "pg:active / rest"}
  - {at: 25100.370ms, for: 1250.245ms, fault: one_way, sides: "sub1,fleet / rest"}

# Judge bug: a node that was cut off misses a hang-up, and offers the call to its route point again (TCD-1).
name: seed-35967778243843
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: lab, nodes: 6, pg_pairs: 2, controllers: 2, fleets: 2, groups: 3, phones: 19, agents: 5, gateways: 1,
       agent_calls_per_second: 0.473, phone_calls_per_second: 0.160, reads: entry}
seed: 35967778243843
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
  - {at: 28092.161ms, for: 1907.839ms, fault: one_way, sides: "rest / pg:ctimanager"}

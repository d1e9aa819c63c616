# False alarm of STATE-SIM: a phone goes home as it hangs up, and the move overtakes the end of its call.
name: case-50001696
number: 0
title: Regression case 50001696
backends: [netns, sim]
site: {profile: lab, nodes: 4, pg_pairs: 1, controllers: 1, fleets: 1, groups: 2, phones: 31, agents: 14, gateways: 1,
       agent_calls_per_second: 1.176, phone_calls_per_second: 0.615, reads: entry}
seed: 50001696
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

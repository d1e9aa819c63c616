# A routed call came back without having rung, and joined the end of the queue; AGT-3 counted the wait from the dialling.
# `rehome sim --scenario FILE` plays it.
name: seed-1798950801
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: lab, nodes: 7, pg_pairs: 1, controllers: 1, fleets: 2, groups: 2, phones: 98, agents: 20, gateways: 3,
       agent_calls_per_second: 1.543, phone_calls_per_second: 2.761, islands: true, snapshot_every: 84, reads: entry}
seed: 1798950801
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
  - {at: 3160.766ms, for: 730.543ms, fault: crash, target: leader}
  - {at: 14750.978ms, for: 6649.663ms, fault: clock, target: pgb, skew: 523420.175ms}
  - {at: 28409.987ms, for: 1590.013ms, fault: unplug, target: sub1}

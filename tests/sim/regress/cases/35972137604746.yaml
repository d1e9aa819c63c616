# A queued caller could not be routed after the node of its route point was declared down and returned at once (STATE-SIM).
name: seed-35972137604746
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: lab, nodes: 3, pg_pairs: 2, controllers: 1, fleets: 2, groups: 2, phones: 48, agents: 2, gateways: 4,
       agent_calls_per_second: 0.152, phone_calls_per_second: 0.646, reads: entry}
seed: 35972137604746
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
  - {at: 29393.071ms, for: 606.929ms, fault: unplug, target: sub1}

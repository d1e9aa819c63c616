# The CTI Manager's node lost its power, and no end of the link had anything to send (AGT-1).
name: case-35972426862792
number: 0
title: Regression case 35972426862792
backends: [netns, sim]
site: {profile: srnd, nodes: 3, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 18, agents: 5, gateways: 3,
       agent_calls_per_second: 0.444, phone_calls_per_second: 0.185, snapshot_every: 34, reads: entry}
seed: 35972426862792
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
  - {at: 79463.805ms, for: 82563.822ms, fault: stop, target: icma}
  - {at: 105662.028ms, for: 62747.046ms, fault: power, target: "phones:callmanager"}
  - {at: 142874.349ms, for: 34231.973ms, fault: stop, target: leader}

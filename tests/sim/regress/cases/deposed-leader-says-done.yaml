# A leader that woke from a hang behind a cut called the return of a removed node done, so nobody promoted that node.
name: seed-2000000380
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: lab, nodes: 5, pg_pairs: 2, controllers: 1, fleets: 2, groups: 3, phones: 36, agents: 17, gateways: 3,
       agent_calls_per_second: 0.000, phone_calls_per_second: 0.000, snapshot_every: 11}
seed: 2000000380
lookups: 4
writes: 5
fickle_percent: 10
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10.00s, text: the cluster has started}
when:
  - {step: faults, within: 59.25s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 0.00s, for: 0.71s, fault: hang, target: pub}
  - {at: 0.00s, for: 1.31s, fault: partition, sides: "pub / other:nodes", overlap: true}
  - {at: 195.433ms, for: 215.523ms, fault: remove, target: leader}

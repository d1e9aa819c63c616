# A node that led without ever serving kept a batch marked as in flight, and would have ignored its retry as a later leader.
name: case-161
number: 0
title: Regression case 161
backends: [netns, sim]
site: {profile: lab, nodes: 6, pg_pairs: 2, controllers: 1, fleets: 1, groups: 3, phones: 22, agents: 9, gateways: 4,
       agent_calls_per_second: 0.000, phone_calls_per_second: 0.000, snapshot_every: 86, reads: entry}
seed: 161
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
  - {at: 13862.384ms, for: 6384.037ms, fault: one_way, sides: sub3 / rest}
  - {at: 17041.596ms, for: 7345.056ms, fault: partition, sides: "sub4,sub1 / rest"}
  - {at: 20306.308ms, for: 3697.755ms, fault: disk_full, target: publisher}
  - {at: 23967.785ms, for: 1174.516ms, fault: partition, sides: "sub5,pub,sub4,pgb / rest"}

# False alarm of CALL-1: a node with a stalled disk reads a dial request after a cut, and the caller has left it.
name: case-35973959102202
number: 0
title: Regression case 35973959102202
backends: [netns, sim]
site: {profile: srnd, nodes: 6, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 159, agents: 76, gateways: 1,
       agent_calls_per_second: 5.915, phone_calls_per_second: 2.909, snapshot_every: 65, reads: entry}
seed: 35973959102202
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
  - {at: 13885.716ms, for: 70781.716ms, fault: partition, sides: "pga,sub1,sub2,pgd / rest"}
  - {at: 68647.282ms, for: 39205.901ms, fault: one_way, sides: "pg:ctimanager / pg:active"}
  - {at: 91320.228ms, for: 80500.738ms, fault: one_way, sides: "pgd,pga / rest"}
  - {at: 147202.300ms, for: 42996.984ms, fault: disk_stall, target: sub2}
  - {at: 149282.307ms, for: 52888.560ms, fault: disk_stall, target: "phones:callmanager"}
  - {at: 192865.165ms, for: 15918.139ms, fault: partition, sides: "controller:A / rest"}
  - {at: 202581.665ms, for: 7373.545ms, fault: crash, target: "pg:ctimanager"}
  - {at: 216397.381ms, for: 33749.508ms, fault: crash, target: follower}
  - {at: 223200.958ms, for: 55444.482ms, fault: disk_stall, target: "phones:callmanager"}
  - {at: 223724.338ms, for: 84459.027ms, fault: one_way, sides: "pg:active / pg:ctimanager"}
  - {at: 234799.068ms, for: 32465.381ms, fault: one_way, sides: "sub2,sub4,pga / rest"}
  - {at: 243811.348ms, for: 25256.559ms, fault: partition, sides: "sub5,sub2,sub3 / rest"}
  - {at: 272806.713ms, for: 8529.247ms, fault: partition, sides: "pga,sub3,icma / rest"}
  - {at: 329064.182ms, for: 70935.818ms, fault: crash, target: sub1}

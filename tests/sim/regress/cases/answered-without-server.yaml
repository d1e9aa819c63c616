# A phone had given up its node during a cut, and had no other yet. Its desktop answered a call at the old node, and CALL-1 blamed the silence.
name: seed-2010000004
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: srnd, nodes: 4, pg_pairs: 1, controllers: 1, fleets: 1, groups: 1, phones: 108, agents: 25, gateways: 1,
       agent_calls_per_second: 1.405, phone_calls_per_second: 2.233, cti_clients: 2, snapshot_every: 51}
seed: 2010000004
lookups: 1
writes: 1
fickle_percent: 10
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 120.00s, text: the cluster has started}
when:
  - {step: faults, within: 120.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 200.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 21394.809ms, for: 79904.017ms, fault: partition, sides: "pub,sub3,fleet / rest"}

# The CTI Manager of a PG was cut off while a ring ended. The PG called the ring abandoned, and the caller then gave up in the queue.
name: vanished-ring
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: lab, nodes: 3, pg_pairs: 2, controllers: 1, fleets: 1, groups: 1, phones: 32, agents: 7, gateways: 1,
       agent_calls_per_second: 0.521, phone_calls_per_second: 0.301, reads: entry}
seed: 2701057629
lookups: 4
writes: 5
fickle_percent: 10
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10.00s, text: the cluster has started}
when:
  - {step: faults, within: 70.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 4011.128ms, for: 4109.404ms, fault: partition, sides: "pgc,pgb,pgd / rest"}
  - {at: 21251.357ms, for: 716.824ms, fault: partition, sides: "sub2,fleet / rest"}

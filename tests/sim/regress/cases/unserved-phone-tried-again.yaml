# An agent whose phone no CallManager served stayed ready, and was tried again a thousand times a second.
name: unserved-phone-tried-again
number: 0
title: Regression case unserved-phone-tried-again
backends: [sim]
site: {profile: lab, nodes: 6, pg_pairs: 2, controllers: 1, fleets: 2, groups: 3, phones: 27, agents: 12, gateways: 4,
       agent_calls_per_second: 0.168, phone_calls_per_second: 0.165, traffic_seed: 2649815334256389826, reads: entry}
seed: 2000284
lookups: 4
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10s, text: the cluster has started}
when:
  - {step: faults, within: 30s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 16918.443ms, for: 6004.843ms, fault: one_way, sides: "sub2,sub4,fleet / rest"}

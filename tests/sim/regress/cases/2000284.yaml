# Judge bug: a partition moved a route point off its node, and dropped the caller at the next node, which gives two
# records.
name: case-2000284
title: Regression case 2000284
backends: [sim]
site: {profile: lab, nodes: 6, pg_pairs: 2, controllers: 1, fleets: 2, groups: 3, phones: 27, agents: 12, gateways: 4,
       agent_calls_per_second: 0.673, phone_calls_per_second: 0.660, traffic_seed: 2649815334256389826, reads: entry}
seed: 2000284
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 16918.443ms, for: 6004.843ms, fault: one_way, sides: "sub2,sub4,fleet / rest"}

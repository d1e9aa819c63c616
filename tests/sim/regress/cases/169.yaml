# Judge bugs: a gateway waits for another that drains; logouts come long after their cause; a response belongs to an
# earlier request.
name: case-169
title: Regression case 169
backends: [sim]
site: {profile: lab, nodes: 4, pg_pairs: 1, controllers: 1, fleets: 1, groups: 3, phones: 15, agents: 7, gateways: 3,
       agent_calls_per_second: 0.102, phone_calls_per_second: 0.419, traffic_seed: 17330422410061580625, snapshot_every: 16, reads: entry}
seed: 169
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 171.155ms, for: 1226.520ms, fault: one_way, sides: sub3 / rest}
  - {at: 1799.934ms, for: 5242.668ms, fault: crash, target: sub1}
  - {at: 7327.109ms, for: 5383.175ms, fault: crash, target: pub}
  - {at: 7837.358ms, for: 6902.790ms, fault: one_way, sides: "sub2,pgb / rest"}
  - {at: 15799.852ms, for: 3889.470ms, fault: partition, sides: "sub2,pub,pgb / rest"}
  - {at: 18436.246ms, for: 1129.314ms, fault: partition, sides: "pga,fleet / rest"}
  - {at: 21938.014ms, for: 2703.704ms, fault: one_way, sides: sub3 / rest}
  - {at: 22915.673ms, for: 7084.327ms, fault: partition, sides: pub / rest}
  - {at: 26986.986ms, for: 3013.014ms, fault: clock, target: fleet, skew: 2614769.942ms}
  - {at: 29220.399ms, for: 779.601ms, fault: partition, sides: sub2 / rest}

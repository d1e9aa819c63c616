# Seeds seldom cut a single link. Both ends then live on, and must make up for the messages that they missed.
name: links
title: Single links are cut under traffic
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 1, fleets: 1, groups: 2, phones: 40, agents: 24, gateways: 2,
       agent_calls_per_second: 2.5, phone_calls_per_second: 1, snapshot_every: 40, reads: entry}
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 60s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1s, for: 3s, fault: partition, sides: "sub1 / sub2"}
  - {at: 11s, for: 2s, fault: partition, sides: "sub1 / sub2"}
  - {at: 20s, for: 5s, fault: one_way, sides: "fleet / sub2"}
  - {at: 32s, for: 2s, fault: partition, sides: "pg:active / icma"}
  - {at: 41s, for: 4s, fault: partition, sides: "pg:active / fleet"}
  - {at: 52s, for: 4s, fault: partition, sides: "sub1 / sub2"}

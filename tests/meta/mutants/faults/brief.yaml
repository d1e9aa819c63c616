# Short enough for a large site.
name: brief
title: A subscriber and a controller side restart
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 1, fleets: 1, groups: 2, phones: 40, agents: 24, gateways: 2,
       agent_calls_per_second: 2.5, phone_calls_per_second: 1, snapshot_every: 40, reads: entry}
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 6s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1s, for: 2s, fault: crash, target: "sub1"}
  - {at: 4s, for: 1s, fault: crash, target: "icma"}

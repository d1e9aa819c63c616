# Few seeds have two controller sides, and fewer let each serve alone and return.
name: controllers
title: The controller sides take turns
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 2, fleets: 1, groups: 2, phones: 40, agents: 24, gateways: 2,
       agent_calls_per_second: 2.5, phone_calls_per_second: 1, snapshot_every: 40, reads: entry}
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 60s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1s, for: 4s, fault: crash, target: "icma"}
  - {at: 9s, for: 4s, fault: crash, target: "icmb"}
  - {at: 17s, for: 3s, fault: private, sides: "icma / icmb"}
  - {at: 27s, for: 2s, fault: hang, target: "icma"}
  - {at: 36s, for: 6s, fault: crash, target: "icmb"}
  - {at: 38s, for: 8s, fault: crash, target: "icma"}
  - {at: 51s, for: 4s, fault: unplug, target: "icma"}
  - {at: 52s, for: 2s, fault: crash, target: "pg:active"}

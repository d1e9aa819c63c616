# The faults are far enough apart for the audit to look at each takeover while its calls are still up.
name: sides
title: The PG sides take turns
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
  - {at: 1s, for: 3s, fault: crash, target: "pg:active"}
  - {at: 8s, for: 3s, fault: stop, target: "pg:active"}
  - {at: 15s, for: 2s, fault: hang, target: "pg:active"}
  - {at: 24s, for: 3s, fault: private, sides: "pga / pgb"}
  - {at: 34s, for: 4s, fault: crash, target: "pg:ctimanager"}
  - {at: 44s, for: 3s, fault: crash, target: "icma"}
  - {at: 52s, for: 3s, fault: unplug, target: "pg:active"}

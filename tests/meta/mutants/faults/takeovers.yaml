# Faults that end just before a timeout, or meet a side in the middle of a takeover.
name: takeovers
title: The PG sides are disturbed at awkward moments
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
  - {at: 1s, for: 410ms, fault: hang, target: "pg:active"}
  - {at: 3s, for: 450ms, fault: hang, target: "pg:standby"}
  - {at: 5s, for: 50ms, fault: partition, sides: "pga / sub1", reject: true}
  - {at: 7s, for: 4s, fault: private, sides: "pga / pgb"}
  - {at: 8s, for: 700ms, fault: hang, target: "pg:active"}
  - {at: 13s, for: 100ms, fault: crash, target: "pg:active"}
  - {at: 13.05s, for: 50ms, fault: partition, sides: "pgb / sub2", reject: true}
  - {at: 17s, for: 5s, fault: partition, sides: "pg:active / icma"}
  - {at: 18.2s, for: 420ms, fault: hang, target: "pg:active"}
  - {at: 25s, for: 5s, fault: crash, target: "icma"}
  - {at: 26s, for: 1s, fault: crash, target: "pg:active"}
  - {at: 34s, for: 2s, fault: crash, target: "sub2"}
  - {at: 40s, for: 6s, fault: slow, sides: "sub1 / sub2", latency: 120ms}
  - {at: 49s, for: 2s, fault: crash, target: "sub1"}
  - {at: 55s, for: 2s, fault: stop, target: "pg:active"}

# Judge bug: a queued caller's node hung. The call was truncated when the node was declared dead, and again when the
# node offered the call anew (TCD-1).
name: case-358091
title: Regression case 358091
backends: [sim]
site: {profile: lab, nodes: 4, pg_pairs: 1, controllers: 1, fleets: 1, groups: 3, phones: 49, agents: 13, gateways: 2,
       agent_calls_per_second: 0.953, phone_calls_per_second: 1.345, traffic_seed: 12543717781170286360, snapshot_every: 46, reads: entry}
seed: 358091
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 3147.913ms, for: 3243.168ms, fault: disk_stall, target: pub}
  - {at: 3503.450ms, for: 1726.237ms, fault: slow, target: pgb, latency: 4.607ms, jitter: 2.303ms, loss: 0.461%}
  - {at: 11981.060ms, for: 1761.085ms, fault: disk_stall, target: pub}
  - {at: 22454.714ms, for: 1554.313ms, fault: hang, target: pub}

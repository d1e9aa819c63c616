# Few seeds use up a range of router keys, or pair two controller sides again that have both served with queues.
name: routers
title: Busy routers part and meet
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 2, controllers: 2, fleets: 1, groups: 2, phones: 130, agents: 120, gateways: 4,
       agent_calls_per_second: 25, phone_calls_per_second: 0.2, snapshot_every: 40, reads: entry}
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 32s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 13s, for: 5s, fault: partition, sides: "icma / icmb"}
  - {at: 13s, for: 4s, fault: private, sides: "icma / icmb"}
  - {at: 14s, for: 2s, fault: crash, target: pga}
  - {at: 19s, for: 3s, fault: disk_slow, target: icma, latency: 300ms}
  - {at: 19200ms, for: 1s, fault: crash, target: icmb}
  - {at: 20100ms, for: 1s, fault: crash, target: pgc}
  - {at: 24s, for: 450ms, fault: hang, target: icma}
  - {at: 26s, for: 3s, fault: partition, sides: "icma / pga,pgb"}
  - {at: 27s, for: 3s, fault: private, sides: "icma / icmb"}

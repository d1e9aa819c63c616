# Judge bug: a caller hung up while the controller's route response was in flight (TCD-1, without any fault).
name: case-166882
title: Regression case 166882
backends: [sim]
site: {profile: srnd, nodes: 3, pg_pairs: 1, controllers: 1, fleets: 1, groups: 3, phones: 47, agents: 4, gateways: 4,
       agent_calls_per_second: 0.419, phone_calls_per_second: 0.615, traffic_seed: 17231801490157900676, snapshot_every: 80, reads: entry}
seed: 166882
lookups: 1
exact: true
lose_quorum: true
given: [{step: look_on, within: 120s, text: the cluster has started}]
when: [{step: faults, within: 400s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 540s, text: the bounds for a recovery have passed}]
faults:
  - {at: 63273.757ms, for: 30933.327ms, fault: disk_slow, target: sub2, latency: 24.616ms}
  - {at: 88744.009ms, for: 2970.943ms, fault: disk_stall, target: icma}
  - {at: 111364.417ms, for: 28981.200ms, fault: disk_stall, target: sub1}
  - {at: 168503.934ms, for: 50751.372ms, fault: unplug, target: sub1}
  - {at: 236740.211ms, for: 80879.982ms, fault: disk_slow, target: icma, latency: 49.864ms}
  - {at: 258815.662ms, for: 14531.827ms, fault: disk_stall, target: pgb}
  - {at: 330663.575ms, for: 12979.711ms, fault: disk_slow, target: icma, latency: 13.347ms}
  - {at: 348640.002ms, for: 51359.998ms, fault: disk_stall, target: icma}
  - {at: 352000.373ms, for: 47999.627ms, fault: disk_slow, target: pga, latency: 44.945ms}
  - {at: 384591.906ms, for: 15408.094ms, fault: disk_stall, target: pgb}
  - {at: 392469.914ms, for: 7530.086ms, fault: disk_stall, target: pub}

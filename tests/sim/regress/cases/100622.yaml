# The enabled controller side filled the pair's queue with ticks of one instant, and never resent its state to its peer.
name: case-100622
title: Regression case 100622
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 2, controllers: 2, fleets: 1, groups: 1, phones: 33, agents: 8, gateways: 1,
       agent_calls_per_second: 0.488, phone_calls_per_second: 0.141, traffic_seed: 829488384483977854, snapshot_every: 35, reads: entry}
seed: 100622
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 2912.376ms, for: 1855.601ms, fault: clock, target: sub1, skew: -3347941.532ms}
  - {at: 8503.085ms, for: 1071.531ms, fault: hang, target: sub2}
  - {at: 10030.035ms, for: 4947.910ms, fault: hang, target: sub2}
  - {at: 10085.187ms, for: 6143.263ms, fault: private, sides: pgc / pgd}
  - {at: 10390.637ms, for: 2475.758ms, fault: disk_slow, target: sub1, latency: 40.858ms}
  - {at: 20376.811ms, for: 3311.890ms, fault: clock, target: sub2, skew: -769099.708ms}
  - {at: 20998.086ms, for: 1494.382ms, fault: private, sides: pgc / pgd}
  - {at: 21851.780ms, for: 4698.713ms, fault: hang, target: icmb}
  - {at: 21977.105ms, for: 7282.952ms, fault: disk_slow, target: pga, latency: 6.547ms}
  - {at: 28723.229ms, for: 789.528ms, fault: disk_slow, target: pgb, latency: 40.089ms}

# A PG side that had been replaced while it hung continued as the active side.
name: case-231
title: Regression case 231
backends: [sim]
site: {profile: lab, nodes: 5, pg_pairs: 1, controllers: 1, fleets: 1, groups: 2, phones: 135, agents: 11, gateways: 3,
       agent_calls_per_second: 0.111, phone_calls_per_second: 2.712, traffic_seed: 16965554564113720411, snapshot_every: 82, reads: entry}
seed: 231
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 7129.212ms, for: 1738.847ms, fault: hang, target: sub1}
  - {at: 10164.977ms, for: 1708.028ms, fault: hang, target: sub4}
  - {at: 14400.323ms, for: 2546.172ms, fault: hang, target: sub1}
  - {at: 15665.300ms, for: 2755.683ms, fault: hang, target: pgb}
  - {at: 16054.835ms, for: 4914.233ms, fault: hang, target: sub2}
  - {at: 28234.684ms, for: 1765.316ms, fault: hang, target: sub4}

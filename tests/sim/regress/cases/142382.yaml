# Judge bug: a caller hung up at a route point whose node hung, and the node noticed only after it resumed (TCD-1).
name: case-142382
title: Regression case 142382
backends: [sim]
site: {profile: srnd, nodes: 7, pg_pairs: 1, controllers: 2, fleets: 1, groups: 1, phones: 34, agents: 2, gateways: 4,
       agent_calls_per_second: 0.245, phone_calls_per_second: 0.375, traffic_seed: 7793159647685869595, snapshot_every: 81, reads: entry}
seed: 142382
lookups: 1
exact: true
lose_quorum: true
given: [{step: look_on, within: 120s, text: the cluster has started}]
when: [{step: faults, within: 400s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 540s, text: the bounds for a recovery have passed}]
faults:
  - {at: 28506.444ms, for: 38340.114ms, fault: hang, target: sub4}
  - {at: 73192.308ms, for: 63484.199ms, fault: disk_full, target: sub5}
  - {at: 122518.815ms, for: 56289.160ms, fault: disk_full, target: sub3}
  - {at: 167760.606ms, for: 38584.877ms, fault: hang, target: sub6}
  - {at: 358647.887ms, for: 41352.113ms, fault: disk_full, target: sub4}

# After a failed disk write (see 83.yaml), the node kept running with an incomplete Raft log.
name: case-226
title: Regression case 226
backends: [sim]
site: {profile: lab, nodes: 6, pg_pairs: 1, controllers: 1, fleets: 2, groups: 1, phones: 16, agents: 3, gateways: 1,
       agent_calls_per_second: 0.181, phone_calls_per_second: 0.010, traffic_seed: 214777228411708992, snapshot_every: 64, reads: entry}
seed: 226
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1523.182ms, for: 5624.344ms, fault: disk_full, target: pub}
  - {at: 3358.760ms, for: 2240.481ms, fault: disk_full, target: pga}
  - {at: 4164.259ms, for: 5686.158ms, fault: disk_full, target: sub4}
  - {at: 5376.520ms, for: 7580.429ms, fault: disk_full, target: sub3}
  - {at: 5549.775ms, for: 3838.451ms, fault: unplug, target: sub1}
  - {at: 6629.392ms, for: 2358.142ms, fault: unplug, target: sub5}
  - {at: 6841.935ms, for: 2422.580ms, fault: unplug, target: pgb}
  - {at: 12445.148ms, for: 3465.230ms, fault: unplug, target: pub}
  - {at: 17677.611ms, for: 4191.492ms, fault: unplug, target: sub5}
  - {at: 18040.655ms, for: 1538.372ms, fault: hang, target: icma}
  - {at: 19210.034ms, for: 5007.018ms, fault: unplug, target: sub1}
  - {at: 19232.790ms, for: 7491.524ms, fault: hang, target: sub4}
  - {at: 19436.876ms, for: 4883.344ms, fault: hang, target: pgb}
  - {at: 20476.343ms, for: 4665.912ms, fault: hang, target: icma}
  - {at: 25243.414ms, for: 4756.586ms, fault: disk_full, target: pgb}
  - {at: 25666.732ms, for: 4333.268ms, fault: disk_full, target: sub3}
  - {at: 27522.094ms, for: 2477.906ms, fault: hang, target: pub}

# Judge bug: a call was transferred to a phone whose node hung before signalling the transfer, so no media flowed
# (CALL-1).
name: case-372370
title: Regression case 372370
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 2, controllers: 1, fleets: 2, groups: 3, phones: 36, agents: 4, gateways: 4,
       agent_calls_per_second: 0.354, phone_calls_per_second: 0.731, traffic_seed: 3692826678004618823, reads: entry}
seed: 372370
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 780.255ms, for: 361.534ms, fault: disk_stall, target: sub2}
  - {at: 4614.942ms, for: 4818.823ms, fault: power, target: pgc}
  - {at: 7028.143ms, for: 5341.053ms, fault: slow, target: sub2, latency: 72.811ms, jitter: 36.405ms, loss: 1.281%}
  - {at: 8758.906ms, for: 7578.021ms, fault: hang, target: sub1}
  - {at: 9134.987ms, for: 465.306ms, fault: slow, target: pga, latency: 40.999ms, jitter: 20.499ms, loss: 1.100%}
  - {at: 10439.554ms, for: 7431.092ms, fault: disk_stall, target: icma}
  - {at: 11220.981ms, for: 1143.762ms, fault: disk_stall, target: pga}
  - {at: 11904.093ms, for: 4135.922ms, fault: disk_stall, target: pgb}
  - {at: 20038.473ms, for: 1600.103ms, fault: disk_stall, target: sub1}
  - {at: 21167.502ms, for: 6825.050ms, fault: disk_stall, target: sub2}
  - {at: 24474.701ms, for: 5525.299ms, fault: power, target: icma}
  - {at: 24799.126ms, for: 5200.874ms, fault: slow, target: pgb, latency: 59.774ms, jitter: 29.887ms, loss: 2.977%}
  - {at: 26046.017ms, for: 399.433ms, fault: slow, target: sub1, latency: 37.092ms, jitter: 18.546ms, loss: 0.709%}

# A disk refused to store a term while entries arrived, and libraft freed the entries twice. Found before seeds drew
# snapshots.
name: case-83
title: Regression case 83
backends: [sim]
site: {profile: lab, nodes: 7, pg_pairs: 2, controllers: 1, fleets: 1, groups: 1, phones: 31, agents: 15, gateways: 4,
       agent_calls_per_second: 0.254, phone_calls_per_second: 0.141, traffic_seed: 11345738015633651624, snapshot_every: 87, reads: entry}
seed: 83
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 2414.703ms, for: 5479.742ms, fault: disk_error, target: pgc}
  - {at: 6057.580ms, for: 4631.514ms, fault: power, target: sub3}
  - {at: 7736.486ms, for: 5380.397ms, fault: disk_error, target: pga}
  - {at: 8195.765ms, for: 6785.187ms, fault: partition, sides: sub4 / rest}
  - {at: 9705.508ms, for: 5071.868ms, fault: disk_error, target: sub6}
  - {at: 9798.148ms, for: 2270.531ms, fault: crash, target: icma}
  - {at: 12568.926ms, for: 3545.402ms, fault: partition, sides: "sub5,sub4,pgd,fleet / rest"}
  - {at: 12797.792ms, for: 5087.511ms, fault: partition, sides: "icma,sub6,fleet / rest"}
  - {at: 13597.175ms, for: 6842.749ms, fault: partition, sides: sub2 / rest}
  - {at: 14309.488ms, for: 3944.430ms, fault: power, target: sub3}
  - {at: 14356.302ms, for: 293.720ms, fault: disk_error, target: pgd}
  - {at: 15042.602ms, for: 524.435ms, fault: crash, target: pgb}
  - {at: 15665.447ms, for: 3472.060ms, fault: disk_error, target: pgc}
  - {at: 18904.641ms, for: 6617.212ms, fault: disk_error, target: sub6}
  - {at: 19462.040ms, for: 1522.474ms, fault: partition, sides: "sub5,sub1 / rest"}
  - {at: 19469.238ms, for: 4677.523ms, fault: partition, sides: pub / rest}
  - {at: 19645.175ms, for: 6057.499ms, fault: power, target: pgd}
  - {at: 25196.025ms, for: 465.828ms, fault: power, target: sub4}
  - {at: 27661.112ms, for: 2338.888ms, fault: disk_error, target: sub1}
  - {at: 28239.274ms, for: 1760.726ms, fault: partition, sides: pgc / rest}
  - {at: 28343.992ms, for: 1656.008ms, fault: partition, sides: sub3 / rest}

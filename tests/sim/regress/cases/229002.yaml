# Judge bug: a phone learned that it had been taken from its node only during a call that the recovered node had given
# it (HOME-1).
name: case-229002
title: Regression case 229002
backends: [sim]
site: {profile: lab, nodes: 6, pg_pairs: 2, controllers: 1, fleets: 2, groups: 2, phones: 203, agents: 34, gateways: 1,
       agent_calls_per_second: 0.779, phone_calls_per_second: 3.755, traffic_seed: 12418239706334453172, snapshot_every: 41, reads: entry}
seed: 229002
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 2019.068ms, for: 7372.492ms, fault: disk_slow, target: sub2, latency: 14.452ms}
  - {at: 14360.650ms, for: 3040.325ms, fault: slow, target: pub, latency: 60.879ms, jitter: 30.439ms, loss: 0.088%}
  - {at: 15272.278ms, for: 3769.911ms, fault: service_stop, target: sub3, service: callmanager}
  - {at: 18229.879ms, for: 1406.377ms, fault: unplug, target: pub}
  - {at: 21057.237ms, for: 1673.480ms, fault: hang, target: sub3}
  - {at: 26996.300ms, for: 3003.700ms, fault: unplug, target: pgb}
  - {at: 27197.825ms, for: 1458.532ms, fault: partition, sides: "icma,pgd,fleet / rest"}
  - {at: 27930.069ms, for: 1311.674ms, fault: partition, sides: "sub1,pgb,pgc,fleet2 / rest"}

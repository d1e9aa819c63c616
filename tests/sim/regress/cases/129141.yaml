# Judge bug: an agent consults until the run ends, so the call whose caller hung up still waits for its wrap-up (TCD-1).
name: case-129141
title: Regression case 129141
backends: [sim]
site: {profile: lab, nodes: 5, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 31, agents: 11, gateways: 1,
       agent_calls_per_second: 0.493, phone_calls_per_second: 0.049, traffic_seed: 17924477324962426004, reads: entry}
seed: 129141
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1282.731ms, for: 7863.306ms, fault: service_stop, target: sub3, service: callmanager}
  - {at: 1860.100ms, for: 5369.828ms, fault: disk_slow, target: sub2, latency: 12.317ms}
  - {at: 10412.809ms, for: 7881.142ms, fault: disk_slow, target: icma, latency: 5.099ms}
  - {at: 12902.694ms, for: 1101.690ms, fault: disk_error, target: pub}
  - {at: 21769.753ms, for: 7546.969ms, fault: clock, target: sub4, skew: -570124.815ms}
  - {at: 24631.275ms, for: 3020.979ms, fault: one_way, sides: pgc / rest}
  - {at: 24880.975ms, for: 5119.025ms, fault: disk_error, target: sub2}

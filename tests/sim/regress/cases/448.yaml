# A PG side that had been replaced while it hung continued as the active side.
name: case-448
title: Regression case 448
backends: [sim]
site: {profile: lab, nodes: 6, pg_pairs: 1, controllers: 1, fleets: 1, groups: 1, phones: 39, agents: 4, gateways: 1,
       agent_calls_per_second: 0.172, phone_calls_per_second: 0.771, traffic_seed: 2589233895937566393, snapshot_every: 94, reads: entry}
seed: 448
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1288.686ms, for: 467.159ms, fault: slow, target: pub, latency: 33.502ms, jitter: 16.751ms, loss: 0.350%}
  - {at: 2452.482ms, for: 2824.995ms, fault: stop, target: icma}
  - {at: 3522.240ms, for: 3577.439ms, fault: partition, sides: "sub3,sub5,pga,pgb,icma / rest"}
  - {at: 4090.949ms, for: 7017.903ms, fault: stop, target: sub5}
  - {at: 5275.316ms, for: 1497.075ms, fault: unplug, target: sub4}
  - {at: 5980.079ms, for: 3520.533ms, fault: stop, target: pgb}
  - {at: 6612.249ms, for: 4004.536ms, fault: unplug, target: icma}
  - {at: 8406.041ms, for: 462.071ms, fault: unplug, target: sub4}
  - {at: 8452.484ms, for: 5897.639ms, fault: partition, sides: pga / rest}
  - {at: 10166.691ms, for: 4721.687ms, fault: slow, target: sub2, latency: 77.419ms, jitter: 38.709ms, loss: 1.742%}
  - {at: 18000.455ms, for: 3707.984ms, fault: slow, target: icma, latency: 53.011ms, jitter: 26.505ms, loss: 2.301%}
  - {at: 18521.948ms, for: 1188.706ms, fault: unplug, target: sub4}
  - {at: 22418.966ms, for: 3714.829ms, fault: stop, target: icma}
  - {at: 24631.204ms, for: 2080.945ms, fault: stop, target: pga}
  - {at: 25948.981ms, for: 4051.019ms, fault: slow, target: sub4, latency: 61.983ms, jitter: 30.991ms, loss: 0.198%}
  - {at: 26608.954ms, for: 2486.406ms, fault: partition, sides: pub / rest}
  - {at: 27327.463ms, for: 2672.537ms, fault: unplug, target: pgb}

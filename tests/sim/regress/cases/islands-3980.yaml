# False alarm of TCD-1: the record of an offer that never rang was taken for that of a much earlier leg.
name: case-islands-3980
number: 0
title: Regression case islands-3980
backends: [netns, sim]
site: {profile: srnd, nodes: 4, pg_pairs: 2, controllers: 1, fleets: 2, groups: 2, phones: 57, agents: 11, gateways: 1,
       agent_calls_per_second: 0.644, phone_calls_per_second: 0.834, islands: true, snapshot_every: 82, reads: entry}
seed: 3980
lookups: 1
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 120.00s, text: the cluster has started}
when:
  - {step: faults, within: 400.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 540.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 55621.320ms, for: 69806.790ms, fault: disk_error, target: icma}
  - {at: 83533.842ms, for: 2016.541ms, fault: service_stop, target: "pg:ctimanager", service: ctimanager}
  - {at: 92966.387ms, for: 11736.847ms, fault: clock, target: pub, skew: "-563535.873ms"}
  - {at: 174616.058ms, for: 65930.190ms, fault: slow, sides: leader / rest, latency: 64.924ms, jitter: 32.462ms, loss: 0.139%}
  - {at: 237444.854ms, for: 78570.575ms, fault: service_stop, target: "pg:ctimanager", service: ctimanager}
  - {at: 333989.418ms, for: 66010.582ms, fault: disk_stall, target: pub}
  - {at: 346573.166ms, for: 53426.834ms, fault: one_way, sides: "pgc,pub,sub1,pga,pgb,icma / rest"}

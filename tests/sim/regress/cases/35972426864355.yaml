# A controller side came back with a grant that had never left it, and ended the epoch of the active side (PG-2).
name: case-35972426864355
number: 0
title: Regression case 35972426864355
backends: [netns, sim]
site: {profile: lab, nodes: 7, pg_pairs: 2, controllers: 2, fleets: 1, groups: 2, phones: 127, agents: 18, gateways: 2,
       agent_calls_per_second: 0.725, phone_calls_per_second: 2.136, reads: entry}
seed: 35972426864355
lookups: 4
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10.00s, text: the cluster has started}
when:
  - {step: faults, within: 30.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 394.567ms, for: 368.317ms, fault: slow, target: sub6, latency: 59.679ms, jitter: 29.839ms, loss: 0.132%}
  - {at: 3385.217ms, for: 5359.470ms, fault: slow, sides: "pg:active / rest", latency: 62.466ms, jitter: 31.233ms, loss: 1.107%}
  - {at: 5507.793ms, for: 7024.597ms, fault: crash, target: sub4}
  - {at: 7448.546ms, for: 1452.165ms, fault: service_stop, target: pub, service: ctimanager}
  - {at: 13968.933ms, for: 5498.403ms, fault: disk_stall, target: sub3}
  - {at: 16753.224ms, for: 5555.947ms, fault: private, sides: "controller:A / controller:B"}
  - {at: 17177.653ms, for: 523.568ms, fault: service_stop, target: sub4, service: ctimanager}
  - {at: 20077.564ms, for: 613.667ms, fault: unplug, target: publisher}
  - {at: 23291.292ms, for: 6018.499ms, fault: disk_stall, target: icmb}
  - {at: 26889.488ms, for: 3110.512ms, fault: crash, target: pga}
  - {at: 28450.926ms, for: 1549.074ms, fault: unplug, target: icma}

# A side lost its provider while it changed its path. The controller kept its old weight.
name: case-9513014
number: 0
title: Regression case 9513014
backends: [netns, sim]
site: {profile: lab, nodes: 6, pg_pairs: 2, controllers: 2, fleets: 1, groups: 3, phones: 48, agents: 11, gateways: 2,
       agent_calls_per_second: 0.977, phone_calls_per_second: 0.676, snapshot_every: 25, reads: entry}
seed: 9513014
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
  - {at: 2991.904ms, for: 623.549ms, fault: crash, target: icma}
  - {at: 3036.808ms, for: 5780.285ms, fault: service_crash, target: "phones:callmanager", service: callmanager}
  - {at: 8900.756ms, for: 2428.906ms, fault: slow, sides: publisher / rest, latency: 30.461ms, jitter: 15.230ms, loss: 1.910%}
  - {at: 9083.537ms, for: 1263.526ms, fault: slow, target: sub4, latency: 17.833ms, jitter: 8.916ms, loss: 1.995%}
  - {at: 9526.038ms, for: 1504.160ms, fault: slow, target: sub2, latency: 3.701ms, jitter: 1.850ms, loss: 2.003%}
  - {at: 13931.242ms, for: 672.412ms, fault: service_crash, target: sub2, service: ctimanager}
  - {at: 16336.982ms, for: 7455.802ms, fault: crash, target: follower}
  - {at: 16801.249ms, for: 2415.900ms, fault: clock, target: follower, skew: 2728256.879ms}
  - {at: 20267.483ms, for: 516.746ms, fault: clock, target: "controller:B", skew: 5559.997ms}
  - {at: 20550.027ms, for: 7124.217ms, fault: clock, target: sub4, skew: "-974506.214ms"}
  - {at: 24468.479ms, for: 4163.646ms, fault: crash, target: "pg:active"}
  - {at: 25020.503ms, for: 4836.477ms, fault: clock, target: sub3, skew: 856378.621ms}
  - {at: 25748.796ms, for: 435.526ms, fault: crash, target: "controller:A"}
  - {at: 26306.310ms, for: 2843.280ms, fault: service_crash, target: sub2, service: ctimanager}

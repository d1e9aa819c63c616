# Judge bug: an agent sent the caller away, and the node was unplugged before it could stop the media (CALL-1).
name: case-172164
title: Regression case 172164
backends: [sim]
site: {profile: lab, nodes: 5, pg_pairs: 1, controllers: 1, fleets: 2, groups: 2, phones: 44, agents: 11, gateways: 2,
       agent_calls_per_second: 0.752, phone_calls_per_second: 0.603, traffic_seed: 8925375861101536554, snapshot_every: 31, reads: entry}
seed: 172164
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 424.808ms, for: 3052.673ms, fault: unplug, target: pga}
  - {at: 2379.549ms, for: 5720.920ms, fault: slow, target: icma, latency: 45.673ms, jitter: 22.836ms, loss: 1.567%}
  - {at: 2996.314ms, for: 4756.060ms, fault: unplug, target: sub3}
  - {at: 3002.245ms, for: 7246.465ms, fault: crash, target: pgb}
  - {at: 5483.789ms, for: 3015.785ms, fault: slow, target: sub1, latency: 70.070ms, jitter: 35.035ms, loss: 1.007%}
  - {at: 6332.984ms, for: 2831.615ms, fault: crash, target: pub}
  - {at: 6637.171ms, for: 5463.331ms, fault: unplug, target: pga}
  - {at: 6786.290ms, for: 5140.959ms, fault: slow, target: sub2, latency: 12.620ms, jitter: 6.310ms, loss: 1.262%}
  - {at: 9824.308ms, for: 3373.025ms, fault: unplug, target: icma}
  - {at: 11112.593ms, for: 2696.715ms, fault: crash, target: sub3}
  - {at: 16240.672ms, for: 548.360ms, fault: slow, target: icma, latency: 64.317ms, jitter: 32.158ms, loss: 0.432%}
  - {at: 17162.119ms, for: 6244.582ms, fault: slow, target: sub4, latency: 72.257ms, jitter: 36.128ms, loss: 1.226%}
  - {at: 18869.126ms, for: 7370.541ms, fault: crash, target: sub3}
  - {at: 20933.029ms, for: 7606.331ms, fault: slow, target: icma, latency: 30.977ms, jitter: 15.488ms, loss: 0.098%}
  - {at: 26580.297ms, for: 916.902ms, fault: slow, target: sub2, latency: 47.911ms, jitter: 23.955ms, loss: 1.791%}
  - {at: 26767.904ms, for: 2638.471ms, fault: unplug, target: sub1}
  - {at: 28349.910ms, for: 1650.090ms, fault: unplug, target: sub4}
  - {at: 29583.576ms, for: 416.424ms, fault: crash, target: sub3}
  - {at: 29786.409ms, for: 213.591ms, fault: unplug, target: pub}

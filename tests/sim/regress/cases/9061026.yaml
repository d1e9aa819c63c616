# Judge bug: a node learns that it won an old term when another node already leads (LIVE-1: no leader).
name: case-9061026
title: Regression case 9061026
backends: [sim]
site: {profile: lab, nodes: 5, pg_pairs: 2, controllers: 1, fleets: 1, groups: 1, phones: 32, agents: 2, gateways: 1,
       agent_calls_per_second: 0.200, phone_calls_per_second: 0.914, traffic_seed: 9115333405602458221, snapshot_every: 31, reads: entry}
seed: 9061026
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 2378.697ms, for: 6897.552ms, fault: service_stop, target: sub1, service: ctimanager}
  - {at: 7302.819ms, for: 7385.507ms, fault: disk_slow, target: sub4, latency: 46.619ms}
  - {at: 9604.165ms, for: 2701.351ms, fault: slow, target: sub2, latency: 21.826ms, jitter: 10.913ms, loss: 2.183%}
  - {at: 10359.936ms, for: 6012.682ms, fault: disk_error, target: sub1}
  - {at: 11103.959ms, for: 6911.970ms, fault: disk_error, target: pgc}
  - {at: 12883.559ms, for: 3221.495ms, fault: slow, target: pub, latency: 59.931ms, jitter: 29.965ms, loss: 2.993%}
  - {at: 21526.716ms, for: 362.713ms, fault: clock, target: pgd, skew: -2051923.992ms}
  - {at: 23041.911ms, for: 2619.713ms, fault: slow, target: sub3, latency: 10.440ms, jitter: 5.220ms, loss: 1.044%}
  - {at: 27027.779ms, for: 275.583ms, fault: clock, target: sub3, skew: -2053333.212ms}
  - {at: 28710.337ms, for: 1021.670ms, fault: clock, target: sub3, skew: -2932895.675ms}

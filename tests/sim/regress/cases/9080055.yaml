# Judge bug (TCD-1): a call became preserved before its start had been reported.
name: case-9080055
title: Regression case 9080055
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 147, agents: 72, gateways: 1,
       agent_calls_per_second: 5.533, phone_calls_per_second: 1.181, traffic_seed: 11126179782126413622, reads: entry}
seed: 9080055
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 12295.942ms, for: 3737.486ms, fault: unplug, target: sub2}
  - {at: 18181.212ms, for: 1663.931ms, fault: slow, target: icma, latency: 46.680ms, jitter: 23.340ms, loss: 1.668%}
  - {at: 19144.968ms, for: 3483.264ms, fault: unplug, target: pgb}
  - {at: 21703.574ms, for: 6370.096ms, fault: slow, target: pgc, latency: 64.797ms, jitter: 32.398ms, loss: 0.480%}
  - {at: 25188.027ms, for: 2691.146ms, fault: one_way, sides: "sub1,fleet / rest"}

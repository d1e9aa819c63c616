# A session greeting that the network had lost was delayed until TCP retransmitted it.
name: case-369
title: Regression case 369
backends: [sim]
site: {profile: lab, nodes: 5, pg_pairs: 1, controllers: 1, fleets: 1, groups: 2, phones: 41, agents: 16, gateways: 1,
       agent_calls_per_second: 0.929, phone_calls_per_second: 0.964, traffic_seed: 3674914752229724206, snapshot_every: 62, reads: entry}
seed: 369
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 2585.235ms, for: 934.151ms, fault: one_way, sides: pga / rest}
  - {at: 2613.306ms, for: 2883.020ms, fault: one_way, sides: sub1 / rest}
  - {at: 2805.023ms, for: 5205.342ms, fault: one_way, sides: "pub,icma / rest"}
  - {at: 3687.422ms, for: 496.740ms, fault: one_way, sides: pga / rest}
  - {at: 5672.783ms, for: 1162.072ms, fault: one_way, sides: "sub4,pga,pgb,icma / rest"}
  - {at: 12586.564ms, for: 977.162ms, fault: one_way, sides: "sub3,sub2,pgb,fleet / rest"}
  - {at: 12726.009ms, for: 3866.364ms, fault: one_way, sides: sub1 / rest}
  - {at: 14463.509ms, for: 3507.320ms, fault: one_way, sides: "sub4,pub,sub3,fleet / rest"}
  - {at: 18608.747ms, for: 4737.748ms, fault: one_way, sides: pub / rest}
  - {at: 19593.531ms, for: 7757.667ms, fault: one_way, sides: "pga,sub4,pgb,fleet / rest"}

# The former owner of a route point reported the ends of its calls under the epoch of the new owner.
name: case-1000045
title: Regression case 1000045
backends: [sim]
site: {profile: lab, nodes: 7, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 164, agents: 38, gateways: 1,
       agent_calls_per_second: 3.100, phone_calls_per_second: 1.195, traffic_seed: 15716640399179394063, snapshot_every: 81, reads: entry}
seed: 1000045
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 417.165ms, for: 6810.460ms, fault: stop, target: sub3}
  - {at: 527.241ms, for: 1992.804ms, fault: one_way, sides: icma / rest}
  - {at: 3858.036ms, for: 636.893ms, fault: one_way, sides: "pgc,sub2,sub5,pgd / rest"}
  - {at: 5031.128ms, for: 7500.896ms, fault: one_way, sides: sub6 / rest}
  - {at: 5867.846ms, for: 7137.889ms, fault: one_way, sides: pub / rest}
  - {at: 10943.761ms, for: 998.814ms, fault: one_way, sides: pgb / rest}
  - {at: 11588.039ms, for: 1466.673ms, fault: one_way, sides: pga / rest}
  - {at: 12863.725ms, for: 1733.502ms, fault: stop, target: sub6}
  - {at: 16513.980ms, for: 5696.231ms, fault: one_way, sides: "pgd,sub3,sub4,pgc / rest"}
  - {at: 22161.444ms, for: 2276.269ms, fault: one_way, sides: pub / rest}
  - {at: 22667.359ms, for: 743.054ms, fault: stop, target: sub1}
  - {at: 23704.608ms, for: 3782.118ms, fault: crash, target: sub4}
  - {at: 27888.564ms, for: 2111.436ms, fault: stop, target: pgc}

# A controller side granted a PG epoch that had already begun (PG-1).
name: epoch-begins-twice
number: 0
title: Regression case epoch-begins-twice
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 2, controllers: 2, fleets: 2, groups: 3, phones: 29, agents: 5, gateways: 4,
       agent_calls_per_second: 0.000, phone_calls_per_second: 0.000, traffic_seed: 9815703747833692914, snapshot_every: 35, reads: entry}
seed: 247102
lookups: 4
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10s, text: the cluster has started}
when:
  - {step: faults, within: 30s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 8807.604ms, for: 2056.171ms, fault: partition, sides: sub1 / rest}
  - {at: 8853.740ms, for: 3714.802ms, fault: disk_full, target: icmb}
  - {at: 12397.265ms, for: 2860.261ms, fault: power, target: icma}

# Both PG sides lost power during a routed call; TCD-4 wanted its agent in the record of the side that returned.
name: seed-1030000140
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: lab, nodes: 4, pg_pairs: 2, controllers: 2, fleets: 1, groups: 2, phones: 22, agents: 11, gateways: 1,
       agent_calls_per_second: 0.706, phone_calls_per_second: 0.450, islands: true, snapshot_every: 9, reads: entry}
seed: 1030000140
lookups: 4
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10.00s, text: the cluster has started}
when:
  - {step: faults, within: 59.61s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 0.00s, for: 1.89s, fault: power, target: pga}
  - {at: 0.00s, for: 2.32s, fault: power, target: pgb}
  - {at: 0.00s, for: 1.10s, fault: power, target: pgc}
  - {at: 0.00s, for: 2.48s, fault: power, target: pgd}
  - {at: 0.00s, for: 1.43s, fault: power, target: leader}

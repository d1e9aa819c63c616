# Judge bug: a PG side writes a record just after its full disk is healed, and dies before the store's next try (TCD-1).
name: seed-35972103515935
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: lab, nodes: 6, pg_pairs: 2, controllers: 1, fleets: 1, groups: 1, phones: 261, agents: 108, gateways: 2,
       agent_calls_per_second: 1.780, phone_calls_per_second: 0.352, snapshot_every: 28, reads: entry}
seed: 35972103515935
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
  - {at: 12546.837ms, for: 6307.951ms, fault: disk_full, target: pgc}
  - {at: 14754.690ms, for: 4327.363ms, fault: crash, target: pgd}
  - {at: 19515.500ms, for: 3578.781ms, fault: crash, target: pgc}

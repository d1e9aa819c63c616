# Judge bug: the caller hangs up during a consultation, and both PG sides are lost in the wrap-up that follows it (TCD-1).
name: seed-35972103515705
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: lab, nodes: 3, pg_pairs: 2, controllers: 1, fleets: 1, groups: 3, phones: 15, agents: 7, gateways: 3,
       agent_calls_per_second: 0.144, phone_calls_per_second: 0.332, snapshot_every: 24, reads: entry}
seed: 35972103515705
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
  - {at: 4442.324ms, for: 4274.818ms, fault: stop, target: "pg:standby"}
  - {at: 5739.375ms, for: 3634.720ms, fault: power, target: "pg:active"}

# PG-2 took the link to a disabled controller side for a path, and saw no cause for a switch.
name: seed-444
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: srnd, nodes: 7, pg_pairs: 2, controllers: 2, fleets: 1, groups: 1, phones: 193, agents: 18, gateways: 1,
       agent_calls_per_second: 0.276, phone_calls_per_second: 3.148, snapshot_every: 67, reads: entry}
seed: 444
lookups: 1
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 120.00s, text: the cluster has started}
when:
  - {step: faults, within: 400.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 540.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 10s, for: 40s, fault: partition, sides: pga / icma}
  - {at: 30s, for: 10s, fault: private, sides: icmb / icma}

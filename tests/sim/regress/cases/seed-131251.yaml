# The controller side that served alone had a full disk, and granted no epoch; LIVE-2 wanted its partner to.
name: seed-131251
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 2, fleets: 2, groups: 2, phones: 47, agents: 2, gateways: 1,
       agent_calls_per_second: 0.000, phone_calls_per_second: 0.000, snapshot_every: 68, reads: entry}
seed: 131251
lookups: 4
fickle_percent: 10
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10.00s, text: the cluster has started}
when:
  - {step: faults, within: 50.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 21204.218ms, for: 2551.312ms, fault: power, target: pga}
  - {at: 21891.945ms, for: 28108.055ms, fault: disk_full, target: icma}
  - {at: 23563.708ms, for: 26436.292ms, fault: private, sides: icmb / icma}

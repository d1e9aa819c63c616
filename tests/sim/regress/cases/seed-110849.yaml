# A caller hung up before the node had named the call; TCD-1 found no leg for its record.
name: seed-110849
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: srnd, nodes: 6, pg_pairs: 2, controllers: 1, fleets: 1, groups: 3, phones: 279, agents: 51, gateways: 2,
       agent_calls_per_second: 2.152, phone_calls_per_second: 4.425, snapshot_every: 30, reads: entry}
seed: 110849
lookups: 1
fickle_percent: 10
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 80s, text: the cluster has started}
when:
  - {step: faults, within: 1s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 240s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true

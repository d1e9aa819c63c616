# The refusal of a route to another pair was lost with the JTAPI link, and the caller waited in no queue.
name: case-9512808
number: 0
title: Regression case 9512808
backends: [netns, sim]
site: {profile: lab, nodes: 4, pg_pairs: 2, controllers: 1, fleets: 1, groups: 1, phones: 47, agents: 12, gateways: 3,
       agent_calls_per_second: 1.000, phone_calls_per_second: 0.412, snapshot_every: 18, reads: entry}
seed: 9512808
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
  - {at: 1495.038ms, for: 3252.148ms, fault: disk_slow, target: pub, latency: 36.758ms}
  - {at: 4934.403ms, for: 2407.793ms, fault: crash, target: icma}
  - {at: 12576.987ms, for: 6481.083ms, fault: private, sides: pgc / pgd}
  - {at: 18179.856ms, for: 4235.815ms, fault: partition, sides: leader / rest}
  - {at: 24422.651ms, for: 5577.349ms, fault: slow, sides: "phones:callmanager / rest", latency: 16.812ms, jitter: 8.406ms, loss: 2.192%}
  - {at: 24626.197ms, for: 1250.692ms, fault: slow, sides: leader / rest, latency: 23.281ms, jitter: 11.640ms, loss: 1.725%}
  - {at: 25813.814ms, for: 4186.186ms, fault: private, sides: pgc / pgd}
  - {at: 28212.949ms, for: 1787.051ms, fault: partition, sides: "sub1,pub,pgc,fleet / rest"}

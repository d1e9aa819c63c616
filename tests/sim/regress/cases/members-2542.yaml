# A node took a snapshot with earlier members while it applied several changes.
name: case-members-2542
number: 0
title: Regression case members-2542
backends: [netns, sim]
site: {profile: lab, nodes: 7, pg_pairs: 1, controllers: 1, fleets: 1, groups: 3, phones: 34, agents: 5, gateways: 1,
       agent_calls_per_second: 0.231, phone_calls_per_second: 0.822, snapshot_every: 50, reads: entry}
seed: 2542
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
  - {at: 6340.020ms, for: 7037.037ms, fault: remove, target: pub}
  - {at: 9829.455ms, for: 6587.439ms, fault: replace, target: "phones:callmanager"}
  - {at: 10778.504ms, for: 3974.474ms, fault: disk_full, target: leader}
  - {at: 13472.868ms, for: 2546.571ms, fault: replace, target: leader}
  - {at: 14901.101ms, for: 3407.745ms, fault: disk_full, target: leader}
  - {at: 17707.388ms, for: 2511.874ms, fault: crash, target: "phones:callmanager"}
  - {at: 22228.395ms, for: 3159.052ms, fault: crash, target: sub2}
  - {at: 22585.960ms, for: 272.266ms, fault: remove, target: "phones:callmanager"}
  - {at: 24414.180ms, for: 5585.820ms, fault: slow, sides: "controller:A / rest", latency: 41.902ms, jitter: 20.951ms, loss: 0.085%}
  - {at: 28444.524ms, for: 1314.621ms, fault: slow, sides: leader / rest, latency: 43.102ms, jitter: 21.551ms, loss: 0.014%}
  - {at: 28645.117ms, for: 1354.883ms, fault: slow, target: pga, latency: 28.186ms, jitter: 14.093ms, loss: 1.595%}

# A node woke with a key for a call that was preserved meanwhile, and ended the talk when the owner refused the key.
name: seed-140010
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: lab, nodes: 7, pg_pairs: 2, controllers: 2, fleets: 1, groups: 2, phones: 95, agents: 34, gateways: 2,
       agent_calls_per_second: 1.805, phone_calls_per_second: 0.645, snapshot_every: 8, reads: entry}
seed: 140010
lookups: 4
fickle_percent: 10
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
  - {at: 0.00s, for: 5.36s, fault: disk_error, target: "pg:active"}
  - {at: 0.00s, for: 1.15s, fault: hang, target: leader}
  - {at: 2.39s, for: 0.83s, fault: hang, target: leader}
  - {at: 4.83s, for: 0.63s, fault: hang, target: leader}
  - {at: 7.05s, for: 0.32s, fault: hang, target: leader}
  - {at: 8.37s, for: 2.04s, fault: clock, target: pub, skew: "-2509s"}
  - {at: 8.37s, for: 2.28s, fault: clock, target: sub1, skew: "-3227s"}
  - {at: 8.37s, for: 2.92s, fault: clock, target: sub2, skew: "-471s"}
  - {at: 8.37s, for: 2.32s, fault: clock, target: sub3, skew: "-3579s"}
  - {at: 8.37s, for: 2.03s, fault: clock, target: sub4, skew: "-2352s"}
  - {at: 8.37s, for: 2.85s, fault: clock, target: sub5, skew: "-2609s"}
  - {at: 8.37s, for: 2.97s, fault: clock, target: sub6, skew: "-506s"}
  - {at: 8.37s, for: 2.20s, fault: partition, sides: "phones:callmanager / other:nodes", overlap: true}
  - {at: 10.64s, for: 5.81s, fault: disk_slow, target: icmb, latency: 599ms}
  - {at: 13.23s, for: 3.11s, fault: crash, target: publisher}
  - {at: 16.34s, for: 0.58s, fault: crash, upon: install}
  - {at: 19.51s, for: 1.76s, fault: crash, target: leader}
  - {at: 19.51s, for: 0.84s, fault: hang, upon: election}
  - {at: 20591.984ms, for: 6177.497ms, fault: private, sides: pgb / pga}
  - {at: 21.76s, for: 4.52s, fault: one_way, sides: "controller:A / pg:active"}

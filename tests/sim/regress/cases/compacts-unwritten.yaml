# libraft: a follower's snapshot compacted entries that it was still writing, and it never confirmed them.
name: compacts-unwritten
number: 0
title: Regression case compacts-unwritten
backends: [netns, sim]
site: {profile: lab, nodes: 5, pg_pairs: 2, controllers: 2, fleets: 1, groups: 3, phones: 28, agents: 10, gateways: 4,
       agent_calls_per_second: 0.689, phone_calls_per_second: 0.371, snapshot_every: 31, reads: entry}
seed: 1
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
  - {at: 6159.985ms, for: 3102.833ms, fault: partition, sides: "pub,sub4,pga / rest"}
  - {at: 9622.051ms, for: 5025.138ms, fault: replace, target: follower}
  - {at: 19032.237ms, for: 7670.328ms, fault: disk_full, target: sub1}
  - {at: 21630.243ms, for: 7375.655ms, fault: remove, target: sub2}
  - {at: 24991.189ms, for: 2988.002ms, fault: remove, target: sub3}

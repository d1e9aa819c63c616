# Judge bug: the route requests in the backlog of a stalled link come before the news that a phone is gone (AGT-1).
name: case-6900752
number: 0
title: Regression case 6900752
backends: [netns, sim]
site: {profile: srnd, nodes: 5, pg_pairs: 1, controllers: 1, fleets: 1, groups: 1, phones: 25, agents: 11, gateways: 3,
       agent_calls_per_second: 0.279, phone_calls_per_second: 0.103, snapshot_every: 68, reads: entry}
seed: 6900752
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
  - {at: 123109.504ms, for: 59450.331ms, fault: partition, sides: "sub1,pub,sub2 / rest"}
  - {at: 194986.287ms, for: 82841.641ms, fault: service_stop, target: "phones:callmanager", service: callmanager}

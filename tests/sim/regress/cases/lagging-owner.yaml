# sub3 caught up with an old move of a phone, and dropped its leg in a newer call without telling sub1.
name: lag
number: 0
title: Phones leave sub1 and return while the replica of sub3 lags
backends: [netns, sim]
site: {profile: lab, nodes: 5, pg_pairs: 1, controllers: 1, fleets: 1, groups: 3, phones: 90, agents: 30, gateways: 3,
       agent_calls_per_second: 3, phone_calls_per_second: 3, reads: entry}
seed: 1
lookups: 40
target: leader
triggers:
  - {name: crash, how: crash, text: unused}
given:
  - {step: look_on, within: 10s, text: the cluster has started}
when:
  - {step: faults, within: 15s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 40s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 0s, for: 9s, fault: disk_stall, target: sub3}
  - {at: 1500ms, for: 1500ms, fault: partition, sides: fleet / sub1, reject: true}

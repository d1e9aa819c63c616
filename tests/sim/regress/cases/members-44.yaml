# False alarm of the audit: a node that is added again answers while it is only announced.
name: case-members-44
number: 0
title: Regression case members-44
backends: [netns, sim]
site: {profile: lab, nodes: 5, pg_pairs: 2, controllers: 2, fleets: 1, groups: 1, phones: 39, agents: 19, gateways: 2,
       agent_calls_per_second: 1.511, phone_calls_per_second: 0.232, snapshot_every: 25, reads: entry}
seed: 44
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
  - {at: 1753.659ms, for: 869.508ms, fault: remove, target: leader}
  - {at: 3881.203ms, for: 3531.588ms, fault: remove, target: "phones:callmanager"}
  - {at: 5195.977ms, for: 2190.498ms, fault: replace, target: sub4}
  - {at: 7252.079ms, for: 708.660ms, fault: disk_slow, target: "controller:A", latency: 59.779ms}
  - {at: 9603.024ms, for: 7949.235ms, fault: remove, target: publisher}
  - {at: 13655.095ms, for: 7120.458ms, fault: replace, target: sub4}
  - {at: 14811.663ms, for: 3487.797ms, fault: partition, sides: "pg:ctimanager / rest", reject: true}
  - {at: 16297.967ms, for: 4408.264ms, fault: partition, sides: "pg:active / rest"}
  - {at: 20244.702ms, for: 1523.305ms, fault: disk_slow, target: sub2, latency: 46.386ms}
  - {at: 22208.479ms, for: 4072.248ms, fault: replace, target: sub2}
  - {at: 25178.519ms, for: 2530.131ms, fault: partition, sides: icmb / rest}
  - {at: 29158.497ms, for: 841.503ms, fault: remove, target: sub3}
  - {at: 29421.144ms, for: 578.856ms, fault: partition, sides: "icma,sub3,sub4,pga / rest"}
  - {at: 29508.069ms, for: 491.931ms, fault: disk_slow, target: leader, latency: 38.498ms}

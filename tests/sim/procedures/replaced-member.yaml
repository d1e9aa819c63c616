# docs/reference/raft.md#members: each subscriber is removed, emptied and added again, while all others are up.
name: replaced-member
number: 101
title: Two members are replaced under calls
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 1, fleets: 1, groups: 2, phones: 40, gateways: 2, agents: 12,
       agent_calls_per_second: 2, phone_calls_per_second: 2}
target: sub1
triggers: [{name: crash, how: crash, text: not used}]
given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: look_on, within: 8s, text: calls have begun}
when:
  - {step: faults, within: 30s, text: both were replaced}
then:
  - {step: look_on, within: 20s, text: calls go on}
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: healthy, within: 60s, text: the cluster is healthy}
  - {step: quiet, within: 60s, text: all calls are over}
faults:
  - {at: 0s, for: 4s, fault: replace, target: sub1}
  - {at: 14s, for: 4s, fault: replace, target: sub2}

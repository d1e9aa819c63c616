# Judge bug: a hung node resumes, and the reset of a duplicate ends a call that rings (TCD-1).
name: case-9100001
title: Regression case 9100001
backends: [sim]
topology: small
partition: [islands]
seed: 1
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 15s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 0s, for: 550ms, fault: stop, target: sub2}
  - {at: 500ms, for: 6100ms, fault: hang, target: pub}
  - {at: 500ms, for: 10150ms, fault: hang, target: sub1}

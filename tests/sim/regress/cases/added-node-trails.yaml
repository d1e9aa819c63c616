# An added node needed 13 s to reach the entry that adds it, and LIVE-1 demanded its CallManager before that.
name: added-node-trails
title: A node is added behind a backlog
topology: tests/sim/regress/sites/added-node-trails.yaml
seed: 1
link_latency: 30ms
raft_batch: 1
faults:
  - {at: 8s, for: 5s, fault: power, target: pga}
when:
  - {step: remove, target: pub, within: 10s, text: remove}
  - {step: look_on, within: 40s, text: look_on}
  - {step: add, target: pub, within: 10s, text: add}
  - {step: faults, within: 15s, text: faults}

# False alarm of CALL-4: the node refused the call, and the next one took it.
name: trunk-tries-next
title: A trunk dials a node that still catches up
backends: [sim]
topology: tests/sim/regress/sites/trunk-tries-next.yaml
writes: 5
link_latency: 30ms
lookups: 100
raft_batch: 1
faults:
  - {at: 0s, for: 4s, fault: crash, target: "pg:active"}
  - {at: 6s, for: 40s, fault: crash, target: "controller:A"}
  - {at: 8s, for: 18s, fault: replace, target: sub2}
seed: 7900269

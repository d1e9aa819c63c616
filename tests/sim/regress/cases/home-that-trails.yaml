# With one entry a round trip, a follower never made up its backlog, and HOME-1 expected its phone at home.
name: home-that-trails
title: A home that stays behind the leader
topology: tests/sim/regress/sites/home-that-trails.yaml
seed: 1
writes: 20
link_latency: 40ms
raft_batch: 1
client_timeout: 20ms
faults:
  - {at: 67s, for: 1s, fault: partition, sides: sub2 / rest}
  - {at: 76s, for: 30s, fault: private, sides: pga / pgb}
finally:
  - {step: traffic_off, within: 5s, text: traffic_off}

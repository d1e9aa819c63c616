# Faults under which each condition of ReadIndex matters, for test_plants.c.
name: index-faults
title: Deposed leaders, and a node that returns without its disk
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 1, fleets: 1, groups: 1, phones: 10, agents: 2, gateways: 1,
       agent_calls_per_second: 0, phone_calls_per_second: 0, reads: index}
writes: 10
lookups: 1
exact: true
lose_quorum: true
faults:
  - {at: 1s, for: 2s, fault: hang, target: leader}
  - {at: 1s, for: 2300ms, fault: partition, sides: "leader / all:nodes"}
  - {at: 6s, for: 2s, fault: hang, target: leader}
  - {at: 6s, for: 2300ms, fault: partition, sides: "leader / all:nodes"}
  - {at: 11s, for: 3s, fault: disk_slow, target: leader, latency: 50ms}
  - {at: 11s, for: 1s, fault: crash, target: follower, wipe: true}

# Faults under which bugs of replication show in the events alone, for test_plants.c.
name: replication-faults
title: Slow links, lost phones, deposed leaders and installed snapshots
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 1, fleets: 1, groups: 1, phones: 30, agents: 4, gateways: 1,
       agent_calls_per_second: 0.5, phone_calls_per_second: 0.5, snapshot_every: 16, reads: entry}
writes: 10
lookups: 1
exact: true
lose_quorum: true
faults:
  - {at: 1s, for: 10s, fault: partition, sides: "fleet / pub,sub1,sub2"}
  - {at: 16s, for: 2s, fault: hang, target: pub}
  - {at: 16s, for: 2300ms, fault: partition, sides: "pub / sub1,sub2"}
  - {at: 21s, for: 2s, fault: hang, target: sub1}
  - {at: 21s, for: 2300ms, fault: partition, sides: "sub1 / pub,sub2"}
  - {at: 26s, for: 2s, fault: hang, target: sub2}
  - {at: 26s, for: 2300ms, fault: partition, sides: "sub2 / pub,sub1"}
  - {at: 31s, for: 4s, fault: slow, target: follower, latency: 120ms}

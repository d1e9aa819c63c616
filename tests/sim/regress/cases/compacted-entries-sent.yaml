# libraft: a follower denied an entry that its snapshot held. The leader then backs up to the first entry, and the follower crashes.
servers: 3
raft:
  snapshot_every: 7
  snapshot_keeps: 2
raft_latency: 5ms
link_jitter: 8ms
seed: 89
raft_batch: 1
when:
  - {at: 30ms, step: time_out, target: S1}
  - {at: 80ms, step: remove, target: S2}
  - {at: 89ms, step: time_out, target: S3}
  - {at: 90ms, step: write, target: S1, number: 1001, value: 21}
  - {at: 110ms, step: time_out, target: S3}
  - {at: 200ms, step: duplicate, sides: "S3 / S1,S2", by: 83ms}

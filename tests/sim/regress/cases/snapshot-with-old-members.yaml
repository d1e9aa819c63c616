# libraft: a node took a snapshot that named the members before the last change.
servers: 3
raft_batch: 1
when:
  - {at: 270ms, step: remove, target: S1}
  - {at: 300ms, step: snapshot, target: S3}

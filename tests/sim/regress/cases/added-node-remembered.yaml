# False alarm of the audit: a node that was added again was judged by what it had answered before its removal.
servers: 3
raft_latency: 1ms
raft_batch: 1
when:
  - {at: 10ms, step: time_out, target: S3}
  - {at: 20ms, step: remove, target: S3}
  - {at: 50ms, step: add, target: S3}

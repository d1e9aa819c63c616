# Why not vote for the longest log? Only the shorter ones hold entry 2 of term 3, which may be committed.
logs:
  - {node: S1, terms: [1, 1, 2]}
  - {node: S2, terms: [1, 3]}
  - {node: S3, terms: [1, 3]}
when:
  - {step: time_out, target: S1}

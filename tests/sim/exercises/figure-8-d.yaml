# Figure 8 of the Raft paper, from (c) to (d). A majority holds entry 2 of term 2. Is it safe?
logs:
  - {node: S1, terms: [1, 2, 4]}
  - {node: S2, terms: [1, 2]}
  - {node: S3, terms: [1, 2]}
  - {node: S4, terms: [1]}
  - {node: S5, terms: [1, 3]}
when:
  - {step: break, target: S1}
  - {step: time_out, target: S5}
  - {step: heal}

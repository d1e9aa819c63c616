# Figure 8 of the Raft paper, (e). A majority also holds the entry of term 4. Can S5 still win?
logs:
  - {node: S1, terms: [1, 2, 4]}
  - {node: S2, terms: [1, 2, 4]}
  - {node: S3, terms: [1, 2, 4]}
  - {node: S4, terms: [1]}
  - {node: S5, terms: [1, 3]}
when:
  - {step: break, target: S1}
  - {step: time_out, target: S5}

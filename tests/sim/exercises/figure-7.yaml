# Figure 7 of the Raft paper. L is down. Can f, which has a long log, be elected?
logs:
  - {node: L, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]}
  - {node: a, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6]}
  - {node: b, terms: [1, 1, 1, 4]}
  - {node: c, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]}
  - {node: d, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]}
  - {node: e, terms: [1, 1, 1, 4, 4, 4, 4]}
  - {node: f, terms: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]}
when:
  - {step: break, target: L}
  - {step: time_out, target: f}

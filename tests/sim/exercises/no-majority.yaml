# Two of four servers are down. Is anybody elected?
logs: [{node: A, terms: [1, 2]}, {node: B, terms: [1]}, {node: C, terms: [1]}, {node: D, terms: [1]}]
when:
  - {step: break, target: A}
  - {step: break, target: B}
  - {step: time_out, target: C}
  - {step: write, target: C, value: 3}
  - {step: read, target: A}

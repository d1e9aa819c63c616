# A leader in the minority appends an entry. What becomes of it?
servers: 5
when:
  - {step: cut, sides: "S1,S2 / S3,S4,S5"}
  - {step: write, target: S1, value: 21}
  - {step: write, target: S3, value: 22}
  - {step: heal}
  - {step: read, target: S1}

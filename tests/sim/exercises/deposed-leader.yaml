# What does a leader answer that has been replaced without knowing it?
servers: 3
when:
  - {step: write, target: S1, value: 21}
  - {step: cut, sides: "S1 / S2,S3"}
  - {step: write, target: S2, value: 22}
  - {step: read, target: S1, read: local}
  - {step: read, target: S1, read: linearizable}

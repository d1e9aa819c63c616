# A follower is cut off, and misses a write. What does it answer, before and after the heal?
servers: 3
when:
  - {step: write, target: S1, number: 5, value: 1}
  - {step: cut, sides: "S3 / rest"}
  - {step: write, target: S1, value: 2}
  - {step: read, target: S3, read: local}
  - {step: heal}
  - {step: read, target: S3, read: local}

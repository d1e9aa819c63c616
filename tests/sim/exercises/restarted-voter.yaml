# A server has missed a write, and is back when the leader crashes. Which of the two can win?
servers: 3
when:
  - {step: break, target: S3}
  - {step: write, target: S1, value: 21}
  - {step: look_on, within: 1s}
  - {step: break, target: S1}
  - {step: heal, target: S3}
  - {step: time_out, target: S2}
  - {step: read, target: S3}

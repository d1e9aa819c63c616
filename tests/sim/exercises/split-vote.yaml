# Two of four servers stand at the same moment, and each reaches one voter first.
servers: 4
when:
  - {step: time_out, target: S1}
  - {step: time_out, target: S4}
  - {step: delay, sides: "S1 / S3", by: 10ms}
  - {step: delay, sides: "S4 / S2", by: 10ms}

# The leader crashes. The steps choose who stands next, although the others have just heard it.
servers: 3
when:
  - {step: write, target: S1, value: 21}
  - {step: break, target: S1}
  - {step: time_out, target: S3}
  - {step: read, target: S2}

name: clocks
title: Wall clocks jump
backends: [sim]
topology: small
when:
  - {step: faults, within: 4s, text: the faults came and went}
faults:
  - {at: 0s, for: 2s, fault: clock, target: follower, skew: -1h}

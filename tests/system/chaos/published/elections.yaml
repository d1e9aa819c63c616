name: elections
title: The leader hangs while reads are on their way
backends: [sim]
topology: small
lookups: 100
when:
  - {step: faults, within: 3s, text: the faults came and went}
faults:
  - {at: 0s, for: 2s, fault: hang, target: leader}

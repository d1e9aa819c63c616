# The other lists heal their faults before LIVE-2 asks for service. These cuts last, so phones and agents must move.
name: lasting
title: Single links stay down
backends: [sim]
topology: small
exact: true
lose_quorum: true
given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: lead, target: pub, within: 5s, text: pub leads}
  - {step: look_on, within: 3s, text: calls begin}
faults:
  - {at: 0s, for: 20s, fault: partition, sides: "pub / sub1"}
  - {at: 35s, for: 20s, fault: partition, sides: "pg:active / fleet"}

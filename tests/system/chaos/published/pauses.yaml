name: pauses
title: All nodes pause, and the leader wakes first
backends: [sim]
topology: small
lose_quorum: true
exact: true
given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: lead, target: pub, within: 5s, text: pub leads}
  - {step: look_on, within: 1s, text: the others renew their leases}
when:
  - {step: faults, within: 8s, text: the faults came and went}
faults:
  - {at: 5s, for: 1.3s, fault: hang, target: sub1}
  - {at: 5s, for: 1.3s, fault: hang, target: sub2}
  - {at: 5.02s, for: 1s, fault: hang, target: pub}

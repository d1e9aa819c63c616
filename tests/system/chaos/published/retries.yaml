name: retries
title: Phones move to a node that waits so long for answers that it asks again
backends: [sim]
topology: small
lose_quorum: true
given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: lead, target: pub, within: 5s, text: pub leads}
when:
  - {step: faults, within: 6s, text: the faults came and went}
faults:
  - {at: 0s, for: 5s, fault: slow, sides: "sub2 / pub", latency: 100ms}
  - {at: 1s, for: 3s, fault: service_crash, target: sub1, service: callmanager}

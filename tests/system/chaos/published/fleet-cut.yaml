name: fleet-cut
title: The phones are cut off
backends: [sim]
topology: small
when:
  - {step: faults, within: 14s, text: the faults came and went}
faults:
  - {at: 0s, for: 12s, fault: partition, sides: "fleet / pub,sub1,sub2"}

# TCP retransmits after about 26 s and 52 s, so a connection that waits for that is silent for 20 s after the heal.
name: long-cut
title: A node is cut off for half a minute
backends: [netns]
topology: small
when:
  - {step: faults, within: 32s, text: the faults came and went}
faults:
  - {at: 0s, for: 30s, fault: partition, sides: "sub1 / rest"}

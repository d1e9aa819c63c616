name: full-disk
title: The logger's disk is full
backends: [netns]
topology: small
when:
  - {step: faults, within: 13s, text: the faults came and went}
faults:
  - {at: 5s, for: 6s, fault: disk_full, target: icma}

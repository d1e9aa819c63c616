# The disk fault gives the run disks that forget what was not synced.
name: logger-power
title: A logger loses its power
backends: [netns]
topology: small
when:
  - {step: faults, within: 12s, text: the faults came and went}
faults:
  - {at: 0s, for: 1s, fault: disk_slow, target: icma, latency: 1ms}
  - {at: 10s, for: 1s, fault: power, target: icma}

# Callers gave up while the restarted node of their route point was catching up, and TCD-1 expected records of them.
name: restarted-point-owner
title: The node of a route point restarts on a slow link
topology: tests/sim/regress/sites/restarted-point-owner.yaml
seed: 1
writes: 1
link_latency: 143ms
backends: [sim]
triggers:
  - {name: first, how: crash, text: it fails}
given:
  - {step: healthy, within: 30s, text: healthy}
when:
  - {step: write, target: sub3, number: 1024, value: 1023}
  - {step: look_on, within: 19s, text: look_on}
  - {step: remove, target: sub4, within: 10s, text: remove}
  - {step: look_on, within: 8s, text: look_on}
  - {step: break, target: sub3, within: 5s, text: break}
  - {step: break, target: pub, within: 5s, text: break}
then:
  - {step: heal, within: 10s, text: heal}
finally:
  - {step: look_on, within: 39s, text: look_on}

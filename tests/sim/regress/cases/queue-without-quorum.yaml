# False alarm of TCD-1: the run ended before a registry could tell the PG side.
name: queue-without-quorum
title: The node of a queue dies with the quorum
backends: [sim]
seed: 1
topology: tests/sim/regress/sites/queue-without-quorum.yaml
reads: 1
number: 100
target: pga
triggers:
  - {name: first, how: crash, text: it fails}
given:
  - {step: healthy, within: 30s, text: healthy}
when:
  - {step: read, target: sub2, number: 1002, read: linearizable}
  - {step: read, target: sub4, number: 1008, read: linearizable}
  - {step: break, target: sub4, within: 5s, text: break}
  - {step: break, target: sub1, within: 5s, text: break}
  - {step: break, target: sub3, within: 5s, text: break}
then:
  - {step: no_quorum, within: 10s, text: no_quorum}
  - {step: look_on, within: 8s, text: look_on}
finally:
  - {step: heal, within: 10s, text: heal}
  - {step: traffic_off, within: 5s, text: traffic_off}
  - {step: quiet, within: 40s, text: quiet}

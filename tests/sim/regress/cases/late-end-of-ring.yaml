# The phone of an unanswered ring stopped only after the next phone rang, and AGT-2 took that for the end of the caller.
name: late-end-of-ring
title: A call returns from a phone behind a slow link
topology: tests/sim/regress/sites/late-end-of-ring.yaml
seed: 1
link_latency: 20ms
backends: [sim]
triggers:
  - {name: first, how: crash, text: it fails}
when:
  - {step: remove, target: pub, within: 10s, text: remove}
  - {step: look_on, within: 40s, text: look_on}
  - {step: add, target: pub, within: 10s, text: add}
  - {step: remove, target: pub, within: 10s, text: remove}
  - {step: look_on, within: 33s, text: look_on}
  - {step: add, target: pub, within: 10s, text: add}
  - {step: break, target: sub2, within: 5s, text: break}
  - {step: break, target: pub, within: 5s, text: break}
then:
  - {step: look_on, within: 84s, text: look_on}
finally:
  - {step: heal, within: 10s, text: heal}
  - {step: look_on, within: 38s, text: look_on}

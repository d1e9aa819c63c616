# Without any fault, each of the two pairs wrote a record of that caller.
name: other-pair
title: A caller gives up as a phone of another PG pair rings
backends: [sim]
seed: 1
topology: tests/sim/regress/sites/other-pair.yaml
link_latency: 20ms
when:
  - {step: look_on, within: 60s, text: calls go on}

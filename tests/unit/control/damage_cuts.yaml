# Cuts that drawn seeds seldom or never make, for test_damage.c: the branch is cut off twice, and
# controller side B loses its peer and the PGs.
name: damage-cuts
title: A branch and a controller side are cut off
backends: [sim]
topology: tests/unit/control/damage_branch.yaml

triggers:
  - {name: cut, how: unplug, text: packets are lost}

given:
  - {step: healthy, within: 20s}
  - {step: look_on, within: 5s}
when:
  - {step: cut, sides: "town / rest", within: 5s}
  - {step: look_on, within: 15s}
  - {step: heal, within: 5s}
  - {step: look_on, within: 20s}
  - {step: cut, sides: "icmb / rest", within: 5s}
  - {step: cut, sides: "icmb / icma", net: private, within: 5s}
  - {step: look_on, within: 10s}
  - {step: heal, within: 5s}
  - {step: look_on, within: 10s}
  - {step: cut, sides: "town / rest", within: 5s}
  - {step: look_on, within: 15s}
finally:
  - {step: heal, within: 5s}
  - {step: look_on, within: 20s}
  - {step: healthy, within: 20s}
  - {step: traffic_off, within: 5s}
  - {step: quiet, within: 40s}

# Faults that drawn seeds seldom or never make, for test_damage.c: a branch is cut off, a controller side loses its majority,
# a node dies alone, and a cut heals just when phones are on two nodes.
name: damage-cuts
number: 0
title: Rare faults on a site with a branch
backends: [sim]
topology: tests/unit/cluster/chaos/random/damage_branch.yaml
partition: [refuse, islands]
lookups: 1
writes: 2
target: leader
triggers:
  - {name: crash, how: crash, text: for steps that break}
given:
  - {step: look_on, within: 5s, text: the cluster has started}
when:
  - {step: faults, within: 80s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 25s, text: the bounds for a recovery have passed}
exact: true
faults:
  - {at: 1s, for: 7s, fault: crash, target: sub1}
  - {at: 10s, for: 4s, fault: unplug, target: icmb}
  - {at: 18s, for: 15s, fault: partition, sides: town / rest}
  - {at: 38s, for: 4s, fault: unplug, target: icma}
  - {at: 52s, for: 3800ms, fault: partition, sides: sub1 / rest}
  - {at: 60s, for: 4s, fault: unplug, target: icmb}
  - {at: 70s, for: 4500ms, fault: hang, target: sub1}

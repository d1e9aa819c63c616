# PG-2 took a link to a disabled controller side for a path, and blamed the PG side that gave up.
name: case-70001914
number: 0
title: Regression case 70001914
backends: [netns, sim]
site: {profile: lab, nodes: 6, pg_pairs: 2, controllers: 2, fleets: 2, groups: 2, phones: 253, agents: 62, gateways: 3,
       agent_calls_per_second: 3.571, phone_calls_per_second: 2.083, reads: entry}
seed: 70001914
lookups: 4
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10.00s, text: the cluster has started}
when:
  - {step: faults, within: 30.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 2.652ms, for: 1673.590ms, fault: disk_full, target: icmb}
  - {at: 3782.955ms, for: 1967.211ms, fault: power, target: "pg:active"}
  - {at: 7260.354ms, for: 439.731ms, fault: power, target: icma}
  - {at: 9313.937ms, for: 5151.692ms, fault: private, sides: pgd / pgc}
  - {at: 18300.476ms, for: 5932.528ms, fault: partition, sides: "icmb,sub5,pgb,icma / rest"}
  - {at: 22848.707ms, for: 390.267ms, fault: disk_full, target: pgc}
  - {at: 22957.040ms, for: 3580.530ms, fault: partition, sides: icmb / rest}
  - {at: 23197.485ms, for: 6016.518ms, fault: stop, target: publisher}
  - {at: 23306.252ms, for: 2624.495ms, fault: private, sides: pga / pgb}
  - {at: 24063.042ms, for: 1733.850ms, fault: stop, target: leader}
  - {at: 24164.513ms, for: 5835.487ms, fault: stop, target: pgb}
  - {at: 25053.068ms, for: 3319.256ms, fault: partition, sides: leader / rest}
  - {at: 25233.923ms, for: 4766.077ms, fault: power, target: pgc}
  - {at: 26871.241ms, for: 1390.541ms, fault: power, target: leader}
  - {at: 27578.413ms, for: 2421.587ms, fault: private, sides: icmb / icma}
  - {at: 28213.489ms, for: 1786.511ms, fault: private, sides: pga / pgb}
  - {at: 28522.930ms, for: 1477.070ms, fault: stop, target: icma}

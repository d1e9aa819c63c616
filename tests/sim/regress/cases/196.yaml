# An edge restarted, and used the counter of a provisional claim again. REG-3 took the first claim for committed.
name: case-196
number: 0
title: Regression case 196
backends: [netns, sim]
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 1, fleets: 1, groups: 2, phones: 24, agents: 7, gateways: 4,
       agent_calls_per_second: 0.462, phone_calls_per_second: 0.193, sip_phones: 11, islands: true, reads: entry}
seed: 196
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
  - {step: look_on, within: 32.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 232.124ms, for: 3106.811ms, fault: stop, target: pgb}
  - {at: 434.386ms, for: 7130.742ms, fault: hang, target: icma}
  - {at: 686.239ms, for: 4169.770ms, fault: clock, target: "pg:active", skew: "-2553760.554ms"}
  - {at: 2628.031ms, for: 4744.164ms, fault: power, target: sub1}
  - {at: 4868.375ms, for: 4206.659ms, fault: unplug, target: "pg:standby"}
  - {at: 5546.466ms, for: 6210.736ms, fault: stop, target: sub2}
  - {at: 10865.389ms, for: 1308.746ms, fault: partition, sides: pga / rest}
  - {at: 13584.612ms, for: 6213.623ms, fault: unplug, target: leader}
  - {at: 17592.114ms, for: 7460.914ms, fault: power, target: pga}
  - {at: 19194.786ms, for: 1932.357ms, fault: power, target: follower}
  - {at: 19291.133ms, for: 3983.414ms, fault: partition, sides: leader / rest, reject: true}
  - {at: 23960.224ms, for: 4894.944ms, fault: partition, sides: "sub2,pub,pgb,icma / rest"}
  - {at: 26487.208ms, for: 3512.792ms, fault: power, target: icma}
  - {at: 27165.890ms, for: 397.664ms, fault: stop, target: "phones:callmanager"}
  - {at: 27685.865ms, for: 2314.135ms, fault: hang, target: pga}
  - {at: 29151.000ms, for: 849.000ms, fault: hang, target: pgb}

# False alarm of the audit: three looks in a row each met another caller whose call had no id yet.
name: case-9300042
title: Regression case 9300042
backends: [sim]
site: {profile: lab, nodes: 6, pg_pairs: 2, controllers: 1, fleets: 1, groups: 3, phones: 236, agents: 118, gateways: 3,
       agent_calls_per_second: 9.405, phone_calls_per_second: 6.110, reads: entry}
seed: 9300042
lookups: 4
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10.00s, text: the cluster has started}
when:
  - {step: faults, within: 50.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 19947.331ms, for: 1800.000ms, fault: crash, target: sub2}
  - {at: 20247.331ms, for: 150.000ms, fault: crash, target: leader}
  - {at: 21447.331ms, for: 2250.000ms, fault: partition, sides: "leader / other:nodes"}
  - {at: 21447.331ms, for: 3000.000ms, fault: hang, target: leader}
  - {at: 23547.331ms, for: 3000.000ms, fault: crash, target: leader}
  - {at: 23547.331ms, for: 300.000ms, fault: crash, target: sub2, wipe: true}

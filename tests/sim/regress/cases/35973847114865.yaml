# False alarm of TCD-1: a side without a CTI Manager is granted again, and a leg ends as the other side takes over.
name: case-35973847114865
number: 0
title: Regression case 35973847114865
backends: [netns, sim]
site: {profile: lab, nodes: 7, pg_pairs: 2, controllers: 1, fleets: 2, groups: 3, phones: 258, agents: 128, gateways: 3,
       agent_calls_per_second: 3.215, phone_calls_per_second: 5.027, snapshot_every: 85, reads: entry}
seed: 35973847114865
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
  - {at: 949.346ms, for: 4705.472ms, fault: stop, target: sub3}
  - {at: 27535.078ms, for: 1866.749ms, fault: stop, target: "pg:active"}
  - {at: 28146.908ms, for: 1853.092ms, fault: power, target: icma}
  - {at: 28643.316ms, for: 1356.684ms, fault: power, target: sub6}

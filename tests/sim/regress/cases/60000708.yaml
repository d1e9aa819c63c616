# A CTI Manager kept a session that its CallManager had reported while it did not serve, and had lost at a restart.
name: case-60000708
number: 0
title: Regression case 60000708
backends: [netns, sim]
site: {profile: lab, nodes: 5, pg_pairs: 1, controllers: 1, fleets: 1, groups: 3, phones: 104, agents: 2, gateways: 4,
       agent_calls_per_second: 0.000, phone_calls_per_second: 0.000, snapshot_every: 35, reads: entry}
seed: 60000708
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
  - {at: 8496.874ms, for: 1265.805ms, fault: hang, target: sub3}
  - {at: 10305.917ms, for: 5133.231ms, fault: slow, sides: leader / rest, latency: 59.297ms, jitter: 29.648ms, loss: 0.291%}
  - {at: 10810.369ms, for: 4764.026ms, fault: service_stop, target: sub3, service: callmanager}
  - {at: 15061.095ms, for: 1192.253ms, fault: hang, target: sub4}

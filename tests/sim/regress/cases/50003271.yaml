# False alarm of STATE-SIM: a PG side wakes without a controller, and holds its inputs.
name: case-50003271
number: 0
title: Regression case 50003271
backends: [netns, sim]
site: {profile: lab, nodes: 4, pg_pairs: 1, controllers: 1, fleets: 1, groups: 1, phones: 36, agents: 13, gateways: 1,
       agent_calls_per_second: 0.166, phone_calls_per_second: 0.116, reads: entry}
seed: 50003271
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
  - {at: 3242.078ms, for: 6274.619ms, fault: one_way, sides: follower / rest}
  - {at: 8363.851ms, for: 2918.660ms, fault: hang, target: pgb}
  - {at: 9869.431ms, for: 7468.406ms, fault: crash, target: icma}

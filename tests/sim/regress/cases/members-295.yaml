# False alarm of the audit: a request for a vote leaves after its sender was dismissed.
name: case-members-295
number: 0
title: Regression case members-295
backends: [netns, sim]
site: {profile: lab, nodes: 7, pg_pairs: 1, controllers: 1, fleets: 2, groups: 3, phones: 14, agents: 7, gateways: 4,
       agent_calls_per_second: 0.239, phone_calls_per_second: 0.320, reads: entry}
seed: 295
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
  - {at: 687.955ms, for: 1452.245ms, fault: one_way, sides: leader / rest}
  - {at: 1120.279ms, for: 742.382ms, fault: one_way, sides: "rest / controller:A"}
  - {at: 1781.371ms, for: 5634.863ms, fault: replace, target: sub3}
  - {at: 2452.342ms, for: 865.361ms, fault: replace, target: "pg:ctimanager"}
  - {at: 3458.232ms, for: 7180.337ms, fault: remove, target: sub2}
  - {at: 4312.808ms, for: 3928.305ms, fault: one_way, sides: sub4 / rest}
  - {at: 6068.543ms, for: 3968.483ms, fault: remove, target: follower}
  - {at: 6835.072ms, for: 2553.420ms, fault: remove, target: leader}
  - {at: 8567.227ms, for: 6095.647ms, fault: one_way, sides: sub2 / rest}
  - {at: 12234.988ms, for: 3445.791ms, fault: replace, target: "pg:ctimanager"}
  - {at: 13054.522ms, for: 4850.957ms, fault: remove, target: leader}
  - {at: 13178.840ms, for: 4730.627ms, fault: replace, target: sub5}
  - {at: 14067.320ms, for: 5896.806ms, fault: replace, target: leader}
  - {at: 16304.964ms, for: 5633.853ms, fault: remove, target: sub2}
  - {at: 17753.843ms, for: 1164.107ms, fault: one_way, sides: sub2 / rest}
  - {at: 18170.258ms, for: 5309.155ms, fault: one_way, sides: "sub2,sub1,sub6,pga / rest"}
  - {at: 18645.459ms, for: 7109.407ms, fault: replace, target: follower}
  - {at: 23103.018ms, for: 6896.982ms, fault: remove, target: sub3}
  - {at: 24288.991ms, for: 3481.953ms, fault: remove, target: "phones:callmanager"}
  - {at: 24374.257ms, for: 5625.743ms, fault: one_way, sides: sub6 / rest}
  - {at: 26886.391ms, for: 410.504ms, fault: replace, target: follower}
  - {at: 29322.600ms, for: 677.400ms, fault: replace, target: sub5}

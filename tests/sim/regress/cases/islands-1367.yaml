# False alarm of LIVE-1: a replaced PG side regains its old epoch, and then loses its CTI Manager.
name: case-islands-1367
number: 0
title: Regression case islands-1367
backends: [netns, sim]
site: {profile: lab, nodes: 7, pg_pairs: 1, controllers: 2, fleets: 1, groups: 3, phones: 35, agents: 15, gateways: 1,
       agent_calls_per_second: 0.606, phone_calls_per_second: 0.958, islands: true, reads: entry}
seed: 1367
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
  - {at: 2956.375ms, for: 5363.115ms, fault: clock, target: fleet, skew: "-3569674.121ms"}
  - {at: 4867.909ms, for: 6228.094ms, fault: one_way, sides: sub4 / rest}
  - {at: 5389.548ms, for: 3028.106ms, fault: disk_full, target: leader}
  - {at: 6855.972ms, for: 593.151ms, fault: clock, target: sub5, skew: "-2774382.248ms"}
  - {at: 7935.944ms, for: 3547.451ms, fault: disk_full, target: "pg:ctimanager"}
  - {at: 9183.752ms, for: 7931.244ms, fault: one_way, sides: "phones:callmanager / rest"}
  - {at: 14140.149ms, for: 2166.377ms, fault: one_way, sides: "rest / pg:standby"}
  - {at: 14253.326ms, for: 845.907ms, fault: one_way, sides: publisher / rest}
  - {at: 15270.448ms, for: 6739.894ms, fault: private, sides: "controller:A / controller:B"}
  - {at: 15384.845ms, for: 6050.655ms, fault: disk_full, target: pub}
  - {at: 15484.628ms, for: 5285.621ms, fault: one_way, sides: "icmb,sub1,pga / rest"}
  - {at: 15916.943ms, for: 5664.023ms, fault: clock, target: fleet, skew: 253379.521ms}
  - {at: 16708.387ms, for: 4951.697ms, fault: private, sides: pga / pgb}
  - {at: 18531.087ms, for: 3052.756ms, fault: disk_stall, target: sub2}
  - {at: 18988.317ms, for: 1973.708ms, fault: disk_full, target: follower}
  - {at: 22195.452ms, for: 7451.380ms, fault: clock, target: leader, skew: "-2112152.451ms"}
  - {at: 24974.890ms, for: 3977.210ms, fault: private, sides: pgb / pga}
  - {at: 28720.977ms, for: 1279.023ms, fault: private, sides: "pg:active / pg:standby"}
  - {at: 29009.848ms, for: 990.152ms, fault: private, sides: icma / icmb}

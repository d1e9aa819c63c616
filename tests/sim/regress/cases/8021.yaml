# Judge bug: a phone that missed its acknowledgement is rung, and its agent is logged out (TCD-1).
name: case-8021
title: Regression case 8021
backends: [netns, sim]
site: {profile: srnd, nodes: 4, pg_pairs: 2, controllers: 1, fleets: 2, groups: 3, phones: 55, agents: 25, gateways: 3,
       agent_calls_per_second: 1.929, phone_calls_per_second: 0.674, islands: true, reads: entry}
seed: 8021
lookups: 1
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 120.00s, text: the cluster has started}
when:
  - {step: faults, within: 400.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 540.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 54122.320ms, for: 37762.895ms, fault: one_way, sides: pub / rest}
  - {at: 125575.541ms, for: 40844.821ms, fault: disk_stall, target: follower}
  - {at: 161651.616ms, for: 61456.690ms, fault: clock, target: fleet, skew: "-1497968.243ms"}
  - {at: 175110.254ms, for: 75772.434ms, fault: private, sides: pgd / pgc}
  - {at: 198282.926ms, for: 13897.753ms, fault: power, target: "pg:active"}
  - {at: 216305.744ms, for: 84815.253ms, fault: power, target: "pg:ctimanager"}
  - {at: 295500.112ms, for: 46766.682ms, fault: one_way, sides: sub1 / rest}
  - {at: 338377.217ms, for: 43984.325ms, fault: disk_stall, target: sub1}
  - {at: 372205.037ms, for: 10061.209ms, fault: private, sides: pgc / pgd}

# The owner of a call applied an old death of the route point's node, and gave up the leg without telling that node.
name: case-951
number: 0
title: Regression case 951
backends: [netns, sim]
site: {profile: lab, nodes: 7, pg_pairs: 2, controllers: 1, fleets: 1, groups: 3, phones: 147, agents: 68, gateways: 3,
       agent_calls_per_second: 4.964, phone_calls_per_second: 0.852, sip_phones: 59, reads: entry}
seed: 951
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
  - {at: 2945.732ms, for: 7967.534ms, fault: slow, sides: follower / rest, latency: 45.788ms, jitter: 22.894ms, loss: 0.270%}
  - {at: 5541.927ms, for: 5897.615ms, fault: hang, target: sub5}
  - {at: 5582.102ms, for: 708.394ms, fault: disk_slow, target: pub, latency: 22.231ms}
  - {at: 8902.600ms, for: 6391.421ms, fault: clock, target: icma, skew: "-2007726.754ms"}
  - {at: 11740.598ms, for: 3318.802ms, fault: slow, target: pgd, latency: 16.145ms, jitter: 8.072ms, loss: 1.547%}
  - {at: 15224.329ms, for: 4703.510ms, fault: disk_slow, target: publisher, latency: 38.488ms}
  - {at: 19066.580ms, for: 1906.133ms, fault: crash, target: "pg:active"}
  - {at: 27262.832ms, for: 2737.168ms, fault: hang, target: "controller:A"}
  - {at: 27330.542ms, for: 2669.458ms, fault: disk_stall, target: pub}
  - {at: 27853.604ms, for: 696.410ms, fault: crash, target: sub3}
  - {at: 28303.244ms, for: 1696.756ms, fault: unplug, target: leader}

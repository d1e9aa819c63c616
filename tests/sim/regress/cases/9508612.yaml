# A node woke, rang a phone and reset it in one frame. TCD-1 did not count that node to the way of the leg.
name: case-9508612
number: 0
title: Regression case 9508612
backends: [netns, sim]
site: {profile: lab, nodes: 7, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 26, agents: 12, gateways: 4,
       agent_calls_per_second: 0.951, phone_calls_per_second: 0.600, snapshot_every: 14, reads: entry}
seed: 9508612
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
  - {at: 694.487ms, for: 7675.918ms, fault: disk_error, target: leader}
  - {at: 1087.499ms, for: 6252.257ms, fault: unplug, target: publisher}
  - {at: 3925.276ms, for: 2675.942ms, fault: hang, target: sub5}
  - {at: 7131.893ms, for: 5899.945ms, fault: disk_error, target: sub5}
  - {at: 10607.958ms, for: 6330.631ms, fault: disk_error, target: "pg:active"}
  - {at: 14400.469ms, for: 4593.556ms, fault: unplug, target: leader}
  - {at: 15672.664ms, for: 6936.507ms, fault: unplug, target: leader}
  - {at: 17695.271ms, for: 1028.829ms, fault: unplug, target: pgb}
  - {at: 18628.684ms, for: 5894.629ms, fault: disk_error, target: follower}
  - {at: 19475.277ms, for: 4784.031ms, fault: hang, target: pgc}
  - {at: 19592.635ms, for: 6195.028ms, fault: hang, target: sub2}
  - {at: 21328.584ms, for: 861.725ms, fault: disk_error, target: pga}
  - {at: 23465.135ms, for: 2761.274ms, fault: hang, target: pga}
  - {at: 24126.480ms, for: 3419.738ms, fault: unplug, target: pgb}
  - {at: 26490.992ms, for: 3509.008ms, fault: disk_error, target: "pg:ctimanager"}
  - {at: 26850.411ms, for: 2895.485ms, fault: hang, target: follower}
  - {at: 27260.442ms, for: 2739.558ms, fault: hang, target: pga}
  - {at: 28000.393ms, for: 1999.607ms, fault: disk_error, target: leader}
  - {at: 29011.024ms, for: 988.976ms, fault: hang, target: pgb}

# A preserved call ended before its user tried a button, which then acted on the consultation. The audit expected a refusal.
name: case-1256
number: 0
title: Regression case 1256
backends: [netns, sim]
site: {profile: lab, nodes: 7, pg_pairs: 1, controllers: 1, fleets: 1, groups: 3, phones: 193, agents: 72, gateways: 4,
       agent_calls_per_second: 4.864, phone_calls_per_second: 1.996, cti_clients: 3, snapshot_every: 34, reads: entry}
seed: 1256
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
  - {at: 1119.518ms, for: 4289.041ms, fault: one_way, sides: "controller:A / rest"}
  - {at: 1344.175ms, for: 5182.005ms, fault: crash, target: icma}
  - {at: 1365.029ms, for: 1472.767ms, fault: one_way, sides: leader / rest}
  - {at: 2579.916ms, for: 1206.466ms, fault: crash, target: sub5}
  - {at: 2794.043ms, for: 2605.923ms, fault: disk_stall, target: sub3}
  - {at: 3303.169ms, for: 7189.477ms, fault: one_way, sides: pub / rest}
  - {at: 9130.473ms, for: 3964.668ms, fault: disk_error, target: "pg:active"}
  - {at: 9254.534ms, for: 469.939ms, fault: one_way, sides: "sub3,pub,sub5 / rest"}
  - {at: 14131.641ms, for: 5880.647ms, fault: disk_stall, target: "phones:callmanager"}
  - {at: 16195.759ms, for: 2275.141ms, fault: one_way, sides: "rest / controller:A"}
  - {at: 20520.252ms, for: 6439.703ms, fault: disk_error, target: icma}
  - {at: 20710.694ms, for: 6216.972ms, fault: disk_error, target: sub4}
  - {at: 22100.223ms, for: 6183.461ms, fault: crash, target: leader}
  - {at: 22115.142ms, for: 4963.342ms, fault: disk_stall, target: pga}
  - {at: 24234.180ms, for: 1940.681ms, fault: disk_stall, target: pub}
  - {at: 26845.031ms, for: 3154.969ms, fault: crash, target: leader}

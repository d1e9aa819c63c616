# A node whose replica lagged gave up a leg, and did not tell the living owner of the call.
name: case-7001645
title: Regression case 7001645
backends: [sim]
site: {profile: lab, nodes: 7, pg_pairs: 1, controllers: 1, fleets: 1, groups: 2, phones: 260, agents: 41, gateways: 4,
       agent_calls_per_second: 0.697, phone_calls_per_second: 2.090, reads: entry}
seed: 7001645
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
  - {at: 2760.957ms, for: 6541.531ms, fault: service_stop, target: "pg:ctimanager", service: ctimanager}
  - {at: 3696.349ms, for: 7349.159ms, fault: unplug, target: leader}
  - {at: 7243.363ms, for: 1242.113ms, fault: disk_stall, target: icma}
  - {at: 9406.229ms, for: 7763.506ms, fault: disk_error, target: "pg:ctimanager"}
  - {at: 9692.192ms, for: 7127.298ms, fault: unplug, target: leader}
  - {at: 12900.034ms, for: 7455.241ms, fault: crash, target: sub1}
  - {at: 15248.740ms, for: 3401.446ms, fault: disk_stall, target: "phones:callmanager"}
  - {at: 17044.491ms, for: 1534.884ms, fault: service_stop, target: sub3, service: callmanager}
  - {at: 23878.170ms, for: 6121.830ms, fault: disk_stall, target: "pg:ctimanager"}
  - {at: 24322.516ms, for: 980.713ms, fault: disk_error, target: sub5}
  - {at: 25116.796ms, for: 1247.480ms, fault: unplug, target: sub3}
  - {at: 25122.523ms, for: 4877.477ms, fault: crash, target: pub}
  - {at: 27351.055ms, for: 2648.945ms, fault: service_stop, target: sub1, service: callmanager}
  - {at: 28058.749ms, for: 583.064ms, fault: crash, target: pgb}

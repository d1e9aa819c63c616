# A node with a stalled disk missed a fall-back, and a desktop answered there for the phone. CALL-1 saw a gap.
name: case-cti-stale-owner
number: 0
title: Regression case cti-stale-owner
backends: [netns, sim]
site: {profile: lab, nodes: 6, pg_pairs: 2, controllers: 2, fleets: 2, groups: 2, phones: 278, agents: 73, gateways: 3,
       agent_calls_per_second: 0.727, phone_calls_per_second: 1.603, cti_clients: 1, snapshot_every: 77, reads: entry}
seed: 35976654560064
lookups: 4
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10.00s, text: the cluster has started}
when:
  - {step: faults, within: 50.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 3976.370ms, for: 7964.066ms, fault: stop, target: pub}
  - {at: 10069.791ms, for: 2850.230ms, fault: one_way, sides: "phones:callmanager / rest"}
  - {at: 17796.398ms, for: 7732.346ms, fault: one_way, sides: follower / leader}
  - {at: 18548.468ms, for: 1075.357ms, fault: stop, target: pub}
  - {at: 19133.098ms, for: 6550.508ms, fault: one_way, sides: rest / follower}
  - {at: 22401.514ms, for: 3944.086ms, fault: one_way, sides: sub3 / rest}
  - {at: 25318.274ms, for: 24681.726ms, fault: disk_stall, target: "pg:ctimanager"}

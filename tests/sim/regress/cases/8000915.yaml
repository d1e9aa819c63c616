# A side was granted, and lost its provider before it began. It dropped the last records of its dead peer.
name: case-8000915
number: 0
title: Regression case 8000915
backends: [local, netns, sim]
site: {profile: lab, nodes: 4, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 59, agents: 11, gateways: 3,
       agent_calls_per_second: 0.791, phone_calls_per_second: 1.153, sip_phones: 24, snapshot_every: 51, reads: entry}
seed: 8000915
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
  - {at: 3583.541ms, for: 2779.007ms, fault: crash, target: "pg:active"}
  - {at: 3620.203ms, for: 2420.993ms, fault: crash, target: "pg:standby"}
  - {at: 4508.270ms, for: 1322.875ms, fault: crash, target: pgc}
  - {at: 5450.240ms, for: 2140.801ms, fault: crash, target: leader}
  - {at: 9523.876ms, for: 7033.761ms, fault: crash, target: "controller:A"}
  - {at: 9550.911ms, for: 7348.236ms, fault: crash, target: pga}
  - {at: 11790.972ms, for: 5188.948ms, fault: crash, target: pgd}
  - {at: 12258.089ms, for: 562.543ms, fault: crash, target: sub3}
  - {at: 13412.023ms, for: 1105.845ms, fault: crash, target: leader}
  - {at: 19087.962ms, for: 1937.888ms, fault: crash, target: "phones:callmanager"}
  - {at: 19796.490ms, for: 1307.224ms, fault: crash, target: leader}
  - {at: 22916.356ms, for: 7083.644ms, fault: crash, target: sub1}
  - {at: 24181.915ms, for: 2827.934ms, fault: crash, target: pgc}
  - {at: 24718.347ms, for: 4907.146ms, fault: crash, target: "phones:callmanager"}
  - {at: 29180.914ms, for: 819.086ms, fault: crash, target: "pg:ctimanager"}

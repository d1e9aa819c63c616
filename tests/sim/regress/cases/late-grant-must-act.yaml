# False alarm of the audit: a side got its grant so late that it was outweighed, and gave up at once.
name: late-grant-must-act
number: 0
title: Regression case late-grant-must-act
backends: [netns, sim]
site: {profile: lab, nodes: 3, pg_pairs: 2, controllers: 1, fleets: 1, groups: 1, phones: 18, agents: 9, gateways: 2,
       agent_calls_per_second: 0.000, phone_calls_per_second: 0.000, cti_clients: 3, snapshot_every: 49, reads: entry}
seed: 1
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
  - {at: 3957.783ms, for: 2489.676ms, fault: disk_full, target: sub1}
  - {at: 6322.510ms, for: 1044.289ms, fault: disk_full, target: sub2}
  - {at: 6774.927ms, for: 2799.049ms, fault: partition, sides: "pga,pub,sub1,sub2,pgc,fleet / rest"}
  - {at: 8518.812ms, for: 7651.357ms, fault: disk_error, target: "controller:A"}
  - {at: 10822.802ms, for: 5936.062ms, fault: partition, sides: follower / leader, reject: true}

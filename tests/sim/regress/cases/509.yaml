# Judge bug: a hung PG side is confirmed, and then finds its provider gone; it never saw the calls of that time (TCD-1).
name: case-509
title: Regression case 509
backends: [sim]
site: {profile: lab, nodes: 6, pg_pairs: 1, controllers: 1, fleets: 1, groups: 3, phones: 32, agents: 4, gateways: 3,
       agent_calls_per_second: 0.368, phone_calls_per_second: 0.858, cti_clients: 3, snapshot_every: 86, reads: entry}
seed: 509
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 4788.074ms, for: 3470.170ms, fault: one_way, sides: "sub1,sub3,sub5,fleet / rest"}
  - {at: 7362.438ms, for: 2107.534ms, fault: one_way, sides: "rest / phones:callmanager"}
  - {at: 17315.138ms, for: 7620.223ms, fault: hang, target: "pg:active"}
  - {at: 17531.602ms, for: 3782.728ms, fault: service_stop, target: sub1, service: callmanager}

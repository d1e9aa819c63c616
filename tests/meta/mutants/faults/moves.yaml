# With more callers than agents, each loss and each fall-back of a phone meets calls that wait, ring or are being transferred.
name: moves
title: Phones change their node under heavy traffic
backends: [sim]
site: {profile: lab, nodes: 4, pg_pairs: 1, controllers: 1, fleets: 2, groups: 3, phones: 72, sip_phones: 8, agents: 36, gateways: 3,
       agent_calls_per_second: 6, phone_calls_per_second: 4, snapshot_every: 40, reads: entry}
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 60s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 2s, for: 500ms, fault: service_crash, target: sub2, service: callmanager}
  - {at: 11s, for: 5s, fault: partition, sides: "fleet2 / sub2"}
  - {at: 22s, for: 800ms, fault: hang, target: sub3}
  - {at: 27s, for: 3s, fault: partition, sides: "sub1 / sub3"}
  - {at: 34s, for: 5s, fault: one_way, sides: "sub1 / fleet"}
  - {at: 45s, for: 2s, fault: power, target: sub1}
  - {at: 55s, for: 3s, fault: crash, target: fleet2}

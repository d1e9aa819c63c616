# Judge bugs: a half-established conference (CALL-1); a PG side that stepped down without a controller (PG-2); two
# outages of one node (HOME-1).
name: case-9002169
title: Regression case 9002169
backends: [sim]
site: {profile: lab, nodes: 6, pg_pairs: 2, controllers: 1, fleets: 2, groups: 1, phones: 12, agents: 6, gateways: 3,
       agent_calls_per_second: 0.219, phone_calls_per_second: 0.210, traffic_seed: 17719565632475140014, snapshot_every: 28, reads: entry}
seed: 9002169
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 397.684ms, for: 2789.553ms, fault: unplug, target: pub}
  - {at: 635.339ms, for: 7891.047ms, fault: unplug, target: sub1}
  - {at: 12589.553ms, for: 983.557ms, fault: hang, target: icma}
  - {at: 13908.454ms, for: 956.929ms, fault: unplug, target: pgc}
  - {at: 14582.213ms, for: 3532.116ms, fault: partition, sides: "sub1,sub5,pgd,fleet,fleet2 / rest"}
  - {at: 17056.056ms, for: 7027.772ms, fault: service_crash, target: sub4, service: ctimanager}
  - {at: 19776.601ms, for: 7222.838ms, fault: unplug, target: pgb}
  - {at: 23996.499ms, for: 772.608ms, fault: service_crash, target: sub5, service: ctimanager}
  - {at: 28777.136ms, for: 1222.864ms, fault: hang, target: pgb}

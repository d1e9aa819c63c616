# Judge bug: a queued call was truncated by the death of its route point's node, by the PG switch, and by the new active
# side (TCD-1).
name: case-344414
title: Regression case 344414
backends: [sim]
site: {profile: lab, nodes: 5, pg_pairs: 2, controllers: 2, fleets: 1, groups: 3, phones: 46, agents: 13, gateways: 1,
       agent_calls_per_second: 1.079, phone_calls_per_second: 1.253, traffic_seed: 7158319835925365822, snapshot_every: 35, reads: entry}
seed: 344414
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1410.710ms, for: 3703.539ms, fault: crash, target: sub3}
  - {at: 5822.159ms, for: 6217.168ms, fault: crash, target: sub4}
  - {at: 13030.699ms, for: 5388.868ms, fault: crash, target: sub1}
  - {at: 17272.978ms, for: 2847.579ms, fault: stop, target: pgd}
  - {at: 23064.908ms, for: 2915.978ms, fault: one_way, sides: pgc / rest}
  - {at: 23649.681ms, for: 2741.574ms, fault: stop, target: sub1}
  - {at: 23924.502ms, for: 6075.498ms, fault: one_way, sides: sub4 / rest}
  - {at: 25481.237ms, for: 4518.763ms, fault: crash, target: pga}
  - {at: 28207.162ms, for: 1792.838ms, fault: crash, target: pgd}

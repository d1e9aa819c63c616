# Judge bug: a PG side without a controller stayed active beside its successor, which was granted the pair twice
# (TCD-1).
name: case-181203
title: Regression case 181203
backends: [sim]
site: {profile: srnd, nodes: 7, pg_pairs: 2, controllers: 1, fleets: 2, groups: 3, phones: 202, agents: 101, gateways: 2,
       agent_calls_per_second: 6.300, phone_calls_per_second: 0.528, traffic_seed: 13196940985748882031, snapshot_every: 96, reads: entry}
seed: 181203
lookups: 1
exact: true
lose_quorum: true
given: [{step: look_on, within: 120s, text: the cluster has started}]
when: [{step: faults, within: 400s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 540s, text: the bounds for a recovery have passed}]
faults:
  - {at: 39976.437ms, for: 30508.527ms, fault: power, target: pgc}
  - {at: 50983.744ms, for: 32456.387ms, fault: unplug, target: sub2}
  - {at: 59779.131ms, for: 57270.285ms, fault: power, target: pgb}
  - {at: 60947.580ms, for: 10431.272ms, fault: unplug, target: pga}
  - {at: 76155.415ms, for: 68401.895ms, fault: unplug, target: sub6}
  - {at: 101545.344ms, for: 73009.452ms, fault: unplug, target: sub4}
  - {at: 104878.720ms, for: 86855.287ms, fault: unplug, target: pgd}
  - {at: 121485.267ms, for: 5377.214ms, fault: power, target: pgc}
  - {at: 149657.954ms, for: 86471.928ms, fault: power, target: sub1}
  - {at: 151146.016ms, for: 49400.943ms, fault: power, target: pub}
  - {at: 153709.113ms, for: 4146.002ms, fault: power, target: icma}
  - {at: 175083.296ms, for: 25418.792ms, fault: unplug, target: pgc}
  - {at: 189550.802ms, for: 57558.882ms, fault: unplug, target: icma}
  - {at: 306388.075ms, for: 87162.193ms, fault: power, target: pga}
  - {at: 363655.115ms, for: 36344.885ms, fault: power, target: pub}
  - {at: 384194.092ms, for: 12695.359ms, fault: power, target: sub4}

# Judge bugs: a gateway waits for another that drains; logouts come long after their cause; a response belongs to an
# earlier request.
name: case-52
title: Regression case 52
backends: [sim]
site: {profile: srnd, nodes: 5, pg_pairs: 1, controllers: 1, fleets: 1, groups: 1, phones: 18, agents: 7, gateways: 1,
       agent_calls_per_second: 0.420, phone_calls_per_second: 0.479, traffic_seed: 15660022952610600103, snapshot_every: 58, reads: entry}
seed: 52
lookups: 1
exact: true
lose_quorum: true
given: [{step: look_on, within: 120s, text: the cluster has started}]
when: [{step: faults, within: 400s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 540s, text: the bounds for a recovery have passed}]
faults:
  - {at: 75305.487ms, for: 51598.573ms, fault: unplug, target: pgb}
  - {at: 81125.549ms, for: 80910.907ms, fault: unplug, target: sub2}
  - {at: 131155.802ms, for: 20448.210ms, fault: unplug, target: sub3}
  - {at: 145706.142ms, for: 76977.546ms, fault: service_crash, target: sub4, service: ctimanager}
  - {at: 161816.527ms, for: 15674.476ms, fault: private, sides: pgb / pga}
  - {at: 165324.555ms, for: 39035.879ms, fault: crash, target: sub1}
  - {at: 201935.602ms, for: 34501.314ms, fault: crash, target: sub2}
  - {at: 214137.352ms, for: 28908.554ms, fault: private, sides: pgb / pga}
  - {at: 217324.523ms, for: 33597.665ms, fault: crash, target: pga}
  - {at: 229887.970ms, for: 72266.301ms, fault: service_crash, target: sub1, service: callmanager}
  - {at: 235053.177ms, for: 73021.281ms, fault: crash, target: icma}
  - {at: 261715.473ms, for: 21153.726ms, fault: service_crash, target: sub2, service: callmanager}
  - {at: 297632.071ms, for: 86005.349ms, fault: crash, target: pub}
  - {at: 374109.931ms, for: 25890.069ms, fault: service_crash, target: sub1, service: callmanager}

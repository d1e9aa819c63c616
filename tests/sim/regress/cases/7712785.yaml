# Judge bug: after a disk stall of a minute, a CTI Manager reported phones that had moved meanwhile (AGT-1).
name: case-7712785
title: Regression case 7712785
backends: [sim]
site: {profile: srnd, nodes: 7, pg_pairs: 2, controllers: 1, fleets: 1, groups: 3, phones: 30, agents: 15, gateways: 3,
       agent_calls_per_second: 0.358, phone_calls_per_second: 0.487, traffic_seed: 2902556098432184318, reads: entry}
seed: 7712785
lookups: 1
exact: true
lose_quorum: true
given: [{step: look_on, within: 120s, text: the cluster has started}]
when: [{step: faults, within: 400s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 540s, text: the bounds for a recovery have passed}]
faults:
  - {at: 9266.355ms, for: 35130.162ms, fault: disk_full, target: sub2}
  - {at: 23059.520ms, for: 25130.417ms, fault: slow, target: pgb, latency: 45.690ms, jitter: 22.845ms, loss: 1.569%}
  - {at: 71814.248ms, for: 27453.409ms, fault: disk_stall, target: sub6}
  - {at: 76657.532ms, for: 29373.726ms, fault: crash, target: pub}
  - {at: 115001.549ms, for: 57181.554ms, fault: disk_full, target: sub6}
  - {at: 119683.110ms, for: 19691.132ms, fault: service_crash, target: sub5, service: ctimanager}
  - {at: 135035.834ms, for: 60267.700ms, fault: disk_stall, target: sub3}
  - {at: 141957.648ms, for: 24706.524ms, fault: unplug, target: sub5}
  - {at: 147235.435ms, for: 45116.654ms, fault: crash, target: pub}
  - {at: 147314.616ms, for: 20480.636ms, fault: disk_full, target: pgd}
  - {at: 163616.049ms, for: 59580.583ms, fault: service_crash, target: sub2, service: callmanager}
  - {at: 168224.738ms, for: 85136.192ms, fault: disk_stall, target: icma}
  - {at: 201212.441ms, for: 14096.040ms, fault: disk_full, target: sub4}
  - {at: 233977.018ms, for: 74836.902ms, fault: disk_stall, target: sub5}
  - {at: 249788.199ms, for: 2273.133ms, fault: service_crash, target: sub1, service: callmanager}
  - {at: 258964.741ms, for: 22581.158ms, fault: crash, target: sub3}
  - {at: 278820.778ms, for: 82232.116ms, fault: slow, target: sub6, latency: 69.106ms, jitter: 34.553ms, loss: 0.911%}
  - {at: 299021.701ms, for: 8425.041ms, fault: unplug, target: pgc}
  - {at: 318444.244ms, for: 78547.725ms, fault: disk_full, target: pgb}
  - {at: 397289.817ms, for: 2710.183ms, fault: service_crash, target: sub2, service: callmanager}

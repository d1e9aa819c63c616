# Judge bugs: a gateway waits for another that drains; logouts come long after their cause; a response belongs to an
# earlier request.
name: case-271
title: Regression case 271
backends: [sim]
site: {profile: lab, nodes: 7, pg_pairs: 1, controllers: 1, fleets: 2, groups: 1, phones: 43, agents: 2, gateways: 4,
       agent_calls_per_second: 0.166, phone_calls_per_second: 1.206, traffic_seed: 6500861625228107465, reads: entry}
seed: 271
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 3025.929ms, for: 3875.731ms, fault: disk_full, target: sub5}
  - {at: 3256.524ms, for: 5948.820ms, fault: disk_error, target: sub6}
  - {at: 8147.466ms, for: 3667.701ms, fault: disk_full, target: sub3}
  - {at: 12589.527ms, for: 448.678ms, fault: disk_error, target: sub4}
  - {at: 12891.381ms, for: 1151.172ms, fault: disk_error, target: pga}
  - {at: 15079.467ms, for: 4830.014ms, fault: disk_full, target: sub5}
  - {at: 15900.379ms, for: 6837.303ms, fault: disk_error, target: pub}
  - {at: 16106.066ms, for: 3549.907ms, fault: disk_error, target: sub1}
  - {at: 16457.144ms, for: 3748.783ms, fault: disk_full, target: sub2}
  - {at: 20096.444ms, for: 248.348ms, fault: disk_error, target: pga}
  - {at: 21010.933ms, for: 5170.185ms, fault: disk_error, target: sub5}
  - {at: 22113.876ms, for: 3772.509ms, fault: service_crash, target: sub6, service: callmanager}
  - {at: 24846.831ms, for: 2679.581ms, fault: disk_full, target: sub1}
  - {at: 26615.158ms, for: 3384.842ms, fault: disk_error, target: sub6}
  - {at: 27308.324ms, for: 1423.046ms, fault: service_crash, target: sub2, service: ctimanager}
  - {at: 28401.540ms, for: 500.593ms, fault: disk_full, target: sub1}
  - {at: 29471.828ms, for: 528.172ms, fault: disk_full, target: pub}

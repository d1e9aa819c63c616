# Judge bug: a hung node resumed during a partition, which blocked its pending call events (TCD-1).
name: case-180647
title: Regression case 180647
backends: [sim]
site: {profile: srnd, nodes: 5, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 43, agents: 17, gateways: 3,
       agent_calls_per_second: 0.938, phone_calls_per_second: 0.621, traffic_seed: 3135810049054679196, reads: entry}
seed: 180647
lookups: 1
exact: true
lose_quorum: true
given: [{step: look_on, within: 120s, text: the cluster has started}]
when: [{step: faults, within: 400s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 540s, text: the bounds for a recovery have passed}]
faults:
  - {at: 12094.401ms, for: 50583.465ms, fault: hang, target: sub4}
  - {at: 31280.772ms, for: 73708.817ms, fault: power, target: sub1}
  - {at: 38925.556ms, for: 69152.238ms, fault: one_way, sides: "sub2,sub1,sub3,sub4,fleet / rest"}
  - {at: 46737.524ms, for: 22320.006ms, fault: one_way, sides: pgd / rest}
  - {at: 134417.916ms, for: 17253.051ms, fault: hang, target: sub4}
  - {at: 150172.441ms, for: 4466.162ms, fault: hang, target: icma}
  - {at: 156638.213ms, for: 50639.151ms, fault: service_stop, target: sub3, service: callmanager}
  - {at: 180099.205ms, for: 86514.296ms, fault: service_stop, target: pub, service: ctimanager}
  - {at: 237764.086ms, for: 11091.280ms, fault: service_stop, target: sub1, service: callmanager}
  - {at: 237991.384ms, for: 41886.569ms, fault: one_way, sides: sub3 / rest}
  - {at: 267973.169ms, for: 40335.882ms, fault: one_way, sides: pub / rest}
  - {at: 284912.040ms, for: 35357.031ms, fault: power, target: pgd}
  - {at: 292394.935ms, for: 73593.652ms, fault: hang, target: pgc}
  - {at: 308015.780ms, for: 36768.638ms, fault: service_stop, target: sub4, service: ctimanager}
  - {at: 314140.090ms, for: 58236.048ms, fault: hang, target: sub2}
  - {at: 332508.755ms, for: 67491.245ms, fault: power, target: sub1}
  - {at: 344664.438ms, for: 55335.562ms, fault: service_stop, target: pub, service: ctimanager}
  - {at: 367815.538ms, for: 14330.840ms, fault: hang, target: sub3}
  - {at: 394297.484ms, for: 5702.516ms, fault: power, target: sub2}

# False alarm of TCD-1: a phone that is cut off misses the second offer of one call.
name: case-cti-739
number: 0
title: Regression case cti-739
backends: [netns, sim]
site: {profile: srnd, nodes: 4, pg_pairs: 2, controllers: 2, fleets: 2, groups: 1, phones: 49, agents: 13, gateways: 2,
       agent_calls_per_second: 0.652, phone_calls_per_second: 0.288, cti_clients: 2, snapshot_every: 17, reads: entry}
seed: 739
lookups: 1
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 120.00s, text: the cluster has started}
when:
  - {step: faults, within: 400.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 540.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 15643.269ms, for: 60495.853ms, fault: one_way, sides: "icma,sub2,pgc,pgd,fleet / rest"}
  - {at: 18889.997ms, for: 19287.461ms, fault: one_way, sides: pgc / rest}
  - {at: 138723.082ms, for: 60225.493ms, fault: power, target: "pg:active"}
  - {at: 146724.031ms, for: 21210.685ms, fault: unplug, target: pgc}
  - {at: 150451.521ms, for: 16927.034ms, fault: clock, target: "pg:active", skew: 2828643.623ms}
  - {at: 172532.432ms, for: 41462.796ms, fault: clock, target: fleet2, skew: "-2768123.031ms"}
  - {at: 188902.259ms, for: 88440.742ms, fault: service_stop, target: sub1, service: ctimanager}
  - {at: 271503.566ms, for: 24971.756ms, fault: service_stop, target: sub3, service: ctimanager}
  - {at: 305283.452ms, for: 36218.466ms, fault: power, target: "pg:active"}
  - {at: 335696.933ms, for: 30373.399ms, fault: unplug, target: "pg:ctimanager"}

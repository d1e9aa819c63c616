# An unplugged side completed its legs, and then, as standby, copied its peer's records of the same calls. TCD-1 called them doubled.
name: deposed-side-copies
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: lab, nodes: 7, pg_pairs: 1, controllers: 1, fleets: 1, groups: 2, phones: 210, agents: 101, gateways: 2,
       agent_calls_per_second: 3.002, phone_calls_per_second: 3.557, snapshot_every: 40, reads: entry}
seed: 2701060979
lookups: 4
writes: 5
fickle_percent: 10
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10.00s, text: the cluster has started}
when:
  - {step: faults, within: 50.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 7858.436ms, for: 718.440ms, fault: service_stop, target: sub1, service: ctimanager}
  - {at: 8269.836ms, for: 915.727ms, fault: remove, target: leader}
  - {at: 8705.926ms, for: 916.019ms, fault: hang, target: follower}
  - {at: 8893.902ms, for: 431.638ms, fault: unplug, target: sub6}
  - {at: 11823.763ms, for: 7425.527ms, fault: crash, target: publisher}
  - {at: 18431.449ms, for: 7192.656ms, fault: unplug, target: sub3}
  - {at: 19692.443ms, for: 5333.873ms, fault: crash, target: "pg:active"}
  - {at: 21664.733ms, for: 3715.208ms, fault: remove, target: follower}
  - {at: 26005.880ms, for: 2146.150ms, fault: service_stop, target: sub6, service: callmanager}
  - {at: 26011.899ms, for: 2935.187ms, fault: unplug, target: pgb}
  - {at: 29034.296ms, for: 965.704ms, fault: crash, target: sub2}
  - {at: 29495.906ms, for: 504.094ms, fault: service_stop, target: "phones:callmanager", service: callmanager}

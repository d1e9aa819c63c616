# docs/reference/running.md#recover: two of three nodes are gone, and come back one after the other.
name: recovery
number: 100
title: A recovery under calls
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 1, fleets: 1, groups: 2, phones: 40, gateways: 2, agents: 12,
       agent_calls_per_second: 2, phone_calls_per_second: 2}
target: sub1
triggers: [{name: crash, how: crash, text: it dies}]
given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: look_on, within: 8s, text: calls have begun}
when:
  - {step: break, target: pub}
  - {step: break, target: sub1}
  - {step: look_on, within: 3s, text: the operator notices}
  - {step: recover, target: sub2}
  - {step: look_on, within: 5s, text: the phones register again}
  - {step: heal, target: pub}
  - {step: heal, target: sub1}
  - {step: look_on, within: 2s, text: both catch up}
  - {step: promote, target: pub}
  - {step: look_on, within: 1s, text: pub votes}
  - {step: promote, target: sub1}
then:
  - {step: look_on, within: 20s, text: calls go on}
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: healthy, within: 60s, text: the cluster is healthy}
  - {step: quiet, within: 60s, text: all calls are over}

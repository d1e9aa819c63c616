# docs/reference/packages.md#upgrade: one server after the other is stopped and started, with both controller sides.
name: restart-in-turn
number: 102
title: Every server is restarted under calls
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 2, fleets: 1, groups: 2, phones: 40, gateways: 2, agents: 12,
       agent_calls_per_second: 2, phone_calls_per_second: 2}
target: publisher
triggers: [{name: stop, how: stop, text: each is stopped cleanly}]
given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: look_on, within: 8s, text: calls have begun}
when:
  - {step: restart, within: 30s, text: every server is restarted}
then:
  - {step: look_on, within: 20s, text: calls go on}
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: healthy, within: 60s, text: the cluster is healthy}
  - {step: quiet, within: 60s, text: all calls are over}

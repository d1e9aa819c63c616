# False alarm of TCD-1: `quiet` does not see that caller, whose record is not due.
name: sip-caller-waits
title: A SIP caller is in the queue at the end
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 2, fleets: 2, groups: 2, phones: 40, gateways: 2, agents: 2, agent_calls_per_second: 2.1, phone_calls_per_second: 0.7, sip_phones: 5}
fickle_percent: 100
number: 100
target: sub2
triggers:
  - {name: first, how: power, text: it fails}
given:
  - {step: healthy, within: 30s, text: healthy}
when:
  - {step: time_out, target: follower}
  - {step: lead, target: pub, within: 10s, text: lead}
  - {step: break, within: 5s, text: break}
  - {step: pg_back, within: 10s, text: pg_back}
  - {step: look_on, within: 1s, text: look_on}
  - {step: heal, within: 10s, text: heal}
  - {step: healthy, within: 30s, text: healthy}
  - {step: restart, within: 60s, text: restart}
then:
  - {step: look_on, within: 9s, text: look_on}
finally:
  - {step: heal, within: 10s, text: heal}
  - {step: phones_home, within: 30s, text: phones_home}
  - {step: routed, within: 10s, text: routed}
  - {step: traffic_off, within: 5s, text: traffic_off}
  - {step: home, within: 20s, text: home}
  - {step: quiet, within: 40s, text: quiet}
  - {step: settled, within: 10s, text: settled}
seed: 7900720

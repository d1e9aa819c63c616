# Scenario 8: the publisher and a subscriber die, two of three nodes. The last one has no quorum: it answers its phones and lets
# calls in progress end, and accepts nothing new. What the field's product does instead is told in docs/development/adr/0005.
name: quorum-lost
number: 8
title: The publisher and a subscriber die; without a quorum calls go on, and nothing new begins
backends: [local, netns, sim]
topology: balanced
needs: [two_are_many, two_subscribers, two_homes, refuses]
target: publisher

triggers:
  - {name: node, how: crash, text: both nodes die by SIGKILL}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: phones_home, within: 20s, text: all phones are at home}
  - {step: look_on, within: 1s, text: the last of them has arrived}
  - {step: traffic, within: 15s, count: 10, text: "calls are up, some on hold, one is being set up"}
when:
  - {step: break, within: 5s, text: the publisher fails}
  - {step: break, target: "backup:phones:callmanager", within: 5s, text: a subscriber fails at the same time}
then:
  - {step: no_quorum, within: 5s, text: nobody leads and nobody has a lease}
  - {step: refused, write: config, within: 5s, text: configuration is refused}
  - {step: refused, write: forward, within: 5s, text: user data is refused}
  - {step: look_on, within: 6s, text: calls in progress come to their end}
  - {step: heal, target: "backup:phones:callmanager", within: 10s, text: the subscriber is back}
  - {step: quorum, within: 5s, text: there is a leader again}
  - {step: accepted, write: forward, within: 5s, text: user data is accepted}
  - {step: refused, write: config, within: 5s, text: configuration is still refused}
finally:
  - {step: heal, within: 10s, text: the publisher is back}
  - {step: accepted, write: config, within: 10s, text: the publisher writes configuration}
  - {step: phones_home, within: 30s, text: all phones are at home again}
  - {step: routed, within: 10s, text: calls are routed}
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: home, within: 20s, text: "all gateways are drained and at home, too"}
  - {step: quiet, within: 40s, text: all calls are over and all records delivered}
  - {step: settled, within: 10s, text: all nodes hold the same state}

# The checks of this scenario; `rehome explain WORD` explains the rule after `judge:`.
promises:
  - {id: S8-NO-LEADER, judge: no_leader, must: true, text: "There is no leader, and every running node loses its lease"}
  - {id: S8-PHONES, judge: nobody_else_moves, must: true, text: Phones and gateways of the CallManager that lives stay with it}
  - {id: S8-CALLS, judge: calls_go_on, must: true, text: Calls in progress there go on}
  - {id: S8-MEDIA, judge: preserved_media, text: The media of the others never pauses}
  - {id: S8-REGISTER, judge: registrations_refused, must: true, text: Registrations are refused with NO_QUORUM}
  - {id: S8-NEW-CALLS, judge: new_calls_refused, must: true, text: New calls are refused with NO_QUORUM}
  - {id: S8-CONFIG, judge: config_refused, must: true, text: Configuration is refused}
  - {id: S8-USER-DATA, judge: user_data_refused, must: true, text: User data is refused with NO_QUORUM}
  - {id: S8-RETURN, judge: leader_returns, must: true, text: "With one of the two back there is a leader, and phones register"}
  - {id: S8-SAME-HASH, judge: same_state, text: "With both back, the registry has the same hash on all nodes"}
  - {id: S8-ACKNOWLEDGED, judge: REG-1, must: true, text: No acknowledged registration is lost}
  - {id: S8-UNCHANGED, judge: TCD-2, text: No record ever changes}
  - {id: S8-LEDGER, judge: TCD-1, must: true, text: The ledger is clean}

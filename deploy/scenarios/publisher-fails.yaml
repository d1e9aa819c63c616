# Scenario 7: the publisher dies, and then a CallManager with phones. Only configuration waits for the publisher.
name: publisher-fails
number: 7
title: The publisher dies; only configuration has to wait for it
backends: [local, netns, sim]
topology: split-cti
needs: [majority, two_subscribers]
target: publisher

triggers:
  - {name: crash, how: crash, text: the whole node dies by SIGKILL}
  - {name: stop, how: stop, text: it is stopped politely}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: phones_home, within: 20s, text: all phones are at home}
  - {step: look_on, within: 1s, text: the last of them has arrived}
  - {step: accepted, write: config, within: 5s, text: the publisher writes configuration}
  - {step: lead, target: publisher, within: 5s, text: the publisher leads the registry}
  - {step: traffic, within: 15s, count: 10, text: "calls are up, some on hold, one is being set up"}
when:
  - {step: break, within: 5s, text: the publisher fails}
then:
  - {step: quorum, within: 5s, text: "there is a leader, and all others have a lease"}
  - {step: refused, write: config, within: 5s, text: configuration is refused by every node}
  - {step: accepted, write: forward, within: 5s, text: user data is accepted by every node}
  - {step: routed, within: 10s, text: calls are routed}
  - {step: look_on, within: 6s, text: calls from before the failure come to their end}
  - {step: break, target: "phones:callmanager", how: crash, service: callmanager, within: 5s, text: a CallManager with phones fails meanwhile}
  - {step: rehomed, within: 10s, text: its idle phones and gateways are with the backup}
  - {step: routed, within: 10s, text: calls are routed}
  - {step: preserved_over, within: 15s, text: the preserved calls are over}
finally:
  - {step: heal, within: 10s, text: both are back}
  - {step: accepted, write: config, within: 10s, text: the publisher writes configuration again}
  - {step: phones_home, within: 30s, text: all phones are at home again}
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: home, within: 20s, text: "all gateways are drained and at home, too"}
  - {step: quiet, within: 40s, text: all calls are over and all records delivered}
  - {step: settled, within: 10s, text: all nodes hold the same state}

# The checks of this scenario; `rehome explain WORD` explains the rule after `judge:`.
promises:
  - {id: S7-LEADER, judge: new_leader, must: true, text: "If the publisher led the registry, another node does at once"}
  - {id: S7-PHONES, judge: nobody_else_moves, must: true, text: No phone and no gateway moves}
  - {id: S7-MEDIA, judge: calls_go_on, must: true, text: Calls in progress and their media go on}
  - {id: S7-FEATURES, judge: features_work, text: Hold and consultation still work on the phones}
  # conforms: 18
  - {id: S7-CONFIG, judge: config_refused, must: true, text: Configuration is refused until it is back}
  # conforms: 18
  - {id: S7-USER-DATA, judge: user_data_written, must: true, text: User data is written as before}
  - {id: S7-REGISTER, judge: registers_without_publisher, must: true,
     text: Phones whose CallManager dies meanwhile register with its backup}
  - {id: S7-PG, judge: pg_as_wired, must: true, text: The PG does not switch}
  - {id: S7-ROUTED, judge: pg_routes, must: true, text: New calls to dialled numbers are routed}
  - {id: S7-SAME-HASH, judge: same_state, text: "When it is back, the registry has the same hash on all nodes"}
  - {id: S7-ACKNOWLEDGED, judge: REG-1, must: true, text: No acknowledged registration is lost}
  - {id: S7-UNCHANGED, judge: TCD-2, text: No record ever changes}
  - {id: S7-LEDGER, judge: TCD-1, must: true, text: The ledger is clean}

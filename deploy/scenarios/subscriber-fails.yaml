# Scenario 1: the subscriber that serves the phones dies, with its CallManager and its CTI Manager.
name: subscriber-fails
number: 1
title: The subscriber that serves the phones dies
backends: [local, netns, sim]
topology: default
needs: [backup, goes_on]
target: phones:callmanager

triggers:
  - {name: node, how: crash, text: the whole node dies by SIGKILL}
  - {name: callmanager, how: crash, service: callmanager, text: only its CallManager dies; the CTI Manager loses it and closes}
  - {name: network, how: unplug, text: "it loses both networks, and lives"}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: traffic, within: 15s, count: 10, text: "calls are up, some on hold, one is being set up"}
when:
  - {step: break, within: 5s, text: it fails}
then:
  - {step: rehomed, within: 10s, text: idle phones and gateways are with their backups}
  - {step: pg_due, within: 10s, text: a PG side is in control}
  - {step: routed, within: 10s, text: calls are routed again}
  - {step: preserved_over, within: 15s, text: the preserved calls are over}
finally:
  - {step: heal, within: 10s, text: it is back}
  - {step: paired, within: 10s, text: both PG sides see each other and their CTI Managers}
  - {step: phones_home, within: 20s, text: all phones are at home again}
  - {step: look_on, within: 10s, text: "calls go on at home, with holds and transfers"}
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: home, within: 20s, text: "all gateways are drained and at home, too"}
  - {step: quiet, within: 40s, text: all calls are over and all records delivered}
  - {step: settled, within: 10s, text: all nodes hold the same state}

# The checks of this scenario; `rehome explain WORD` explains the rule after `judge:`.
promises:
  # conforms: 5, 23
  - {id: S1-PHONES, judge: idle_phones_rehome, must: true, text: Every phone without a call re-homes to the backup by itself}
  # conforms: 14
  - {id: S1-GATEWAYS, judge: gateways_rehome, must: true, text: Every gateway re-homes at once}
  - {id: S1-NONE-LOST, judge: no_device_lost, must: true, text: No device is lost}
  # conforms: 2
  - {id: S1-PUBLISHER, judge: none_at_publisher, must: true, text: No device registers with the publisher}
  # conforms: 6
  - {id: S1-IN-CALL, judge: busy_phones_wait, text: Phones in a call stay unregistered until it is over}
  # conforms: 7
  - {id: S1-MEDIA, judge: preserved_media, text: The media of calls in progress never pauses}
  # conforms: 8
  - {id: S1-FEATURES, judge: preserved_features, text: "Hold, transfer and conference are refused with a reason"}
  # conforms: 6
  - {id: S1-AFTER-HANGUP, judge: busy_phones_rehome, text: After hang-up the phone registers with the backup}
  # conforms: 9
  - {id: S1-SETUP, judge: setup_drops, text: "A call in setup or in mid-transfer drops, and is recorded as dropped"}
  # conforms: 41
  - {id: S1-TCD-AT-FAULT, judge: records_at_fault, text: "One record per call in progress, written at the failure"}
  # conforms: 42
  - {id: S1-WRAPUP, judge: late_wrapup, text: Wrap-up entered later reaches no record}
  # conforms: 42
  - {id: S1-UNCHANGED, judge: TCD-2, text: The record never changes}
  # conforms: 43
  - {id: S1-SECOND-ROW, judge: second_record, text: A call that outlives the PG switch has at most one further record}
  # conforms: 19
  - {id: S1-PG-A, judge: provider_lost, when: pg_lost_ctimanager, must: true,
     text: The PG side that was active loses its provider and never connects to another CTI Manager}
  # conforms: 23, 25
  - {id: S1-PG-B, judge: pg_switches, when: pg_lost_ctimanager, must: true,
     text: "The other side registers all dialled numbers and phones, then is active"}
  - {id: S1-ROUTED-AGAIN, judge: pg_routes, text: New calls to dialled numbers are routed again}
  # conforms: 47
  - {id: S1-AGENTS-OUT, judge: agents_logged_out,
     text: Agents of the dead subscriber are logged out with 50003 and get no calls}
  - {id: S1-AGENTS-BACK, judge: agents_return, text: They can work again once their phone is registered}
  # conforms: 12
  - {id: S1-HOME-IDLE, judge: idle_phones_go_home, text: "When it returns, idle phones go home"}
  # conforms: 12
  - {id: S1-HOME-BUSY, judge: busy_phones_go_home, text: Busy phones go home when their call ends}
  # conforms: 12
  - {id: S1-HOME-GATEWAYS, judge: gateways_go_home, text: Gateways drain and go home one at a time}
  # conforms: 28
  - {id: S1-PG-STAYS, judge: pg_stays, text: The PG does not fail back}
  # conforms: 17
  - {id: S1-SAME-HASH, judge: same_state, text: The registry has the same hash on all nodes}
  - {id: S1-ACKNOWLEDGED, judge: REG-1, must: true, text: No acknowledged registration is lost}
  # conforms: 44
  - {id: S1-LEDGER, judge: TCD-1, must: true, text: The ledger is clean}

# Scenario 3: only the CallManager that serves the phones dies. Whether the PG notices is a matter of wiring: with its CTI
# Managers on nodes of their own it does not switch; with one beside the dead CallManager it does.
name: callmanager-fails
number: 3
title: Only the CallManager that serves the phones dies
backends: [local, netns, sim]
topology: split-cti
needs: [backup]
target: phones:callmanager

triggers:
  - {name: callmanager, how: crash, service: callmanager, text: only the service dies}
  - {name: node, how: crash, text: the whole node dies by SIGKILL}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: phones_home, within: 20s, text: all phones are at home}
  - {step: traffic, within: 15s, count: 10, text: "calls are up, some on hold, one is being set up"}
when:
  - {step: break, within: 5s, text: the CallManager fails}
then:
  - {step: rehomed, within: 10s, text: idle phones and gateways are with the backup}
  - {step: pg_due, within: 10s, text: "the PG side is active that must be, with all monitors"}
  - {step: routed, within: 10s, text: calls are routed}
  - {step: preserved_over, within: 15s, text: the preserved calls are over}
finally:
  - {step: heal, within: 10s, text: the CallManager is back}
  - {step: phones_home, within: 20s, text: all phones are at home again}
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: home, within: 20s, text: "all gateways are drained and at home, too"}
  - {step: quiet, within: 40s, text: all calls are over and all records delivered}
  - {step: settled, within: 10s, text: all nodes hold the same state}

# The checks of this scenario; `rehome explain WORD` explains the rule after `judge:`.
promises:
  # conforms: 5
  - {id: S3-PHONES, judge: idle_phones_rehome, must: true, text: Every phone without a call re-homes to the backup by itself}
  - {id: S3-GATEWAYS, judge: gateways_rehome, must: true, text: Every gateway re-homes at once}
  - {id: S3-NONE-LOST, judge: no_device_lost, must: true, text: No device is lost}
  # conforms: 21
  - {id: S3-PG, judge: pg_as_wired, must: true, text: The PG switches only if its CTI Manager went with the CallManager}
  - {id: S3-ROUTED, judge: pg_routes, must: true, text: New calls to dialled numbers are routed}
  - {id: S3-IN-CALL, judge: busy_phones_wait, text: Phones in a call stay unregistered until it is over}
  - {id: S3-MEDIA, judge: preserved_media, text: The media of calls in progress never pauses}
  - {id: S3-FEATURES, judge: preserved_features, text: "Hold, transfer and conference are refused with a reason"}
  - {id: S3-AFTER-HANGUP, judge: busy_phones_rehome, text: After hang-up the phone registers with the backup}
  - {id: S3-SETUP, judge: setup_drops, text: "A call in setup or in mid-transfer drops, and is recorded as dropped"}
  # conforms: 41
  - {id: S3-TCD-AT-FAULT, judge: records_at_fault, text: "One record per call in progress, written at the failure"}
  - {id: S3-SECOND-ROW, judge: second_record, text: "No further record, unless the call outlives a PG switch"}
  - {id: S3-WRAPUP, judge: late_wrapup, text: Wrap-up entered later reaches no record of the failure}
  - {id: S3-UNCHANGED, judge: TCD-2, text: No record ever changes}
  # conforms: 47
  - {id: S3-AGENTS-OUT, judge: agents_logged_out,
     text: Agents of the dead subscriber are logged out with 50003 and get no calls}
  # conforms: 47
  - {id: S3-AGENTS-OTHERS, judge: other_agents_stay, text: Agents of other subscribers stay logged in}
  - {id: S3-AGENTS-BACK, judge: agents_return, text: They can work again once their phone is registered}
  - {id: S3-HOME-IDLE, judge: idle_phones_go_home, text: "When it returns, idle phones go home"}
  - {id: S3-HOME-BUSY, judge: busy_phones_go_home, text: Busy phones go home when their call ends}
  - {id: S3-HOME-GATEWAYS, judge: gateways_go_home, text: Gateways drain and go home one at a time}
  - {id: S3-PG-STAYS, judge: pg_stays, must: true, text: Nothing changes the PG then}
  - {id: S3-SAME-HASH, judge: same_state, text: The registry has the same hash on all nodes}
  - {id: S3-ACKNOWLEDGED, judge: REG-1, must: true, text: No acknowledged registration is lost}
  - {id: S3-LEDGER, judge: TCD-1, must: true, text: The ledger is clean}

# Scenario 6: a subscriber dies together with the backup of its phones; the third member of their group takes them. The CTI
# Managers of the PG are on other nodes.
name: backup-fails
number: 6
title: A subscriber and its backup die; the tertiary takes the phones
backends: [local, netns, sim]
topology: five-nodes
needs: [tertiary, apart]
target: phones:apart

triggers:
  - {name: node, how: crash, text: both nodes die by SIGKILL}
  - {name: callmanager, how: crash, service: callmanager, text: only their CallManagers die}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: phones_home, within: 20s, text: all phones are at home}
  - {step: look_on, within: 1s, text: the last of them has arrived}
  - {step: traffic, within: 15s, count: 10, text: "calls are up, some on hold, one is being set up"}
when:
  - {step: break, target: "backup:target", within: 5s, text: the backup fails}
  - {step: break, within: 5s, text: the subscriber fails at the same time}
then:
  - {step: rehomed, within: 10s, text: idle phones and gateways are with who lives}
  - {step: pg_due, within: 10s, text: the PG side stays active}
  - {step: routed, within: 10s, text: calls are routed}
  - {step: preserved_over, within: 15s, text: the preserved calls are over}
finally:
  - {step: heal, within: 10s, text: both are back}
  - {step: phones_home, within: 30s, text: all phones are at home again}
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: home, within: 20s, text: "all gateways are drained and at home, too"}
  - {step: quiet, within: 40s, text: all calls are over and all records delivered}
  - {step: settled, within: 10s, text: all nodes hold the same state}

# The checks of this scenario; `rehome explain WORD` explains the rule after `judge:`.
promises:
  # conforms: 3
  - {id: S6-PHONES, judge: idle_phones_rehome, must: true,
     text: Every phone without a call re-homes to the first member of its group that lives}
  - {id: S6-GATEWAYS, judge: gateways_rehome, must: true, text: Every gateway does so at once}
  - {id: S6-OTHERS, judge: nobody_else_moves, must: true, text: Nobody else moves}
  - {id: S6-PG, judge: pg_as_wired, must: true, text: "The PG does not switch: its CTI Managers are on other nodes"}
  - {id: S6-ROUTED, judge: pg_routes, must: true, text: New calls to dialled numbers are routed}
  - {id: S6-IN-CALL, judge: busy_phones_wait, text: Phones in a call stay unregistered until it is over}
  - {id: S6-MEDIA, judge: preserved_media, text: The media of calls in progress never pauses}
  - {id: S6-FEATURES, judge: preserved_features, text: "Hold, transfer and conference are refused with a reason"}
  - {id: S6-AFTER-HANGUP, judge: busy_phones_rehome, text: After hang-up the phone registers}
  - {id: S6-SETUP, judge: setup_drops, text: "A call in setup or in mid-transfer drops, and is recorded as dropped"}
  - {id: S6-TCD-AT-FAULT, judge: records_at_fault, text: "One record per call in progress, written at the failure"}
  - {id: S6-UNCHANGED, judge: TCD-2, text: No record ever changes}
  - {id: S6-AGENTS-OUT, judge: agents_logged_out,
     text: Agents of the dead subscribers are logged out with 50003 and get no calls}
  - {id: S6-AGENTS-OTHERS, judge: other_agents_stay, text: Agents of other subscribers stay logged in}
  - {id: S6-AGENTS-BACK, judge: agents_return, text: They can work again once their phone is registered}
  - {id: S6-HOME-IDLE, judge: idle_phones_go_home, text: "When both are back, idle phones go home"}
  - {id: S6-HOME-BUSY, judge: busy_phones_go_home, text: Busy phones go home when their call ends}
  - {id: S6-HOME-GATEWAYS, judge: gateways_go_home, text: Gateways drain and go home one at a time}
  - {id: S6-SAME-HASH, judge: same_state, text: The registry has the same hash on all nodes}
  - {id: S6-ACKNOWLEDGED, judge: REG-1, must: true, text: No acknowledged registration is lost}
  - {id: S6-LEDGER, judge: TCD-1, must: true, text: The ledger is clean}

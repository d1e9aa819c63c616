# Scenario 5: the CTI Manager of the active PG side and the other PG side are gone at the same time. Each side is wired to one
# CTI Manager only, so nobody controls anything until either is back: a PG side the first time, a CTI Manager the second.
name: no-control
number: 5
title: The CTI Manager of one PG side and the other PG side are gone; no control until either returns
backends: [local, netns, sim]
topology: split-cti
needs: [two_ctimanagers, one_pg]
target: pg:ctimanager

triggers:
  - {name: crash, how: crash, service: ctimanager, text: the service and the PG side crash}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: phones_home, within: 20s, text: all phones are at home}
  - {step: look_on, within: 1s, text: the last of them has arrived}
  - {step: traffic, within: 15s, count: 10, text: "calls are up, some on hold, one is being set up"}
when:
  - {step: break, target: "pg:standby", how: crash, within: 5s, text: the standby PG side fails}
  - {step: break, within: 5s, text: the CTI Manager of the active one fails}
then:
  - {step: pg_none, within: 5s, text: no PG side is active}
  - {step: look_on, within: 5s, text: calls go on without control}
  - {step: heal, target: "pg:standby", within: 10s, text: the PG side is back}
  - {step: pg_moved, within: 10s, text: it is active with all monitors}
  - {step: routed, within: 10s, text: calls are routed}
  - {step: heal, within: 10s, text: "the CTI Manager is back, too"}
  - {step: paired, within: 10s, text: both sides see each other and their CTI Managers}
  - {step: break, target: "pg:standby", how: crash, within: 5s, text: the standby PG side fails again}
  - {step: break, within: 5s, text: so does the CTI Manager of the active one}
  - {step: pg_none, within: 5s, text: no PG side is active}
  - {step: heal, target: "pg:ctimanager", within: 10s, text: the CTI Manager is back}
  - {step: pg_back, within: 10s, text: its side is active again with all monitors}
  - {step: routed, within: 10s, text: calls are routed}
finally:
  - {step: heal, within: 10s, text: "the PG side is back, too"}
  - {step: paired, within: 10s, text: both sides see each other and their CTI Managers}
  - {step: healthy, within: 10s, text: the cluster is healthy again}
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: quiet, within: 40s, text: all calls are over and all records delivered}

# The checks of this scenario; `rehome explain WORD` explains the rule after `judge:`.
promises:
  # conforms: 30
  - {id: S5-NO-CONTROL, judge: no_control, must: true,
     text: "While neither side can act, no side is active and nothing is routed"}
  - {id: S5-PHONES, judge: nobody_else_moves, must: true, text: No phone and no gateway moves}
  - {id: S5-MEDIA, judge: calls_go_on, must: true, text: Calls in progress and their media go on}
  - {id: S5-FEATURES, judge: features_work, text: Hold and consultation still work on the phones}
  # conforms: 30
  - {id: S5-BACK, judge: control_returns, must: true,
     text: "Control returns when a PG side returns, and when a CTI Manager does"}
  - {id: S5-ROUTED, judge: control_routes, must: true, text: New calls to dialled numbers are routed again each time}
  - {id: S5-AGENTS-IN, judge: no_agent_logged_out, must: true, text: Nobody is logged out with 50003}
  - {id: S5-UNCHANGED, judge: TCD-2, text: No record ever changes}
  - {id: S5-LEDGER, judge: TCD-1, must: true, text: The ledger is clean}

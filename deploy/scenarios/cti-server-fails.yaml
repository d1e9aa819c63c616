# Scenario 17: the server whose CTI Manager the active PG side uses dies; the phones are at home elsewhere.
name: cti-server-fails
number: 17
title: The server with the CTI Manager of the active PG side dies; no phone is at home there
backends: [local, netns, sim]
topology: split-cti
needs: [two_ctimanagers, cti_apart, goes_on]
target: pg:ctimanager

triggers:
  - {name: node, how: crash, text: the whole node dies by SIGKILL}
  - {name: network, how: unplug, text: "it loses both networks, and lives"}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: phones_home, within: 20s, text: all phones are at home}
  - {step: look_on, within: 1s, text: the last of them has arrived}
  - {step: traffic, within: 15s, count: 10, text: "calls are up, some on hold, one is being set up"}
when:
  - {step: break, within: 5s, text: the server fails}
then:
  - {step: pg_moved, within: 10s, text: the other PG side is active with all monitors}
  - {step: routed, within: 10s, text: calls are routed again}
  - {step: look_on, within: 3s, text: traffic goes on without the server}
finally:
  - {step: heal, within: 10s, text: the server is back}
  - {step: quorum, within: 10s, text: all nodes have a lease}
  - {step: paired, within: 15s, text: both PG sides see each other and their CTI Managers}
  - {step: look_on, within: 3s, text: traffic goes on with both sides there}
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: quiet, within: 40s, text: all calls are over and all records delivered}
  - {step: settled, within: 10s, text: all nodes hold the same state}

# The checks of this scenario; `rehome explain WORD` explains the rule after `judge:`.
promises:
  # conforms: 19, 20
  - {id: S17-PG-LOST, judge: provider_lost, must: true,
     text: The active side loses its provider and never connects to another CTI Manager}
  # conforms: 20, 25
  - {id: S17-PG-TAKEN, judge: pg_switches, must: true,
     text: "The other side monitors all dialled numbers and phones, then is active"}
  - {id: S17-PHONES, judge: nobody_else_moves, must: true, text: No phone and no gateway moves}
  - {id: S17-MEDIA, judge: calls_go_on, must: true, text: Calls in progress and their media go on}
  - {id: S17-TCD-AT-FAULT, judge: records_at_fault, text: A call in progress has a record of the time of the failure}
  - {id: S17-ROUTED-AGAIN, judge: pg_routes, must: true, text: New calls to dialled numbers are routed again}
  - {id: S17-AGENTS-IN, judge: no_agent_logged_out, must: true, text: Nobody is logged out with 50003}
  # conforms: 28
  - {id: S17-PG-STAYS, judge: pg_stays, must: true, text: The PG does not fail back}
  - {id: S17-SAME-HASH, judge: same_state, text: The registry has the same hash on all nodes}
  - {id: S17-LEDGER, judge: TCD-1, must: true, text: The ledger is clean}

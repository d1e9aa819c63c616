# Scenario 10: the active PG side loses the visible network: its CTI Manager, the controller and the desktops. The private
# network is whole, so it can tell the other side.
name: visible-cut
number: 10
title: The active PG side loses the visible network
backends: [netns, sim]
topology: default
needs: [two_ctimanagers]
target: pg:active

triggers:
  - {name: cut, how: unplug, text: what the side sends and receives on the visible network is lost}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: phones_home, within: 20s, text: all phones are at home}
  - {step: look_on, within: 1s, text: the last of them has arrived}
  - {step: traffic, within: 15s, count: 10, text: "calls are up, some on hold, one is being set up"}
when:
  - {step: cut, sides: "pg:active / rest", within: 5s, text: the active PG side is cut off on the visible network}
then:
  - {step: pg_moved, within: 10s, text: the other PG side is active with all monitors}
  - {step: routed, within: 10s, text: calls are routed again}
  - {step: look_on, within: 3s, text: "one side is cut off, the other one serves"}
finally:
  - {step: heal, within: 5s, text: the network is whole}
  - {step: paired, within: 15s, text: both sides see each other and their CTI Managers}
  - {step: look_on, within: 9s, text: traffic goes on with both sides there}
  - {step: healthy, within: 10s, text: the cluster is healthy again}
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: quiet, within: 40s, text: all calls are over and all records delivered}

# The checks of this scenario; `rehome explain WORD` explains the rule after `judge:`.
promises:
  - {id: S10-LETS-GO, judge: cut_lets_go, must: true,
     text: "The active side loses its CTI Manager and the controller, and lets go"}
  - {id: S10-TAKEN, judge: cut_taken, must: true,
     text: "The other side monitors all dialled numbers and phones, then is active"}
  - {id: S10-ONE-ACTIVE, judge: cut_one_active, must: true,
     text: "The controller accepts one side at a time, each under a newer epoch"}
  - {id: S10-ROUTED, judge: cut_routes, must: true, text: New calls to dialled numbers are routed meanwhile}
  - {id: S10-PHONES, judge: nobody_else_moves, must: true, text: No phone and no gateway moves}
  - {id: S10-MEDIA, judge: calls_go_on, must: true, text: Calls in progress and their media go on}
  - {id: S10-FEATURES, judge: features_work, text: Hold and consultation still work on the phones}
  - {id: S10-AGENTS-IN, judge: no_agent_logged_out, must: true, text: Nobody is logged out with 50003}
  - {id: S10-STANDBY, judge: cut_stands_by, must: true,
     text: "When the network is whole, the side that was cut off stands by with the state of the other one"}
  - {id: S10-PG-STAYS, judge: cut_stays, must: true, text: The PG stays on the other side}
  - {id: S10-UNCHANGED, judge: TCD-2, text: No record ever changes}
  - {id: S10-LEDGER, judge: TCD-1, must: true, text: The ledger is clean}

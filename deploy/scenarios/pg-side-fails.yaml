# Scenario 2: the active PG side dies; CallManagers and CTI Managers are well.
name: pg-side-fails
number: 2
title: The active PG side dies, CallManagers and CTI Managers live
backends: [local, netns, sim]
topology: default
needs: [pg_pair]
target: pg:active

triggers:
  - {name: crash, how: crash, text: it dies by SIGKILL}
  - {name: hang, how: hang, text: "it hangs (SIGSTOP), is replaced, and wakes up"}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: phones_home, within: 20s, text: all phones are at home}
  - {step: rest, within: 20s, count: 8, text: "eight agents are not ready, or will be after their call"}
  - {step: look_on, within: 9s, text: "calls begin and end, some agents are in wrap-up"}
  - {step: traffic, within: 15s, count: 10, text: "calls are up, some on hold, one is being set up"}
when:
  - {step: break, within: 5s, text: the active PG side fails}
then:
  - {step: pg_due, within: 10s, text: the other PG side is active with all monitors}
  - {step: routed, within: 10s, text: calls are routed again}
finally:
  - {step: heal, within: 10s, text: the side is back}
  - {step: paired, within: 10s, text: both sides see each other and their CTI Managers}
  - {step: look_on, within: 10s, text: traffic goes on with both sides there}
  - {step: healthy, within: 10s, text: the cluster is healthy again}
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: quiet, within: 40s, text: all calls are over and all records delivered}

# The checks of this scenario; `rehome explain WORD` explains the rule after `judge:`.
promises:
  # conforms: 31
  - {id: S2-NOTICED, judge: heartbeats_missed, must: true, text: The other side misses the private heartbeats in time}
  # conforms: 22, 25
  - {id: S2-PG-B, judge: pg_switches, must: true, text: "The other side monitors all dialled numbers and phones, then is active"}
  # conforms: 22
  - {id: S2-PHONES, judge: nobody_else_moves, must: true, text: No phone and no gateway moves}
  # conforms: 53
  - {id: S2-MEDIA, judge: calls_go_on, must: true, text: Calls in progress and their media go on}
  - {id: S2-FEATURES, judge: features_work, text: Hold and consultation still work on the phones}
  - {id: S2-TCD-AT-FAULT, judge: records_at_fault, text: A call in progress has a record of the time of the failure}
  # conforms: 43
  - {id: S2-SECOND-ROW, judge: second_record, text: "A call that outlives the switch has at most one further, unlinked record"}
  - {id: S2-UNCHANGED, judge: TCD-2, text: No record ever changes}
  # conforms: 53
  - {id: S2-DATA-LOST, judge: cut_data, text: Call data and wrap-up in progress reach no record}
  - {id: S2-ROUTED-AGAIN, judge: pg_routes, must: true, text: New calls to dialled numbers are routed again}
  - {id: S2-AGENTS-IN, judge: no_agent_logged_out, must: true, text: Nobody is logged out with 50003}
  # conforms: 48
  - {id: S2-AGENTS-KEPT, judge: agents_keep_state,
     text: "Available stays available, not ready stays not ready, a cut call or wrap-up ends in the previous state"}
  # conforms: 24, 37
  - {id: S2-STANDBY, judge: pg_stands_by, must: true, text: "When it returns, the side that was active stands by with the state of the other one"}
  # conforms: 28
  - {id: S2-PG-STAYS, judge: pg_stays, must: true, text: The PG does not fail back}
  - {id: S2-LEDGER, judge: TCD-1, must: true, text: The ledger is clean}

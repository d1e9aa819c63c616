# Scenario 14: both sides of the duplexed central controller are gone at the same time. Nobody routes, and nobody takes
# records; everything else goes on. What was to be routed and recorded meanwhile waits for their return.
name: controller-gone
number: 14
title: Both sides of the central controller are gone; callers and records wait for their return
backends: [local, netns, sim]
topology: duplex-icm
needs: [controller_pair]
target: "controller:A"

triggers:
  - {name: crash, how: crash, text: both sides are killed}
  - {name: stop, how: stop, text: both sides are stopped politely}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: phones_home, within: 20s, text: all phones are at home}
  - {step: look_on, within: 1s, text: the last of them has arrived}
  - {step: traffic, within: 15s, count: 10, text: "calls are up, some on hold, one is being set up"}
when:
  - {step: break, within: 5s, text: one side fails}
  - {step: break, target: "controller:B", within: 5s, text: so does the other one}
then:
  - {step: look_on, within: 7s, text: calls go on without a controller}
finally:
  - {step: heal, within: 10s, text: both sides are back}
  - {step: routed, within: 10s, text: calls are routed}
  - {step: paired, within: 10s, text: "PG sides see each other, their CTI Managers and a controller"}
  - {step: healthy, within: 10s, text: "both sides serve, and the cluster is healthy"}
  - {step: look_on, within: 4s, text: traffic goes on with both sides}
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: quiet, within: 40s, text: all calls are over and all records delivered}

# The checks of this scenario; `rehome explain WORD` explains the rule after `judge:`.
promises:
  - {id: S14-NO-ROUTE, judge: gone_none_routed, must: true, text: While there is no controller no call is routed}
  - {id: S14-WAIT, judge: gone_wait, must: true, text: Callers wait at the route point for as long as an answer may take}
  - {id: S14-PG, judge: controller_pg_stays, must: true, text: No PG side becomes active or gives up}
  - {id: S14-MEDIA, judge: calls_go_on, must: true, text: Calls in progress and their media go on}
  - {id: S14-FEATURES, judge: features_work, text: Hold and consultation still work on the phones}
  - {id: S14-PHONES, judge: nobody_else_moves, must: true, text: No phone and no gateway moves}
  - {id: S14-AGENTS, judge: no_agent_logged_out, must: true, text: Nobody is logged out}
  - {id: S14-OUTBOX, judge: gone_outbox, must: true, text: Records of calls that end meanwhile are delivered afterwards}
  - {id: S14-WHOLE, judge: no_record_cut, must: true, text: No record says that a call was cut}
  - {id: S14-PAIR, judge: gone_pair, must: true, text: "Both sides are a pair again, and their loggers lack nothing"}
  - {id: S14-ROUTED, judge: gone_routes, must: true, text: Callers who still wait then are routed}
  - {id: S14-LOGGERS, judge: TCD-3, must: true, text: Both databases hold the same records at the end}
  - {id: S14-UNCHANGED, judge: TCD-2, text: No record ever changes}
  - {id: S14-LEDGER, judge: TCD-1, must: true, text: The ledger is clean}

# A side of the duplexed central controller dies: the one that orders the inputs of both routers.
name: controller-fails
number: 13
title: A side of the duplexed central controller dies
backends: [local, netns, sim]
topology: duplex-icm
needs: [controller_pair]
target: "controller:A"

triggers:
  - {name: crash, how: crash, text: the side that orders the inputs is killed}
  - {name: hang, how: hang, text: "it hangs, and finds itself replaced"}
  - {name: stop, how: stop, text: it is stopped politely}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: phones_home, within: 20s, text: all phones are at home}
  - {step: look_on, within: 1s, text: the last of them has arrived}
  - {step: traffic, within: 15s, count: 10, text: "calls are up, some on hold, one is being set up"}
when:
  - {step: break, within: 5s, text: the side fails}
then:
  - {step: routed, within: 10s, text: calls are routed again}
  - {step: look_on, within: 6s, text: traffic goes on with one side}
finally:
  - {step: heal, within: 10s, text: the side is back}
  - {step: paired, within: 10s, text: "PG sides see each other, their CTI Managers and a controller"}
  - {step: healthy, within: 10s, text: "both sides serve, and the cluster is healthy"}
  - {step: look_on, within: 6s, text: traffic goes on with both sides}
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: quiet, within: 40s, text: all calls are over and all records delivered}

# The checks of this scenario; `rehome explain WORD` explains the rule after `judge:`.
promises:
  - {id: CC-ALONE, judge: controller_alone, must: true, text: The other side serves alone as soon as it has missed its partner}
  - {id: CC-PG, judge: controller_pg_stays, must: true, text: No PG side becomes active or gives up}
  # conforms: 36
  - {id: CC-ROUTED, judge: controller_routes, must: true,
     text: "Every call is routed, and none waits longer than the loss may last"}
  - {id: CC-MEDIA, judge: calls_go_on, must: true, text: Calls in progress and their media go on}
  - {id: CC-PHONES, judge: nobody_else_moves, must: true, text: No phone and no gateway moves}
  - {id: CC-AGENTS, judge: no_agent_logged_out, must: true, text: Nobody is logged out}
  # conforms: 36
  - {id: CC-WHOLE, judge: no_record_cut, must: true, text: No record says that a call was cut}
  # conforms: 37
  - {id: CC-RETURN, judge: controller_returns, must: true,
     text: The side that returns is given the state and the records that it lacks}
  # conforms: 38
  - {id: CC-LOGGERS, judge: TCD-3, must: true, text: Both databases hold the same records at the end}
  - {id: CC-UNCHANGED, judge: TCD-2, text: No record ever changes}
  - {id: CC-LEDGER, judge: TCD-1, must: true, text: The ledger is clean}

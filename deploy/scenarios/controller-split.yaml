# Scenario 15: the private network of the duplexed central controller is cut, twice. Neither side can know whether the other
# one lives: the PG sides decide by their paths. The first time none of them reaches icma, so icmb serves alone, and the PG
# sides stay with it. The second time all of them reach both: icma serves alone, and they have to change their path again.
name: controller-split
number: 15
title: The private network of the central controller is cut; the side that the PG sides reach goes on
backends: [netns, sim]
topology: duplex-icm
needs: [controller_pair]
target: "controller:A"

triggers:
  - {name: cut, how: unplug, text: what the sides send to each other on the private network is lost}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: phones_home, within: 20s, text: all phones are at home}
  - {step: look_on, within: 1s, text: the last of them has arrived}
  - {step: traffic, within: 15s, count: 10, text: "calls are up, some on hold, one is being set up"}
when:
  - {step: cut, sides: "pg:active,pg:standby / controller:A", within: 5s, text: no PG side reaches side A}
then:
  - {step: look_on, within: 2s, text: they speak over side B}
  - {step: cut, sides: "controller:A / controller:B", net: private, within: 5s, text: the private network is cut}
  - {step: routed, within: 10s, text: calls are routed}
  - {step: look_on, within: 3s, text: side B serves alone}
  - {step: heal, sides: "controller:A / controller:B", within: 5s, text: the private network is whole}
  - {step: heal, sides: "pg:active,pg:standby / controller:A", within: 5s, text: the PG sides reach both}
  - {step: healthy, within: 10s, text: both sides serve}
  - {step: look_on, within: 2s, text: the PG sides stay with side B}
  - {step: cut, sides: "controller:A / controller:B", net: private, within: 5s, text: the private network is cut again}
  - {step: routed, within: 10s, text: calls are routed}
  - {step: look_on, within: 3s, text: side A serves alone}
finally:
  - {step: heal, within: 5s, text: all networks are whole}
  - {step: healthy, within: 10s, text: "both sides serve, and the cluster is healthy"}
  - {step: paired, within: 10s, text: "PG sides see each other, their CTI Managers and a controller"}
  - {step: look_on, within: 5s, text: traffic goes on with both sides}
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: quiet, within: 40s, text: all calls are over and all records delivered}

# The checks of this scenario; `rehome explain WORD` explains the rule after `judge:`.
promises:
  # conforms: 33, 34
  - {id: S15-ALONE, judge: split_alone, must: true,
     text: "The side with the device majority serves alone, side A if both have it"}
  - {id: S15-ONE, judge: split_one, must: true, text: Never do both sides serve alone}
  - {id: S15-PG, judge: controller_pg_stays, must: true, text: No PG side becomes active or gives up}
  # conforms: 35
  - {id: S15-ROUTED, judge: split_routes, must: true,
     text: "Every call is routed, and none waits longer than a change of the path takes"}
  # conforms: 35
  - {id: S15-RECORDS, judge: split_records, must: true, text: Every record that a PG side wrote is stored}
  - {id: S15-MEDIA, judge: calls_go_on, must: true, text: Calls in progress and their media go on}
  - {id: S15-PHONES, judge: nobody_else_moves, must: true, text: No phone and no gateway moves}
  - {id: S15-AGENTS, judge: no_agent_logged_out, must: true, text: Nobody is logged out}
  - {id: S15-WHOLE, judge: no_record_cut, must: true, text: No record says that a call was cut}
  # conforms: 37
  - {id: S15-RETURN, judge: split_returns, must: true,
     text: The side that had left is given the state and the records that it lacks}
  # conforms: 38
  - {id: S15-LOGGERS, judge: TCD-3, must: true, text: Both databases hold the same records at the end}
  - {id: S15-UNCHANGED, judge: TCD-2, text: No record ever changes}
  - {id: S15-LEDGER, judge: TCD-1, must: true, text: The ledger is clean}

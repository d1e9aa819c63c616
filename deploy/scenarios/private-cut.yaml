# Scenario 9: the private network of the PG pair is cut, twice. The first time both sides reach the same devices, so the active
# one stays. Before the second time sub1, whose CTI Manager serves side A, loses sub4: side B reaches more, and takes over.
name: private-cut
number: 9
title: The private network of the PG pair is cut; the side that reaches more devices goes on
backends: [netns, sim]
topology: five-nodes
needs: [one_pg, two_ctimanagers, apart]
target: pg:active

triggers:
  - {name: cut, how: unplug, text: what the sides send to each other on the private network is lost}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: phones_home, within: 20s, text: all phones are at home}
  - {step: look_on, within: 1s, text: the last of them has arrived}
  - {step: lead, target: publisher, within: 5s, text: the publisher leads the registry}
  - {step: traffic, within: 15s, count: 10, text: "calls are up, some on hold, one is being set up"}
when:
  - {step: cut, sides: "pg:active / pg:standby", net: private, within: 5s, text: the private network is cut}
then:
  - {step: look_on, within: 4s, text: the active side goes on}
  - {step: routed, within: 10s, text: calls are routed}
  - {step: heal, within: 5s, text: the private network is whole}
  - {step: paired, within: 10s, text: both sides see each other and their CTI Managers}
  - {step: cut, sides: "pg:ctimanager / phones:apart", within: 5s, text: "the node that serves the active side is cut from another one with phones"}
  - {step: look_on, within: 2s, text: its CTI Manager reaches fewer devices}
  - {step: cut, sides: "pg:active / pg:standby", net: private, within: 5s, text: the private network is cut again}
  - {step: pg_moved, within: 10s, text: the heavier side is active with all monitors}
  - {step: routed, within: 10s, text: calls are routed}
finally:
  - {step: heal, within: 5s, text: all networks are whole}
  - {step: paired, within: 15s, text: both sides see each other and their CTI Managers}
  - {step: look_on, within: 9s, text: traffic goes on with both sides there}
  - {step: healthy, within: 15s, text: the cluster is healthy again}
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: quiet, within: 40s, text: all calls are over and all records delivered}

# The checks of this scenario; `rehome explain WORD` explains the rule after `judge:`.
promises:
  # conforms: 31
  - {id: S9-NOTICED, judge: cut_noticed, must: true, text: Both sides miss the heartbeats of the other one in time}
  - {id: S9-KEEPS, judge: cut_keeps, must: true, text: "While both reach the same devices, the active side stays active"}
  # conforms: 32
  - {id: S9-HEAVIER, judge: cut_heavier, must: true, text: "When the other side reaches more devices, it takes over"}
  - {id: S9-ONE-ACTIVE, judge: cut_one_active, must: true,
     text: "The controller accepts one side at a time, each under a newer epoch"}
  - {id: S9-ROUTED, judge: cut_routes, must: true, text: New calls to dialled numbers are routed during each cut}
  - {id: S9-PHONES, judge: nobody_else_moves, must: true, text: No phone and no gateway moves}
  - {id: S9-MEDIA, judge: CALL-1, must: true, text: The media of calls in progress never pauses}
  - {id: S9-STANDBY, judge: cut_stands_by, must: true,
     text: "When the network is whole, the lighter side stands by with the state of the other one"}
  - {id: S9-PG-STAYS, judge: cut_stays, must: true, text: The PG stays on that side}
  - {id: S9-UNCHANGED, judge: TCD-2, text: No record ever changes}
  - {id: S9-LEDGER, judge: TCD-1, must: true, text: The ledger is clean}

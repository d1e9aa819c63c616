# Scenario 16: the link between the active PG side and its CTI Manager comes and goes. The connection is reset as soon as the
# side sends in a cut; if the pair followed each time, nobody would be routed for as long as the link flaps.
name: link-flaps
number: 16
title: The link between the active PG side and its CTI Manager comes and goes, ten times
backends: [netns, sim]
topology: default
needs: [two_ctimanagers]
target: pg:active

triggers:
  - {name: flap, how: unplug, text: "what the two send to each other is refused, and is not, again and again"}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: phones_home, within: 20s, text: all phones are at home}
  - {step: look_on, within: 1s, text: the last of them has arrived}
  - {step: traffic, within: 15s, count: 10, text: "calls are up, some on hold, one is being set up"}
when:
  - {step: flap, sides: "pg:active / pg:ctimanager", reject: true, count: 10, within: 20s, text: the link comes and goes ten times}
then:
  - {step: pg_moved, within: 10s, text: the other PG side is active with all monitors}
  - {step: routed, within: 10s, text: calls are routed}
finally:
  - {step: paired, within: 15s, text: both sides see each other and their CTI Managers}
  - {step: look_on, within: 3s, text: traffic goes on with both sides there}
  - {step: healthy, within: 10s, text: the cluster is healthy again}
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: quiet, within: 40s, text: all calls are over and all records delivered}

# The checks of this scenario; `rehome explain WORD` explains the rule after `judge:`.
promises:
  - {id: S16-FLAPS, judge: flap_noticed, must: true,
     text: The side that was active notices again and again that its link is gone}
  # conforms: 56
  - {id: S16-MOVES, judge: flap_moves, must: true, text: The PG changes its active side twice at most}
  - {id: S16-TAKEN, judge: flap_taken, must: true,
     text: "The other side monitors all dialled numbers and phones, then is active"}
  - {id: S16-ONE-ACTIVE, judge: cut_one_active, must: true,
     text: "The controller accepts one side at a time, each under a newer epoch"}
  - {id: S16-ROUTED, judge: flap_routes, must: true, text: New calls to dialled numbers are routed when the link stays whole}
  - {id: S16-PHONES, judge: nobody_else_moves, must: true, text: No phone and no gateway moves}
  - {id: S16-MEDIA, judge: calls_go_on, must: true, text: Calls in progress and their media go on}
  - {id: S16-FEATURES, judge: features_work, text: Hold and consultation still work on the phones}
  - {id: S16-AGENTS-IN, judge: no_agent_logged_out, must: true, text: Nobody is logged out with 50003}
  - {id: S16-STANDBY, judge: cut_stands_by, must: true,
     text: The side that was cut off stands by with the state of the other one}
  - {id: S16-PG-STAYS, judge: cut_stays, must: true, text: The PG stays on the other side}
  - {id: S16-UNCHANGED, judge: TCD-2, text: No record ever changes}
  - {id: S16-LEDGER, judge: TCD-1, must: true, text: The ledger is clean}

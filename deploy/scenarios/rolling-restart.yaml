# Scenario 12: every process but the fleet of phones is stopped and started anew, one after the other, under traffic: an upgrade.
name: rolling-restart
number: 12
title: Every server is restarted, one after the other, under traffic
backends: [local, netns, sim]
topology: default
needs: [pg_pair, goes_on]
target: publisher

triggers:
  - {name: stop, how: stop, text: each is stopped politely}
  - {name: crash, how: crash, text: each is killed}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: phones_home, within: 20s, text: all phones are at home}
  - {step: look_on, within: 1s, text: the last of them has arrived}
  - {step: traffic, within: 15s, count: 10, text: "calls are up, some on hold, one is being set up"}
when:
  - {step: restart, within: 20s, text: every server is restarted}
then:
  - {step: routed, within: 10s, text: calls are routed}
finally:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: look_on, within: 12s, text: "traffic goes on for as long as a phone may need to go home"}
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: home, within: 20s, text: "all gateways are drained and at home, too"}
  - {step: quiet, within: 40s, text: all calls are over and all records delivered}
  - {step: settled, within: 10s, text: all nodes hold the same state}

# The checks of this scenario; `rehome explain WORD` explains the rule after `judge:`.
promises:
  - {id: S12-ALL, judge: all_restarted, must: true, text: "Every node, PG side and controller is started anew, one at a time"}
  - {id: S12-MEDIA, judge: CALL-1, must: true, text: The media of calls in progress never pauses}
  - {id: S12-CONTROL, judge: control_gaps, must: true, text: The PG is without an active side for no longer than a switch takes}
  - {id: S12-ROUTED, judge: restart_routes, must: true, text: New calls to dialled numbers are routed after each}
  - {id: S12-SAME-HASH, judge: same_state, text: The registry has the same hash on all nodes}
  - {id: S12-ACKNOWLEDGED, judge: REG-1, must: true, text: No acknowledged registration is lost}
  - {id: S12-UNCHANGED, judge: TCD-2, text: No record ever changes}
  - {id: S12-LEDGER, judge: TCD-1, must: true, text: The ledger is clean}

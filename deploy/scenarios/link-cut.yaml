# Scenario 23: one link fails, between the leader and the node with the phones. The leader keeps its majority, so there is no
# election, and that node gets no lease. It still answers keepalives, so only the node itself can send its phones away.
name: link-cut
number: 23
title: The link between the leader and the server of the phones is cut
backends: [netns, sim]
topology: small
needs: [backup, two_ctimanagers, refuses, publisher_leads]
target: phones:callmanager

triggers:
  - {name: cut, how: unplug, text: what the two nodes send to each other is lost}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: lead, target: publisher, within: 5s, text: the publisher leads}
  - {step: traffic, within: 15s, count: 10, text: calls are up}
when:
  - {step: cut, sides: "publisher / phones:callmanager", within: 5s, text: the link is cut}
then:
  - {step: look_on, within: 15s, text: idle devices move to their backup}
  - {step: routed, within: 10s, text: calls are routed while the link is down}
finally:
  - {step: heal, within: 5s, text: the link is back}
  - {step: quorum, within: 10s, text: every member has a lease}
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: look_on, within: 12s, text: phones have had the time to go home}
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: quiet, within: 40s, text: all calls are over and all records delivered}

promises:
  - {id: S23-SERVED, judge: LIVE-2, text: "Phones, agents and callers are served while the link is down"}
  - {id: S23-LEASE, judge: REG-2, must: true, text: The node without a lease takes no new work}
  - {id: S23-MEDIA, judge: CALL-1, text: Calls in progress keep their audio}
  - {id: S23-LEDGER, judge: TCD-1, must: true, text: The ledger is clean}

# Scenario 22: a server is replaced. The leader hands over, loses its vote and leaves; its phones move. A node of the same name
# starts with an empty log, joins as a standby, and votes when it has caught up.
name: leader-replaced
number: 22
title: The leader is removed, and an empty node of the same name takes its place
backends: [local, netns, sim]
topology: classroom
needs: [majority, two_subscribers]
target: leader

triggers:
  - {name: node, how: crash, text: the node dies by SIGKILL}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: lead, target: "phones:callmanager", within: 5s, text: the node with the phones leads}
when:
  - {step: faults, within: 10s, text: "it is removed, emptied and added again"}
then:
  - {step: look_on, within: 2s, text: it catches up}
  - {step: quorum, within: 10s, text: every member has a lease}
finally:
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: look_on, within: 12s, text: phones have had the time to go home}
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: quiet, within: 40s, text: all calls are over}
  - {step: settled, within: 10s, text: all members hold the same state}

faults:
  - {at: 0s, for: 3s, fault: replace, target: leader}

promises:
  - {id: S22-MEMBER, judge: member_returns, must: true, text: "The node stops serving when it is removed, and is a member again in the end"}
  - {id: S22-ACKNOWLEDGED, judge: REG-1, must: true, text: No acknowledged registration is lost}
  - {id: S22-ONE-LEADER, judge: RAFT-1, must: true, text: No term has two leaders}
  - {id: S22-SAME-HASH, judge: REG-4, must: true, text: Members that applied the same entries hold the same state}

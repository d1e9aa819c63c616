# Scenario 18: a split vote on purpose. The link between the two followers is slow when the leader dies, so each votes for itself
# before the request of the other arrives. That term has no leader. Random timeouts then let one of them ask first.
# Ordinarily one of the two would give way; the promise vote_splits turns that off.
name: split-vote
number: 18
title: The leader dies, and both followers stand for election at once
backends: [netns, sim]
topology: classroom
needs: [three_voters, two_subscribers]
target: publisher

triggers:
  - {name: node, how: crash, text: the node dies by SIGKILL}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: lead, target: publisher, within: 5s, text: the publisher leads}
when:
  - {step: faults, within: 10s, text: "the link is slow, the leader dies, and both are mended"}
then:
  - {step: quorum, within: 10s, text: every member has a lease}
finally:
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: look_on, within: 12s, text: phones have had the time to go home}
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: quiet, within: 40s, text: all calls are over}
  - {step: settled, within: 10s, text: all members hold the same state}

lose_quorum: true
faults:
  - {at: 0s, for: 3s, fault: slow, sides: "phones:callmanager / backup:phones:callmanager", latency: 40ms}
  - {at: 600ms, for: 3s, fault: crash, target: publisher}

promises:
  - {id: S18-SPLIT, judge: vote_splits, must: true, text: "One term has two candidates and no leader; a later term has a leader"}
  - {id: S18-ONE-LEADER, judge: RAFT-1, must: true, text: No term has two leaders}
  - {id: S18-SAME-HASH, judge: REG-4, must: true, text: Members that applied the same entries hold the same state}

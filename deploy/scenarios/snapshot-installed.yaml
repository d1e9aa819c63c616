# Scenario 20: a follower is down while the others compact their logs. The entries that it lacks no longer exist, so the leader
# sends its whole state, and the follower replaces its log with that.
name: snapshot-installed
number: 20
title: A follower needs entries that are compacted, and installs a snapshot
backends: [local, netns, sim]
topology: classroom
needs: [majority, short_log]
target: follower

triggers:
  - {name: node, how: crash, text: the node dies by SIGKILL}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
when:
  - {step: break, within: 5s, text: a follower fails}
  - {step: entries, count: 100, within: 30s, text: the others commit a hundred entries}
  - {step: look_on, within: 1s, text: the leader probes in vain}
  - {step: snapshot, within: 10s, text: they compact their logs}
then:
  - {step: heal, within: 10s, text: the follower is back}
  - {step: quorum, within: 10s, text: every member has a lease}
finally:
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: look_on, within: 12s, text: phones have had the time to go home}
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: quiet, within: 40s, text: all calls are over}
  - {step: settled, within: 10s, text: all members hold the same state}

promises:
  - {id: S20-INSTALLED, judge: caught_up_by_snapshot, must: true, text: "The follower installs a snapshot, and is up to date"}
  - {id: S20-ONE-LEADER, judge: RAFT-1, must: true, text: No term has two leaders}
  - {id: S20-SAME-HASH, judge: same_state, must: true, text: All members hold the same state in the end}

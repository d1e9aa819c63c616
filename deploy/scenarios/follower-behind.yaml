# Scenario 19: a follower is down while the majority commits a thousand entries. The leader probes it until it is back, learns
# where its log ends, and then sends the rest in a pipeline.
name: follower-behind
number: 19
title: A follower misses a thousand entries, and catches up from the log
backends: [local, netns, sim]
topology: classroom
needs: [majority, long_log]
target: follower

triggers:
  - {name: node, how: crash, text: the node dies by SIGKILL}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: snapshot, within: 10s, text: the next snapshot is far away}
when:
  - {step: break, within: 5s, text: a follower fails}
  - {step: entries, count: 1000, within: 60s, text: the others commit a thousand entries}
  - {step: look_on, within: 1s, text: the leader probes in vain}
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
  - {id: S19-CAUGHT-UP, judge: caught_up_by_log, must: true, text: "The follower gets every entry, and needs no snapshot"}
  - {id: S19-ONE-LEADER, judge: RAFT-1, must: true, text: No term has two leaders}
  - {id: S19-SAME-HASH, judge: same_state, must: true, text: All members hold the same state in the end}

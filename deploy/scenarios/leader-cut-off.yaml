# Scenario 21: the leader loses its network. Nothing tells it so: it goes on appending entries that it cannot commit, until it
# has heard no majority for an election timeout. Its pre-votes then reach nobody, so its term stays, and its return disturbs nobody.
name: leader-cut-off
number: 21
title: The leader is cut off and does not know it
backends: [netns, sim]
topology: classroom
needs: [majority]
target: leader

triggers:
  - {name: cable, how: unplug, text: the networks of the node are unplugged}

given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
when:
  - {step: break, within: 5s, text: the leader is cut off}
then:
  - {step: quorum, within: 10s, text: the others have a leader}
  - {step: entries, count: 10, within: 10s, text: they commit entries}
  - {step: look_on, within: 2s, text: the old leader asks for pre-votes in vain}
  - {step: heal, within: 10s, text: its network is back}
  - {step: quorum, within: 10s, text: every member has a lease}
finally:
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: look_on, within: 12s, text: phones have had the time to go home}
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: quiet, within: 40s, text: all calls are over}
  - {step: settled, within: 10s, text: all members hold the same state}

promises:
  - {id: S21-DEPOSED, judge: leader_deposed, must: true, text: "The old leader steps down and raises no term, and the majority elects another"}
  - {id: S21-READS, judge: REG-3, text: No read sees the past}
  - {id: S21-ONE-LEADER, judge: RAFT-1, must: true, text: No term has two leaders}
  - {id: S21-SAME-HASH, judge: REG-4, must: true, text: Members that applied the same entries hold the same state}

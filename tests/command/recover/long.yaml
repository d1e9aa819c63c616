# For test_trim.c, which cuts it every few seconds: before, during and after the recovery, and after each node has repeated
# raft_era at a restart.
name: long
title: A recovery, and later a restart of every node
number: 1
backends: [sim]
target: sub2
triggers: [{name: node, how: crash, text: a node dies}]
topology: small

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: look_on, within: 10s, text: calls are up}
when:
  - {step: break, target: pub}
  - {step: break, target: sub1}
  - {step: look_on, within: 10s, text: there is no quorum}
  - {step: recover, target: sub2}
  - {step: look_on, within: 10s, text: sub2 is the only voter}
then:
  - {step: heal}
  - {step: healthy, within: 30s, text: they follow sub2}
  - {step: promote, target: pub}
  - {step: promote, target: sub1}
  - {step: look_on, within: 10s, text: all vote}
  - {step: restart, within: 30s, text: every process is restarted}
  - {step: look_on, within: 70s, text: the restarts are trimmed too}
finally:
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: quiet, within: 40s, text: all calls are over}

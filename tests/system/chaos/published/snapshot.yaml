name: snapshot
number: 0
title: A running node installs a snapshot
backends: [sim]
topology: classroom
target: follower
triggers:
  - {name: cable, how: unplug, text: the node is unplugged}
given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
when:
  - {step: break, within: 5s, text: a follower is cut off}
  - {step: look_on, within: 4s, text: its connections close}
  - {step: entries, count: 20, within: 30s, text: the others go on}
  - {step: write, target: leader, within: 5s, text: a phone is forwarded}
  - {step: look_on, within: 1s, text: that is committed}
  - {step: snapshot, within: 10s, text: they compact their logs}
then:
  - {step: heal, within: 10s, text: the follower is back}
finally:
  - {step: look_on, within: 12s, text: it catches up}

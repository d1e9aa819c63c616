# Every sync on every node takes longer, while a client writes at an even rate.
name: slow-disks
title: What do slow syncs on all members cost a writer?
topology: lesson-three
exact: true
writes: 5
lookups: 1
faults:
  - {at: 0s, for: 10s, fault: disk_slow, target: "all:nodes", latency: 50ms}

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
when:
  - {step: faults, within: 1ms, text: the disks of all nodes are slow for a while}
then:
  - {step: quorum, within: 30s, text: every member has a lease}
finally:
  - {step: healthy, within: 30s, text: the cluster is healthy}

sweep:
  figures: [write_p50_ms, write_max_ms]
  trials: 20
  parts:
    - vary: ["disk_slow.latency=5ms,20ms,50ms,100ms,200ms"]
      text: >-
        The leader and its followers write an entry at the same time, so a write costs one sync on idle disks.
        Otherwise it waits for the entries before it. In this topology each read of a written key is an entry too; try
        --vary raft.reads=entry,index. Once the disks are never idle, the wait grows much faster than the sync.

# One of three voters writes slowly, while the other two commit a hundred entries a second.
name: slow-follower
title: How far does a slow follower lag, and when does it need a snapshot?
topology: lesson-three
exact: true
lookups: 100 # in this topology, each is an entry
faults:
  - {at: 0s, for: 10s, fault: disk_slow, target: S2, latency: 200ms}

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: lead, target: S1, within: 5s, text: S1 leads}
  - {step: look_on, within: 500ms, by: 1s, text: a random time passes}
when:
  - {step: faults, within: 1ms, text: the disk of S2 is slow for a while}
then:
  - {step: look_on, within: 3s, text: S2 catches up}
finally:
  - {step: healthy, within: 30s, text: the cluster is healthy}

sweep:
  figures: [lag_max, snapshots_installed]
  trials: 20
  set: [raft.snapshot_every=256]
  parts:
    - vary: ["disk_slow.latency=10ms,100ms,200ms,400ms,600ms,800ms", "raft.snapshot_keeps=32,256"]
      text: >-
        The other two voters are a majority, so commits do not wait. The leader lets a follower have 32
        unconfirmed entries. While the follower stores those faster than new ones come, its lag stays small.
        Beyond that the lag grows, until the leader drops an entry that the follower still needs, and must send
        a snapshot. A leader that keeps more entries sends fewer snapshots, and lets the lag grow further.

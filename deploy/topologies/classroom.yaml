# For the study of Raft (docs/replication.md): three members, two spares, and few phones, so that the log is short enough to read.
name: classroom
profile: lab

nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager]}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager]}
  # Spares run, but take no part until `rehome raft add`.
  - {name: sub3, role: subscriber, host: 4, services: [callmanager], member: false}
  - {name: sub4, role: subscriber, host: 5, services: [callmanager], member: false}

# No snapshot comes by itself during a lesson; one that is asked for leaves only two entries in the log.
raft: {snapshot_every: 10000, snapshot_keeps: 2}

fleets:
  - {name: fleet, host: 41}

recorders:
  - {name: recorder, host: 51}

groups:
  - {name: home, members: [sub1, sub2, sub3]}

phones:
  - {first: 1001, count: 12, group: home, fleet: fleet}

traffic: {seed: 7, phone_calls_per_second: 0.5, talk: 2s}

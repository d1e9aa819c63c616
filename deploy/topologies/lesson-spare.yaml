# For the lessons: three members and a spare. A snapshot leaves only one entry in the log.
name: lesson-spare
profile: lab

nodes:
  - {name: S1, role: publisher, host: 1, services: []}
  - {name: S2, role: subscriber, host: 2, services: []}
  - {name: S3, role: subscriber, host: 3, services: [callmanager]}
  - {name: S4, role: subscriber, host: 4, services: [], member: false}

raft: {snapshot_every: 10000, snapshot_keeps: 1}

fleets:
  - {name: fleet, host: 41}

recorders:
  - {name: recorder, host: 51}

groups:
  - {name: home, members: [S3]}

phones:
  - {first: 1001, count: 1, group: home, fleet: fleet}

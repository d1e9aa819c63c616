# For the lesson on ReadIndex: lesson-three, with reads that add no entry to the log.
name: lesson-index
profile: lab

nodes:
  - {name: S1, role: publisher, host: 1, services: []}
  - {name: S2, role: subscriber, host: 2, services: []}
  - {name: S3, role: subscriber, host: 3, services: [callmanager]}

raft: {reads: index}

fleets:
  - {name: fleet, host: 41}

recorders:
  - {name: recorder, host: 51}

groups:
  - {name: home, members: [S3]}

phones:
  - {first: 1001, count: 1, group: home, fleet: fleet}

# For the lessons: three servers. Only S3 serves the phone, so the crash of another one adds no entry to the log.
name: lesson-three
profile: lab

nodes:
  - {name: S1, role: publisher, host: 1, services: []}
  - {name: S2, role: subscriber, host: 2, services: []}
  - {name: S3, role: subscriber, host: 3, services: [callmanager]}

# Lesson 13 shows the entry of a linearizable read, and some experiments use reads to make entries.
raft: {reads: entry}

fleets:
  - {name: fleet, host: 41}

recorders:
  - {name: recorder, host: 51}

groups:
  - {name: home, members: [S3]}

phones:
  - {first: 1001, count: 1, group: home, fleet: fleet}

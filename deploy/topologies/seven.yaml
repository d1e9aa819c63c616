# For experiments on Raft: seven nodes and one phone. The first `voters` nodes vote, and the others only get the log.
name: seven
profile: lab

nodes:
  - {name: S1, role: publisher, host: 1, services: []}
  - {name: S2, role: subscriber, host: 2, services: []}
  - {name: S3, role: subscriber, host: 3, services: []}
  - {name: S4, role: subscriber, host: 4, services: []}
  - {name: S5, role: subscriber, host: 5, services: []}
  - {name: S6, role: subscriber, host: 6, services: [callmanager]}
  - {name: S7, role: subscriber, host: 7, services: [callmanager]}

raft: {voters: 5}

fleets:
  - {name: fleet, host: 41}

recorders:
  - {name: recorder, host: 51}

groups:
  - {name: home, members: [S7, S6]}

phones:
  - {first: 1001, count: 1, group: home, fleet: fleet}

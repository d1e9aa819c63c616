# For the lesson on Figure 7 of the Raft paper, with its names. As there, a candidate asks for no pre-votes.
name: lesson-seven
profile: lab

nodes:
  - {name: L, role: publisher, host: 1, services: [callmanager]}
  - {name: a, role: subscriber, host: 2, services: []}
  - {name: b, role: subscriber, host: 3, services: []}
  - {name: c, role: subscriber, host: 4, services: []}
  - {name: d, role: subscriber, host: 5, services: []}
  - {name: e, role: subscriber, host: 6, services: []}
  - {name: f, role: subscriber, host: 7, services: []}

raft: {voters: 7, pre_vote: false}

fleets:
  - {name: fleet, host: 41}

recorders:
  - {name: recorder, host: 51}

groups:
  - {name: home, members: [L]}

phones:
  - {first: 1001, count: 1, group: home, fleet: fleet}

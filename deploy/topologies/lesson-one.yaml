# For the lessons: one server and one phone.
name: lesson-one
profile: lab

nodes:
  - {name: S1, role: publisher, host: 1, services: [callmanager]}

fleets:
  - {name: fleet, host: 41}

recorders:
  - {name: recorder, host: 51}

groups:
  - {name: home, members: [S1]}

phones:
  - {first: 1001, count: 1, group: home, fleet: fleet}

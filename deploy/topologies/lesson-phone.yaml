# For the lessons: three servers, each of which can serve the one phone.
name: lesson-phone
profile: lab

nodes:
  - {name: S1, role: publisher, host: 1, services: [callmanager]}
  - {name: S2, role: subscriber, host: 2, services: [callmanager]}
  - {name: S3, role: subscriber, host: 3, services: [callmanager]}

fleets:
  - {name: fleet, host: 41}

recorders:
  - {name: recorder, host: 51}

groups:
  - {name: home, members: [S1, S2, S3]}

phones:
  - {first: 1001, count: 1, group: home, fleet: fleet}

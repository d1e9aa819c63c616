# For the lessons: five voters. Only S5 serves the phone, so the loss of another one adds no entry to the log.
name: lesson-five
profile: lab

nodes:
  - {name: S1, role: publisher, host: 1, services: []}
  - {name: S2, role: subscriber, host: 2, services: []}
  - {name: S3, role: subscriber, host: 3, services: []}
  - {name: S4, role: subscriber, host: 4, services: []}
  - {name: S5, role: subscriber, host: 5, services: [callmanager]}

fleets:
  - {name: fleet, host: 41}

recorders:
  - {name: recorder, host: 51}

groups:
  - {name: home, members: [S5]}

phones:
  - {first: 1001, count: 1, group: home, fleet: fleet}

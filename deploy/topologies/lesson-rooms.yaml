# For the lessons: two rooms. West has S1, S2 and the fleet west; east has S3 and the fleet east.
name: lesson-rooms
profile: lab
policies: {partition: islands}

nodes:
  - {name: S1, role: publisher, host: 1, services: [callmanager]}
  - {name: S2, role: subscriber, host: 2, services: [callmanager]}
  - {name: S3, role: subscriber, host: 3, services: [callmanager]}

fleets:
  - {name: west, host: 41}
  - {name: east, host: 42}

recorders:
  - {name: recorder, host: 51}

groups:
  - {name: west, members: [S2, S3]}
  - {name: east, members: [S3, S2]}
  - {name: guests, members: [S2, S3]}

phones:
  - {first: 1001, count: 16, group: west, fleet: west}
  - {first: 2001, count: 16, group: east, fleet: east}
  # These stand in the east, and are at home across the link.
  - {first: 3001, count: 12, group: guests, fleet: east}

traffic: {seed: 7, phone_calls_per_second: 8, talk: 500ms, ring: 200ms}

# Two rooms with a link between them (docs/reference/policies.md). East has pub, sub1 and the fleet east; west has sub2 and the fleet west.
name: two-rooms
profile: lab
policies: {partition: islands}

nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager]}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager]}

fleets:
  - {name: east, host: 41}
  - {name: west, host: 42}

recorders:
  - {name: recorder, host: 51}

groups:
  - {name: sub1-first, members: [sub1, sub2]}
  - {name: sub2-first, members: [sub2, sub1]}

phones:
  - {first: 1001, count: 16, group: sub1-first, fleet: east}
  - {first: 2001, count: 16, group: sub2-first, fleet: west}
  # These stand in the west, and are at home across the link.
  - {first: 3001, count: 12, group: sub1-first, fleet: west}

traffic: {seed: 7, phone_calls_per_second: 8, talk: 500ms, ring: 200ms}

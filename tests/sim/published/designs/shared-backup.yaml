# 2:1 redundancy, telephony only: sub3 backs both sub1 and sub2, and has room for the phones of one.
name: shared-backup
nodes:
  - {name: pub, role: publisher, host: 1, services: []}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager], capacity: 80}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager], capacity: 80}
  - {name: sub3, role: subscriber, host: 4, services: [callmanager], capacity: 80}
fleets:
  - {name: office, host: 41}
groups:
  - {name: first, members: [sub1, sub3]}
  - {name: second, members: [sub2, sub3]}
phones:
  - {first: 3000, count: 80, group: first, fleet: office}
  - {first: 4000, count: 80, group: second, fleet: office}
traffic: {phone_calls_per_second: 0.15, talk: 45s}

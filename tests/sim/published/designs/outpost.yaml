# Telephony only: two servers at Head, a third at Outpost, and phones and a gateway in both places.
name: outpost
nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager], place: Head}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager], place: Head}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager], place: Outpost}
fleets:
  - {name: head, host: 41, place: Head}
  - {name: outpost, host: 42, place: Outpost}
groups:
  - {name: head, members: [sub1, sub2]}
  - {name: outpost, members: [sub2, sub1]}
phones:
  - {first: 3000, count: 120, group: head, fleet: head}
  - {first: 4000, count: 30, group: outpost, fleet: outpost}
gateways:
  - {name: pri1, channels: 30, group: head, fleet: head}
  - {name: pri2, channels: 30, group: outpost, fleet: outpost}
traffic: {phone_calls_per_second: 0.15, talk: 45s}

name: late-end-of-ring
nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}
peripheral_gateways:
  - {name: pga, side: A, host: 4, pair: 5000, ctimanager: sub2}
  - {name: pgb, side: B, host: 5, pair: 5000, ctimanager: sub1}
controllers:
  - {name: icma, side: A, host: 6}
fleets:
  - {name: fleet, host: 8}
recorders:
  - {name: recorder, host: 9}
groups:
  - {name: east, members: [pub, sub1, sub2]}
  - {name: west, members: [sub1, pub, sub2]}
phones:
  - {first: "+442079460000", count: 3, group: east}
  - {first: "+442079460003", count: 15, group: west}
gateways:
  - {name: gw1, channels: 35, group: west}
  - {name: gw2, channels: 107, group: west}
skills:
  - {name: skill1, number: 1}
dialled:
  - {number: 80001, group: east, skill: skill1, pair: 5000}
agents:
  - {first: 5001, count: 18, phone: "+442079460000", skill: skill1, spread: true, pair: 5000}
traffic: {agent_calls_per_second: 0.8, patience: 28s, fickle_percent: 64}

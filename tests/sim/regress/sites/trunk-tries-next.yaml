name: trunk-tries-next
profile: lab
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
  - {name: fleet, host: 9}
recorders:
  - {name: recorder, host: 10}
groups:
  - {name: east, members: [sub2, pub]}
  - {name: west, members: [sub2, sub1, pub]}
phones:
  - {first: 2000, count: 1, group: east}
  - {first: 2001, count: 6, group: west}
gateways:
  - {name: gw1, channels: 107, group: east, trunk: true}
  - {name: gw2, channels: 58, group: east}
skills:
  - {name: skill1, number: 1}
dialled:
  - {number: 80001, group: east, skill: skill1, pair: 5000}
agents:
  - {first: 5001, count: 7, phone: 2000, skill: skill1, spread: true, pair: 5000}
traffic: {agent_calls_per_second: 1.8, talk: 3s, ring: 2197ms, patience: 1s, conference_percent: 15, transfer_percent: 0, fickle_percent: 17}
policies: {control: until_clear, login: retry}

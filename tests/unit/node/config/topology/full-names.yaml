# Names and numbers as real sites have them. The names of the servers are as long as they may be.
name: full-names
nodes:
  - {name: cm-pub1.voice.emea.corporate-holdings-international.example.com, role: publisher, host: 1, services: [], place: North}
  - {name: cm-sub1.voice.emea.corporate-holdings-international.example.com, role: subscriber, host: 2, services: [callmanager, ctimanager], place: North}
  - {name: 10.1.2.3, role: subscriber, host: 3, services: [callmanager, ctimanager, tftp], place: South}
peripheral_gateways:
  - {name: cce-pga.voice.emea.corporate-holdings-international.example.com, side: A, host: 21, pair: 5000, ctimanager: cm-sub1.voice.emea.corporate-holdings-international.example.com, place: North}
  - {name: cce-pgb.voice.emea.corporate-holdings-international.example.com, side: B, host: 22, pair: 5000, ctimanager: 10.1.2.3, place: South}
controllers:
  - {name: rogger1.voice.emea.corporate-holdings-international.example.com, side: A, host: 31, place: North}
  - {name: rogger2.voice.emea.corporate-holdings-international.example.com, side: B, host: 32, place: South}
fleets: [{name: floor, host: 41}]
recorders: [{name: recorder, host: 51}]
groups: [{name: North then South, members: [cm-sub1.voice.emea.corporate-holdings-international.example.com, 10.1.2.3]}]
phones:
  - {first: +442079460000, count: 60, group: North then South, fleet: floor, place: Leeds}
  - {first: 0100, count: 30, group: North then South, fleet: floor, name: CSF desk 1, place: York}
gateways:
  - {name: S0/SU0/DS1-0@gw1.example.com, channels: 3000, group: North then South, fleet: floor, place: North}
skills: [{name: s, number: 1}]
dialled: [{number: +44800XXX, name: Sales RP, group: North then South, skill: s, pair: 5000}]
agents: [{first: 1, count: 20, phone: +442079460000, skill: s, pair: 5000}, {first: 100, count: 10, phone: 0100, skill: s, pair: 5000}]
traffic: {agent_calls_per_second: 2, phone_calls_per_second: 2, talk: 3s, transfer_percent: 20}

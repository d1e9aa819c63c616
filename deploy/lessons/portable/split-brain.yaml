# One cut, played under each value of the policy `partition`.
name: split-brain
lesson: 9
title: Consistency or availability
backends: [netns, sim]
topology: two-rooms
partition: [refuse, islands]

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: home, within: 20s, text: all phones are at home}
  - {step: lead, target: pub, within: 5s, text: pub leads}
  - {step: look_on, within: 1s, text: calls have begun}

# The cut lasts 4 s. The phones across it give sub1 up within 3 s, and sub1 keeps an idle phone's registration for at least 6 s.
when:
  - step: say
    under: refuse
    text: >-
      pub and sub1 stand in the east room, and sub2 in the west. Phones 2001 to 2016 are in the west and use sub2; 3001 to 3012 are
      in the west and use sub1. We cut the link between the rooms for four seconds, first under the policy refuse.
  - step: say
    under: islands
    text: >-
      The same rooms, phones and cut, now under the policy islands, which is how Unified CM behaves. A node without a quorum goes on
      serving the phones that reach it.
  - {step: cut, sides: "pub,sub1,east / sub2,west", text: the link between the rooms is cut}
  - {step: look_on, within: 1s, text: sub2 has lost its lease}

  - step: ask
    under: refuse
    text: >-
      sub2 is healthy and hears the phones of its room, but cannot reach a majority. Can phone 2001 call phone 2002 on the next desk?
    choices: "Yes | No"
    answer: "No"
  - step: say
    under: islands
    text: >-
      sub2 has lost its lease again, but now it connects calls within its room. It cannot know what the east decides meanwhile.
  - {step: look_on, within: 2500ms, text: the phones across the cut have given sub1 up}

  - step: say
    under: refuse
    text: >-
      sub2 refuses every new call, because the majority may have given its phones to another node. Phones 3001 to 3012 have given sub1
      up and ask sub2, which cannot commit their registrations and refuses them too. The view Cluster shows the west out of service.
  - step: ask
    under: islands
    text: >-
      sub2 has registered phones of sub1 at once, without an entry in any log: these registrations are provisional. sub1 has not
      yet let the old ones expire. What happens to such a phone when the link returns?
    choices: It stays with sub2 | It is reset
    answer: It is reset
  - {step: look_on, within: 500ms, text: the cut has lasted four seconds}
  - {step: heal, text: the link is back}
  - {step: look_on, within: 2s, text: the nodes have met}

  - step: say
    under: refuse
    text: >-
      The link is back, and the phones of the west have registered again. There was nothing to reconcile, because no phone was ever
      served by two nodes. That is consistency, and the west paid for it with its calls.
  - step: say
    under: islands
    text: >-
      The nodes have exchanged their registrations. A phone that both had is a duplicate, so both give it up, and it is reset and
      registers once more. sub2 records its other phones through Raft; they notice nothing.
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: home, within: 30s, text: all phones are at home again}
  - {step: quiet, within: 30s, text: all calls are over}
  - {step: settled, within: 10s, text: all nodes hold the same state}

  - step: say
    under: islands
    text: >-
      The registry is right again, but during the cut it was wrong, and two nodes claimed one phone. During a cut a cluster can give
      one answer everywhere, or an answer to everybody, but not both.

promises:
  - {id: L9-REFUSES, judge: minority_refuses, when: refuse, must: true, text: The west refuses calls and registrations}
  - {id: L9-ONE-OWNER, judge: REG-2, when: refuse, must: true, text: No phone is served by two nodes}
  - {id: L9-SERVES, judge: minority_serves, when: islands, must: true, text: The west takes calls and registrations}
  - {id: L9-RESETS, judge: duplicates_reset, when: islands, must: true, text: Duplicates are reset at the heal and register again}
  - {id: L9-CONVERGES, judge: ISL-2, when: islands, must: true, text: The registry shows every phone where it is served}

# One cut, played under each value of the policy `partition`.
name: split-brain
lesson: 11
title: Consistency or availability
backends: [netns, sim]
topology: lesson-rooms
partition: [refuse, islands]

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: home, within: 20s, text: all phones are at home}
  - {step: lead, target: S1, within: 5s, text: S1 leads}
  - {step: look_on, within: 1s, text: calls have begun}

# The cut lasts 4 s. The phones across it give S2 up within 3 s, and S2 keeps an idle phone's registration for at least 6 s.
when:
  - step: say
    under: refuse
    show: servers
    text: >-
      Waiting for a majority has a price. To see it, we put S1 and S2 into a room in the west, and S3 into a room in the
      east.
  - step: say
    under: islands
    show: servers
    text: >-
      The same rooms again, with another rule, *islands*: a server without a majority goes on
      serving the phones that reach it.
  - step: say
    show: roles phones
    text: >-
      Each small box is a phone, with the server that it uses. The guests stand in the east room, but use S2 in the west.
      We now cut the rooms apart for four seconds.
  - {step: cut, sides: "S1,S2,west / S3,east", text: the link between the rooms is cut}
  - {step: look_on, within: 1s, text: S3 has lost its lease}

  - step: ask
    under: refuse
    show: roles
    text: >-
      S3 runs, and hears the phones of its room, but reaches no majority. May it connect a call between two of them?
    choices: "Yes | No"
    answer: "No"
  - step: say
    under: islands
    text: >-
      S3 has no majority, but this time it connects calls within its room. It cannot know what the west decides meanwhile.
  - {step: look_on, within: 2500ms, text: the phones across the cut have given S2 up}

  - step: say
    under: refuse
    show: roles phones
    text: >-
      S3 follows the rule *refuse*: it takes no new call, because the majority may have given its phones to another
      server. It cannot register the guests either.
  - step: ask
    under: islands
    text: >-
      S3 has registered the guests, without an entry in any log. One that S2 still counts as its own is a *duplicate*.
      What happens to it when the cut is repaired?
    choices: It stays with S3 | It must register again
    answer: It must register again
  - {step: look_on, within: 500ms, text: the cut has lasted four seconds}
  - {step: heal, text: the link is back}
  - {step: look_on, within: 2s, text: the nodes have met}

  - step: say
    under: refuse
    text: >-
      The cut is repaired, and the east is served again. No phone was ever served by two servers. That is *consistency*:
      one truth everywhere. The east paid for it with its calls.
  - step: say
    under: islands
    text: >-
      The servers have compared their phones. They *reset* each duplicate: both drop it, and it registers again. The east
      had service during the cut. That is *availability*.
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: home, within: 30s, text: all phones are at home again}
  - {step: quiet, within: 30s, text: all calls are over}
  - {step: settled, within: 10s, text: all nodes hold the same state}

  - step: say
    under: islands
    show: roles comparison
    text: >-
      During a cut, servers can be consistent or available, but not both. In the table, a *quorum* is a majority, a
      *node* is a server, and a *provisional* registration is one without an entry.
  - step: claim
    under: refuse
    text: A server that waits for a majority registers no phone during a cut.
    evidence: S3 loses its lease | not a phone is registered with S3 | S3 follows S1
  - step: claim
    under: islands
    text: A server that does not wait for a majority registers phones during a cut.
    evidence: S3 loses its lease | a phone is registered with S3 | S3 follows S1

promises:
  - {id: L9-REFUSES, judge: minority_refuses, when: refuse, must: true, text: The east refuses calls and registrations.}
  - {id: L9-ONE-OWNER, judge: REG-2, when: refuse, must: true, text: No phone is served by two servers.}
  - {id: L9-SERVES, judge: minority_serves, when: islands, must: true, text: The east takes calls and registrations.}
  - {id: L9-RESETS, judge: duplicates_reset, when: islands, must: true, text: Duplicates are reset after the cut and register again.}
  - {id: L9-CONVERGES, judge: ISL-2, when: islands, must: true, text: The registry shows every phone where it is served.}
  - {id: ELECTION-SAFETY, judge: election_safety, must: true,
     text: "Election Safety: a term has at most one leader."}
  - {id: STATE-MACHINE-SAFETY, judge: state_machine_safety, must: true,
     text: "State Machine Safety: no two servers apply different entries with the same number."}

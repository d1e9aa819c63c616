# Figure 7 of the Raft paper: the logs decide who can be elected.
name: who-can-win
lesson: 14
title: Who can win with these logs?
topology: lesson-seven
start_together: true
logs:
  - {node: L, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]}
  - {node: a, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6]}
  - {node: b, terms: [1, 1, 1, 4]}
  - {node: c, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]}
  - {node: d, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]}
  - {node: e, terms: [1, 1, 1, 4, 4, 4, 4]}
  - {node: f, terms: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]}

given:
  - {step: look_on, within: 50ms, text: the servers are connected}

when:
  - step: say
    show: grid
    text: >-
      After many crashes, seven servers hold these logs. They are those of Figure 7 of the paper that introduced Raft.
      There, L is elected next.
  - {step: break, target: L}
  - {step: look_on, within: 1ms, text: time passes}

  - step: ask
    show: grid roles votes
    text: >-
      Here L crashes first. A candidate needs four votes, and gets none from a server with a more *up-to-date* log.
      Which is more up to date?
    choices: "The long log of f | The short log of b"
    answer: "The short log of b"

  - step: ask
    text: >-
      The term of the last entry decides: 4 is later than 3. Only between equal terms does the longer log win. So who
      can get four votes, with its own?
    choices: "Only d | a, c and d | a, c, d and e"
    answer: "a, c and d"

  - step: choose
    text: >-
      Whoever times out first asks for votes. Who shall it be?
    choices: "a | d | e"
  - {branch: 1, step: time_out, target: a}
  - {branch: 1, step: until, within: 1s, text: "a has a majority, and leads term 8"}

  - step: say
    branch: 1
    text: >-
      c and d refuse, because their logs are ahead. But b, e and f vote for a. With its own vote that makes four, so a
      leads term 8.
  - {branch: 1, step: until, within: 3s, text: "f learns that entry 11"}
  - {branch: 1, step: look_on, within: 100ms, text: time passes}

  - step: say
    branch: 1
    text: >-
      Every running server now has the log of a. c and d have lost their last entries. No majority ever held those, so
      none was committed.

  - step: claim
    branch: 1
    text: >-
      A server without the newest entries was elected, and only entries of a minority were overwritten.
    evidence: >-
      a has a majority, and leads term 8 | d drops 3 uncommitted entries from index 10
  - {branch: 2, step: time_out, target: d}
  - {branch: 2, step: until, within: 1s, text: "d has a majority, and leads term 8"}
  - {branch: 2, step: look_on, within: 2ms, text: time passes}

  - step: say
    branch: 2
    text: >-
      No log is more up to date than that of d, so all running servers vote for it. It leads term 8.
  - {branch: 2, step: until, within: 3s, text: "f learns that entry 14"}
  - {branch: 2, step: look_on, within: 100ms, text: time passes}

  - step: say
    branch: 2
    text: >-
      Every running server now has the log of d. Its entries of term 7 were on one server, and are committed after all.
      Under a or c they would be gone.

  - step: claim
    branch: 2
    text: >-
      Entries that only one server held were committed, because that server was elected.
    evidence: >-
      d has a majority, and leads term 8 | a appends entry 12 of term 7 | d commits up to entry 13
  - {branch: 3, step: time_out, target: e}
  - {branch: 3, step: look_on, within: 30ms, text: time passes}

  - step: say
    branch: 3
    text: >-
      Only b and f vote for e, which makes three. It lacks the entries of terms 5 and 6. Those up to entry 9 are on a
      majority, and may be committed.
  - {branch: 3, step: until, within: 5s, text: "has a majority"}

  - step: say
    branch: 3
    text: >-
      Term 8 has no leader. Another timer has run out, and a server with all those entries has won a later term.

  - step: claim
    branch: 3
    text: >-
      A server that lacks entries of a majority was not elected.
    evidence: >-
      e asks a for a vote in term 8 | not e has a majority | has a majority | not e has a majority

promises:
  - {id: ELECTION-SAFETY, judge: election_safety, must: true,
     text: "Election Safety: a term has at most one leader."}
  - {id: LEADER-APPEND-ONLY, judge: leader_append_only, must: true,
     text: "Leader Append-Only: a leader only adds to its log, and never changes an entry."}
  - {id: LOG-MATCHING, judge: log_matching, must: true,
     text: "Log Matching: logs with an entry of the same number and term are equal up to it."}
  - {id: LEADER-COMPLETENESS, judge: leader_completeness, must: true,
     text: "Leader Completeness: a new leader has every committed entry."}
  - {id: STATE-MACHINE-SAFETY, judge: state_machine_safety, must: true,
     text: "State Machine Safety: no two servers apply different entries with the same number."}

/* sim_bug: the rules of Raft that a simulation can switch off, one at a time, to show why each is
 * there. sim_bug_plant does that.
 *
 * Unlike the bugs of node/base/plant.h they are in every build. Only the simulation contains them;
 * no daemon does. */
#ifndef CLUSTER_SIM_SIM_BUG_H
#define CLUSTER_SIM_SIM_BUG_H

/* X(name, its word, the rule that is off, its section in the Raft paper, the harm) */
#define SIM_BUG_MAP(X)                                                                             \
    X(VOTES_TWICE, "votes-twice", "a server gives one vote in a term", "5.2", TWO_LEADERS)         \
    X(FORGETS_VOTE, "forgets-vote", "term and vote are stored before the answer", "5.2",           \
      TWO_LEADERS)                                                                                 \
    X(VOTES_FOR_ANY_LOG, "votes-for-any-log",                                                      \
      "a server votes only for a log that is at least as up to date as its own", "5.4.1",          \
      LOST_WRITE)                                                                                  \
    X(SKIPS_PREVIOUS_ENTRY, "skips-previous-entry",                                                \
      "a follower checks the entry before the new ones", "5.3", LOST_WRITE)                        \
    X(ACKNOWLEDGES_UNSYNCED, "acknowledges-unsynced",                                              \
      "a follower answers only what is on its disk", "5.3", LOST_WRITE)                            \
    X(COUNTS_OLD_ANSWERS, "counts-old-answers", "answers of an earlier term are ignored", "5.1",   \
      TWO_LEADERS)                                                                                 \
    X(COUNTS_OLD_TERMS, "counts-old-terms",                                                        \
      "a leader commits only entries of its own term by counting (Figure 8)", "5.4.2", LOST_WRITE) \
    X(READS_WITHOUT_MAJORITY, "reads-without-majority",                                            \
      "a leader confirms that it leads before it answers a read", "8", STALE_READ)                 \
    X(READS_BEFORE_FIRST_COMMIT, "reads-before-first-commit",                                      \
      "a new leader commits an entry before it answers a read", "8", STALE_READ)                   \
    X(APPLIES_RETRIES_TWICE, "applies-retries-twice", "a repeated request takes effect once", "8", \
      DOUBLED_WRITE)

enum sim_bug {
    SIM_BUG_NONE,
#define X(name, word, rule, section, harm) SIM_BUG_##name,
    SIM_BUG_MAP(X)
#undef X
        SIM_BUG_COUNT
};

enum sim_bug_harm {
    SIM_BUG_HARM_TWO_LEADERS,
    SIM_BUG_HARM_LOST_WRITE,
    SIM_BUG_HARM_DOUBLED_WRITE,
    SIM_BUG_HARM_STALE_READ
};

struct sim_bug_row {
    const char *word, *rule, *section;
    enum sim_bug_harm harm;
};

/* `bug` is not NONE. */
const struct sim_bug_row *sim_bug_row(enum sim_bug bug);

#endif

#include "node/base/raft_cause.h"

#include <stdio.h>
#include <string.h>

#define WORD(name, word) [RAFT_CAUSE_##name] = #word,
static const char *const words[RAFT_CAUSE_COUNT] = {RAFT_CAUSE_MAP(WORD)};

const char *raft_cause_text(enum raft_cause cause)
{
    return words[cause];
}

struct event raft_cause_put(enum raft_cause cause, struct event e)
{
    snprintf(e.text, sizeof e.text, "%s", cause != RAFT_CAUSE_NONE ? words[cause] : "");
    return e;
}

enum raft_cause raft_cause_of(const struct event *e)
{
    for (enum raft_cause cause = RAFT_CAUSE_NONE + 1; cause < RAFT_CAUSE_COUNT; cause++) {
        if (strcmp(e->text, words[cause]) == 0) {
            return cause;
        }
    }
    return RAFT_CAUSE_NONE;
}

const char *raft_cause_change_text(enum member_change change)
{
    static const char *const changes[] = {"?", "announced", "spare", "standby", "voter"};
    return (unsigned)change <= CHANGE_VOTER ? changes[change] : "?";
}

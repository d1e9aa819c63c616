#include "cluster/sim/sim_bug.h"

#include "node/base/err.h"

static const struct sim_bug_row rows[SIM_BUG_COUNT] = {
#define X(name, word, rule, section, harm) \
    [SIM_BUG_##name] = {word, rule, section, SIM_BUG_HARM_##harm},
    SIM_BUG_MAP(X)
#undef X
};

const struct sim_bug_row *sim_bug_row(enum sim_bug bug)
{
    ASSERT(bug > SIM_BUG_NONE && bug < SIM_BUG_COUNT);
    return &rows[bug];
}

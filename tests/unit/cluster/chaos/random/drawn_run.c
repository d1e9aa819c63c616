#include "tests/unit/cluster/chaos/random/drawn_run.h"

#include "cluster/chaos/random/chaos_draw.h"
#include "node/base/minmax.h"

#include <stdio.h>

#define FAULTS_US INT64_C(130000000)
#define CALLS     "2"

static void add_flavour(uint64_t seed, enum flavour flavour, struct scenario *s)
{
    s->site.islands = flavour == ISLANDS;
    if (flavour == CTI) {
        chaos_draw_cti(seed, s);
    } else if (flavour == SIP) {
        chaos_draw_sip(seed, s);
    }
}

struct scenario *drawn_run(uint64_t seed, enum flavour flavour, uint32_t kinds)
{
    struct scenario *s = chaos_draw_with_site(seed, "lab", kinds);
    add_flavour(seed, flavour, s);
    return s;
}

struct scenario *drawn_run_long(uint64_t seed, enum flavour flavour, uint32_t kinds)
{
    struct scenario *s = chaos_draw_with_site(seed, "lab", kinds);
    s->site.phones = min(s->site.phones, (uint32_t)DRAWN_RUN_PHONES);
    s->site.agents = min(s->site.agents, s->site.phones / 2);
    snprintf(s->site.agent_calls_per_second, NAME_LEN, CALLS);
    snprintf(s->site.phone_calls_per_second, NAME_LEN, CALLS);
    add_flavour(seed, flavour, s);

    const int64_t times = FAULTS_US / s->when[0].within.us;
    s->when[0].within = scenario_time_hundredths(FAULTS_US);
    for (struct scenario_entry *e = s->faults; e < s->faults + s->faults_count; e++) {
        e->at = scenario_time_exact(e->at.us * times);
        e->lasts = scenario_time_exact(e->lasts.us * times);
    }
    return s;
}

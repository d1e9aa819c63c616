#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/outages.h"
#include "node/base/minmax.h"
#include "node/base/wiped.h"

/* Whether the crash overlaps an injected memory shortage, in which the kernel may kill the
 * process. */
static bool starved(const struct history *h, const struct history_outage *end)
{
    /* The crash is dated by the process's last event, which may precede the fault. */
    return disturbance_in(h, proc_set_of(end->proc), DISTURBANCE_MEMORY, end->from - 1, end->until);
}

void check_proc_1(const struct history *h, struct check_result *ret)
{
    uint64_t starts = 0;
    uint32_t died = 0;
    uint32_t hung = 0;
    uint32_t powered_off = 0;
    const struct history_outage *first = NULL;

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        starts += e->kind == EVENT_PROCESS_START;
        ret->cases.judged += e->kind == EVENT_PROCESS_START && history_covers(h, e->at.us);
    }

    for (uint32_t i = 0; i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        /* A process that is silent may yet turn out to hang, so the end of the outage counts. */
        const bool crashed = o->outside && o->fault == FAULT_CRASH && history_covers(h, o->until);
        const bool counts = crashed && !starved(h, o);
        cases_excuse(&ret->cases, crashed && !counts, "the process was short of memory on purpose");
        died += counts;
        hung += o->outside && history_hangs(o);
        powered_off +=
            o->outside && o->fault == FAULT_POWER && strcmp(o->what, WIPED_FAULT_TEXT) != 0;
        if (counts && first == NULL) {
            first = o;
        }
    }

    if (first != NULL) {
        ret->example = (struct check_example){.at_us = first->from, .proc = first->proc};
        check_report(ret, VERDICT_FAIL,
                     "%llu %s a process ended unexpectedly, first %s after %lld s: another tool, "
                     "the kernel, or a crash; "
                     "its log may say more",
                     COUNTED(died, "time", "times"), topology_name(h->topology, first->proc),
                     (long long)(max(first->from - h->begin_us, 0) / 1000000));
        return;
    }

    check_report(ret, check_verdict_of(starts, 0), "%llu %s, no unexpected exit; %llu %s%s%s",
                 COUNTED(starts, "start", "starts"),
                 COUNTED(hung, "unexpected hang", "unexpected hangs"),
                 powered_off > 0 ? "; a machine was turned off from outside" : "",
                 outages_wiped(h) != 0 ? "; a disk was lost" : "");
}

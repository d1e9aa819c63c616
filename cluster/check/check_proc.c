#include "cluster/check/judges.h"

/* Whoever takes a process its memory asks the kernel to kill it. */
static bool starved(const struct history *h, const struct history_outage *end)
{
    /* Its end is known by its last word, which may be older than the fault. */
    for (HISTORY_OUTAGES(i, h, end->from, end->until)) {
        if (h->outages[i].fault == FAULT_STARVE_MEMORY &&
            proc_id_eq(h->outages[i].proc, end->proc)) {
            return true;
        }
    }
    return false;
}

void check_proc_1(const struct history *h, struct check_result *ret)
{
    uint64_t starts = 0;
    uint32_t died = 0, still = 0, off = 0;
    const struct history_outage *first = NULL;
    for (size_t i = 0; i < h->events_n; i++) {
        starts += h->events[i].kind == EVENT_PROCESS_START ? 1 : 0;
    }
    for (uint32_t i = 0; i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        bool counts = o->outside && o->fault == FAULT_CRASH && !starved(h, o);
        died += counts ? 1 : 0;
        still += o->outside && history_hangs(o) ? 1 : 0;
        off += o->outside && o->fault == FAULT_POWER ? 1 : 0;
        first = counts && first == NULL ? o : first;
    }
    if (first != NULL) {
        check_say(ret, VERDICT_FAIL,
                  "%u times a process ended unexpectedly, first %s after %lld s: another tool, the "
                  "kernel, or a crash; its log may say more",
                  died, topology_name(h->topology, first->proc),
                  (long long)((first->from - h->begin_us) / 1000000));
        return;
    }
    check_say(ret, check_verdict(starts, 0),
              "%llu starts, no unexpected exit; %u unexpected hangs%s", (unsigned long long)starts,
              still, off > 0 ? "; a machine was turned off from outside" : "");
}

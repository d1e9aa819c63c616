/* fault_event: the one writer and the one reader of a fault's events, for simulated and real runs.
 *
 * A fault has an event for each process that it affects. Each holds the whole description, except
 * that it names only its own process of the sides. */
#ifndef NODE_BASE_FAULT_EVENT_H
#define NODE_BASE_FAULT_EVENT_H

#include "node/base/event.h"
#include "node/base/topology.h"

/* A delay is harmless only if it fits this many times into the site's shortest timer. */
#define FAULT_EVENT_HARMLESS_PART 10
/* The checks allow for this much delay on each link and disk, even in virtual time. */
#define FAULT_EVENT_HARMLESS_US INT64_C(2000)

struct fault_event {
    uint32_t id; /* 0: nobody ordered it, or the run is of the first two releases */
    enum fault_kind kind;
    enum service service;
    char entry[NAME_LEN];
    bool outside; /* nobody ordered it */
    bool one_way;
    enum fault_net net;
    struct fault_amounts amounts;
    uint64_t parts[2]; /* proc_sets; a single target is the first */
};

/* Fill in the members of a fault's or heal's event that describe the fault, for its process `peer`.
 * `e->net` stays empty unless the fault is one of a network. */
void fault_event_write(const struct fault_event *f, struct proc_id peer, struct event *e);
/* `parts` has only the event's own process. Up to release 1.2, no event has amounts, and only a
 * private cut tells its network. */
struct fault_event fault_event_read(const struct event *e);

/* Whether the fault can do no harm at `proc`, so that it explains nothing there: it is a delay that
 * no timer notices, or of the private network, which only the sides of a pair use. With no `proc`,
 * only the delay counts. */
bool fault_event_is_harmless(const struct topology *t, const struct fault_event *f,
                             struct proc_id proc);

#endif

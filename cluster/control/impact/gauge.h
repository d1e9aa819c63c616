/* gauge: which parts of a site work now, given its events so far and the current loss.
 *
 * A phone whose server is lost does not work from that moment on, however late it notices. */
#ifndef CLUSTER_CONTROL_IMPACT_GAUGE_H
#define CLUSTER_CONTROL_IMPACT_GAUGE_H

#include "cluster/control/impact/loss.h"
#include "node/base/event.h"

enum gauge_kind {
    GAUGE_PHONES,   /* registered with a CallManager that it reaches */
    GAUGE_GATEWAYS, /* likewise */
    GAUGE_AGENTS,   /* logged in, at a phone that works, with a desktop at the active PG side */
    GAUGE_NUMBERS,  /* a customer who dials it can be routed to an agent who works */
    GAUGE_KINDS
};

struct gauge_device {
    struct proc_id node, first_choice, fleet;
    int64_t index;               /* route points: of the log entry that named the node */
    struct call_id routed, rang; /* agents' phones: the last call of each */
    bool preserved, drains, logged_in;
};

struct gauge {
    const struct topology *topology;
    const struct loss *loss; /* NULL: none */
    uint32_t total[GAUGE_KINDS];
    struct gauge_device *devices; /* by device.v */
    struct agent_info *agents;
    uint64_t active, disabled;       /* PG sides; controller sides */
    uint64_t unaware[PROCS_MAX + 1]; /* by fleet: lost PG sides that its desktops still wait for */
    int64_t changed_us;              /* when something last moved */
    int64_t reached_us;              /* when a customer last reached an agent */
    /* Filled in by gauge_read. */
    bool stale;
    bool *works[GAUGE_KINDS];
    uint32_t out[GAUGE_KINDS];
    uint32_t away;      /* phones and gateways that are not with their first choice */
    uint32_t preserved; /* phones that wait for the end of a call */
    uint64_t control;   /* PG sides that are active, and have their CTI Manager */
};

void gauge_init(struct gauge *g, const struct topology *t);
void gauge_deinit(struct gauge *g);
/* The next event. */
void gauge_take(struct gauge *g, const struct event *e);
/* The loss begins; NULL: it ends. It is borrowed. */
void gauge_lose(struct gauge *g, const struct loss *loss, int64_t at_us);
/* Brings the second part up to date; returns whether everything works. */
bool gauge_read(struct gauge *g);
/* The device of the nth of a kind. */
struct device_id gauge_device(const struct gauge *g, enum gauge_kind kind, uint32_t nth);

#endif

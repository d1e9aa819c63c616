#include "node/base/fault_event.h"

#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <stdio.h>
#include <string.h>

void fault_event_write(const struct fault_event *f, struct proc_id peer, struct event *e)
{
    e->peer = peer;
    e->epoch = f->id;
    e->value = proc_set_has(f->parts[1], peer) ? FAULT_PART_OTHER : FAULT_PART_TARGET;
    if (f->outside) {
        e->value = FAULT_PART_OUTSIDE;
    }
    e->value2 = f->kind;
    e->net = fault_has_parts(f->kind) ? f->net : FAULT_NET_NONE;
    e->amounts = f->amounts;

    if (f->kind == FAULT_PRIVATE && f->one_way) {
        snprintf(e->text, sizeof e->text, "%s %s %s", fault_row(f->kind)->how,
                 fault_row(FAULT_ONE_WAY)->detail, fault_row(f->kind)->detail);
        return;
    }
    fault_text(f->kind, f->service, e->text, sizeof e->text);
    fault_add_entry(f->entry, e->text, sizeof e->text);
}

struct fault_event fault_event_read(const struct event *e)
{
    struct fault_event f = {.id = event_fault_id(e),
                            .kind = event_fault(e),
                            .service = fault_service(e->text),
                            .outside = event_fault_is_outside(e),
                            .net = e->net,
                            .amounts = e->amounts};
    f.parts[event_fault_part(e)] = proc_set_of(e->peer);
    f.one_way = f.kind == FAULT_ONE_WAY;

    if (f.kind == FAULT_PRIVATE) {
        f.net = FAULT_NET_PRIVATE;
        f.one_way = strstr(e->text, fault_row(FAULT_ONE_WAY)->detail) != NULL;
    }

    const char *space = strchr(e->text, ' ');
    if (f.kind == FAULT_ENTRY && space != NULL) {
        snprintf(f.entry, sizeof f.entry, "%.*s", (int)sizeof f.entry - 1, space + 1);
    }
    return f;
}

static int64_t harmless_delay_us(const struct topology_timers *t)
{
    const struct duration timers[] = {t->raft_heartbeat, t->lease_renew, t->private_heartbeat,
                                      t->mesh_heartbeat, t->media_interval};
    int64_t us = FAULT_EVENT_HARMLESS_US;
    for (size_t i = 0; i < sizeof timers / sizeof timers[0]; i++) {
        us = min(us, timers[i].us / FAULT_EVENT_HARMLESS_PART);
    }
    return us;
}

bool fault_event_is_harmless(const struct topology *t, const struct fault_event *f,
                             struct proc_id proc)
{
    const struct topology_proc *p = topology_proc_of(t, proc);
    if (f->net == FAULT_NET_PRIVATE && p != NULL && p->kind != PROC_PG && p->kind != PROC_ICM) {
        return true;
    }

    /* A lost packet waits for TCP to resend it, and a limited rate builds a queue of any length. */
    const struct fault_amounts *a = &f->amounts;
    if (a->loss_ppm != 0 || a->rate_kbit != 0) {
        return false;
    }

    const bool known_delay = (f->kind == FAULT_SLOW && f->net != FAULT_NET_NONE) ||
                             (f->kind == FAULT_DISK_SLOW && a->amount > 0);
    return known_delay && a->amount >= 0 &&
           a->amount <= harmless_delay_us(&t->timers) - a->jitter_us;
}

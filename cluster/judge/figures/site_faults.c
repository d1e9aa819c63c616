#include "cluster/judge/figures/site_faults.h"

#include "cluster/judge/figures/site_procs.h"
#include "node/base/fault_event.h"

#include <string.h>

/* A fault between two parts has one event for each process of either part. Events of the first two
 * releases carry no id, so there the time and the text must do. */
static bool extends(const struct site_fault *f, const struct event *e)
{
    if (f->id != event_fault_id(e) || f->from_us != e->at.us) {
        return false;
    }
    return f->id != 0 || (fault_has_parts(f->kind) && strcmp(f->detail, e->text) == 0);
}

static struct site_fault *find_or_add(struct site_state *s, const struct event *e,
                                      const struct fault_event *fault)
{
    for (uint32_t i = 0; i < s->faults_n; i++) {
        if (extends(&s->faults[i], e)) {
            return &s->faults[i];
        }
    }

    if (s->faults_n == SITE_FAULTS_MAX) {
        s->faults_more++;
        return NULL;
    }

    struct site_fault *f = &s->faults[s->faults_n++];
    *f = (struct site_fault){.number = ++s->total.faults,
                             .id = fault->id,
                             .kind = fault->kind,
                             .outside = fault->outside,
                             .one_way = fault->one_way,
                             .net = fault->net,
                             .amounts = fault->amounts,
                             .from_us = e->at.us,
                             .until_us = SITE_NEVER};
    memcpy(f->entry, fault->entry, sizeof f->entry);
    memcpy(f->detail, e->text, sizeof f->detail);
    return f;
}

static void begin(struct site_state *s, const struct event *e)
{
    const struct fault_event fault = fault_event_read(e);
    const struct fault_row *row = fault_row(fault.kind);
    if (row->target == FAULT_TARGET_PROCESS && row->life == FAULT_LIFE_ENDS) {
        site_procs_kill(s, e->peer, e->at.us);
    }

    struct site_fault *f = find_or_add(s, e, &fault);
    if (f == NULL) {
        return;
    }

    f->parts[0] |= fault.parts[0];
    f->parts[1] |= fault.parts[1];
    if (fault_event_is_harmless(s->topology, &fault, e->peer)) {
        f->spared |= proc_set_of(e->peer);
    }
    s->last_fault = *f;
}

static void end(struct site_state *s, struct site_fault *f, int64_t at_us)
{
    s->last_fault = *f;
    s->last_fault.until_us = at_us;

    s->faults_n--;
    memmove(f, f + 1, (size_t)(s->faults + s->faults_n - f) * sizeof *f);
    memset(s->healed, 0, sizeof s->healed);
}

/* Without ids, two cuts of one kind can be told apart only when all heals of one have come. */
static bool heals(const struct site_state *s, const struct site_fault *f, const struct event *e)
{
    if (f->id != 0 || event_fault_id(e) != 0) {
        return f->id == event_fault_id(e);
    }

    const bool complete = (f->parts[0] & ~s->healed[0]) == 0 && (f->parts[1] & ~s->healed[1]) == 0;
    return complete && strcmp(f->detail, e->text) == 0 &&
           proc_set_has(f->parts[event_fault_part(e)], e->peer);
}

static void heal(struct site_state *s, const struct event *e)
{
    if (event_fault_id(e) == 0) {
        s->healed[event_fault_part(e)] |= proc_set_of(e->peer);
    }

    for (uint32_t i = 0; i < s->faults_n; i++) {
        if (heals(s, &s->faults[i], e)) {
            end(s, &s->faults[i], e->at.us);
            return;
        }
    }
}

void site_faults_take(struct site_state *s, const struct event *e)
{
    if (e->kind == EVENT_FAULT) {
        begin(s, e);
    } else {
        heal(s, e);
    }
    s->moved_us = e->at.us;
}

void site_faults_restarted(struct site_state *s, struct proc_id id, int64_t at_us)
{
    for (uint32_t i = 0; i < s->faults_n; i++) {
        struct site_fault *f = &s->faults[i];
        const bool died = f->outside && fault_row(f->kind)->life == FAULT_LIFE_ENDS;
        if (died && proc_set_has(f->parts[0], id) && f->from_us <= at_us) {
            end(s, f, at_us);
            return;
        }
    }
}

bool site_faults_has(const struct site_state *s, struct proc_id id, enum fault_life life)
{
    for (uint32_t i = 0; i < s->faults_n; i++) {
        const struct site_fault *f = &s->faults[i];

        /* A hang ends with the process, but a pulled cable stays out. */
        const bool outlived = life == FAULT_LIFE_SLEEPS && f->from_us < s->procs[id.v].started_us;
        if (proc_set_has(f->parts[0], id) && fault_row(f->kind)->life == life && !outlived) {
            return true;
        }
    }
    return false;
}

uint64_t site_faults_harms(const struct site_fault *f)
{
    return (f->parts[0] | f->parts[1]) & ~f->spared;
}

uint64_t site_faults_cuts(const struct site_state *s, const struct site_fault *f, struct proc_id id)
{
    uint64_t other_part = f->parts[1];
    if (f->kind == FAULT_UNPLUG && other_part == 0) {
        other_part = proc_set_all(s->topology) & ~f->parts[0];
    }

    const bool cuts = f->kind == FAULT_UNPLUG || fault_row(f->kind)->target == FAULT_TARGET_PARTS;
    if (!cuts || f->net == FAULT_NET_PRIVATE) {
        return 0;
    }

    if (proc_set_has(f->parts[0], id)) {
        return other_part;
    }
    return proc_set_has(other_part, id) ? f->parts[0] : 0;
}

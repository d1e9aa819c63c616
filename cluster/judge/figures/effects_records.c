#include "cluster/judge/figures/effects_records.h"

#include "cluster/judge/figures/effects_blame.h"
#include "cluster/judge/figures/effects_cause.h"
#include "node/base/memory.h"

struct effects_cut {
    int64_t key;
    uint32_t before; /* the last one of the same device: index into `cuts`, from 1 */
    uint32_t cause;
    bool awaited, counted;
};

static struct effects_cut *find(const struct effects *all, struct device_id device, int64_t key)
{
    for (uint32_t i = all->by_device[device.v].last_cut; i != 0; i = all->cuts[i - 1].before) {
        if (all->cuts[i - 1].key == key) {
            return &all->cuts[i - 1];
        }
    }
    return NULL;
}

static uint32_t cause_of(const struct effects *all, const struct event *e)
{
    uint32_t cause = effects_cause_of_record(all, e);
    if (cause == 0) {
        cause = effects_cause_of(all, UINT64_MAX, e->at.us);
    }

    const struct effect *f = effects_cause_effect(all, cause);
    return f != NULL && effects_blame_is_stale(all, f, e->at.us) ? 0 : cause;
}

/* The first event of a record decides its cause, because it may be stored much later. */
static struct effects_cut *find_or_add(struct effects *all, const struct event *e, int64_t key)
{
    struct effects_device *d = &all->by_device[e->device.v];
    struct effects_cut *cut = find(all, e->device, key);
    if (cut != NULL) {
        return cut;
    }

    all->cuts = memory_grow(all->cuts, all->cuts_n, &all->cuts_room, sizeof *all->cuts);
    cut = &all->cuts[all->cuts_n++];
    *cut = (struct effects_cut){.key = key, .before = d->last_cut, .cause = cause_of(all, e)};
    d->last_cut = (uint32_t)all->cuts_n;

    if (cut->cause != 0) {
        cut->awaited = true;
        all->at[cut->cause - 1].records_awaited++;
    }
    return cut;
}

static void arrive(struct effects *all, struct effects_cut *cut, bool stored)
{
    if (cut == NULL || cut->cause == 0) {
        return;
    }

    struct effect *f = &all->at[cut->cause - 1];
    f->records_awaited -= cut->awaited;
    f->records_cut += stored && !cut->counted;
    cut->awaited = false;
    cut->counted = cut->counted || stored;
}

void effects_records_take(struct effects *all, const struct event *e)
{
    if (e->kind == EVENT_TCD_WRITTEN && event_tcd_written_partial(e)) {
        (void)find_or_add(all, e, event_tcd_written_key(e));
    } else if (e->kind == EVENT_TCD_STORED && e->reason != REASON_NONE) {
        arrive(all, find_or_add(all, e, event_tcd_stored_key(e)), true);
    } else if (e->kind == EVENT_TCD_DUPLICATE) {
        arrive(all, find(all, e->device, event_tcd_duplicate_key(e)), false);
    }
}

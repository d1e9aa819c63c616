#include "cluster/study/impact/loss_entries.h"

#include "cluster/terminal/memory_text.h"
#include "node/base/ingress.h"
#include "node/base/minmax.h"

#include <string.h>

struct candidate {
    const char *name;
    uint32_t nth;      /* in the file */
    uint64_t channels; /* whose callers may come through it */
    uint64_t likeness; /* with `channels`: equal for entries that are alike */
};

static int largest_first(const void *a, const void *b)
{
    const struct candidate *x = a, *y = b;
    if (x->channels != y->channels) {
        return compare(y->channels, x->channels);
    }
    if (x->likeness != y->likeness) {
        return compare(x->likeness, y->likeness);
    }
    return compare(x->nth, y->nth);
}

static struct candidate gateway_of(const struct topology_gateway *g)
{
    const uint64_t kind = g->cvp_n + g->trunk;
    return (struct candidate){
        .name = g->name, .channels = g->channels, .likeness = kind << 32 | g->group};
}

static struct candidate server_of(const struct topology *t, const char *name)
{
    struct candidate c = {.name = name, .likeness = ingress_closed_by(t, name)};
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        if (ingress_bit(&t->gateways[i], name) != 0) {
            c.channels += t->gateways[i].channels;
        }
    }
    return c;
}

/* A real SIP trunk makes no calls in a simulation. If only such trunks are left, the figures would
 * show an outage that the site does not have. */
static bool can_be_played(const struct topology *t, const char *name)
{
    uint32_t simulated = 0;
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        simulated += proc_id_some(t->gateways[i].fleet);
    }
    return simulated == t->gateways_n || ingress_closed_by(t, name) < simulated;
}

static void add_unlike(struct loss_list *all, const struct topology *t, enum loss_kind kind,
                       struct candidate *c, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        c[i].nth = i;
    }
    qsort(c, n, sizeof *c, largest_first);

    for (uint32_t i = 0, added = 0; i < n && added < LOSS_ENTRIES_MAX;) {
        struct loss loss = {.kind = kind};
        const struct candidate *first = &c[i];
        snprintf(loss.entry, sizeof loss.entry, "%s", first->name);
        for (i++; i < n && c[i].channels == first->channels && c[i].likeness == first->likeness;
             i++) {
            loss.alike++;
        }

        if (can_be_played(t, loss.entry)) {
            all->at = memory_append(all->at, &all->n, &loss, 1, sizeof loss);
            added++;
        }
    }
}

void loss_entries_add(struct loss_list *all, const struct topology *t)
{
    if (!design_routes(t)) {
        return;
    }

    const struct topology_gateway *end = t->gateways + t->gateways_n;
    struct candidate *found = memory_new((size_t)t->gateways_n * GATEWAY_CVP_MAX, sizeof *found);
    uint32_t n = 0;
    for (const struct topology_gateway *g = t->gateways; g < end; g++) {
        if (proc_id_some(g->fleet)) {
            found[n++] = gateway_of(g);
        }
    }
    add_unlike(all, t, LOSS_GATEWAY, found, n);

    n = 0;
    for (const struct topology_gateway *g = t->gateways; g < end; g++) {
        for (uint32_t i = 0; i < g->cvp_n; i++) {
            if (ingress_find(t, g->cvp[i]) == g) {
                found[n++] = server_of(t, g->cvp[i]);
            }
        }
    }
    add_unlike(all, t, LOSS_CVP, found, n);
    free(found);
}

void loss_entries_name(struct loss *loss)
{
    snprintf(loss->id, sizeof loss->id, "%.*s:%s", NAME_LEN / 2, loss_word(loss->kind),
             loss->entry);
    snprintf(loss->title, sizeof loss->title, "the %s %s",
             loss->kind == LOSS_CVP ? "CVP server" : "gateway", loss->entry);
}

bool loss_entries_rename(struct loss *loss, const struct topology *t, const char *id)
{
    const char *word = loss_word(loss->kind);
    const size_t length = strlen(word);
    if (!loss_entries_is(loss) || strncmp(id, word, length) != 0 || id[length] != ':') {
        return false;
    }

    const char *name = id + length + 1;
    if (ingress_find(t, name) == NULL || ingress_is_cvp(t, name) != (loss->kind == LOSS_CVP) ||
        !can_be_played(t, name)) {
        return false;
    }

    snprintf(loss->entry, sizeof loss->entry, "%s", name);
    loss->alike = 0;
    loss_entries_name(loss);
    return true;
}

bool loss_entries_is(const struct loss *loss)
{
    return loss->entry[0] != '\0';
}

bool loss_entries_takes(const struct loss *loss, const struct topology *t, struct device_id device)
{
    return loss->kind == LOSS_GATEWAY && strcmp(topology_device_name(t, device), loss->entry) == 0;
}

static struct candidate candidate_of(const struct loss *loss, const struct topology *t)
{
    if (loss->kind == LOSS_CVP) {
        return server_of(t, loss->entry);
    }
    return gateway_of(ingress_find(t, loss->entry));
}

bool loss_entries_alike(const struct loss *a, const struct loss *b, const struct topology *t)
{
    if (!loss_entries_is(a) || a->kind != b->kind) {
        return false;
    }

    const struct candidate x = candidate_of(a, t);
    const struct candidate y = candidate_of(b, t);
    return x.channels == y.channels && x.likeness == y.likeness;
}

#include "cluster/control/impact/loss.h"

#include "cluster/control/terminal/memory.h"
#include "node/base/members.h"

#define ROW(name, word, heading) [LOSS_##name] = {#word, heading},
static const char *const kinds[][2] = {LOSS_MAP(ROW)};

const char *loss_word(enum loss_kind kind)
{
    return kinds[kind][0];
}

const char *loss_heading(enum loss_kind kind)
{
    return kinds[kind][1];
}

bool loss_is_cut(const struct loss *loss)
{
    return loss->kind == LOSS_NETWORK || loss->kind == LOSS_PRIVATE || loss->kind == LOSS_WAN;
}

bool loss_is_island(const struct loss *loss, const struct topology *t)
{
    return (loss->procs & design_kind(t, PROC_FLEET)) != 0;
}

uint64_t loss_takes(const struct loss *loss, enum service service)
{
    const bool spared =
        loss->service != SERVICE_NONE && service != loss->service && service != SERVICE_CTIMANAGER;
    return loss->kind == LOSS_PRIVATE || spared ? 0 : loss->procs;
}

void loss_parts(const struct loss *loss, const struct topology *t, uint64_t *ret_from,
                uint64_t *ret_to)
{
    const uint64_t all = (UINT64_C(2) << t->procs_n) - 2;
    *ret_from = loss->kind == LOSS_PRIVATE ? design_bit(design_first(loss->procs)) : loss->procs;
    *ret_to = (loss->kind == LOSS_PRIVATE ? loss->procs : all) & ~*ret_from;
}

static void name(struct loss *l, const struct topology *t)
{
    const struct proc_id first = design_first(l->procs);
    const struct topology_proc *p = topology_proc_of(t, first);
    const char *other = topology_name(t, design_next(l->procs, first));
    switch (l->kind) {
    case LOSS_SERVER:
        snprintf(l->id, sizeof l->id, "%s", p->name);
        snprintf(l->title, sizeof l->title, "%s", p->name);
        return;
    case LOSS_SERVICE:
        snprintf(l->id, sizeof l->id, "%s:%s", p->name, service_text(l->service));
        snprintf(l->title, sizeof l->title, "the %s of %s",
                 l->service == SERVICE_CALLMANAGER ? "CallManager" : "CTI Manager", p->name);
        return;
    case LOSS_NETWORK:
        snprintf(l->id, sizeof l->id, "%s:network", p->name);
        snprintf(l->title, sizeof l->title, "the network of %s", p->name);
        return;
    case LOSS_PRIVATE:
        snprintf(l->id, sizeof l->id, "%s:private", p->name);
        snprintf(l->title, sizeof l->title, "the private network of %s and %s", p->name, other);
        return;
    case LOSS_PLACE:
    case LOSS_WAN:
        snprintf(l->id, sizeof l->id, "%s:%s", loss_word(l->kind), p->place);
        snprintf(l->title, sizeof l->title, "%s %s",
                 l->kind == LOSS_WAN ? "the link to" : "all servers in", p->place);
        return;
    case LOSS_PAIR:
        snprintf(l->id, sizeof l->id, "%s+%s", p->name, other);
        snprintf(l->title, sizeof l->title, "%s and %s", p->name, other);
        return;
    }
    UNREACHABLE("every kind of loss is listed");
}

static void add(struct loss_list *all, enum loss_kind kind, uint64_t procs, enum service service)
{
    const struct loss loss = {.kind = kind, .procs = procs, .service = service};
    all->at = memory_append(all->at, &all->n, &loss, 1, sizeof loss);
}

static void add_networks(struct loss_list *all, const struct topology *t)
{
    DESIGN_EACH (id, design_servers(t)) {
        add(all, LOSS_NETWORK, design_bit(id), SERVICE_NONE);
    }
    DESIGN_EACH (id, design_kind(t, PROC_PG) | design_kind(t, PROC_ICM)) {
        const uint64_t sides = design_sides(t, id);
        if (members_count(sides) == 2 && proc_id_eq(design_first(sides), id)) {
            add(all, LOSS_PRIVATE, sides, SERVICE_NONE);
        }
    }
}

/* Each place once, with those of `whom` that stand there. */
static void add_places(struct loss_list *all, const struct topology *t, enum loss_kind kind,
                       uint64_t whom)
{
    DESIGN_EACH (id, whom) {
        const uint64_t there = design_place(t, id) & whom;
        const bool has_link = (design_servers(t) & ~there) != 0;
        if (proc_id_eq(design_first(there), id) && (kind == LOSS_PLACE || has_link)) {
            add(all, kind, there, SERVICE_NONE);
        }
    }
}

struct loss_list loss_list(const struct topology *t, bool crash)
{
    struct loss_list all = {0};
    const uint64_t servers = design_servers(t);
    DESIGN_EACH (id, servers) {
        add(&all, LOSS_SERVER, design_bit(id), SERVICE_NONE);
    }
    DESIGN_EACH (id, servers) {
        if (topology_proc_of(t, id)->callmanager) {
            add(&all, LOSS_SERVICE, design_bit(id), SERVICE_CALLMANAGER);
        }
        if (topology_proc_of(t, id)->ctimanager) {
            add(&all, LOSS_SERVICE, design_bit(id), SERVICE_CTIMANAGER);
        }
    }
    add_networks(&all, t);
    add_places(&all, t, LOSS_PLACE, servers);
    add_places(&all, t, LOSS_WAN, servers | design_kind(t, PROC_FLEET));
    DESIGN_EACH (id, servers) {
        DESIGN_EACH (later, servers & ~(2 * design_bit(id) - 1)) {
            add(&all, LOSS_PAIR, design_bit(id) | design_bit(later), SERVICE_NONE);
        }
    }
    for (uint32_t i = 0; i < all.n; i++) {
        all.at[i].silent = loss_is_cut(&all.at[i]) || (all.at[i].kind != LOSS_SERVICE && !crash);
        name(&all.at[i], t);
    }
    return all;
}

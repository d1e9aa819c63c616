#include "cluster/study/impact/guess_doubt.h"

static const struct guess_doubt certain = {0};

static struct guess_doubt doubt_if(bool open, enum guess guess)
{
    return open ? (struct guess_doubt){.open = true, .guess = guess} : certain;
}

static struct guess_doubt of_site(const struct topology *t, enum guess guess)
{
    return doubt_if(guess_has(t->guessed, guess), guess);
}

static struct guess_doubt of_servers(const struct topology *t, uint64_t servers, enum guess guess)
{
    return doubt_if((guess_doubt_servers(t, guess) & servers) != 0, guess);
}

static struct guess_doubt either(struct guess_doubt first, struct guess_doubt second)
{
    return first.open ? first : second;
}

uint64_t guess_doubt_servers(const struct topology *t, enum guess guess)
{
    uint64_t set = 0;
    PROC_SET_EACH (id, design_servers(t)) {
        if (guess_has(topology_proc_of(t, id)->guessed, guess)) {
            set |= proc_set_of(id);
        }
    }
    return set;
}

bool guess_doubt_about_design(const struct topology *t)
{
    const uint64_t servers = guess_doubt_servers(t, GUESS_SERVER) |
                             guess_doubt_servers(t, GUESS_PLACE) |
                             guess_doubt_servers(t, GUESS_CTIMANAGER);
    const bool calls = guess_has(t->guessed, GUESS_GATEWAYS) || guess_has(t->guessed, GUESS_AGENTS);
    return servers != 0 || (calls && t->gateways_n > 0) ||
           (guess_has(t->guessed, GUESS_LINKS) && t->places_n > 0);
}

bool guess_doubt_about_results(const struct topology *t)
{
    return guess_doubt_about_design(t) || guess_has(t->guessed, GUESS_TIMERS) ||
           guess_has(t->guessed, GUESS_AGENTS);
}

bool guess_doubt_is_only_centre(const struct topology *t, const struct loss *loss)
{
    return loss->kind == LOSS_PLACE && (design_kind(t, PROC_NODE) & ~loss->procs) == 0;
}

bool guess_doubt_about_second_centre(const struct topology *t, const struct loss *loss)
{
    const uint64_t guessed =
        guess_doubt_servers(t, GUESS_PLACE) | (guess_doubt_servers(t, GUESS_SERVER) & loss->procs);
    return guess_doubt_is_only_centre(t, loss) && guessed != 0;
}

/* Whether the loss takes every CTI Manager of a PG whose wiring is known. */
static bool takes_known_wiring(const struct topology *t, const struct loss *loss)
{
    uint64_t hit = 0;
    PROC_SET_EACH (side, design_kind(t, PROC_PG) & ~guess_doubt_servers(t, GUESS_CTIMANAGER)) {
        if (proc_set_has(loss->procs, topology_proc_of(t, side)->ctimanager_node)) {
            hit |= proc_set_of(side);
        }
    }

    PROC_SET_EACH (side, hit) {
        if ((design_sides(t, side) & ~hit) == 0) {
            return true;
        }
    }
    return false;
}

static bool strands_all_phones(const struct topology *t, const int64_t *of)
{
    return loss_is_all_phones(t, of[FIGURE_PHONES_STRANDED]);
}

/* The groups alone decide which phones stay out, but routing also depends on the PG's wiring, on
 * the gateways and on the agents' phones. */
static struct guess_doubt of_routing(const struct topology *t, const struct loss *loss,
                                     const int64_t *of)
{
    if (strands_all_phones(t, of) || takes_known_wiring(t, loss) ||
        guess_doubt_is_only_centre(t, loss)) {
        return certain;
    }

    struct guess_doubt doubt = certain;
    if (of[FIGURE_CONTROL_GAP] == LOSS_COST_NEVER || loss->service == SERVICE_CTIMANAGER) {
        doubt = of_servers(t, design_servers(t), GUESS_CTIMANAGER);
    }
    if (of[FIGURE_GATEWAYS_STRANDED] + of[FIGURE_GATEWAYS_UNROUTED] > 0) {
        doubt = either(doubt, of_site(t, GUESS_GATEWAYS));
    }
    if (of[FIGURE_PHONES_STRANDED] + of[FIGURE_PHONES_SRST] > 0 && of[FIGURE_AGENTS_STRANDED] > 0 &&
        (of[FIGURE_NUMBERS_STRANDED] > 0 || of[FIGURE_PHONES_STRANDED] == 0)) {
        doubt = either(doubt, of_site(t, GUESS_AGENTS));
    }
    return doubt;
}

static struct guess_doubt of_place(const struct topology *t, const struct loss *loss,
                                   const int64_t *of)
{
    const uint64_t nodes = design_kind(t, PROC_NODE);
    struct guess_doubt doubt = of_servers(t, nodes, GUESS_PLACE);
    if (guess_doubt_is_only_centre(t, loss)) {
        /* Without a node nothing works, wherever the other servers stand. */
        return either(doubt, of_servers(t, nodes, GUESS_SERVER));
    }

    if (loss->beyond != 0) {
        doubt = either(doubt, of_site(t, GUESS_LINKS));
    }

    /* These stop the routing wherever the PGs and the controller stand. */
    const bool no_gateway = t->gateways_n > 0 && of[FIGURE_GATEWAYS_STRANDED] == t->gateways_n;
    if (no_gateway || strands_all_phones(t, of) || takes_known_wiring(t, loss)) {
        return doubt;
    }
    return either(doubt, of_servers(t, design_servers(t), GUESS_PLACE));
}

static struct guess_doubt of_link(const struct topology *t, const struct loss *loss)
{
    /* A server without a known place may stand at either end. */
    uint64_t anywhere = design_kind(t, PROC_NODE);
    PROC_SET_EACH (id, design_servers(t)) {
        if (topology_proc_of(t, id)->place[0] == '\0') {
            anywhere |= proc_set_of(id);
        }
    }

    const struct guess_doubt doubt =
        either(of_servers(t, anywhere, GUESS_PLACE), of_site(t, GUESS_LINKS));
    const bool to_branch = loss->procs != 0 && (loss->procs & design_servers(t)) == 0;
    return to_branch ? doubt : either(doubt, of_servers(t, design_servers(t), GUESS_PLACE));
}

static struct guess_doubt of_effect(const struct topology *t, const struct loss *loss,
                                    const int64_t *of)
{
    const struct guess_doubt routing = of_routing(t, loss, of);
    switch (loss->kind) {
    case LOSS_SERVER:
    case LOSS_SERVICE:
    case LOSS_NETWORK:
    case LOSS_PRIVATE:
    case LOSS_PLANNED:
    case LOSS_PAIR:
        return either(of_servers(t, loss->procs, GUESS_SERVER), routing);
    case LOSS_GATEWAY:
    case LOSS_CVP:
        return of_site(t, GUESS_GATEWAYS);
    case LOSS_PLACE:
        return either(of_place(t, loss, of), routing);
    case LOSS_WAN:
    case LOSS_LINK:
        return either(of_link(t, loss), routing);
    }
    UNREACHABLE("every kind of loss is listed");
}

/* Whether the loss takes a CTI Manager, and it is a guess whether the active PG side uses it. */
static bool may_switch_sides(const struct topology *t, const struct loss *loss)
{
    PROC_SET_EACH (id, loss_takes(loss, SERVICE_CTIMANAGER) & design_kind(t, PROC_NODE)) {
        if (topology_proc_of(t, id)->ctimanager) {
            return guess_doubt_servers(t, GUESS_CTIMANAGER) != 0;
        }
    }
    return false;
}

/* Which phones stay out follows from the groups, the nodes and the ways to them. */
static bool phones_are_known(const struct topology *t, const struct loss *loss)
{
    const uint64_t nodes = design_kind(t, PROC_NODE);
    const bool by_link = loss->kind == LOSS_WAN || loss->kind == LOSS_LINK || loss->beyond != 0;
    if (by_link && guess_has(t->guessed, GUESS_LINKS)) {
        return false;
    }
    if ((by_link || loss->kind == LOSS_PLACE) && of_servers(t, nodes, GUESS_PLACE).open) {
        return false;
    }
    return !of_servers(t, nodes & loss->procs, GUESS_SERVER).open;
}

struct guess_doubt guess_doubt_of(const struct topology *t, const struct loss *loss,
                                  const int64_t *of)
{
    struct guess_doubt doubt = of_effect(t, loss, of);
    if (doubt.open) {
        const bool stops = of[FIGURE_ROUTING_GAP] == LOSS_COST_NEVER && !strands_all_phones(t, of);
        doubt.phones_known =
            of[FIGURE_PHONES_STRANDED] + of[FIGURE_PHONES_SRST] > 0 && phones_are_known(t, loss);
        doubt.effect = stops || !doubt.phones_known;
        doubt.routing = !doubt.effect;
        doubt.agents = !doubt.effect && topology_agents_total(t) > 0;
        return doubt;
    }

    const bool wiring = may_switch_sides(t, loss);
    const bool timers =
        guess_has(t->guessed, GUESS_TIMERS) && loss_cost_felt(of[FIGURE_PHONES_MAX]) > 0;
    const bool seats =
        guess_has(t->guessed, GUESS_AGENTS) && of[FIGURE_PHONES_HIT] + of[FIGURE_AGENTS_HIT] > 0;
    const bool agents_wait = wiring || (timers && of[FIGURE_AGENTS_HIT] > 0);

    doubt.routing = wiring && of[FIGURE_ROUTING_GAP] != LOSS_COST_NEVER;
    doubt.phones = timers && of[FIGURE_PHONES_STRANDED] + of[FIGURE_PHONES_SRST] == 0;
    doubt.agents = seats || (agents_wait && of[FIGURE_AGENTS_STRANDED] == 0);
    return doubt;
}

#include "cluster/study/impact/flaws.h"

#include "cluster/study/impact/loss_entries.h"
#include "cluster/study/impact/phrase.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/ingress.h"

#include <stdarg.h>

static bool is_open(const struct topology *t, const struct study_row *row)
{
    return row->doubt.open || guess_doubt_about_second_centre(t, &row->loss);
}

struct finding *flaws_add(const struct search *s, const char *kind, const struct study_row *row,
                          const char *format, ...)
{
    struct finding f = {.kind = kind,
                        .row = row,
                        .guessed = is_open(&s->study->site, row),
                        .change.site = &s->all->mended};
    va_list args;
    va_start(args, format);
    vsnprintf(f.reason, sizeof f.reason, format, args);
    va_end(args);
    snprintf(f.harm, sizeof f.harm, "%s%s %s.", phrase_lead(row), row->loss.title,
             phrase_harm(row).text);

    s->all->at = memory_append(s->all->at, &s->all->n, &f, 1, sizeof f);
    return &s->all->at[s->all->n - 1];
}

void flaws_mend(struct finding *f)
{
    const struct remedy r = f->remedy;
    switch (r.kind) {
    case REMEDY_NONE:
        return;
    case REMEDY_BACKUP:
        redesign_backup(&f->change, r.index, r.apart);
        return;
    case REMEDY_PARTNER:
        redesign_partner(&f->change, proc_set_first(r.servers));
        return;
    case REMEDY_MOVE:
        redesign_move(&f->change, proc_set_first(r.servers));
        return;
    case REMEDY_WIRING:
        redesign_wiring(&f->change, r.servers);
        return;
    case REMEDY_GATEWAY:
        redesign_gateway(&f->change);
        return;
    case REMEDY_SECOND_GATEWAY:
        redesign_second_gateway(&f->change);
        return;
    case REMEDY_SECOND_CVP:
        redesign_second_cvp(&f->change);
        return;
    case REMEDY_SECOND_LINK:
        redesign_second_link(&f->change, r.index);
        return;
    case REMEDY_CHANNELS:
        redesign_channels(&f->change);
        return;
    case REMEDY_LOGIN:
        redesign_login(&f->change);
        return;
    }
    UNREACHABLE("every remedy is listed");
}

static void propose(struct finding *f, struct remedy remedy)
{
    f->remedy = remedy;
    if (!f->guessed) {
        flaws_mend(f);
    }
}

/* Whether the loss takes a place with all phones. No change to the servers can help then. */
static bool takes_all_phones(const struct search *s, const struct study_row *row)
{
    return loss_is_all_phones(&s->study->site, row->loss.phones);
}

/* Finds the loss of one server, or else of one place, that leaves something down and takes a member
 * of `some` and a member of `others` (with `all_others`, every member). NULL: there is none. */
static const struct study_row *fatal_loss(const struct search *s, uint64_t some, uint64_t others,
                                          bool all_others)
{
    STUDY_EACH (row, s->study) {
        const uint64_t taken = row->loss.procs;
        const bool single = row->loss.kind == LOSS_SERVER || row->loss.kind == LOSS_PLACE;
        const bool takes_others = all_others ? (others & ~taken) == 0 : (taken & others) != 0;
        if (single && study_spreads(row) && !takes_all_phones(s, row) && (taken & some) != 0 &&
            takes_others) {
            return row;
        }
    }
    return NULL;
}

static const char *place_of(const struct search *s, const struct study_row *row)
{
    return topology_proc_of(&s->study->site, proc_set_first(row->loss.procs))->place;
}

/* -- The flaws. -- */

/* The devices of a group that a loss does not take itself. */
struct orphans {
    uint32_t phones, gateways, numbers;
    uint32_t remote; /* phones in a named place without SRST */
};

static struct orphans orphans_of(const struct topology *t, uint32_t group, uint64_t lost)
{
    struct orphans o = {0};
    struct device_info info;
    for (struct device_id id = {1}; topology_device_place(t, id, &info); id.v++) {
        if (info.group != group || proc_set_has(lost, info.fleet)) {
            continue;
        }

        if (info.kind == DEVICE_KIND_PHONE) {
            o.phones++;
            o.remote += topology_place(t, &info)[0] != '\0' && topology_srst_place(t, id) == 0;
        } else if (info.kind == DEVICE_KIND_GATEWAY) {
            o.gateways++;
        } else {
            o.numbers++;
        }
    }
    return o;
}

/* The members of a group are facts, even where the rest of the loss depends on a guess. */
static bool group_is_guessed(const struct topology *t, const struct study_row *row,
                             uint64_t members, struct orphans o)
{
    if (o.phones + o.numbers == 0 && guess_has(t->guessed, GUESS_GATEWAYS)) {
        return true;
    }
    if (row->loss.kind == LOSS_SERVER) {
        return (guess_doubt_servers(t, GUESS_SERVER) & members) != 0;
    }
    if (guess_doubt_is_only_centre(t, &row->loss) && o.remote == 0) {
        return is_open(t, row);
    }
    return (guess_doubt_servers(t, GUESS_PLACE) & members) != 0;
}

/* Whether a backup in the place of the group's first member would be the next finding. */
static bool needs_two_places(const struct search *s, uint32_t group)
{
    const struct topology *t = &s->study->site;
    const uint64_t members = design_members(t, group);
    STUDY_EACH (row, s->study) {
        if (row->loss.kind == LOSS_PLACE && (members & ~row->loss.procs) == 0) {
            const struct orphans o = orphans_of(t, group, row->loss.procs);
            return !takes_all_phones(s, row) && !group_is_guessed(t, row, members, o);
        }
    }
    return false;
}

/* The harm of the whole loss would include the phones of other groups, and guesses. */
static void describe_orphans(const struct topology *t, struct finding *f, struct orphans o)
{
    const int64_t *of = f->row->median;
    const int64_t elsewhere =
        of[FIGURE_PHONES_STRANDED] + of[FIGURE_PHONES_SRST] - f->row->loss.phones;
    if (!f->row->doubt.open && elsewhere == o.phones) {
        return;
    }

    if (guess_has(t->guessed, GUESS_GATEWAYS)) {
        o.gateways = 0;
    }

    struct phrase devices = phrase_devices(o.phones, o.gateways);
    if (o.phones + o.gateways == 0) {
        devices = phrase_count(o.numbers, "dialled number");
    }
    const bool stops = !f->row->doubt.open && of[FIGURE_ROUTING_GAP] == LOSS_COST_NEVER;
    snprintf(f->harm, sizeof f->harm,
             "The loss of %s %sleaves %s of this group without a CallManager until the repair.",
             f->row->loss.title, stops ? "stops all routing and " : "", devices.text);
}

static void find_group(const struct search *s, uint32_t group)
{
    const struct topology *t = &s->study->site;
    const uint64_t members = design_members(t, group);
    const struct study_row *row = fatal_loss(s, members, members, true);
    if (row == NULL) {
        return;
    }
    const struct orphans orphans = orphans_of(t, group, row->loss.procs);
    if (orphans.phones + orphans.gateways + orphans.numbers == 0) {
        return;
    }

    const char *name = t->groups[group].name;
    struct finding *f = NULL;
    if (row->loss.kind == LOSS_SERVER) {
        f = flaws_add(s, "group_without_backup", row,
                      "CallManager group '%s' has no backup for %s.", name, row->loss.title);
    } else {
        f = flaws_add(s, "group_in_one_place", row, "All CallManagers of group '%s' stand in %s.",
                      name, place_of(s, row));
    }

    f->guessed = group_is_guessed(t, row, members, orphans);
    f->phones = orphans.phones;
    describe_orphans(t, f, orphans);
    propose(f, (struct remedy){
                   .kind = REMEDY_BACKUP, .index = group, .apart = needs_two_places(s, group)});
}

/* The largest group comes first, so that its finding has a change that several groups share. */
static void find_groups(const struct search *s)
{
    const struct topology *t = &s->study->site;
    int64_t phones[GROUPS_MAX] = {0};
    for (uint32_t group = 0; group < t->groups_n; group++) {
        phones[group] = design_phones(t, group);
    }

    for (uint32_t n = 0; n < t->groups_n; n++) {
        uint32_t largest = 0;
        for (uint32_t group = 1; group < t->groups_n; group++) {
            if (phones[group] > phones[largest]) {
                largest = group;
            }
        }
        find_group(s, largest);
        phones[largest] = -1;
    }
}

static void find_sides(const struct search *s, uint64_t sides)
{
    const struct study_row *row = fatal_loss(s, sides, sides, true);
    if (row == NULL) {
        return;
    }

    const struct topology *t = &s->study->site;
    const struct proc_id first = proc_set_first(sides);
    const struct proc_id second = proc_set_next(sides, first);
    const bool pg = topology_proc_of(t, first)->kind == PROC_PG;
    const char *what = pg ? "Peripheral Gateway" : "central controller";

    if (!proc_id_some(second)) {
        struct finding *f =
            flaws_add(s, pg ? "pg_without_partner" : "controller_without_partner", row,
                      "The %s %s has no partner.", what, topology_name(t, first));
        f->guessed = (guess_doubt_servers(t, GUESS_SERVER) & sides) != 0;
        propose(f, (struct remedy){.kind = REMEDY_PARTNER, .servers = sides});
    } else {
        struct finding *f =
            flaws_add(s, pg ? "pg_in_one_place" : "controller_in_one_place", row,
                      "Both sides of the %s, %s and %s, stand in %s.", what,
                      topology_name(t, first), topology_name(t, second), place_of(s, row));
        if (!guess_doubt_is_only_centre(t, &row->loss)) {
            f->guessed = (guess_doubt_servers(t, GUESS_PLACE) & sides) != 0;
        }
        propose(f, (struct remedy){.kind = REMEDY_MOVE, .servers = proc_set_of(second)});
    }
}

/* The servers that a PG side depends on: itself and the node of its CTI Manager. If that node has
 * no running CallManager, the side is unusable after any loss, so the result is all servers. */
static uint64_t needs_of(const struct topology *t, struct proc_id side)
{
    const struct proc_id node = topology_proc_of(t, side)->ctimanager_node;
    const struct topology_proc *p = topology_proc_of(t, node);
    if (p->spare || !p->callmanager) {
        return design_servers(t);
    }
    return proc_set_of(side) | proc_set_of(node);
}

/* The place of a side matters only if the loss spares its CTI Manager. */
static bool wiring_is_guessed(const struct topology *t, const struct study_row *row, uint64_t sides)
{
    PROC_SET_EACH (side, sides & guess_doubt_servers(t, GUESS_PLACE)) {
        if (row->loss.kind == LOSS_PLACE &&
            !proc_set_has(row->loss.procs, topology_proc_of(t, side)->ctimanager_node)) {
            return true;
        }
    }
    return (sides & guess_doubt_servers(t, GUESS_CTIMANAGER)) != 0;
}

static void find_wiring(const struct search *s, uint64_t sides)
{
    const struct topology *t = &s->study->site;
    const struct topology *mended = &s->all->mended;
    const struct proc_id a = proc_set_first(sides);
    const struct proc_id b = proc_set_next(sides, a);
    const struct study_row *row = fatal_loss(s, needs_of(t, a), needs_of(t, b), false);
    if (row == NULL) {
        return;
    }

    /* Only a side that can never be active needs all servers, and with them its partner. */
    struct proc_id idle = {0};
    if (proc_set_has(needs_of(t, a), b)) {
        idle = a;
    } else if (proc_set_has(needs_of(t, b), a)) {
        idle = b;
    }

    struct finding *f = NULL;
    if (proc_id_some(idle)) {
        f = flaws_add(
            s, "ctimanager_out_of_service", row,
            "%s is wired to a node without a running CallManager, so it can never take over.",
            topology_name(t, idle));
    } else if (row->loss.kind == LOSS_SERVER) {
        f = flaws_add(s, "one_ctimanager", row,
                      "%s carries the CTI Manager of both PG sides, %s and %s.", row->loss.title,
                      topology_name(t, a), topology_name(t, b));
    } else if (proc_id_some(design_together(mended, needs_of(t, a), needs_of(t, b)))) {
        f = flaws_add(
            s, "wiring_through_one_place", row,
            "Both PG sides, %s and %s, depend on %s: each stands there or has its CTI Manager "
            "there.",
            topology_name(t, a), topology_name(t, b), place_of(s, row));
    }
    if (f != NULL) {
        f->guessed = f->guessed || wiring_is_guessed(t, row, sides);
        propose(f, (struct remedy){.kind = REMEDY_WIRING, .servers = sides});
    }
}

static void find_gateways(const struct search *s)
{
    const struct topology *t = &s->study->site;
    STUDY_EACH (row, s->study) {
        const bool takes_all = t->gateways_n > 0 && row->loss.gateways == t->gateways_n;
        if (study_is_listed(row) && takes_all && !takes_all_phones(s, row)) {
            struct finding *f = flaws_add(s, "gateways_in_one_place", row,
                                          "Every voice gateway stands in %s.", place_of(s, row));
            f->guessed = f->guessed || guess_has(t->guessed, GUESS_GATEWAYS);
            propose(f, (struct remedy){.kind = REMEDY_GATEWAY});
            return;
        }
    }
}

/* The gateways come first in the study, so a new one is there before any pointer to one is kept. */
static void find_lone_entries(const struct search *s)
{
    struct topology *mended = &s->all->mended;
    STUDY_EACH (row, s->study) {
        if (!study_is_listed(row) || !loss_entries_is(&row->loss) ||
            ingress_closed_by(mended, row->loss.entry) < mended->gateways_n) {
            continue;
        }

        const bool cvp = row->loss.kind == LOSS_CVP;
        struct finding *f = flaws_add(s, cvp ? "one_cvp" : "one_gateway", row,
                                      "Every caller comes in through %s.", row->loss.title);
        propose(f, (struct remedy){.kind = cvp ? REMEDY_SECOND_CVP : REMEDY_SECOND_GATEWAY});
    }
}

static void find_channels(const struct search *s)
{
    const struct study_row *worst = NULL;
    int64_t most = 0;
    STUDY_EACH (row, s->study) {
        if (study_is_fact(row) && row->effect == STUDY_PARTIAL && row->channels.lacking > most) {
            worst = row;
            most = row->channels.lacking;
        }
    }

    if (worst != NULL) {
        struct finding *f =
            flaws_add(s, "too_few_channels", worst, "The gateways have too few spare channels.");
        f->guessed = f->guessed || guess_has(s->study->site.guessed, GUESS_GATEWAYS);
        propose(f, (struct remedy){.kind = REMEDY_CHANNELS});
    }
}

/* A link that cuts off a whole place is left to the findings about that place. */
static void find_lone_links(const struct search *s)
{
    STUDY_EACH (row, s->study) {
        const struct loss *l = &row->loss;
        if (study_is_listed(row) && l->link != 0 && l->procs == 0 && l->twins == 0 &&
            study_spreads(row)) {
            struct finding *f =
                flaws_add(s, "link_without_backup", row, "The link %s has no backup.",
                          s->study->site.links[l->link - 1].name);
            propose(f, (struct remedy){.kind = REMEDY_SECOND_LINK, .index = l->link - 1});
        }
    }
}

static void find_login(const struct search *s)
{
    const enum login login = s->study->site.policies.login;
    STUDY_EACH (row, s->study) {
        /* No number of retries outlasts a phone that stays out until the repair. */
        const int64_t away = row->median[FIGURE_PHONES_STRANDED] + row->median[FIGURE_PHONES_SRST];
        const bool by_hand = login == LOGIN_MANUAL || (login == LOGIN_RETRY && away == 0);
        if (study_is_fact(row) && by_hand && row->median[FIGURE_LEFT_AGENTS] > 0) {
            struct finding *f =
                flaws_add(s, "login_by_hand", row,
                          "Agents whose phone was lost have to log in again by hand.");
            propose(f, (struct remedy){.kind = REMEDY_LOGIN});
            return;
        }
    }
}

void flaws_find(const struct search *s)
{
    const struct topology *t = &s->study->site;
    find_groups(s);

    PROC_SET_EACH (id, design_kind(t, PROC_PG) | design_kind(t, PROC_ICM)) {
        const uint64_t sides = design_sides(t, id);
        if (proc_id_eq(proc_set_first(sides), id)) {
            find_sides(s, sides);
        } else if (topology_proc_of(t, id)->kind == PROC_PG) {
            find_wiring(s, sides);
        }
    }

    find_gateways(s);
    find_lone_entries(s);
    find_channels(s);
    find_lone_links(s);
    find_login(s);
}

void flaws_add_unexplained(const struct search *s, const struct study_row *row)
{
    /* A site in one building is an ordinary design. The headline says what its loss does. */
    const bool one_building = row == study_only_centre(s->study) && takes_all_phones(s, row);
    if (one_building || is_open(&s->study->site, row)) {
        return;
    }

    if (takes_all_phones(s, row)) {
        (void)flaws_add(s, "single_point_of_failure", row, "Every phone stands in %s.",
                        place_of(s, row));
    } else if (row->loss.kind == LOSS_PLACE && row->loss.beyond != 0) {
        (void)flaws_add(s, "single_point_of_failure", row,
                        "The site depends on %s, through which the links of other places lead.",
                        place_of(s, row));
    } else if (row->loss.kind == LOSS_PLACE) {
        (void)flaws_add(s, "single_point_of_failure", row, "The site depends on %s.",
                        place_of(s, row));
    } else {
        (void)flaws_add(s, "single_point_of_failure", row, "The site depends on %s.",
                        row->loss.title);
    }
}

#include "cluster/site/import_plan.h"

#include "cluster/site/import_devices.h"
#include "cluster/site/import_users.h"
#include "cluster/site/import_where.h"
#include "cluster/site/site_file.h"
#include "cluster/site/site_model.h"
#include "cluster/terminal/outcome.h"
#include "node/base/design.h"
#include "node/base/directory.h"
#include "node/base/guess.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/name.h"

#include <strings.h>

#define DAY_S 86400 /* the longest timer of a topology */

#define SIP_TIMEOUT_IN_T1 64   /* Timer F of RFC 3261 */
#define SIP_KEEPALIVE_S   120u /* this and the next: Cisco's defaults */
#define SIP_T1_MS         500

/* Call records show neither. */
#define WRAPUP_MS   15000
#define PATIENCE_MS 120000

/* -- Processes and groups -- */

static const char *name_of_site(const struct import_plan *p)
{
    const char *id = p->answers->export->cluster_id;
    const bool unset = strcasecmp(id, "StandAloneCluster") == 0;
    return p->anonymous || unset || !name_is_host(id) || name_folder_problem(id) != NULL ? "site"
                                                                                         : id;
}

/* `real` is the name by which the answers know the server. */
static struct topology_proc *add_server(struct import_plan *p, enum proc_kind kind,
                                        const char *name, const char *real)
{
    p->real_places_of[p->site.procs_n] =
        json_string_value(json_object_get(p->answers->places, real));
    return site_model_add(&p->site, kind, name);
}

static void add_node(struct import_plan *p, struct proc_id *nodes, uint32_t server)
{
    char stand_in[NAME_LEN];
    snprintf(stand_in, sizeof stand_in, "server%u", p->nodes_n + 1);

    const char *real = site_export_name(p->answers->export, EXPORT_SERVERS, server);
    struct topology_proc *node =
        add_server(p, PROC_NODE, import_names_of(&p->process_names, real, stand_in), real);
    nodes[server].v = (uint16_t)++p->nodes_n;

    if (node->publisher && p->answers->assumed[IMPORT_PUBLISHER]) {
        node->guessed = guess_bit(GUESS_ROLE);
    }
}

/* The publisher comes first. It is a node even if it has no CallManager. */
static int add_nodes(struct import_plan *p, struct proc_id *nodes)
{
    const struct site_export *e = p->answers->export;
    add_node(p, nodes, p->answers->publisher);

    for (uint32_t i = 0; i < site_export_count(e, EXPORT_MANAGERS); i++) {
        const uint32_t server = e->tables[EXPORT_MANAGERS].rows[i].server.row;
        if (proc_id_some(nodes[server])) {
            continue;
        }
        if (p->nodes_n == NODES_MAX) {
            return outcome_error(OUTCOME_DATA, NULL,
                                 "rehome takes at most %d servers, and the publisher is one more",
                                 NODES_MAX);
        }
        add_node(p, nodes, server);
    }

    p->tally.other_servers = site_export_count(e, EXPORT_SERVERS) - p->nodes_n;
    return OUTCOME_DONE;
}

/* The groups keep the order of their rows, so one without members stays in the plan. */
static void add_group(struct import_plan *p, const struct proc_id *nodes)
{
    const struct site_export *e = p->answers->export;
    const uint32_t row = p->site.groups_n;
    const struct export_reference *members = e->tables[EXPORT_GROUPS].rows[row].members;

    char stand_in[NAME_LEN];
    snprintf(stand_in, sizeof stand_in, "group%u", row + 1);
    struct topology_group *group = site_model_group(
        &p->site,
        import_names_of(&p->group_names, site_export_name(e, EXPORT_GROUPS, row), stand_in));

    for (uint32_t i = 0; i < GROUP_MEMBERS_MAX && members[i].row != EXPORT_NONE; i++) {
        group->members[group->members_n++] =
            nodes[e->tables[EXPORT_MANAGERS].rows[members[i].row].server.row];
    }
}

/* The first is called `stem`, the second has a 2 after it, and so on. */
static const char *nth_name(struct import_names *names, const char *stem, uint32_t nth)
{
    char name[NAME_LEN];
    if (nth == 0) {
        snprintf(name, sizeof name, "%s", stem);
    } else {
        snprintf(name, sizeof name, "%s%u", stem, nth + 1);
    }
    return import_names_own(names, name);
}

/* No export shows the sides of a PG or of the controller. */
static struct topology_proc *add_side(struct import_plan *p, enum proc_kind kind)
{
    char name[NAME_LEN];
    import_where_side(p->answers, p->site.procs_n - p->nodes_n, name);

    struct topology_proc *side =
        add_server(p, kind, import_names_own(&p->process_names, name), name);
    side->guessed = guess_bit(GUESS_SERVER);
    return side;
}

static void add_pair(struct import_plan *p, const struct proc_id *nodes)
{
    const uint32_t nth = p->pairs_n++;
    struct import_pair *pair = &p->pairs[nth];
    const uint32_t user = p->answers->pairs[nth].user;
    pair->skill = nth_name(&p->skill_names, "agents", nth);
    site_model_skill(&p->site, pair->skill);
    pair->overlong_user = p->answers->export->tables[EXPORT_USERS].rows[user].overlong;
    if (!p->anonymous) {
        pair->user = site_export_name(p->answers->export, EXPORT_USERS, user);
    }

    for (uint32_t side = 0; side < 2; side++) {
        struct topology_proc *pg = add_side(p, PROC_PG);
        pg->ctimanager_node = nodes[p->answers->pairs[nth].ctimanagers[side]];
        if (p->answers->assumed[IMPORT_CTIMANAGERS]) {
            pg->guessed |= guess_bit(GUESS_CTIMANAGER);
        }

        pair->ctimanagers[side] = topology_name(&p->site, pg->ctimanager_node);
        pair->sides[side] = pg->name;
    }
}

static void add_own_processes(struct import_plan *p)
{
    const uint32_t phones = site_export_count(p->answers->export, EXPORT_PHONES);
    for (; p->fleets_n * IMPORT_FLEET_PHONES < phones; p->fleets_n++) {
        p->fleets[p->fleets_n] = nth_name(&p->process_names, "fleet", p->fleets_n);
        (void)site_model_add(&p->site, PROC_FLEET, p->fleets[p->fleets_n]);
    }

    (void)site_model_add(&p->site, PROC_RECORDER, import_names_own(&p->process_names, "recorder"));
}

/* `nodes` has an entry for each row of the servers. */
static int add_processes(struct import_plan *p, struct proc_id *nodes)
{
    TRY(add_nodes(p, nodes));

    while (p->site.groups_n < site_export_count(p->answers->export, EXPORT_GROUPS)) {
        add_group(p, nodes);
    }
    while (p->pairs_n < p->answers->pairs_n) {
        add_pair(p, nodes);
    }
    if (p->pairs_n > 0) {
        (void)add_side(p, PROC_ICM);
        (void)add_side(p, PROC_ICM);
    }

    add_own_processes(p);
    site_model_finish(&p->site);
    return OUTCOME_DONE;
}

/* -- What the pools say about the phones -- */

static uint32_t monitor_of(const struct site_export *e, uint32_t phone)
{
    const uint32_t own = site_export_pool(e, EXPORT_PHONES, phone)->monitor_s;
    return own != EXPORT_NONE ? own : e->monitor_s;
}

static uint32_t phones_without_monitor(const struct site_export *e, uint32_t monitor_s)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < site_export_count(e, EXPORT_PHONES); i++) {
        n += monitor_of(e, i) != monitor_s;
    }
    return n;
}

/* The site has one duration: that of all phones if they agree, or else the cluster's. */
static void choose_monitor(struct import_plan *p)
{
    const struct site_export *e = p->answers->export;
    p->monitor_s = monitor_of(e, 0);

    if (phones_without_monitor(e, p->monitor_s) > 0) {
        p->monitor_s = e->monitor_s;
    }

    if (p->monitor_s != EXPORT_NONE && p->monitor_s > DAY_S) {
        p->monitor_s = DAY_S;
        p->tally.monitor_cut = true;
    }
}

/* `value` is in units of `unit_ms`, or EXPORT_NONE. */
static void set_timer(struct import_plan *p, enum timer_key key, uint32_t value, int64_t unit_ms)
{
    if (value == EXPORT_NONE) {
        return;
    }

    const struct timer_keys_row *row = timer_keys_row(key);
    p->timers_ms[key] = (uint32_t)min(max(value * unit_ms, row->least), row->most);
    p->tally.timer_cut = p->tally.timer_cut || p->timers_ms[key] != value * unit_ms;
}

/* The timers of a SIP profile. The export omits the built-in profiles, which are the row after the
 * last here. A phone registers again as often as its profile or the cluster asks. */
static struct export_sip_profile sip_timers(const struct site_export *e, uint32_t row)
{
    struct export_sip_profile timers = {EXPORT_NONE, EXPORT_NONE};
    if (row < site_export_count(e, EXPORT_SIP_PROFILES)) {
        timers = e->tables[EXPORT_SIP_PROFILES].rows[row].sip_profile;
    }

    const uint32_t cluster_s =
        e->sip_keepalive_s != EXPORT_NONE ? e->sip_keepalive_s : SIP_KEEPALIVE_S;
    if (timers.expires_s >= cluster_s) {
        timers.expires_s = e->sip_keepalive_s;
    }
    if (timers.t1_ms == EXPORT_NONE) {
        timers.t1_ms = SIP_T1_MS;
    }
    return timers;
}

/* The site has the timers of the profile that most SIP phones use. */
static void choose_sip_timers(struct import_plan *p)
{
    const struct site_export *e = p->answers->export;
    const struct name_index *profiles = &e->tables[EXPORT_SIP_PROFILES].index;
    uint32_t *phones = memory_new(profiles->n + 1, sizeof *phones);
    uint32_t usual = profiles->n;

    for (uint32_t i = 0; i < site_export_count(e, EXPORT_PHONES); i++) {
        const struct export_device *phone = &e->tables[EXPORT_PHONES].rows[i].device;
        const uint32_t row = min(name_index_find(profiles, phone->sip_profile), profiles->n);
        phones[row] += phone->sip;
        if (phones[row] > phones[usual]) {
            usual = row;
        }
    }

    const struct export_sip_profile timers = sip_timers(e, usual);
    for (uint32_t row = 0; row <= profiles->n; row++) {
        const struct export_sip_profile own = sip_timers(e, row);
        if (own.expires_s != timers.expires_s || own.t1_ms != timers.t1_ms) {
            p->tally.other_sip_timers += phones[row];
        }
    }
    free(phones);

    set_timer(p, TIMER_KEY_sip_keepalive, timers.expires_s, 1000);
    if (usual < profiles->n) {
        set_timer(p, TIMER_KEY_sip_timeout, timers.t1_ms, SIP_TIMEOUT_IN_T1);
    }
}

static void choose_timers(struct import_plan *p)
{
    for (enum timer_key key = 0; key < TIMER_KEYS; key++) {
        p->timers_ms[key] = SITE_FILE_UNSET;
    }

    choose_monitor(p);
    choose_sip_timers(p);
    set_timer(p, TIMER_KEY_phone_keepalive, p->answers->export->keepalive_s, 1000);
    set_timer(p, TIMER_KEY_standby_keepalive, p->answers->export->standby_s, 1000);
    set_timer(p, TIMER_KEY_fallback_watch, p->monitor_s, 1000);
}

static struct import_srst new_srst(struct import_plan *p, const char *real)
{
    const struct export_table *table = &p->answers->export->tables[EXPORT_SRSTS];
    const uint32_t row = name_index_find(&table->index, real);

    char stand_in[NAME_LEN];
    snprintf(stand_in, sizeof stand_in, "srst%u", p->real_srsts.n);
    struct import_srst srst = {.name = import_names_of(&p->srst_names, real, stand_in),
                               .address = ""};
    if (row != EXPORT_NONE && !p->anonymous) {
        srst.address = table->rows[row].address;
    }
    return srst;
}

static void add_srsts(struct import_plan *p)
{
    const struct site_export *e = p->answers->export;
    p->srsts = memory_new(site_export_count(e, EXPORT_POOLS), sizeof *p->srsts);

    for (uint32_t i = 0; i < site_export_count(e, EXPORT_PHONES); i++) {
        const char *real = site_export_pool(e, EXPORT_PHONES, i)->srst;
        if (real[0] == '\0') {
            continue;
        }

        struct import_srst *srst = &p->srsts[name_index_add(&p->real_srsts, real)];
        if (srst->name == NULL) {
            *srst = new_srst(p, real);
        }
        srst->phones++;
    }
}

/* NULL if the phone has no place. */
static struct import_router *router_at(const struct import_plan *p, uint32_t phone)
{
    const uint32_t place = name_index_find(&p->place_names.taken, p->phones.at[phone].place);
    return place != EXPORT_NONE ? &p->routers[place] : NULL;
}

/* A router serves a whole place, with the duration of the first phone that names it. */
static void add_routers(struct import_plan *p)
{
    const struct site_export *e = p->answers->export;
    p->routers = memory_new(p->real_places.n + 1, sizeof *p->routers);

    for (uint32_t i = 0; i < site_export_count(e, EXPORT_PHONES); i++) {
        struct import_router *router = router_at(p, i);
        if (site_export_pool(e, EXPORT_PHONES, i)->srst[0] == '\0') {
            continue;
        }

        p->tally.srst_placeless += router == NULL;
        if (router != NULL && router->place == NULL) {
            const uint32_t own = monitor_of(e, i);
            const bool differs = own != p->monitor_s && own >= 1 && own <= DAY_S;
            *router = (struct import_router){p->phones.at[i].place, differs ? own : EXPORT_NONE};

            const uint16_t place = directory_place(&p->site, router->place);
            p->site.places[place - 1].srst = true;
            p->site.places[place - 1].connection_monitor = duration_ms(differs ? own * 1000LL : 0);
        }
    }
}

/* Count the phones whose pool says something else than the plan does. */
static void tally_pools(struct import_plan *p)
{
    const struct site_export *e = p->answers->export;
    for (uint32_t i = 0; i < site_export_count(e, EXPORT_PHONES); i++) {
        const struct import_router *router = router_at(p, i);
        const bool served = router != NULL && router->place != NULL;
        p->tally.srst_given += served && site_export_pool(e, EXPORT_PHONES, i)->srst[0] == '\0';

        const uint32_t own = monitor_of(e, i);
        const bool own_router = served && router->monitor_s != EXPORT_NONE;
        const uint32_t planned = own_router ? router->monitor_s : p->monitor_s;
        const bool cut = p->tally.monitor_cut && own != EXPORT_NONE && own > DAY_S;
        p->tally.other_monitors += own != planned && !cut;
    }
}

/* -- The plan -- */

static void choose_traffic(struct import_plan *p)
{
    const struct import_traffic *calls = &p->answers->traffic;
    p->site.traffic = site_model_traffic(p->phones.n, p->agents_n);
    if (calls->sentence[0] == '\0') {
        return;
    }

    p->site.traffic = (struct topology_traffic){.seed = p->site.traffic.seed,
                                                .agent_calls_mps = calls->agent_calls_mps,
                                                .phone_calls_mps = calls->other_calls_mps,
                                                .talk_mean = duration_ms(calls->talk_ms),
                                                .ring_mean = duration_ms(calls->ring_ms),
                                                .wrapup_mean = duration_ms(WRAPUP_MS),
                                                .patience = duration_ms(PATIENCE_MS)};
}

static bool lacks_timer(const struct import_plan *p)
{
    const uint32_t *ms = p->timers_ms;
    return ms[TIMER_KEY_phone_keepalive] == SITE_FILE_UNSET ||
           ms[TIMER_KEY_standby_keepalive] == SITE_FILE_UNSET ||
           ms[TIMER_KEY_fallback_watch] == SITE_FILE_UNSET ||
           (p->tally.sip_phones > 0 && ms[TIMER_KEY_sip_keepalive] == SITE_FILE_UNSET);
}

/* The records show neither an idle standby nor a gateway that the import could not read. */
static bool records_may_miss_gateway(const struct import_answers *a)
{
    /* The next import can tell that the user has confirmed them only if this one has the mark. */
    if (a->settled_callers != NULL) {
        return true;
    }

    for (uint32_t i = 0; i < site_export_count(a->export, EXPORT_TRUNKS); i++) {
        if (!a->export->tables[EXPORT_TRUNKS].rows[i].device.internal &&
            !import_where_brings_callers(a, i)) {
            return true;
        }
    }
    return a->export->gateways_unread;
}

static void mark_guesses(struct import_plan *p)
{
    const struct import_answers *a = p->answers;
    bool unplaced = false;
    PROC_SET_EACH (id, design_servers(&p->site)) {
        unplaced = unplaced || topology_proc_of(&p->site, id)->place[0] == '\0';
    }

    const bool unsure = import_where_callers_guessed(a) || p->tally.made_up_gateway ||
                        (a->callers_recorded && records_may_miss_gateway(a));
    const bool guessed[GUESSES] = {
        [GUESS_PLACES] = unplaced,
        [GUESS_LINKS] = unplaced || p->real_places.n > 1 || p->tally.placeless > 0,
        [GUESS_GATEWAYS] = p->gateways.n > 0 && unsure,
        [GUESS_CHANNELS] = p->gateways.n > 0,
        [GUESS_AGENTS] = p->tally.seats > 0,
        [GUESS_TRAFFIC] =
            a->traffic.sentence[0] == '\0' || (p->pairs_n > 0 && a->traffic.agent_calls_mps == 0),
        [GUESS_TIMERS] = lacks_timer(p)};
    for (enum guess guess = 0; guess < GUESSES; guess++) {
        if (guessed[guess]) {
            p->site.guessed |= guess_bit(guess);
        }
    }
}

int import_plan_init(struct import_plan *p, const struct import_answers *answers,
                     const char *name_or_null, bool anonymous, json_t *earlier_or_null)
{
    const struct import_names labels = {.rule = IMPORT_RULE_LABEL, .anonymous = anonymous};
    *p =
        (struct import_plan){.answers = answers,
                             .earlier = earlier_or_null,
                             .anonymous = anonymous,
                             .process_names = {.rule = IMPORT_RULE_PROCESS, .anonymous = anonymous},
                             .device_names = {.rule = IMPORT_RULE_DEVICE, .anonymous = anonymous},
                             .group_names = labels,
                             .place_names = labels,
                             .skill_names = labels,
                             .srst_names = labels};
    snprintf(p->site.name, sizeof p->site.name, "%s",
             name_or_null != NULL ? name_or_null : name_of_site(p));

    struct proc_id *nodes =
        memory_new(site_export_count(answers->export, EXPORT_SERVERS), sizeof *nodes);
    const int code = add_processes(p, nodes);
    free(nodes);
    TRY(code);

    TRY(import_devices_add(p));
    choose_timers(p);
    add_srsts(p);
    add_routers(p);
    tally_pools(p);
    choose_traffic(p);
    mark_guesses(p);

    p->tally.express = import_users_show_express(answers->export);
    p->tally.renamed = p->process_names.changed + p->device_names.changed + p->group_names.changed +
                       p->place_names.changed;
    return OUTCOME_DONE;
}

void import_plan_deinit(struct import_plan *p)
{
    struct name_index *const indexes[] = {
        &p->process_names.taken, &p->device_names.taken, &p->group_names.taken,
        &p->place_names.taken,   &p->skill_names.taken,  &p->srst_names.taken,
        &p->real_places,         &p->real_srsts,         &p->numbers.taken};
    for (size_t i = 0; i < sizeof indexes / sizeof indexes[0]; i++) {
        name_index_deinit(indexes[i]);
    }

    topology_deinit(&p->site);
    free(p->phones.at);
    free(p->gateways.at);
    free(p->points.at);
    free(p->srsts);
    free(p->routers);
}

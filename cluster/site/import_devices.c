#include "cluster/site/import_devices.h"

#include "cluster/site/device_rows.h"
#include "cluster/site/import_agents.h"
#include "cluster/site/import_gateways.h"
#include "cluster/site/import_where.h"
#include "cluster/site/site_model.h"
#include "cluster/terminal/outcome.h"
#include "node/base/design.h"
#include "node/base/guess.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/number.h"

#define FIRST_AGENT 900001u

static struct import_device *append(struct import_devices *list, struct import_device device)
{
    list->at = memory_grow(list->at, list->n, &list->cap, sizeof *list->at);
    list->at[list->n] = device;
    return &list->at[list->n++];
}

static const char *place_of(struct import_plan *p, const char *real)
{
    if (real[0] == '\0') {
        return "";
    }

    const uint32_t nth = name_index_add(&p->real_places, real);
    if (nth < p->place_names.taken.n) {
        return p->place_names.taken.names[nth];
    }

    char stand_in[NAME_LEN];
    snprintf(stand_in, sizeof stand_in, "place%u", nth + 1);
    return import_names_of(&p->place_names, real, stand_in);
}

static struct import_device device_of(struct import_plan *p, enum export_kind kind, uint32_t row,
                                      const char *stand_in)
{
    const struct site_export *e = p->answers->export;
    p->tally.overlong_rows += e->tables[kind].rows[row].overlong;

    return (struct import_device){
        .name = import_names_of(&p->device_names, site_export_name(e, kind, row), stand_in),
        .number = "",
        .group = p->site.groups[site_export_group(e, kind, row)].name,
        .place = kind == EXPORT_POINTS ? "" : place_of(p, site_export_place(e, kind, row)),
        .fleet = ""};
}

/* Empty if the device has no such line. */
static const char *real_number(const struct site_export *e, const struct export_device *device,
                               uint32_t line)
{
    return line < device->numbers_n ? e->numbers[device->first_number + line] : "";
}

static void add_phones(struct import_plan *p)
{
    const struct site_export *e = p->answers->export;
    uint8_t *pairs = import_agents_phones(p->answers);
    uint8_t *controlled = import_agents_controlled(p->answers, EXPORT_PHONES);

    for (uint32_t i = 0; i < site_export_count(e, EXPORT_PHONES); i++) {
        const struct export_row *row = &e->tables[EXPORT_PHONES].rows[i];
        char stand_in[NAME_LEN];
        snprintf(stand_in, sizeof stand_in, "phone%u", i + 1);

        struct import_device *phone = append(&p->phones, device_of(p, EXPORT_PHONES, i, stand_in));
        phone->number = real_number(e, &row->device, 0);
        phone->pair = pairs[i];
        phone->sip = row->device.sip;

        p->agents_n += phone->pair != 0;
        p->tally.sip_phones += row->device.sip;
        p->tally.seats += pairs[i] != controlled[i];
        p->tally.placeless += phone->place[0] == '\0';
    }
    free(controlled);
    free(pairs);
}

/* A topology's route point has one number, so each line becomes a route point. */
static void add_point(struct import_plan *p, uint32_t row, uint32_t pair)
{
    const struct site_export *e = p->answers->export;
    const struct export_device *real = &e->tables[EXPORT_POINTS].rows[row].device;

    for (uint32_t line = 0; line < max(real->numbers_n, 1u); line++) {
        char stand_in[NAME_LEN];
        snprintf(stand_in, sizeof stand_in, "point%u", p->points.n + 1);

        struct import_device *point =
            append(&p->points, device_of(p, EXPORT_POINTS, row, stand_in));
        point->number = real_number(e, real, line);
        point->pair = pair;
    }
}

static void add_points(struct import_plan *p)
{
    uint8_t *pairs = import_agents_controlled(p->answers, EXPORT_POINTS);
    for (uint32_t i = 0; i < site_export_count(p->answers->export, EXPORT_POINTS); i++) {
        if (pairs[i] != 0) {
            add_point(p, i, pairs[i]);
        } else {
            p->tally.other_points++;
        }
    }
    free(pairs);
}

static const struct import_device *first_of_pair(const struct import_devices *list, uint32_t pair)
{
    for (uint32_t i = 0; i < list->n; i++) {
        if (list->at[i].pair == pair) {
            return &list->at[i];
        }
    }
    return NULL;
}

/* A device that the export lacks, in the group of the pair's first agent. */
static struct import_device made_up(struct import_plan *p, const char *name, uint32_t pair)
{
    const struct import_device *agent = first_of_pair(&p->phones, pair);
    ASSERT(agent != NULL);
    return (struct import_device){.name = import_names_own(&p->device_names, name),
                                  .number = "",
                                  .group = agent->group,
                                  .place = "",
                                  .fleet = ""};
}

/* Where calls enter through CVP, a PG has no route point, but rehome needs one to route calls. */
static void add_missing_points(struct import_plan *p)
{
    for (uint32_t pair = 1; pair <= p->pairs_n; pair++) {
        if (first_of_pair(&p->points, pair) == NULL) {
            append(&p->points, made_up(p, "callers", pair))->pair = pair;
            p->pairs[pair - 1].made_up_point = true;
        }
    }
}

/* Without an answer, a PG side is guessed to stand with its CTI Manager, and a side of the
 * controller with that side of the first PG. */
static void place_servers(struct import_plan *p)
{
    struct topology *t = &p->site;
    PROC_SET_EACH (id, design_servers(t)) {
        struct topology_proc *server = &t->procs[id.v - 1];
        if (p->real_places_of[id.v - 1] != NULL) {
            snprintf(server->place, NAME_LEN, "%s", place_of(p, p->real_places_of[id.v - 1]));
            continue;
        }

        struct proc_id beside = server->ctimanager_node;
        if (server->kind == PROC_ICM) {
            beside = topology_proc_named(t, p->pairs[0].sides[server->side - SIDE_A]);
        }
        if (proc_id_some(beside)) {
            memcpy(server->place, t->procs[beside.v - 1].place, NAME_LEN);
            server->guessed |= guess_bit(GUESS_PLACE);
        }
    }
}

static int add_gateway(struct import_plan *p, uint32_t row)
{
    char stand_in[NAME_LEN];
    snprintf(stand_in, sizeof stand_in, "gateway%u", row + 1);

    struct import_device *gateway =
        append(&p->gateways, device_of(p, EXPORT_TRUNKS, row, stand_in));
    gateway->trunk = !p->answers->export->tables[EXPORT_TRUNKS].rows[row].device.registers;
    gateway->group = import_gateways_group(p, row);
    p->tally.placeless += gateway->place[0] == '\0';

    if (gateway->group == NULL) {
        return outcome_error(
            OUTCOME_DATA, "delete unused rows of callmanagergroup.csv",
            "rehome takes at most %d groups, and the trunks on all nodes need more", GROUPS_MAX);
    }
    return OUTCOME_DONE;
}

static int add_gateways(struct import_plan *p)
{
    for (uint32_t i = 0; i < site_export_count(p->answers->export, EXPORT_TRUNKS); i++) {
        if (import_where_brings_callers(p->answers, i)) {
            TRY(add_gateway(p, i));
        }
    }

    if (p->gateways.n == 0 && p->pairs_n > 0) {
        (void)append(&p->gateways, made_up(p, "pstn", 1));
        p->tally.made_up_gateway = true;
    }

    if (p->gateways.n > 0) {
        p->channels = site_model_channels(p->agents_n, p->gateways.n);
    }
    return OUTCOME_DONE;
}

/* Clear the number of each device of the PGs, or of each other one, that cannot keep it. Returns
 * how many these are. */
static uint32_t claim_numbers(struct import_plan *p, struct import_devices *list, bool of_pgs)
{
    uint32_t lost = 0;
    for (uint32_t i = 0; i < list->n; i++) {
        struct import_device *device = &list->at[i];
        if ((device->pair != 0) == of_pgs &&
            !import_names_claim(&p->numbers, device->number, list == &p->points)) {
            device->number = "";
            lost++;
        }
    }
    return lost;
}

/* Empty if the earlier import had no such device or cell. */
static const char *earlier_cell(const struct import_plan *p, const char *device, const char *column)
{
    return device_rows_cell(json_object_get(p->earlier, device), column);
}

static void keep_numbers(struct import_plan *p, struct import_devices *list)
{
    for (uint32_t i = 0; i < list->n; i++) {
        const char *number = earlier_cell(p, list->at[i].name, "number");
        if (list->at[i].number[0] == '\0' && import_names_is_made_up(number) &&
            import_names_claim(&p->numbers, number, false)) {
            list->at[i].number = number;
        }
    }
}

/* 0: none. */
static uint32_t earlier_agent(const struct import_plan *p, const char *device)
{
    uint64_t id = 0;
    return number_read(earlier_cell(p, device, "agent"), INT32_MAX, &id) ? (uint32_t)id : 0;
}

static void number_agents(struct import_plan *p)
{
    uint32_t next = FIRST_AGENT;
    for (void *at = json_object_iter(p->earlier); at != NULL;
         at = json_object_iter_next(p->earlier, at)) {
        next = max(next, earlier_agent(p, json_object_iter_key(at)) + 1);
    }

    for (uint32_t i = 0; i < p->phones.n; i++) {
        struct import_device *phone = &p->phones.at[i];
        phone->agent = earlier_agent(p, phone->name);
        if (phone->pair != 0 && phone->agent == 0) {
            phone->agent = next++;
        }
    }
}

/* The fleets take the devices in turn, so that each gets its share of the agents' calls. */
static void choose_fleets(const struct import_plan *p, struct import_devices *list)
{
    for (uint32_t i = 0; i < list->n; i++) {
        list->at[i].fleet = p->fleets[i % p->fleets_n];
        for (uint32_t k = 0; k < p->fleets_n; k++) {
            if (strcmp(p->fleets[k], earlier_cell(p, list->at[i].name, "fleet")) == 0) {
                list->at[i].fleet = p->fleets[k];
            }
        }
    }
}

static void fill_numbers(struct import_plan *p, struct import_devices *list)
{
    for (uint32_t i = 0; i < list->n; i++) {
        if (p->anonymous || list->at[i].number[0] == '\0') {
            list->at[i].number = import_names_free_number(&p->numbers);
        }
    }
}

static void count_unknown_devices(struct import_plan *p)
{
    const struct site_export *e = p->answers->export;
    for (uint32_t pair = 0; pair < p->pairs_n; pair++) {
        p->pairs[pair].unknown_devices = import_agents_unknown(e, p->answers->pairs[pair].user);
        p->pairs[pair].unknown_are_profiles =
            import_agents_lack_profiles(p->answers, (uint8_t)(pair + 1));
    }
}

static int check_limit(const char *file, uint32_t n, const char *what, uint32_t most)
{
    if (n > most) {
        return outcome_error(OUTCOME_DATA, NULL,
                             "%s: the site has %u %s, and rehome takes at most %u", file, n, what,
                             most);
    }
    return OUTCOME_DONE;
}

int import_devices_add(struct import_plan *p)
{
    add_phones(p);
    place_servers(p);
    TRY(add_gateways(p));
    add_points(p);
    count_unknown_devices(p);

    /* A shared number stays with a route point, or else with an agent. */
    p->tally.point_numbers = claim_numbers(p, &p->points, true);
    p->tally.phone_numbers = claim_numbers(p, &p->phones, true);
    p->tally.phone_numbers += claim_numbers(p, &p->phones, false);

    add_missing_points(p);
    keep_numbers(p, &p->phones);
    keep_numbers(p, &p->points);
    fill_numbers(p, &p->phones);
    fill_numbers(p, &p->points);

    number_agents(p);
    choose_fleets(p, &p->phones);
    choose_fleets(p, &p->gateways);

    TRY(check_limit("gateway.csv", p->gateways.n, "trunks and gateways", GATEWAYS_MAX));
    TRY(check_limit("phone.csv", p->agents_n, "agents' phones", AGENTS_MAX));
    TRY(check_limit("ctiroutepoint.csv", p->points.n, "dialled numbers", DIALLED_MAX));
    return check_limit("devicepool.csv", p->real_places.n, "places", PLACES_MAX);
}

#include "node/base/directory.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/name.h"
#include "node/base/number.h"

#include <stdio.h>
#include <string.h>

#define TEXT_MIN 256u

/* The indexes of names and numbers hold a device's kind and its place in the table of that kind,
 * because its id changes while devices of other kinds are added. */
#define KIND_SHIFT 24

static uint32_t entry_of(enum device_kind kind, uint32_t nth)
{
    return (uint32_t)kind << KIND_SHIFT | (nth + 1);
}

static struct device_id device_of(const struct topology *t, uint32_t entry)
{
    const enum device_kind kind = (enum device_kind)(entry >> KIND_SHIFT);
    const uint32_t nth = (entry & ((1u << KIND_SHIFT) - 1)) - 1;
    if (kind == DEVICE_KIND_GATEWAY) {
        return topology_gateway(t, nth);
    }
    if (kind == DEVICE_KIND_ROUTE_POINT) {
        return topology_route_point(t, nth);
    }
    return (struct device_id){nth + 1};
}

/* Make room for one more row. A table doubles whenever its length is a power of two. */
static void *with_room(void *rows, uint32_t n, size_t size)
{
    if ((n & (n - 1)) != 0) {
        return rows;
    }
    return memory_more(rows, max(2 * (size_t)n, (size_t)1), size);
}

/* Store a text, and return its offset. Offset 0 is the empty text. */
static uint32_t store_text(struct topology_index *x, const char *text)
{
    const uint32_t size = (uint32_t)strlen(text) + 1;
    ASSERT(size <= NAME_LEN);
    if (x->text == NULL || x->text_n + size > x->text_room) {
        x->text_room = max(2 * x->text_room, TEXT_MIN);
        x->text = memory_more(x->text, x->text_room, 1);
        x->text[0] = '\0';
        x->text_n = max(x->text_n, 1u);
    }

    const uint32_t at = x->text_n;
    memcpy(x->text + at, text, size);
    x->text_n += size;
    return at;
}

/* -- Adding rows. -- */

void directory_name_phone(struct topology *t, struct device_id phone, const char *name)
{
    ASSERT(phone.v >= 1 && phone.v <= t->phones_n);
    ASSERT(t->phones[phone.v - 1].name == 0);

    t->phones[phone.v - 1].name = store_text(&t->index, name);
    lookup_add(&t->index.names, lookup_hash(name), entry_of(DEVICE_KIND_PHONE, phone.v - 1));
}

void directory_add_phone(struct topology *t, const char *name, const char *number,
                         struct topology_phone where)
{
    ASSERT(t->phones_n < PHONES_MAX);
    ASSERT(strlen(number) < NUMBER_LEN);

    where.name = 0;
    where.number = store_text(&t->index, number);
    where.agent = 0;
    where.sip_user = 0;
    lookup_add(&t->index.numbers, lookup_hash(number), entry_of(DEVICE_KIND_PHONE, t->phones_n));

    t->phones = with_room(t->phones, t->phones_n, sizeof t->phones[0]);
    t->phones[t->phones_n++] = where;
    t->sip_timed_n += where.protocol == PROTOCOL_SIP;
    if (name != NULL) {
        directory_name_phone(t, (struct device_id){t->phones_n}, name);
    }
}

void directory_make_sip_with(struct topology *t, struct device_id phone, const char *user,
                             const char *secret)
{
    ASSERT(phone.v >= 1 && phone.v <= t->phones_n);
    ASSERT(t->phones[phone.v - 1].sip_user == 0);

    /* The secret follows the user in the text. */
    t->phones[phone.v - 1].sip_user = store_text(&t->index, user);
    (void)store_text(&t->index, secret);
    t->phones[phone.v - 1].fleet = (struct proc_id){0};
    t->sip_n++;
    lookup_add(&t->index.sip_users, lookup_hash(user), phone.v);
}

void directory_make_sip(struct topology *t, struct device_id phone, const char *user)
{
    directory_make_sip_with(t, phone, user, "");
}

const char *directory_secret(const struct topology *t, struct device_id phone)
{
    const char *user = topology_sip_user(t, phone);
    return user[0] != '\0' ? user + strlen(user) + 1 : "";
}

void directory_serial_name(uint32_t serial, char ret[NAME_LEN])
{
    snprintf(ret, NAME_LEN, "SEP%012u", serial);
}

void directory_add_phones(struct topology *t, const char *first, uint32_t count,
                          struct topology_phone where)
{
    for (uint32_t i = 0; i < count; i++) {
        char name[NAME_LEN];
        char number[NUMBER_LEN];
        const bool fits = number_count_on(first, i, number, sizeof number);
        ASSERT(fits);

        directory_serial_name(t->phones_n + 1, name);
        directory_add_phone(t, name, number, where);
    }
}

void directory_add_gateway(struct topology *t, struct topology_gateway gateway)
{
    ASSERT(t->gateways_n < GATEWAYS_MAX);
    lookup_add(&t->index.names, lookup_hash(gateway.name),
               entry_of(DEVICE_KIND_GATEWAY, t->gateways_n));

    t->gateways = with_room(t->gateways, t->gateways_n, sizeof t->gateways[0]);
    t->gateways[t->gateways_n++] = gateway;
    t->sip_n += gateway.sip.ip != 0;
    t->trunks_n += gateway.trunk;
}

void directory_point_name(const char *number, char ret[NAME_LEN])
{
    char name[NAME_LEN]; /* `ret` and `number` may be fields of one row */
    snprintf(name, sizeof name, "RP%.*s", NUMBER_LEN - 1, number);
    memcpy(ret, name, strlen(name) + 1);
}

void directory_add_dialled(struct topology *t, struct topology_dialled dialled)
{
    ASSERT(t->dialled_n < DIALLED_MAX);
    if (dialled.name[0] == '\0') {
        directory_point_name(dialled.number, dialled.name);
    }

    const uint32_t entry = entry_of(DEVICE_KIND_ROUTE_POINT, t->dialled_n);
    lookup_add(&t->index.names, lookup_hash(dialled.name), entry);
    lookup_add(&t->index.numbers, lookup_hash(dialled.number), entry);

    t->dialled = with_room(t->dialled, t->dialled_n, sizeof t->dialled[0]);
    t->dialled[t->dialled_n++] = dialled;
}

void directory_add_skill(struct topology *t, struct topology_skill skill)
{
    ASSERT(t->skills_n < SKILLS_MAX);
    t->skills = with_room(t->skills, t->skills_n, sizeof t->skills[0]);
    t->skills[t->skills_n++] = skill;
}

void directory_add_agent(struct topology *t, struct topology_agent agent)
{
    ASSERT(t->agents_n < AGENTS_MAX);
    ASSERT(agent.phone.v >= 1 && agent.phone.v <= t->phones_n);

    t->agents = with_room(t->agents, t->agents_n, sizeof t->agents[0]);
    t->agents[t->agents_n++] = agent;
    t->phones[agent.phone.v - 1].agent = (uint16_t)t->agents_n;
    lookup_add(&t->index.agents, lookup_hash_number(agent.id.v), t->agents_n);
}

void directory_add_agents(struct topology *t, struct topology_agent first, uint32_t count,
                          bool spread)
{
    for (uint32_t i = 0; i < count; i++) {
        struct topology_agent agent = first;
        agent.id.v += i;
        agent.phone.v += i;
        if (spread) {
            agent.skill = (first.skill + i) % t->skills_n;
        }
        directory_add_agent(t, agent);
    }
}

uint16_t directory_find_place(const struct topology *t, const char *name)
{
    LOOKUP_EACH (place, &t->index.places, lookup_hash(name)) {
        if (name_is_same_host(t->places[place - 1].name, name)) {
            return (uint16_t)place;
        }
    }
    return 0;
}

uint16_t directory_place(struct topology *t, const char *name)
{
    const uint16_t known = directory_find_place(t, name);
    if (known != 0) {
        return known;
    }

    t->places = with_room(t->places, t->places_n, sizeof t->places[0]);
    t->places[t->places_n] = (struct topology_place){.srst = false};
    snprintf(t->places[t->places_n++].name, NAME_LEN, "%s", name);
    lookup_add(&t->index.places, lookup_hash(name), t->places_n);
    return (uint16_t)t->places_n;
}

void directory_add_link(struct topology *t, struct topology_link link)
{
    ASSERT(t->links_n < WAN_LINKS_MAX);
    t->links = with_room(t->links, t->links_n, sizeof t->links[0]);
    t->links[t->links_n++] = link;
}

/* -- The indexes. -- */

struct device_id directory_numbered(const struct topology *t, const char *number)
{
    LOOKUP_EACH (entry, &t->index.numbers, lookup_hash(number)) {
        const struct device_id id = device_of(t, entry);
        if (strcmp(topology_device_number(t, id), number) == 0) {
            return id;
        }
    }
    return (struct device_id){0};
}

const struct topology_agent *directory_agent(const struct topology *t, struct agent_id id)
{
    LOOKUP_EACH (row, &t->index.agents, lookup_hash_number(id.v)) {
        if (agent_id_eq(t->agents[row - 1].id, id)) {
            return &t->agents[row - 1];
        }
    }
    return NULL;
}

struct device_id directory_named(const struct topology *t, const char *name)
{
    LOOKUP_EACH (entry, &t->index.names, lookup_hash(name)) {
        const struct device_id id = device_of(t, entry);
        if (name_is_same_host(topology_device_name(t, id), name)) {
            return id;
        }
    }
    return (struct device_id){0};
}

/* -- Ranges. -- */

static bool follows(const char *first, uint32_t steps, const char *text)
{
    char expected[NAME_LEN];
    return number_count_on(first, steps, expected, sizeof expected) && strcmp(expected, text) == 0;
}

static bool logs_in_alike(const char *text, const struct topology_phone *a, uint32_t steps)
{
    const struct topology_phone *b = a + steps;
    if (a->sip_user == 0 || b->sip_user == 0) {
        return a->sip_user == b->sip_user;
    }
    return follows(text + a->sip_user, steps, text + b->sip_user);
}

uint32_t directory_phone_range(const struct topology *t, struct device_id first, uint32_t most)
{
    const struct topology_phone *a = &t->phones[first.v - 1];
    const char *text = t->index.text;

    uint32_t n = 1;
    for (; n < most && first.v + n <= t->phones_n; n++) {
        const struct topology_phone *b = a + n;
        if (a->group != b->group || a->protocol != b->protocol || a->place != b->place ||
            !proc_id_eq(a->fleet, b->fleet) || !follows(text + a->number, n, text + b->number) ||
            !follows(text + a->name, n, text + b->name) || !logs_in_alike(text, a, n)) {
            break;
        }
    }
    return n;
}

/* -- Whole tables. -- */

static void forget_tables(struct topology *t)
{
    t->phones_n = t->gateways_n = t->dialled_n = t->skills_n = t->agents_n = t->places_n = 0;
    t->sip_n = 0;
    t->links_n = 0;
    t->trunks_n = 0;
    t->sip_timed_n = 0;
    t->phones = NULL;
    t->gateways = NULL;
    t->dialled = NULL;
    t->skills = NULL;
    t->agents = NULL;
    t->places = NULL;
    t->links = NULL;
    t->index = (struct topology_index){0};
}

void directory_copy(const struct topology *from, struct topology *ret)
{
    *ret = *from;
    forget_tables(ret);

    for (uint32_t i = 0; i < from->places_n; i++) {
        (void)directory_place(ret, from->places[i].name);
        ASSERT(ret->places != NULL);
        ret->places[i] = from->places[i];
    }
    for (uint32_t i = 0; i < from->links_n; i++) {
        directory_add_link(ret, from->links[i]);
    }
    for (uint32_t i = 0; i < from->phones_n; i++) {
        const struct topology_phone *p = &from->phones[i];
        directory_add_phone(ret, from->index.text + p->name, from->index.text + p->number, *p);
        if (p->sip_user != 0) {
            directory_make_sip(ret, (struct device_id){i + 1}, from->index.text + p->sip_user);
        }
    }
    for (uint32_t i = 0; i < from->gateways_n; i++) {
        directory_add_gateway(ret, from->gateways[i]);
    }

    for (uint32_t i = 0; i < from->skills_n; i++) {
        directory_add_skill(ret, from->skills[i]);
    }
    for (uint32_t i = 0; i < from->dialled_n; i++) {
        directory_add_dialled(ret, from->dialled[i]);
    }
    for (uint32_t i = 0; i < from->agents_n; i++) {
        directory_add_agent(ret, from->agents[i]);
    }
}

void directory_deinit(struct topology *t)
{
    free(t->phones);
    free(t->gateways);
    free(t->dialled);
    free(t->skills);
    free(t->agents);
    free(t->places);
    free(t->links);

    free(t->index.text);
    lookup_deinit(&t->index.names);
    lookup_deinit(&t->index.numbers);
    lookup_deinit(&t->index.agents);
    lookup_deinit(&t->index.places);
    lookup_deinit(&t->index.sip_users);
    forget_tables(t);
}

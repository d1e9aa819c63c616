#include "node/config/topology_places.h"

#include "node/base/design.h"
#include "node/base/directory.h"
#include "node/base/number.h"

#include <string.h>

#define HINT_LEN    160
#define TIMER_S_MAX 86400

/* -- Places that an entry names. -- */

/* Returns 0 after an error. */
static uint16_t find_place(struct topology_rows *r, const char *key, const char *name)
{
    const uint16_t place = directory_find_place(r->t, name);
    if (place != 0 && strcmp(r->t->places[place - 1].name, name) == 0) {
        return place;
    }

    struct nearest near = nearest_to(name);
    for (uint32_t i = 0; i < r->t->places_n; i++) {
        nearest_offer(&near, r->t->places[i].name);
    }

    char hint[HINT_LEN] = "give a server, a fleet or a device this `place`";
    if (r->t->places_n > 0) {
        (void)yaml_file_hint(&near, hint, sizeof hint);
    }
    topology_rows_complain(r, key, hint, "nothing stands in a place '%s'", name);
    return 0;
}

static bool has_servers(const struct topology *t, uint16_t place)
{
    PROC_SET_EACH (id, design_servers(t)) {
        if (strcmp(topology_proc_of(t, id)->place, t->places[place - 1].name) == 0) {
            return true;
        }
    }
    return false;
}

/* -- Links. -- */

/* `key` is where an error in the ends is reported. */
static bool add_link(struct topology_rows *r, const char *key, struct topology_link link)
{
    const struct topology *t = r->t;
    if (link.ends[0] == 0 || link.ends[1] == 0 ||
        !topology_rows_fit(r, key, "links", t->links_n + 1, WAN_LINKS_MAX)) {
        return false;
    }

    const int centres = has_servers(t, link.ends[0]) + has_servers(t, link.ends[1]);
    if (link.ends[0] == link.ends[1]) {
        topology_rows_complain(r, key, "name two different places",
                               "the link '%s' begins and ends in one place", link.name);
        return false;
    }
    if (centres == 0) {
        topology_rows_complain(r, key, "link each of them to a place with servers",
                               "neither end of the link '%s' has a server", link.name);
        return false;
    }
    if (centres == 1 && link.carries == WAN_PRIVATE) {
        topology_rows_complain(r, "carries", "leave `carries` out",
                               "only places with servers have a private network");
        return false;
    }

    for (uint32_t i = 0; i < t->links_n; i++) {
        if (strcmp(t->links[i].name, link.name) == 0) {
            topology_rows_complain(r, "name", "rename one of them", "two links are named '%s'",
                                   link.name);
            return false;
        }
    }

    directory_add_link(r->t, link);
    return true;
}

static void add_named_link(struct topology_rows *r, const struct raw_link *raw)
{
    struct topology_link link = {.carries = raw->carries};
    memcpy(link.name, raw->name, sizeof link.name);
    link.ends[0] = find_place(r, "between[0]", raw->between[0]);
    link.ends[1] = find_place(r, "between[1]", raw->between[1]);
    (void)add_link(r, "between", link);
}

/* -- Branches. -- */

static bool fits(struct topology_rows *r, int length)
{
    if (length >= NAME_LEN) {
        topology_rows_complain(r, "name", "shorten it",
                               "a name that is made from this one has over %d bytes", NAME_LEN - 1);
    }
    return length < NAME_LEN;
}

static bool read_timer(struct topology_rows *r, const struct raw_branch *b, const char *key,
                       const char *text, struct duration *ret)
{
    if (text == NULL) {
        return true;
    }
    if (!b->srst) {
        topology_rows_complain(r, key, "add `srst: true`", "only an SRST router has this timer");
        return false;
    }

    if (!number_read_duration(text, ret) || duration_to_ms(*ret) < 1000 ||
        duration_to_ms(*ret) > TIMER_S_MAX * 1000LL) {
        topology_rows_complain(r, key, "write for example 30s; " NUMBER_TIME_UNITS,
                               "%s '%s' is not a duration from 1s to %ds", key, text, TIMER_S_MAX);
        return false;
    }
    return true;
}

static bool has_devices(const struct raw_branch *b)
{
    return b->phones != NULL || b->channels != NULL;
}

static bool check_branch(struct topology_rows *r, const struct raw_branch *b)
{
    if (b->count != NULL && (*b->count == 0 || *b->count > PLACES_MAX)) {
        topology_rows_complain(r, "count", "for example 80", "count %u is not in 1 to %d",
                               *b->count, PLACES_MAX);
        return false;
    }
    if ((b->phones != NULL) != (b->first != NULL) || (b->phones != NULL && *b->phones == 0)) {
        topology_rows_complain(r, "phones", "write for example `first: 5000, phones: 25`",
                               "the phones of a branch need `first`, and `phones` of 1 or more");
        return false;
    }
    if (has_devices(b) && b->group == NULL) {
        topology_rows_complain(r, "group", "add `group`",
                               "the devices of a branch need a CallManager group");
        return false;
    }
    if (!has_devices(b) && (b->group != NULL || b->fleet != NULL)) {
        topology_rows_complain(r, b->group != NULL ? "group" : "fleet",
                               "add `first` and `phones`, or leave it out",
                               "this entry adds no devices");
        return false;
    }
    return true;
}

static bool add_devices(struct topology_rows *r, const struct raw_branch *b, uint32_t nth,
                        const char *place)
{
    struct topology_rows_device device = {.group = b->group, .fleet = b->fleet, .place = place};
    struct topology_phone where;
    const uint32_t phones = b->phones != NULL ? *b->phones : 0;
    if (!topology_rows_where(r, &device, &where) ||
        !topology_rows_fit(r, "phones", "phones", (uint64_t)r->t->phones_n + phones, PHONES_MAX)) {
        return false;
    }

    for (uint32_t i = 0; i < phones; i++) {
        char number[NUMBER_LEN];
        if (!number_count_on(b->first, nth * phones + i, number, sizeof number)) {
            topology_rows_complain(r, "first", "end it with enough digits",
                                   "the phones cannot be counted on from '%s'", b->first);
            return false;
        }
        if (!topology_rows_phone(r, NULL, number, where)) {
            return false;
        }
    }

    if (b->channels == NULL) {
        return true;
    }

    char name[NAME_LEN];
    device.name = name;
    device.channels = *b->channels;
    return fits(r, snprintf(name, sizeof name, "%s-gw", place)) &&
           topology_rows_gateway(r, &device);
}

static bool add_branch_links(struct topology_rows *r, const struct raw_branch *b, uint16_t place)
{
    for (uint32_t i = 0; i < b->links_count; i++) {
        struct topology_link link = {.ends = {place, find_place(r, "links", b->links[i])}};
        const int length = snprintf(link.name, sizeof link.name, "%s-%s",
                                    r->t->places[place - 1].name, b->links[i]);
        if (!fits(r, length) || !add_link(r, "links", link)) {
            return false;
        }
    }
    return true;
}

/* `router` has the SRST settings of the entry. */
static bool add_branch(struct topology_rows *r, const struct raw_branch *b, uint32_t nth,
                       struct topology_place router)
{
    memcpy(router.name, b->name, sizeof router.name);
    if (b->count != NULL &&
        !fits(r, snprintf(router.name, sizeof router.name, "%s%u", b->name, nth + 1))) {
        return false;
    }
    if (has_devices(b) && !add_devices(r, b, nth, router.name)) {
        return false;
    }

    const uint16_t place = find_place(r, "name", router.name);
    if (place == 0) {
        return false;
    }
    if (b->srst && r->t->places[place - 1].srst) {
        topology_rows_complain(r, "srst", "keep it in one entry",
                               "the place '%s' has an SRST router already", router.name);
        return false;
    }

    if (b->srst) {
        r->t->places[place - 1] = router;
    }
    return add_branch_links(r, b, place);
}

/* Only the first wrong branch of an entry is reported. */
static void add_branches(struct topology_rows *r, const struct raw_branch *b)
{
    struct topology_place router = {.srst = b->srst};
    bool right =
        check_branch(r, b) && read_timer(r, b, "srst_delay", b->srst_delay, &router.srst_delay) &&
        read_timer(r, b, "connection_monitor", b->connection_monitor, &router.connection_monitor);

    const uint32_t count = b->count != NULL ? *b->count : 1;
    for (uint32_t nth = 0; nth < count && right; nth++) {
        right = add_branch(r, b, nth, router);
    }
}

void topology_places_add(struct topology_rows *r, const struct raw_topology *raw)
{
    for (uint32_t i = 0; i < raw->branches_count; i++) {
        r->at = (struct topology_rows_at){.list = "branches", .nth = i};
        add_branches(r, &raw->branches[i]);
    }

    for (uint32_t i = 0; i < raw->links_count; i++) {
        r->at = (struct topology_rows_at){.list = "links", .nth = i};
        add_named_link(r, &raw->links[i]);
    }
}

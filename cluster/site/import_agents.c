#include "cluster/site/import_agents.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"

uint8_t *import_agents_controlled(const struct import_answers *a, enum export_kind kind)
{
    const struct site_export *e = a->export;
    uint8_t *pairs = memory_new(site_export_count(e, kind) + 1, sizeof *pairs);

    for (uint32_t pair = 0; pair < a->pairs_n; pair++) {
        for (uint32_t i = 0; i < e->controls_n; i++) {
            const struct export_control *control = &e->controls[i];
            if (control->user.row == a->pairs[pair].user && control->kind == kind &&
                pairs[control->device.row] == 0) {
                pairs[control->device.row] = (uint8_t)(pair + 1);
            }
        }
    }
    return pairs;
}

uint32_t import_agents_unknown(const struct site_export *e, uint32_t user)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < e->controls_n; i++) {
        const struct export_control *control = &e->controls[i];
        n += control->user.row == user && control->kind == EXPORT_KINDS && !control->port;
    }
    return n;
}

static uint32_t count_rows(const struct import_answers *a, enum export_kind kind, uint8_t pair)
{
    uint8_t *pairs = import_agents_controlled(a, kind);
    uint32_t n = 0;
    for (uint32_t i = 0; i < site_export_count(a->export, kind); i++) {
        n += pairs[i] == pair;
    }

    free(pairs);
    return n;
}

bool import_agents_lack_profiles(const struct import_answers *a, uint8_t pair)
{
    return count_rows(a, EXPORT_PROFILES, pair) + count_rows(a, EXPORT_PHONES, pair) == 0;
}

static bool fits(const struct site_export *e, uint32_t phone, bool only_mobility)
{
    return !only_mobility || e->tables[EXPORT_PHONES].rows[phone].device.mobility;
}

static uint32_t count_phones(const struct site_export *e, const uint8_t *phones, uint8_t pair,
                             bool only_mobility)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < site_export_count(e, EXPORT_PHONES); i++) {
        n += phones[i] == pair && fits(e, i, only_mobility);
    }
    return n;
}

static uint32_t seats_wanted(const struct import_answers *a, const uint8_t *phones, uint8_t pair)
{
    const struct site_export *e = a->export;
    if (!import_agents_lack_profiles(a, pair)) {
        const uint32_t profiles = count_rows(a, EXPORT_PROFILES, pair);
        return profiles - min(profiles, count_phones(e, phones, pair, true));
    }

    /* The export lacks the profiles, or the user may control all devices without naming them. */
    const uint32_t unknown = import_agents_unknown(e, a->pairs[pair - 1].user);
    if (unknown > 0) {
        return unknown;
    }
    return count_rows(a, EXPORT_POINTS, pair) > 0 ? AGENTS_MAX : 0;
}

static bool was_seat(const struct import_answers *a, const uint8_t *phones, uint32_t phone,
                     uint8_t pair)
{
    return a->settled_seats != NULL && a->settled_seats[phone] == pair && phones[phone] == 0;
}

/* Repeat up to `room` seats that the user has confirmed. Returns whether there were any. */
static bool keep_seats(const struct import_answers *a, uint8_t *phones, uint8_t pair, uint32_t room)
{
    const struct site_export *e = a->export;
    const uint32_t phones_n = site_export_count(e, EXPORT_PHONES);

    /* If the guess chose phones with Extension Mobility, any other phone had its agent only because
     * the PG's user controlled it, which it no longer does. */
    bool only_mobility = false;
    for (uint32_t i = 0; i < phones_n; i++) {
        only_mobility = only_mobility || (was_seat(a, phones, i, pair) && fits(e, i, true));
    }

    uint32_t kept = 0;
    for (uint32_t i = 0; i < phones_n && kept < room; i++) {
        if (was_seat(a, phones, i, pair) && fits(e, i, only_mobility)) {
            phones[i] = pair;
            kept++;
        }
    }
    return kept > 0;
}

static void add_seats(const struct import_answers *a, uint8_t *phones, uint8_t pair)
{
    const struct site_export *e = a->export;
    const uint32_t phones_n = site_export_count(e, EXPORT_PHONES);
    const bool only_mobility =
        count_phones(e, phones, 0, true) > 0 || count_phones(e, phones, pair, false) > 0;
    const uint32_t vacant = count_phones(e, phones, 0, only_mobility);
    const uint32_t agents = phones_n - count_phones(e, phones, 0, false);
    const uint32_t room = AGENTS_MAX - min(agents, (uint32_t)AGENTS_MAX);
    const uint32_t wanted = seats_wanted(a, phones, pair);
    const uint32_t seats = min(min(wanted, vacant), room);
    if (seats > 0 && keep_seats(a, phones, pair, room)) {
        return;
    }

    /* The seats are spread evenly over the table, so that they do not all fall into one pool. */
    uint32_t due = 0;
    for (uint32_t i = 0; i < phones_n; i++) {
        if (phones[i] != 0 || !fits(e, i, only_mobility)) {
            continue;
        }

        due += seats;
        if (due >= vacant) {
            due -= vacant;
            phones[i] = pair;
        }
    }
}

uint8_t *import_agents_phones(const struct import_answers *a)
{
    uint8_t *phones = import_agents_controlled(a, EXPORT_PHONES);
    for (uint32_t pair = 1; pair <= a->pairs_n; pair++) {
        add_seats(a, phones, (uint8_t)pair);
    }
    return phones;
}

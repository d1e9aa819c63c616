#include "node/config/topology_timers.h"

#include "node/base/minmax.h"
#include "node/base/number.h"

#include <inttypes.h>

#define TEXT_LEN 48

/* A value as a user would write it. */
static const char *text_of(const struct timer_keys_row *row, int64_t value, char ret[TEXT_LEN])
{
    if (!row->is_time) {
        snprintf(ret, TEXT_LEN, "%" PRId64, value);
    } else if (value % 1000 == 0) {
        snprintf(ret, TEXT_LEN, "%" PRId64 "s", value / 1000);
    } else {
        snprintf(ret, TEXT_LEN, "%" PRId64 "ms", value);
    }
    return ret;
}

static void complain(struct yaml_file *f, enum timer_key key, const char *text, int64_t usual)
{
    const struct timer_keys_row *row = timer_keys_row(key);
    char least[TEXT_LEN];
    char most[TEXT_LEN];
    char hint[2 * TEXT_LEN + sizeof NUMBER_TIME_UNITS];
    snprintf(hint, sizeof hint, "write for example %s%s", text_of(row, usual, least),
             row->is_time ? "; " NUMBER_TIME_UNITS : "");

    yaml_file_complain(f, yaml_file_at(f, "srnd_timers.%s", row->key), hint,
                       "%s '%s' is not a %s from %s to %s", row->key, text,
                       row->is_time ? "duration" : "whole number", text_of(row, row->least, least),
                       text_of(row, row->most, most));
}

void topology_timers_check(struct yaml_file *f, const struct raw_topology *raw)
{
    if (raw->srnd_timers == NULL) {
        return;
    }

    struct topology_timers t;
    err_ignore(topology_profile("srnd", &t), "it is built in");
    for (enum timer_key key = 0; key < TIMER_KEYS; key++) {
        const char *text = raw->srnd_timers->texts[key];
        if (text != NULL && !timer_keys_set(&t, key, text)) {
            complain(f, key, text, timer_keys_get(&t, key));
        }
    }

    /* The sides of a pair use the visible network to find out why the private one is silent. */
    if (2 * t.private_heartbeat.us * t.private_misses > t.mesh_heartbeat.us * t.mesh_misses) {
        yaml_file_complain(f, yaml_file_at(f, "srnd_timers"),
                           "raise visible_heartbeat, or lower private_heartbeat",
                           "the visible heartbeat must take at least twice as long to fail as the "
                           "private one");
    }
}

/* The waits that may come before a device is registered again, added up. */
static int64_t home_waits_us(const struct topology_timers *t)
{
    const int64_t keepalive_us = max(t->phone_keepalive.us, t->standby_keepalive.us / 2);
    return keepalive_us * t->phone_misses + t->node_down_after.us;
}

static int64_t excess(int64_t own, int64_t usual)
{
    return max(own - usual, INT64_C(0));
}

void topology_timers_apply(const struct raw_timers *raw, struct topology_timers *t)
{
    const struct topology_timers usual = *t;
    for (enum timer_key key = 0; key < TIMER_KEYS; key++) {
        if (raw->texts[key] != NULL && !timer_keys_set(t, key, raw->texts[key])) {
            UNREACHABLE("topology_timers_check read the timer");
        }
    }

    const int64_t home_us = excess(home_waits_us(t), home_waits_us(&usual)) +
                            excess(t->sip_keepalive.us + t->sip_timeout.us,
                                   usual.sip_keepalive.us + usual.sip_timeout.us);
    t->home_bound.us += home_us;
    t->live_bound.us += home_us + excess(t->fallback_watch.us, usual.fallback_watch.us);

    t->live_bound.us += excess(max(t->jtapi_heartbeat.us, t->desktop_heartbeat.us) * t->cti_misses,
                               usual.jtapi_heartbeat.us * usual.cti_misses);
    t->live_bound.us +=
        excess(t->mesh_heartbeat.us * t->mesh_misses, usual.mesh_heartbeat.us * usual.mesh_misses);
    t->live_bound.us += excess(t->pg_hold_down.us, usual.pg_hold_down.us)
                        << TOPOLOGY_HOLD_DOUBLINGS;
}

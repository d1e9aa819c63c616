#include "node/process/fleet_keepalive.h"

#include "node/base/minmax.h"
#include "node/station/silence.h"

#define LATE_DIVISOR 4 /* a burst later than interval / this means that we were stalled */

static struct duration slot_length(const struct fleet *f)
{
    return (struct duration){f->topology->timers.phone_keepalive.us / STATION_SLOTS};
}

void fleet_keepalive_start(struct fleet *f)
{
    f->keepalive_at = instant_add(f->now, slot_length(f));
}

static void end_silences(struct fleet *f)
{
    const struct duration step = slot_length(f);
    silence_look(&f->env);

    for (struct gateway *g = f->gateways; g < f->gateways + f->gateways_n; g++) {
        if (silence_has_lasted(&g->station, &f->env, f->now, step)) {
            gateway_give_up(g, &f->env, f->now, REASON_TIMEOUT);
            fleet_touch(f, g->station.device);
        }
    }
    for (struct phone *p = f->phones; p < f->phones + f->phones_n; p++) {
        if (p->station.waits && silence_has_lasted(&p->station, &f->env, f->now, step)) {
            phone_give_up(p, &f->env, f->now, REASON_TIMEOUT);
            fleet_touch(f, p->station.device);
        }
    }
}

static void send_for_sip(struct fleet *f)
{
    const uint64_t burst = (uint64_t)f->keepalive_round * STATION_SLOTS + f->keepalive_slot;
    for (struct phone *p = f->phones; p < f->phones + f->phones_n; p++) {
        if (p->station.sip_timed &&
            silence_sip_is_due(&p->station, &f->env, burst, slot_length(f))) {
            /* A SIP phone counts no misses: it gives up after one timeout. */
            phone_keepalive(p, &f->env, f->now, true, true);
        }
    }
}

static void send_for_slot(struct fleet *f, bool forgive)
{
    const struct topology_timers *t = &f->topology->timers;
    const int64_t rounds = t->standby_keepalive.us / t->phone_keepalive.us;
    const uint32_t standby_every = (uint32_t)max(rounds, 1);

    for (uint32_t i = f->keepalive_slot; i < f->phones_n; i += STATION_SLOTS) {
        const bool standby = (f->keepalive_round + i / STATION_SLOTS) % standby_every == 0;
        if (!f->phones[i].station.sip_timed) {
            phone_keepalive(&f->phones[i], &f->env, f->now, standby, forgive);
            fleet_touch(f, f->phones[i].station.device);
        }
    }
    for (uint32_t i = f->keepalive_slot; i < f->gateways_n; i += STATION_SLOTS) {
        const bool standby = (f->keepalive_round + i / STATION_SLOTS) % standby_every == 0;
        gateway_keepalive(&f->gateways[i], &f->env, f->now, standby, forgive);
        fleet_touch(f, f->gateways[i].station.device);
    }
}

void fleet_keepalive_burst(struct fleet *f)
{
    const struct topology_timers *t = &f->topology->timers;

    /* If this process was stalled, answers may still be unread: count no misses for one round. */
    struct instant due = f->keepalive_at;
    if (f->now.us - due.us > t->phone_keepalive.us / LATE_DIVISOR) {
        f->forgive = STATION_SLOTS + 1;
        due = f->now;
    }

    const bool forgive = f->forgive > 0;
    if (forgive) {
        f->forgive--;
    } else if (t->tcp_retries.us > 0) {
        end_silences(f);
    }

    send_for_slot(f, forgive);
    if (f->topology->sip_timed_n > 0) {
        send_for_sip(f);
    }

    f->keepalive_slot = (f->keepalive_slot + 1) % STATION_SLOTS;
    if (f->keepalive_slot == 0) {
        f->keepalive_round++;
    }
    f->keepalive_at = instant_add(due, slot_length(f));
}

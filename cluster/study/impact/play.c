#include "cluster/study/impact/play.h"

#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/ledger/ledger.h"
#include "cluster/judge/figures/routing_pause.h"
#include "cluster/judge/figures/site_service.h"
#include "cluster/terminal/tick.h"
#include "node/base/minmax.h"
#include "node/base/rand.h"

#define STEP_US       250000
#define CALM_US       4000000
#define LONGEST_TALKS 6 /* the longest call, as a multiple of the mean */
#define GIVE_UP_TIMES 8 /* the limit of settle(), as a multiple of patience_us() */

int64_t play_record_us(const struct topology *t)
{
    return 2 * t->traffic.wrapup_mean.us + TOLERANCE_RECORD_DELIVERY_US;
}

/* The time until the slowest heartbeat detects a silent peer. */
static int64_t silence_us(const struct topology *t)
{
    const struct topology_timers *timers = &t->timers;
    return max(topology_silence(t).us,
               max(timers->jtapi_heartbeat.us, timers->desktop_heartbeat.us) * timers->cti_misses);
}

/* The time that a PG side needs for its monitors. */
static int64_t monitors_us(const struct topology *t)
{
    return INT64_C(1000000) * t->dialled_n / t->timers.point_monitors_per_s +
           INT64_C(1000000) * t->agents_n / t->timers.phone_monitors_per_s;
}

/* The longest wait of a desktop or a desktop server. */
static int64_t desktops_us(const struct topology *t)
{
    int64_t us = 0;
    if (design_kind(t, PROC_DESKTOP) != 0) {
        us += t->timers.desktop_recovery.us;
    }
    if (t->policies.login == LOGIN_RETRY) {
        us += t->timers.login_retry.us * t->timers.login_tries;
    }
    return us;
}

/* The time until every process has detected the loss. Only phones, PG sides and desktops have slow
 * heartbeats. */
static int64_t notice_us(const struct topology *t, const struct loss *loss)
{
    const uint64_t watched = design_used(t) | design_kind(t, PROC_PG) | design_kind(t, PROC_FLEET) |
                             design_kind(t, PROC_DESKTOP) | design_kind(t, PROC_ADMIN);
    const int64_t quick =
        t->timers.mesh_heartbeat.us * t->timers.mesh_misses + t->timers.node_down_after.us;
    if (loss->kind == LOSS_PLANNED) {
        return quick + t->timers.pg_hold_down.us + monitors_us(t);
    }

    /* A CallManager first loses its link to silent phones, and then lets their registrations
     * expire. Only then does the PG log out their agents. */
    const bool cuts_phones =
        ((loss->kind == LOSS_LINK ? loss->parted : loss->beyond) & design_kind(t, PROC_FLEET)) != 0;
    if (loss->agents > 0 || (cuts_phones && t->agents_n > 0)) {
        return quick + 2 * (silence_us(t) + t->timers.phone_keepalive.us);
    }

    const bool silent = loss->silent || loss->phones + loss->gateways > 0;
    if (loss->kind == LOSS_GATEWAY) {
        return quick + silence_us(t) + t->timers.phone_keepalive.us;
    }

    const uint64_t lost = loss->kind == LOSS_LINK ? loss->parted : loss_takes(loss, SERVICE_NONE);
    if (silent && (lost & watched) != 0) {
        return quick + silence_us(t);
    }
    return quick;
}

/* The longest time without a change of state while a recovery is still in progress: a PG side waits
 * out its hold-down and starts its monitors, and a device that falls back (`homeward`) watches its
 * home node and waits for the end of its call. */
static int64_t patience_us(const struct site_state *s, bool homeward)
{
    const struct topology *t = s->topology;
    int64_t us = CALM_US + max(silence_us(t), t->timers.pg_hold_down.us) + monitors_us(t) +
                 desktops_us(t) + 2 * routing_pause_usual_us(t);

    const struct topology_srst_times router = topology_srst_longest(t);
    us += router.delay.us;
    if (s->srst > 0) {
        us += router.monitor.us + LONGEST_TALKS * t->traffic.talk_mean.us;
    }

    if (homeward) {
        us += 2 * t->timers.fallback_watch.us;
    }
    if (homeward || s->preserved > 0) {
        us += LONGEST_TALKS * routing_pause_call_us(t) + t->traffic.patience.us;
    }
    return us;
}

static void pass_until(struct play *p, int64_t until_us)
{
    while (p->now_us < until_us && !tick_interrupted()) {
        p->now_us = p->pass(p->context, min(until_us - p->now_us, STEP_US));
    }
}

/* Waits until the site has settled, and returns whether everything works. With `homeward`, it also
 * waits for devices to fall back to their home nodes. */
static bool settle(struct play *p, bool homeward)
{
    const struct site_state *s = &p->site;
    const struct topology *t = s->topology;
    const int64_t began_us = p->now_us;
    const int64_t limit_us =
        t->timers.live_bound.us + (GIVE_UP_TIMES + t->gateways_n) * patience_us(s, true);
    homeward = homeward && t->policies.fallback != FALLBACK_MANUAL;

    while (p->now_us - began_us < limit_us && !tick_interrupted()) {
        pass_until(p, p->now_us + STEP_US);

        const int64_t since_us = max(began_us, s->moved_us);
        const bool whole =
            site_service_is_whole(s) && (!design_routes(t) || s->reached_us > since_us);
        const bool awaited = homeward && s->away > 0;
        const int64_t quiet_us = whole && !awaited ? CALM_US : patience_us(s, awaited);
        if (p->now_us - since_us >= quiet_us) {
            return whole;
        }
    }

    p->restless = true;
    return false;
}

static const char *what_fails(const struct site_state *s)
{
    if (s->out[SITE_PHONES] + s->out[SITE_GATEWAYS] > 0) {
        return "some devices do not register";
    }
    if (s->out[SITE_AGENTS] > 0) {
        return "some agents have no active PG side; a CTI Manager needs a CallManager on its own "
               "node";
    }
    return "customers do not reach agents";
}

const char *play_warm(struct play *p, uint64_t seed)
{
    const struct topology *t = p->site.topology;
    struct rand_state rand = {.v = seed};
    p->now_us = p->pass(p->context, 0);
    if (!settle(p, true) && !tick_interrupted()) {
        return what_fails(&p->site);
    }
    p->warm_us = p->now_us;

    /* A random delay, so that each seed has the loss at another phase of the keepalive period. */
    pass_until(p, p->now_us + routing_pause_call_us(t) * 3 / 2 +
                      rand_between(&rand, 0, t->timers.phone_keepalive.us));
    return NULL;
}

void play_loss(struct play *p, const struct loss *loss, bool and_back)
{
    const struct topology *t = p->site.topology;

    p->lost_us = p->set(p->context, loss, true);
    pass_until(p, p->lost_us + notice_us(t, loss));
    (void)settle(p, false);
    p->back_us = p->end_us = p->now_us;

    if (and_back && !tick_interrupted()) {
        /* The run must last until the calls that the failover affected have ended and their
         * records are stored. */
        const int64_t moved_us = p->site.moved_us;
        int64_t recorded_us = 0;
        if (moved_us > p->lost_us) {
            recorded_us = moved_us + 2 * routing_pause_call_us(t) + play_record_us(t);
        }

        p->back_us = p->set(p->context, loss, false);
        p->now_us = p->pass(p->context, 0);
        (void)settle(p, true);
        pass_until(p, recorded_us);
        p->end_us = p->now_us;
    }
}

#include "cluster/control/impact/play.h"

#include "cluster/check/ledger.h"
#include "cluster/control/terminal/tick.h"
#include "cluster/figures/routing_pause.h"
#include "cluster/figures/site_service.h"
#include "node/base/minmax.h"
#include "node/base/rand.h"

#define STEP_US       250000
#define CALM_US       4000000
#define LONGEST_TALKS 6 /* a caller stays so many mean talk times at most */
#define GIVE_UP_TIMES 8

bool play_counts(const struct loss *loss_or_null, const struct event *e)
{
    if (e->kind != EVENT_LEASE_LOST) {
        return true;
    }
    return loss_or_null != NULL && proc_set_has(loss_takes(loss_or_null, SERVICE_NONE), e->proc);
}

void play_take(struct play *p, const struct event *e)
{
    if (play_counts(p->loss, e)) {
        site_state_take(&p->site, e);
    }
}

int64_t play_record_us(const struct topology *t)
{
    return 2 * t->traffic.wrapup_mean.us + LEDGER_DELIVERY_US;
}

/* Until the slowest link has missed all its heartbeats. */
static int64_t silence_us(const struct topology_timers *t)
{
    return max(t->phone_keepalive.us * t->phone_misses,
               max(t->jtapi_heartbeat.us, t->desktop_heartbeat.us) * t->cti_misses);
}

/* Until everybody has noticed it. Only phones, PG sides and desktops have slow heartbeats. */
static int64_t notice_us(const struct topology *t, const struct loss *loss)
{
    const uint64_t watched = design_used(t) | design_kind(t, PROC_PG) | design_kind(t, PROC_FLEET);
    const int64_t quick =
        t->timers.mesh_heartbeat.us * t->timers.mesh_misses + t->timers.node_down_after.us;
    const bool silent = loss->silent || loss->phones + loss->gateways > 0;
    if (silent && (loss_takes(loss, SERVICE_NONE) & watched) != 0) {
        return quick + silence_us(&t->timers);
    }
    return quick;
}

/* The longest that nothing moves while something is on its way: a PG side is held down and takes
 * its monitors; devices watch their server, and wait for the end of a call. */
static int64_t patience_us(const struct site_state *s, bool homeward)
{
    const struct topology *t = s->topology;
    const int64_t monitors =
        INT64_C(1000000) * t->dialled_n / t->timers.point_monitors_per_s +
        INT64_C(1000000) * s->count[SITE_AGENTS] / t->timers.phone_monitors_per_s;
    return CALM_US + silence_us(&t->timers) + monitors + 2 * routing_pause_usual_us(t) +
           (homeward ? 2 * t->timers.fallback_watch.us : 0) +
           (homeward || s->preserved > 0
                ? LONGEST_TALKS * routing_pause_call_us(t) + t->traffic.patience.us
                : 0);
}

static void pass_until(struct play *p, int64_t until_us)
{
    while (p->now_us < until_us && !tick_interrupted()) {
        p->now_us =
            p->pass(p->context, until_us - p->now_us < STEP_US ? until_us - p->now_us : STEP_US);
    }
}

/* Answers whether everything works. */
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
        if (p->now_us - since_us >= (whole && !awaited ? CALM_US : patience_us(s, awaited))) {
            return whole;
        }
    }
    p->restless = true;
    return false;
}

static const char *what_fails(const struct site_state *s)
{
    return s->out[SITE_PHONES] + s->out[SITE_GATEWAYS] > 0 ? "some devices do not register"
           : s->out[SITE_AGENTS] > 0 ? "some agents have no active PG side; a CTI Manager needs a "
                                       "CallManager on its own node"
                                     : "customers do not reach agents";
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
    /* The loss meets the keepalives at another point of their period with each seed. */
    pass_until(p, p->now_us + routing_pause_call_us(t) * 3 / 2 +
                      rand_between(&rand, 0, t->timers.phone_keepalive.us));
    return NULL;
}

void play_loss(struct play *p, const struct loss *loss, bool and_back)
{
    const struct topology *t = p->site.topology;
    p->loss = loss;
    p->lost_us = p->set(p->context, loss, true);
    pass_until(p, p->lost_us + notice_us(t, loss));
    (void)settle(p, false);
    p->back_us = p->end_us = p->now_us;
    if (and_back && !tick_interrupted()) {
        /* The calls that saw something move end, and leave their records. */
        const int64_t moved_us = p->site.moved_us;
        const int64_t recorded_us =
            moved_us > p->lost_us ? moved_us + 2 * routing_pause_call_us(t) + play_record_us(t) : 0;
        p->back_us = p->set(p->context, loss, false);
        p->now_us = p->pass(p->context, 0);
        (void)settle(p, true);
        pass_until(p, recorded_us);
        p->end_us = p->now_us;
    }
}

/* The second rule of CALL-4 in the audio: a connected party hears the others. CALL-1 judges the
 * gaps of a stream, but not whether there is one, or how much of it arrives. */
#include "cluster/judge/check/invariant/service.h"

#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/invariant/acts.h"
#include "cluster/judge/check/invariant/judges.h"
#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/proc_set.h"

/* -- A leg that is connected has a stream. -- */

struct start {
    struct device_id peer; /* with whom the leg last began media, unless that party has left */
    bool released;         /* a party hung up just before, or soon after */
    bool muted;            /* the leg's media ended soon after */
};

static struct start look_at_start(const struct history *h, const struct event *connected)
{
    const int64_t at = connected->at.us;
    const int64_t until = at + check_call_pause_max(h);
    struct start s = {.released = false};

    EVENTS_EACH (e, history_until(h, history_call_events(h, connected->call), until)) {
        const bool own = device_id_eq(e->device, connected->device);
        if (history_kind(h, e->proc) != PROC_FLEET) {
            continue;
        }

        s.released = s.released || (service_is_release(e) && e->at.us > at - TOLERANCE_TRANSIT_US);
        if (e > connected) {
            s.muted = s.muted || (e->kind == EVENT_MEDIA_END && own);
        } else if (e->kind == EVENT_MEDIA_BEGIN && own) {
            s.peer = event_media_begin_with(e);
        } else if (e->kind == EVENT_CALL_END && device_id_eq(e->device, s.peer)) {
            s.peer.v = 0;
        }
    }
    return s;
}

/* Whether the leg's device received media in its call. A phone that transfers a call to itself has
 * its next leg before the stream ends, and the fleet counts the stream for that one. */
static bool has_received(const struct history *h, const struct history_leg *leg)
{
    LEGS_EACH (own, history_call_legs(h, leg->call)) {
        const bool counts = own == leg || (leg->transferred && own->begin_us >= leg->end_us);
        if (counts && device_id_eq(own->device, leg->device) && own->received > 0) {
            return true;
        }
    }
    return false;
}

/* Why the leg's count of datagrams says nothing about the talk that began at `at`. The fleet counts
 * a stream when it ends, unless the leg moves to another call. */
static enum excuse count_excuse(const struct service_judge *s, const struct history_leg *leg,
                                int64_t at)
{
    if (leg == NULL || leg->open) {
        return EXCUSE_RUN_ENDED;
    }
    if (call_id_some(leg->moved_from) || leg->end_us < at + check_call_pause_max(s->h)) {
        return EXCUSE_CROSSED;
    }

    const enum excuse excuse = calm_excuse(&s->calm, at, leg->end_us);
    return excuse != EXCUSE_NONE ? excuse : disturbance_of_media(s->h, leg->begin_us, leg->end_us);
}

static void judge_start(struct service_judge *s, const struct event *connected)
{
    const struct history *h = s->h;
    const int64_t at = connected->at.us;
    const struct start start = look_at_start(h, connected);
    if (service_skip(s, start.released ? EXCUSE_CROSSED : EXCUSE_NONE)) {
        return;
    }
    if (!device_id_some(start.peer)) {
        service_fail(s, SERVICE_AUDIO, connected,
                     "a connected leg should have a stream, but had none");
        return;
    }

    const struct history_leg *leg = history_leg(h, connected->device, connected->call, at);
    if (service_skip(s, count_excuse(s, leg, at))) {
        return;
    }

    /* A script can hold or transfer a call before the first datagram is due. */
    if (has_received(h, leg)) {
        s->good[SERVICE_AUDIO]++;
    } else if (!service_skip(s, start.muted ? EXCUSE_CROSSED : EXCUSE_NONE)) {
        service_fail(s, SERVICE_AUDIO, connected, "a connected leg should get audio, but got none");
    }
}

/* -- Most of a stream arrives. -- */

/* A fleet that is late does not make up for the datagrams that were due meanwhile. */
static int64_t fleets_late_us(const struct history *h, int64_t from, int64_t until)
{
    const uint64_t fleets = design_kind(h->topology, PROC_FLEET);
    int64_t late_us = 0;

    PROC_SET_EACH (fleet, fleets) {
        const struct event *e = history_next(h, EVENT_LOOP_LATE, fleet, history_from(h, from));
        while (e != NULL && e->at.us <= until) {
            late_us += event_loop_late_late(e);
            e = history_next(h, EVENT_LOOP_LATE, fleet, (size_t)(e - h->events) + 1);
        }
    }
    return late_us;
}

/* The streams of a leg since it last had none. A conference has two, whose ends are not told
 * apart. */
struct streams {
    int64_t open, n;
    int64_t begin_us, total_us, received;
};

static struct streams streams_until(const struct history *h, const struct event *end)
{
    struct streams s = {.open = 0};

    EVENTS_EACH (e, history_call_events(h, end->call)) {
        if (e > end || !device_id_eq(e->device, end->device)) {
            continue;
        }

        if (e->kind == EVENT_MEDIA_BEGIN && s.open == 0) {
            s = (struct streams){.open = 1, .n = 1, .begin_us = e->at.us};
        } else if (e->kind == EVENT_MEDIA_BEGIN) {
            s.open++;
            s.n++;
            s.total_us -= e->at.us - s.begin_us;
        } else if (e->kind == EVENT_MEDIA_END) {
            s.open--;
            s.total_us += e->at.us - s.begin_us;
            s.received += event_media_end_datagrams(e);
        }
    }
    return s;
}

static void judge_streams(struct service_judge *s, const struct event *end)
{
    const struct history *h = s->h;
    const int64_t until = end->at.us + TOLERANCE_TRANSIT_US;
    const struct streams all = streams_until(h, end);
    if (all.open != 0) {
        return; /* the streams of a conference are one case, at the end of the last */
    }
    if (service_skip(s, calm_excuse(&s->calm, all.begin_us, until)) ||
        service_skip(s, service_media_excuse(&s->calm, end->call, until))) {
        return;
    }

    /* The other party may hear of the start later, and of the end sooner. */
    const int64_t idle_us = 2 * TOLERANCE_TRANSIT_US + fleets_late_us(h, all.begin_us, until);
    const int64_t interval_us = h->topology->timers.media_interval.us;
    const int64_t least =
        (all.total_us - all.n * idle_us) / interval_us * TOLERANCE_AUDIO_PERCENT / 100;

    if (all.received < least) {
        service_fail(s, SERVICE_AUDIO, end, "a leg should get about %llu %s, but got %lld",
                     COUNTED(all.total_us / interval_us, "datagram", "datagrams"),
                     (long long)all.received);
    } else {
        s->cases.judged++;
    }
}

void service_audio_judge(struct service_judge *s, const struct event *e)
{
    const enum acts_change change = acts_change_of(s->h, e);
    if (change == ACTS_TALKS) {
        judge_start(s, e);
    } else if (change == ACTS_MUTES) {
        judge_streams(s, e);
    }
}

#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "proto/msg.h"

#include <string.h>

/* The state of one incarnation of a controller side, from its own events. */
struct life {
    bool begun; /* its start was recorded, so all its paths are known */
    bool alone;
    bool blamed; /* the current lack of a majority is already counted */
    bool paths[PROCS_MAX + 1];
    const struct event *lacks_since; /* NULL: it has the majority, or does not serve alone */
};

struct tally {
    uint64_t changes, alone, bad;
    struct proc_id side; /* of the first violation, like the next two */
    uint32_t reached;
    int64_t at_us;
};

uint32_t check_mds_devices(const struct topology *t, const bool *paths)
{
    uint32_t pairs[PROCS_MAX];
    uint32_t n = 0;
    for (uint16_t v = 1; v <= t->procs_n; v++) {
        const struct topology_proc *p = &t->procs[v - 1];
        if (p->kind != PROC_PG || (paths != NULL && !paths[v])) {
            continue;
        }

        bool counted = false;
        for (uint32_t i = 0; i < n && t->policies.pg_counts_once; i++) {
            counted = counted || pairs[i] == p->pair;
        }
        if (!counted) {
            pairs[n++] = p->pair;
        }
    }
    return n;
}

static bool has_majority(const struct topology *t, struct proc_id side, const struct life *life)
{
    const uint32_t reached = check_mds_devices(t, life->paths);
    const uint32_t missed = check_mds_devices(t, NULL) - reached;
    if (topology_proc_of(t, side)->side == SIDE_B) {
        return reached > missed;
    }
    return reached >= missed;
}

static bool is_link(const struct event *e)
{
    return e->kind == EVENT_LINK_UP || e->kind == EVENT_LINK_DOWN;
}

/* Whether `e` belongs to a later step than `since`. A link event always begins a step. */
static bool is_later_step(const struct history *h, const struct event *since, const struct event *e)
{
    if (is_link(e)) {
        return true;
    }
    return e->at.us - since->at.us > (h->exact ? 0 : TOLERANCE_MDS_STEP_US) &&
           !disturbance_in(h, proc_set_of(e->proc), DISTURBANCE_DOWN, since->at.us, e->at.us);
}

static void blame(const struct history *h, struct life *life, struct tally *tally)
{
    if (history_is_trimmed(h, life->lacks_since->at.us)) {
        return; /* the paths of that time are not all known */
    }

    if (tally->bad == 0 || life->lacks_since->at.us < tally->at_us) {
        tally->side = life->lacks_since->proc;
        tally->reached = check_mds_devices(h->topology, life->paths);
        tally->at_us = life->lacks_since->at.us;
    }
    tally->bad++;
    life->blamed = true;
}

static void follow(const struct history *h, const struct event *e, struct life *life,
                   struct tally *tally)
{
    if (e->kind == EVENT_PROCESS_START) {
        *life = (struct life){.begun = true};
    }
    if (!life->begun) {
        return;
    }

    if (life->lacks_since != NULL && !life->blamed && is_later_step(h, life->lacks_since, e)) {
        blame(h, life, tally);
    }

    if (e->kind == EVENT_MDS_STATE) {
        life->alone = event_mds_state_state(e) == MDS_STATE_ISOLATED_ENABLED;
        tally->changes += history_covers(h, e->at.us);
        tally->alone += life->alone && history_covers(h, e->at.us);
    } else if (is_link(e) && history_kind(h, e->peer) == PROC_PG &&
               strcmp(e->text, msg_link_name(LINK_CONTROLLER)) == 0) {
        life->paths[e->peer.v] = e->kind == EVENT_LINK_UP;
    } else {
        return;
    }

    if (!life->alone || has_majority(h->topology, e->proc, life)) {
        life->lacks_since = NULL;
        life->blamed = false;
    } else if (life->lacks_since == NULL) {
        life->lacks_since = e;
    }
}

static void judge_side(const struct history *h, struct proc_id side, struct tally *tally)
{
    struct life life = {0};

    for (size_t i = 0; i < h->events_n; i++) {
        if (proc_id_eq(h->events[i].proc, side)) {
            follow(h, &h->events[i], &life, tally);
        }
    }
}

void check_mds_1(const struct history *h, struct check_result *ret)
{
    const struct topology *t = h->topology;
    struct tally tally = {0};
    uint32_t sides = 0;
    for (struct proc_id id = {1}; id.v <= t->procs_n; id.v++) {
        if (history_kind(h, id) == PROC_ICM) {
            sides++;
            judge_side(h, id, &tally);
        }
    }

    ret->cases.judged = sides < 2 ? 0 : tally.changes;
    if (sides < 2) {
        check_report(ret, VERDICT_DOES_NOT_APPLY, "the site has no duplexed controller");
    } else if (tally.bad > 0 && h->gaps > 0) {
        ret->blind = true;
        check_report(ret, VERDICT_INCONCLUSIVE,
                     "events are missing, so a side's paths are unknown");
    } else if (tally.bad > 0) {
        ret->example = (struct check_example){.at_us = tally.at_us, .proc = tally.side};
        check_report(ret, VERDICT_FAIL,
                     "%llu %s a side served alone without the majority, for example %s after %lld "
                     "s, with paths from %u of %u PG %s",
                     COUNTED(tally.bad, "time", "times"), topology_name(t, tally.side),
                     (long long)((tally.at_us - h->begin_us) / 1000000), tally.reached,
                     check_mds_devices(t, NULL), t->policies.pg_counts_once ? "pairs" : "sides");
    } else {
        check_report(ret, check_verdict(ret, tally.changes, 0),
                     "%llu %s of state; %llu %s a side served alone, never without the majority",
                     COUNTED(tally.changes, "change", "changes"),
                     COUNTED(tally.alone, "time", "times"));
    }
}

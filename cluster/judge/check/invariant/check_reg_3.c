#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/invariant/operations.h"
#include "cluster/judge/check/invariant/own_requests.h"
#include "cluster/judge/check/invariant/writes.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/raft_only.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct findings {
    uint64_t devices, registrations, lookups, beyond, wrong;
    struct operation example;
    struct cases cases;
    struct writes_findings writes;
};

/* The widest margin at `at`. That of a machine without power grows, but it logs nothing. */
static int64_t widest_error_us(const struct history *h, int64_t at)
{
    int64_t widest_us = 0;
    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        const int64_t error_us = history_clock_error_us(h, id, at);
        if (error_us > widest_us && (history_up(h, id, SERVICE_NONE, at - error_us) ||
                                     history_up(h, id, SERVICE_NONE, at + error_us))) {
            widest_us = error_us;
        }
    }
    return widest_us;
}

/* Count a lookup of this part of the run as a case. */
static void count(const struct history *h, const struct operation *o, enum linear_verdict verdict,
                  struct cases *cases)
{
    if (o->op.kind != LINEAR_LOOKUP || !history_covers(h, h->events[o->at].at.us)) {
        return;
    }

    if (verdict == LINEAR_BEYOND) {
        cases_excuse(cases, 1, "too many requests of the device went unanswered");
    } else if (widest_error_us(h, h->events[o->at].at.us) > TOLERANCE_CLOCK_ERROR_US) {
        cases_excuse(cases, 1, "the clock of a machine was not known to within a second");
    } else {
        cases->judged++;
    }
}

/* Whether the lookup returned a row that no replica had applied by `at`, and that one applied
 * later. The leader logs no row that it has from a snapshot, and may die before its event is on
 * disk. */
static bool is_from_the_future(const struct history *h, const struct operation *lookup, int64_t at)
{
    const struct device_id device = {lookup->device};
    const struct event *row = NULL;
    uint32_t nth = history_owner_since(h, device, at + 1);
    do {
        row = history_owner_change(h, device, nth++);
    } while (row != NULL && row->epoch != lookup->op.epoch);

    for (struct proc_id id = {1}; row != NULL && id.v <= h->topology->procs_n; id.v++) {
        const struct event *snapshot =
            history_last(h, EVENT_RAFT_SNAPSHOT, id, history_from(h, at + 1));
        const struct event *state = history_last(h, EVENT_RAFT_STATE, id, history_from(h, at + 1));
        const bool may_lead = state != NULL && event_raft_state_state(state) != RAFT_STATE_FOLLOWER;
        if ((snapshot != NULL && event_applied_index(snapshot) >= event_applied_index(row)) ||
            (may_lead && outages_unlogged(h, id, lookup->op.call, at))) {
            return false;
        }
    }
    return row != NULL && h->gaps == 0;
}

/* Whether a lookup contradicts what the replicas logged. What a replica has applied is committed,
 * so a later lookup must see it, even if no device was told, as when its node is declared dead. */
static bool contradicts_replicas(const struct history *h, const struct operation *lookup)
{
    const struct device_id device = {lookup->device};
    const struct linear_op *op = &lookup->op;
    const int64_t error_us = widest_error_us(h, op->call);

    const struct history_owned *before = history_owned(h, device, op->call - error_us - 1);
    const struct history_owned *after = history_owned(h, device, op->answer + error_us);
    if (before != NULL && before->epoch > op->epoch) {
        return true;
    }
    if (after != NULL && after->epoch == op->epoch) {
        return !proc_id_eq(after->owner, op->node);
    }
    return (after == NULL || after->epoch < op->epoch) &&
           is_from_the_future(h, lookup, op->answer + error_us);
}

static void blame(struct findings *f, const struct operation *example)
{
    if (f->wrong++ == 0 || example->op.answer < f->example.op.answer) {
        f->example = *example;
    }
}

/* Search each device's operations for a linearization. A device without lookups is checked too, but
 * not counted: it can only violate the order of its epochs, which REG-1 and REG-2 judge. */
static void judge_devices(const struct history *h, struct operations *l, struct linear *search,
                          struct linear_op *ops, struct findings *f)
{
    size_t end = 0;
    for (size_t first = 0; first < l->n; first = end) {
        uint64_t lookups = 0;
        uint64_t eras = 0;
        const struct operation *stale = NULL;
        size_t where = 0;
        for (end = first; end < l->n && l->all[end].device == l->all[first].device; end++) {
            ops[end - first] = l->all[end].op;
            eras += l->all[end].op.kind == LINEAR_ERA;
            if (l->all[end].op.kind != LINEAR_LOOKUP) {
                continue;
            }

            lookups++;
            if (stale == NULL && contradicts_replicas(h, &l->all[end])) {
                stale = &l->all[end];
            }
        }

        struct device_info info;
        bool route_point =
            topology_device(h->topology, (struct device_id){l->all[first].device}, &info) &&
            info.kind == DEVICE_KIND_ROUTE_POINT;
        enum linear_verdict verdict = linear_check(search, ops, end - first, route_point, &where);

        if (lookups > 0) {
            f->devices++;
            f->lookups += lookups;
            f->registrations += end - first - lookups - eras;
        }
        f->beyond += verdict == LINEAR_BEYOND;
        for (size_t i = first; i < end; i++) {
            count(h, &l->all[i], verdict, &f->cases);
        }

        if (verdict == LINEAR_NO) {
            blame(f, &l->all[first + where]);
        } else if (stale != NULL) {
            blame(f, stale);
        }
    }
}

static const char *why_no_lookups(const struct topology *t)
{
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_RECORDER) {
            return "the recorder makes them in scenarios";
        }
    }
    return "lookups need a recorder, and the topology has none";
}

static void report(const struct history *h, const struct operations *l, const struct findings *f,
                   struct check_result *ret)
{
    uint64_t nodes = 0;
    for (uint16_t v = 1; v <= PROCS_MAX; v++) {
        nodes += l->through[v] > 0;
    }

    char margin[64] = "";
    const int64_t margin_us = history_clock_margin_us(h);
    if (margin_us > 0) {
        snprintf(margin, sizeof margin, ", with a margin of up to %lld ms for each clock",
                 (long long)((margin_us + 999) / 1000));
    }

    const struct writes_findings *w = &f->writes;
    char writes[128] = "";
    if (w->reads > w->unjudged) {
        snprintf(writes, sizeof writes, "; so are %llu %s and %llu %s of forwards and settings",
                 COUNTED(w->acknowledged, "write", "writes"),
                 COUNTED(w->reads - w->unjudged, "read", "reads"));
    }

    if (f->wrong > 0) {
        const struct linear_op *op = &f->example.op;
        ret->example.device.v = f->example.device;
        ret->example.evidence_us = op->answer;

        char device[CHECK_DEVICE_LEN];
        check_fail(ret,
                   "no order explains the answers about %llu %s, for example %s, %s %s under epoch "
                   "%u at %+.3f s",
                   COUNTED(f->wrong, "device", "devices"),
                   check_device_text(h, ret->example.device, device),
                   op->kind == LINEAR_LOOKUP ? "found at" : "registered with",
                   proc_id_some(op->node) ? topology_name(h->topology, op->node) : "nobody",
                   op->epoch, (double)(op->answer - h->begin_us) / 1e6);
    } else if (w->wrong != NULL) {
        ret->example = (struct check_example){.at_us = w->wrong->at.us};
        snprintf(ret->example.key, sizeof ret->example.key, "%.*s",
                 (int)strcspn(w->wrong->text, "="), w->wrong->text);
        check_report(ret, VERDICT_FAIL, "%s", w->violation);
    } else if (raft_only(h->topology)) {
        check_report(ret, check_verdict_of(w->reads - w->unjudged, 0),
                     "%llu %s and %llu %s are in one order",
                     COUNTED(w->reads - w->unjudged, "linearizable read", "linearizable reads"),
                     COUNTED(w->acknowledged, "write", "writes"));
    } else if (f->lookups == 0 && w->reads == 0) {
        check_report(ret, VERDICT_INCONCLUSIVE, "there were no linearizable lookups: %s",
                     why_no_lookups(h->topology));
    } else if (f->beyond > 0) {
        ret->blind = true;
        check_report(
            ret, VERDICT_INCONCLUSIVE,
            "too many requests went unanswered to judge %llu of %llu %s that were looked up",
            (unsigned long long)f->beyond, COUNTED(f->devices, "device", "devices"));
    } else {
        check_report(ret, VERDICT_PASS,
                     "%llu %s through %llu %s and %llu %s of %llu %s, in one order%s%s",
                     COUNTED(f->lookups, "lookup", "lookups"), COUNTED(nodes, "node", "nodes"),
                     COUNTED(f->registrations, "registration", "registrations"),
                     COUNTED(f->devices, "device", "devices"), margin, writes);
    }
}

void check_reg_3(const struct history *h, struct check_result *ret)
{
    struct operations l = {0};
    struct findings f = {0};
    struct linear *search = linear_new();
    operations_find(h, &l);
    struct linear_op *ops = memory_new(l.n + 1, sizeof ops[0]);

    judge_devices(h, &l, search, ops, &f);
    writes_judge(h, search, &f.writes);
    if (raft_only(h->topology)) {
        own_requests_judge(h, search, &f.writes);
    }

    ret->cases = f.cases;
    ret->cases.judged += f.writes.reads - f.writes.unjudged;
    cases_excuse(&ret->cases, f.writes.unjudged, "too many requests for the key overlapped");
    cases_excuse(&ret->cases, l.cut_off,
                 "a request of the device was unanswered where the run was cut");
    report(h, &l, &f, ret);
    if (f.writes.wrong != NULL && f.writes.wrong->kind == EVENT_READ_ANSWERED) {
        ret->example.request = event_request(f.writes.wrong);
    }

    linear_free(&search);
    free(ops);
    operations_free(&l);
}

#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/eras.h"
#include "cluster/judge/check/history/island_claims.h"
#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/invariant/agreement.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>

/* An OWNER_CHANGED event: a device's owner as one replica applied it at one index. */
struct owned {
    uint32_t device, epoch;
    int64_t index;
    uint16_t node;
    uint64_t replica; /* a node that starts again applies its entries again, as another replica */
    size_t order;     /* event index; one log entry may change a device twice */
};

static int by_device_and_index(const void *a, const void *b)
{
    const struct owned *x = a;
    const struct owned *y = b;
    if (x->device != y->device) {
        return compare(x->device, y->device);
    }
    if (x->index != y->index) {
        return compare(x->index, y->index);
    }
    if (x->replica != y->replica) {
        return compare(x->replica, y->replica);
    }
    return compare(x->order, y->order);
}

static struct owned *collect(const struct history *h, size_t *ret_n)
{
    size_t n = 0;
    struct owned *all = memory_new(h->events_n + 1, sizeof all[0]);
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind == EVENT_OWNER_CHANGED && e->device.v <= h->devices_n) {
            all[n++] = (struct owned){.device = e->device.v,
                                      .epoch = e->epoch,
                                      .index = event_owner_changed_index(e),
                                      .node = e->peer.v,
                                      .replica = (uint64_t)e->proc.v << 32 | e->incarnation.v,
                                      .order = i};
        }
    }

    qsort(all, n, sizeof all[0], by_device_and_index);
    *ret_n = n;
    return all;
}

/* Whether any replica had applied, before `by`, that `node` owns the device under the epoch of `e`.
 * Any replica will do, because a node that installs a snapshot logs no event for its entries. */
static bool applied(const struct history *h, const struct event *e, struct proc_id node, int64_t by)
{
    for (uint32_t i = history_owner_since(h, e->device, by); i > 0; i--) {
        const struct event *owned = history_owner_change(h, e->device, i - 1);
        if (owned->epoch == e->epoch && proc_id_eq(owned->peer, node)) {
            return true;
        }
    }
    return false;
}

/* Whether this outage killed its node in the turn that sent event `ack`'s acknowledgement. A turn
 * sends its messages before it writes its events, so such a node logged nothing afterwards. */
static bool died_in_turn(const struct history *h, const struct history_outage *o, size_t ack)
{
    const int64_t at = h->events[ack].at.us;
    if (o->degraded || history_hangs(o) || o->service != SERVICE_NONE ||
        o->from - at > TOLERANCE_KILL_US) {
        return false;
    }

    for (size_t i = ack; i < h->events_n && h->events[i].at.us <= o->from + TOLERANCE_KILL_US;
         i++) {
        if (proc_id_eq(h->events[i].proc, o->proc)) {
            return h->events[i].kind == EVENT_PROCESS_START;
        }
    }
    return true;
}

/* Whether the node's own REGISTER_ACKED for event `ack` is missing because the node died at once,
 * or lost power later. Its events about what it had applied are then lost too. */
static bool lost_own_events(const struct history *h, size_t ack, struct proc_id node)
{
    const struct event *e = &h->events[ack];
    EVENTS_EACH_BACK (own, key_index_before(history_device_events(h, e->device), ack + 1)) {
        if (own->kind == EVENT_REGISTER_ACKED && proc_id_eq(own->proc, node) &&
            own->epoch == e->epoch) {
            return false;
        }
    }

    for (HISTORY_OUTAGES(i, h, e->at.us, HISTORY_FOREVER)) {
        const struct history_outage *o = &h->outages[i];
        if (proc_id_eq(o->proc, node) && (o->fault == FAULT_POWER || died_in_turn(h, o, ack))) {
            return true;
        }
    }
    return false;
}

/* Whether the registration was applied before the acknowledgement at index `ack`. If the node's own
 * events are lost, the other replicas may have applied it later. */
static bool committed(const struct history *h, size_t ack, struct proc_id node)
{
    const struct event *e = &h->events[ack];
    int64_t by = e->at.us + 1;

    /* The order of two machines' events is known only beyond the errors of their clocks. */
    if (!proc_id_eq(e->proc, node)) {
        by += history_clock_error_us(h, e->proc, e->at.us);
        by += history_clock_error_us(h, node, e->at.us);
    }

    return applied(h, e, node, by) ||
           (!h->exact && lost_own_events(h, ack, node) && applied(h, e, node, HISTORY_FOREVER));
}

/* Whether entry `i` is its replica's last about that device at that log index. */
static bool is_last(const struct owned *all, size_t n, size_t i)
{
    return i + 1 == n || all[i].device != all[i + 1].device || all[i].index != all[i + 1].index ||
           all[i].replica != all[i + 1].replica;
}

/* Count the signs of a lost entry: replicas that disagree at one index, or an epoch that falls as
 * the index rises. */
static uint64_t contradictions(const struct history *h, const struct owned *all, size_t n,
                               struct check_example *example)
{
    uint64_t bad = 0;
    const struct owned *a = NULL;
    for (size_t i = 0; i < n; i++) {
        const struct owned *b = &all[i];
        if (!is_last(all, n, i)) {
            continue;
        }

        bool known = a != NULL && a->device == b->device;
        const bool differs =
            known && a->index == b->index && (a->epoch != b->epoch || a->node != b->node);
        const bool falls = known && a->index < b->index && b->epoch < a->epoch;
        if (differs || falls) {
            bad++;
            check_expect(
                example, check_example_of(&h->events[b->order]),
                "entry %lld should agree with entry %lld (epoch %u), but has the epoch %u%s",
                (long long)b->index, (long long)a->index, a->epoch, b->epoch,
                a->node != b->node ? " and another owner" : "");
        }
        a = b;
    }
    return bad;
}

/* The owner that an event acknowledges to a device; none if it is no acknowledgement. A node's 200
 * for a REGISTER names the owner, which for a standby flow is another node. */
static struct proc_id acknowledged(const struct event *e)
{
    if (e->kind == EVENT_REGISTER_ACKED) {
        return e->proc;
    }
    return e->kind == EVENT_REGISTERED || e->kind == EVENT_SIP_SENT ? e->peer : (struct proc_id){0};
}

/* Report the first registration that a node of an earlier era acknowledged as committed: the old
 * members have formed a cluster beside the recovered one. false: there is none. */
static bool report_old_era(const struct history *h, struct check_result *ret)
{
    const struct event *era = NULL;
    const struct event *next = eras_next(h, NULL);

    for (const struct event *e = next; e != NULL && e < h->events + h->events_n; e++) {
        if (e == next) {
            era = e;
            next = eras_next(h, e);
        } else if (e->kind == EVENT_REGISTER_ACKED && e->epoch <= era->epoch &&
                   island_claims_under(h, e, e->proc, true) == NULL) {
            ret->example = check_example_of(e);
            char device[CHECK_DEVICE_LEN];
            check_fail(ret,
                       "%s registered %s under epoch %u after a recovery had given every device "
                       "epoch %u: it serves in an era that is over",
                       topology_name(h->topology, e->proc), check_device_text(h, e->device, device),
                       e->epoch, era->epoch);
            return true;
        }
    }
    return false;
}

/* The acknowledgements that devices got, and those of all acknowledgements that lack a commit. */
struct acks {
    uint64_t all, lost;
    struct check_example example;
};

static struct acks judge_acks(const struct history *h, struct cases *cases)
{
    struct acks acks = {0};

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        const struct proc_id node = acknowledged(e);
        const bool at_device = e->kind != EVENT_REGISTER_ACKED;
        const bool covered = history_covers(h, e->at.us);
        if (!proc_id_some(node)) {
            continue;
        }
        if (island_claims_under(h, e, node, true) != NULL) {
            cases_excuse(cases, at_device && covered, "a provisional claim promises no commit");
            continue;
        }

        acks.all += at_device;
        cases->judged += at_device && covered;
        if (covered && !committed(h, i, node)) {
            acks.lost++;
            check_expect(&acks.example, check_example_of(e),
                         "the registry should have the device at %s under epoch %u, but no node "
                         "had applied that",
                         topology_name(h->topology, node), e->epoch);
        }
    }
    return acks;
}

void check_reg_1(const struct history *h, struct check_result *ret)
{
    struct acks acks = judge_acks(h, &ret->cases);
    struct agreement agreement;
    agreement_find(h, &agreement);
    cases_add(&ret->cases, &agreement.cases);
    if (report_old_era(h, ret)) {
        return;
    }

    size_t n = 0;
    struct owned *all = collect(h, &n);
    const uint64_t undone = contradictions(h, all, n, &acks.example);
    free(all);

    if (n == 0 || acks.all == 0) {
        check_report(ret, VERDICT_INCONCLUSIVE, "no registration was acknowledged");
    } else if (acks.lost + undone > 0) {
        ret->example = acks.example;
        check_fail(ret, "%llu %s acknowledged without being in the registry; %llu %s undone",
                   COUNTED(acks.lost, "registration was", "registrations were"),
                   COUNTED(undone, "registration was", "registrations were"));
    } else if (agreement.wrong > 0) {
        check_report(ret, VERDICT_FAIL, "%s (%llu in all)", agreement.first,
                     (unsigned long long)agreement.wrong);
    } else {
        check_report(ret, VERDICT_PASS, "%llu %s acknowledged, none lost%s",
                     COUNTED(acks.all, "registration", "registrations"),
                     eras_next(h, NULL) != NULL ? " within an era; a new era ends all earlier ones"
                                                : "");
    }
}

/* The state of REG-2 during its scan of the events. */
struct fence {
    bool no_lease[PROCS_MAX + 1];
    int64_t lost_at[PROCS_MAX + 1]; /* by node: since when it has no lease */
    uint32_t *known;                /* the newest epoch that each node applied, by device */
    uint64_t acks, presses, old_epoch, unleased;
    struct check_example example;
};

static void note_node(const struct history *h, struct fence *f, const struct event *e)
{
    uint16_t node = e->proc.v;
    if (e->kind == EVENT_LEASE_GOT) {
        f->no_lease[node] = false;
    } else if (e->kind == EVENT_LEASE_LOST || e->kind == EVENT_PROCESS_START) {
        f->no_lease[node] = true;
        f->lost_at[node] = e->at.us;
    }

    for (uint32_t d = 0; d <= h->devices_n && e->kind == EVENT_PROCESS_START; d++) {
        f->known[(size_t)d * (PROCS_MAX + 1) + node] = 0;
    }
}

/* Whether the registration that event `i` acknowledges was requested after `since`. A device
 * retries with a newer counter, so only the request with the same counter counts. */
static bool asked_since(const struct history *h, size_t i, int64_t since)
{
    const struct event *ack = &h->events[i];
    const struct key_index_row events = key_index_before(history_device_events(h, ack->device), i);
    EVENTS_EACH_BACK (e, history_since(h, events, since + 1)) {
        if (e->kind == EVENT_REGISTER_SENT &&
            event_register_counter(e) == event_register_counter(ack) &&
            proc_id_eq(e->peer, ack->proc)) {
            return true;
        }
    }
    return false;
}

/* Judge an acknowledgement or an accepted key. A node without a lease may finish earlier work, so
 * it may acknowledge a registration that was requested while it had one. Dialling is always new
 * work. */
static void judge_work(const struct history *h, struct fence *f, size_t i, uint32_t known)
{
    const struct event *e = &h->events[i];
    bool ack = e->kind == EVENT_REGISTER_ACKED;
    bool old = e->epoch < known;
    bool unleased = f->no_lease[e->proc.v] && (ack ? asked_since(h, i, f->lost_at[e->proc.v])
                                                   : event_key_taken_key(e) == KEY_DIAL);

    f->acks += ack && history_covers(h, e->at.us);
    f->presses += !ack && history_covers(h, e->at.us);
    f->old_epoch += old;
    f->unleased += unleased;
    if (old) {
        check_expect(&f->example, check_example_of(e),
                     "a node should act under epoch %u, but did under %u", known, e->epoch);
    }
    (void)check_note_if(&f->example, unleased, e);
}

static void read_event(const struct history *h, struct fence *f, size_t i)
{
    const struct event *e = &h->events[i];
    size_t cell = (size_t)e->device.v * (PROCS_MAX + 1) + e->proc.v;
    if (e->kind == EVENT_OWNER_CHANGED) {
        f->known[cell] = max(f->known[cell], e->epoch);
    } else if (e->kind == EVENT_REGISTER_ACKED || e->kind == EVENT_KEY_TAKEN) {
        judge_work(h, f, i, f->known[cell]);
        f->known[cell] = max(f->known[cell], e->epoch); /* it may have come in a snapshot */
    } else {
        note_node(h, f, e);
    }
}

/* A kill is logged before its signal, so the CallManager may work a little longer. */
static bool still_holds(const struct history *h, const struct history_claim *claim,
                        const struct event *work)
{
    if (work->at.us <= claim->until || h->exact) {
        return work->at.us <= claim->until;
    }

    const struct event *start =
        history_last(h, EVENT_SERVICE_START, claim->node, (size_t)(work - h->events));
    const bool restarted = start != NULL && start->at.us > claim->until;
    const bool soon = work->at.us - claim->until <= TOLERANCE_KILL_US;
    return soon && !restarted && !history_up(h, claim->node, SERVICE_CALLMANAGER, claim->until);
}

/* In an island a node needs no lease, and a session keeps its epoch while the registry's rises.
 * What remains of REG-2 is that a node works for a device only under its own claim. */
static void check_claimed_work(const struct history *h, struct check_result *ret)
{
    uint64_t acks = 0;
    uint64_t presses = 0;
    const struct event *first = NULL;

    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        const bool work = e->kind == EVENT_REGISTER_ACKED || e->kind == EVENT_KEY_TAKEN;
        if (!work || e->epoch == 0 || !history_covers(h, e->at.us)) {
            continue;
        }

        const struct history_claim *claim = island_claims_under(h, e, e->proc, false);
        acks += e->kind == EVENT_REGISTER_ACKED;
        presses += e->kind == EVENT_KEY_TAKEN;
        if (first == NULL && (claim == NULL || !still_holds(h, claim, e))) {
            first = e;
        }
    }

    if (first != NULL) {
        ret->example = check_example_of(first);
        ret->cases.judged = acks + presses;
        char device[CHECK_DEVICE_LEN];
        check_fail(ret, "%s worked for %s under epoch %u without a claim",
                   topology_name(h->topology, first->proc),
                   check_device_text(h, first->device, device), first->epoch);
        return;
    }

    check_report(ret, check_verdict(ret, acks + presses, 0),
                 "%llu %s and %llu %s, each under the node's own claim, which in an island takes "
                 "the place of the lease",
                 COUNTED(acks, "acknowledgement", "acknowledgements"),
                 COUNTED(presses, "button press", "button presses"));
}

void check_reg_2(const struct history *h, struct check_result *ret)
{
    if (topology_has_islands(h->topology)) {
        check_claimed_work(h, ret);
        return;
    }

    size_t cells = (size_t)(h->devices_n + 1) * (PROCS_MAX + 1);
    struct fence f = {.known = memory_new(cells, sizeof f.known[0])};
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->proc.v >= 1 && e->proc.v <= PROCS_MAX && e->device.v <= h->devices_n) {
            read_event(h, &f, i);
        }
    }
    free(f.known);

    if (f.old_epoch + f.unleased > 0) {
        ret->example = f.example;
        ret->cases.judged = f.acks + f.presses;
        check_fail(ret,
                   "%llu %s a node acted under an old epoch; "
                   "%llu %s a node took new work without a lease",
                   COUNTED(f.old_epoch, "time", "times"), COUNTED(f.unleased, "time", "times"));
    } else {
        check_report(ret, check_verdict(ret, f.acks + f.presses, 0),
                     "%llu %s and %llu %s, each under the newest epoch; "
                     "no registration or dialled call began without a lease",
                     COUNTED(f.acks, "acknowledgement", "acknowledgements"),
                     COUNTED(f.presses, "button press", "button presses"));
    }
}

static int by_index(const void *a, const void *b)
{
    const struct event *x = *(const struct event *const *)a;
    const struct event *y = *(const struct event *const *)b;
    const int order = compare(event_state_hash_index(x), event_state_hash_index(y));
    return order != 0 ? order : compare(x - y, 0);
}

/* Two incarnations of one node count as two replicas. */
static bool is_same_replica(const struct event *a, const struct event *b)
{
    return proc_id_eq(a->proc, b->proc) && incarnation_eq(a->incarnation, b->incarnation);
}

void check_reg_4(const struct history *h, struct check_result *ret)
{
    size_t n = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        n += h->events[i].kind == EVENT_STATE_HASH;
    }

    const struct event **all = memory_new(n + 1, sizeof all[0]);
    for (size_t i = 0, k = 0; i < h->events_n; i++) {
        if (h->events[i].kind == EVENT_STATE_HASH) {
            all[k++] = &h->events[i];
        }
    }
    qsort(all, n, sizeof all[0], by_index);

    /* Compare each hash with the first one of its index. */
    uint64_t compared = 0;
    uint64_t different = 0;
    const struct event *due = NULL, *found = NULL;
    for (size_t i = 0, first = 0; i < n; i++) {
        const int64_t index = event_state_hash_index(all[i]);
        if (index != event_state_hash_index(all[first])) {
            first = i;
        }

        const bool covered = history_covers(h, all[i]->at.us);
        const bool alone =
            i == first && (i + 1 == n || event_state_hash_index(all[i + 1]) != index);
        cases_excuse(&ret->cases, alone && covered, "no other replica logged a hash at that index");
        compared += covered && !is_same_replica(all[i], all[first]);
        if (event_state_hash_hash(all[i]) != event_state_hash_hash(all[first]) &&
            different++ == 0) {
            due = all[first];
            found = all[i];
        }
    }
    free(all);

    const enum verdict verdict = check_verdict(ret, compared, 0);
    if (found != NULL) {
        ret->example = check_example_of(found);
        check_report(
            ret, VERDICT_FAIL,
            "%llu of %llu %s %s, first at index %lld: %s has %016llx, but %s has %016llx",
            (unsigned long long)different, COUNTED(compared, "hash", "hashes"),
            plural_of(different, "differs", "differ"), (long long)event_state_hash_index(found),
            topology_name(h->topology, due->proc), (unsigned long long)event_state_hash_hash(due),
            topology_name(h->topology, found->proc),
            (unsigned long long)event_state_hash_hash(found));
        return;
    }
    check_report(ret, verdict, "%llu %s compared between replicas, all equal",
                 COUNTED(compared, "hash", "hashes"));
}

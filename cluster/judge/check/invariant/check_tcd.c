#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/ledger/ledger.h"
#include "cluster/judge/check/ledger/stored_rows.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"

#include <stdlib.h>
#include <string.h>

void check_tcd_1(const struct history *h, struct check_result *ret)
{
    const struct ledger *l = h->ledger;
    if (h->topology->agents_n == 0 && h->topology->dialled_n == 0) {
        check_report(ret, VERDICT_DOES_NOT_APPLY,
                     "the site has no agents and no dialled numbers, and so no call records");
        return;
    }
    if (!l->conclusive) {
        cases_excuse(&ret->cases, l->cases.judged + cases_excused(&l->cases), l->why_not);
        ret->blind = l->blind;

        /* Without callers, no run of this site can be expected to have a record. */
        ret->must = ret->must && (l->blind || h->topology->traffic.agent_calls_mps > 0);
        check_report(ret, VERDICT_INCONCLUSIVE, "%s", l->why_not);
        return;
    }

    /* On a site with callers of its own, a run without them has missed what it is to test. */
    if (!l->owes && h->topology->traffic.agent_calls_mps == 0) {
        check_report(ret, VERDICT_DOES_NOT_APPLY,
                     "no call had an agent or a dialled number, so no record is due");
        return;
    }

    const uint64_t *n = l->by_class;
    uint64_t bad = n[LEDGER_LOST] + n[LEDGER_DUPLICATE] + n[LEDGER_UNEXPLAINED];
    ret->cases = l->cases;
    if (l->calls + bad == 0) {
        check_report(ret, VERDICT_INCONCLUSIVE,
                     "the run has no finished call whose record could be judged");
        return;
    }

    check_report(ret, check_verdict_of(l->calls, bad),
                 "%llu %s: %llu ok, %llu truncated, %llu split, %llu unseen, %llu lost, %llu "
                 "duplicate, %llu unexplained",
                 COUNTED(l->calls, "leg", "legs"), (unsigned long long)n[LEDGER_OK],
                 (unsigned long long)n[LEDGER_TRUNCATED], (unsigned long long)n[LEDGER_SPLIT],
                 (unsigned long long)n[LEDGER_UNSEEN], (unsigned long long)n[LEDGER_LOST],
                 (unsigned long long)n[LEDGER_DUPLICATE],
                 (unsigned long long)n[LEDGER_UNEXPLAINED]);
    check_if_failed(ret, "%llu %s lost; %llu %s duplicated; %llu %s wrong",
                    COUNTED(n[LEDGER_LOST], "record is", "records are"),
                    COUNTED(n[LEDGER_DUPLICATE], "record is", "records are"),
                    COUNTED(n[LEDGER_UNEXPLAINED], "record is", "records are"));
}

static uint32_t loggers_of(const struct history *h)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < h->topology->procs_n; i++) {
        n += h->topology->procs[i].kind == PROC_ICM;
    }
    return n;
}

static void note_row(const struct event *stored, struct check_result *ret, int64_t *example_key)
{
    if (check_note(&ret->example, check_example_of(stored))) {
        *example_key = event_tcd_stored_recovery_key(stored);
    }
}

void check_tcd_2(const struct history *h, struct check_result *ret)
{
    struct stored_rows all;
    uint64_t compared = 0;
    uint64_t changed = 0;
    int64_t example_key = 0;
    stored_rows_find(h, &all);

    for (size_t i = 0; i < all.rows_n; i++) {
        const struct stored_row *s = &all.rows[i];
        const bool covered = history_covers(h, s->event->at.us);
        if (s->row == NULL) {
            ret->cases.judged += covered;
            note_row(s->event, ret, &example_key);
            continue;
        }

        bool same = strcmp(s->event->text, s->row->hash) == 0;
        bool known = s->row->hash[0] != '\0';
        compared += known;
        ret->cases.judged += known && covered;
        cases_excuse(&ret->cases, !known && covered, "the row has no checksum");
        if (known && !same) {
            changed++;
            note_row(s->event, ret, &example_key);
        }
    }

    if (changed + all.twice + all.gone_n > 0) {
        check_fail(ret,
                   "%llu %s vanished; %llu %s changed; %llu %s got an id twice; "
                   "see RecoveryKey %lld",
                   COUNTED(all.gone_n, "record", "records"), COUNTED(changed, "record", "records"),
                   COUNTED(all.twice, "record", "records"), (long long)example_key);
    } else {
        check_report(ret, check_verdict_of(compared, 0), "%llu %s unchanged since they were stored",
                     COUNTED(compared, "row is", "rows are"));
    }
    stored_rows_free(&all);
}

/* Whether, at the end of the run, the logger had recovered its peer's rows and not changed state
 * since. */
static bool complete_at_end(const struct history *h, struct proc_id logger)
{
    bool complete = false;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (proc_id_eq(e->proc, logger)) {
            const bool changes = e->kind == EVENT_MDS_STATE || e->kind == EVENT_PROCESS_START ||
                                 e->kind == EVENT_PROCESS_STOP;
            complete = e->kind == EVENT_RECOVERED || (complete && !changes);
        }
    }
    return complete && history_up(h, logger, SERVICE_NONE, h->end_us);
}

struct compared {
    uint64_t keys, alike, missing, pending, different;
    int64_t example_key;
    struct check_example example;
};

static void note_key(struct compared *c, const struct history_row *row)
{
    if (check_note(&c->example, (struct check_example){.at_us = row->at_us, .call = row->call})) {
        c->example_key = row->recovery_key;
    }
}

/* Compare the rows of one key: each database must hold one, and they must be equal. A recent row
 * may still be in transit to a logger. */
static void compare_key(const struct history *h, const struct history_row *const *rows, size_t n,
                        struct compared *c)
{
    bool recent = ledger_may_be_pending(h, rows[0]->at_us, TOLERANCE_RECORD_DELIVERY_US);
    bool alike = n == loggers_of(h);
    for (size_t i = 1; i < n; i++) {
        if (history_row_sum(rows[i]) != history_row_sum(rows[0])) {
            c->different++;
            note_key(c, rows[i]);
            alike = false;
        }
    }

    c->keys++;
    c->alike += alike;
    c->pending += n < loggers_of(h) && recent;
    if (n < loggers_of(h) && !recent) {
        c->missing++;
        note_key(c, rows[0]);
    }
}

static void compare_all(const struct history *h, const struct history_row **order,
                        struct compared *c)
{
    for (size_t i = 0; i < h->rows_n; i++) {
        order[i] = &h->rows[i];
    }
    qsort(order, h->rows_n, sizeof *order, history_row_by_key);

    for (size_t i = 0, n = 0; i < h->rows_n; i += n) {
        n = 1;
        while (i + n < h->rows_n && order[i + n]->key == order[i]->key &&
               order[i + n]->pair == order[i]->pair) {
            n++;
        }
        if (history_covers(h, order[i]->at_us)) {
            compare_key(h, &order[i], n, c);
        }
    }
}

void check_tcd_3(const struct history *h, struct check_result *ret)
{
    struct compared c = {0};
    if (loggers_of(h) < 2) {
        check_report(ret, VERDICT_DOES_NOT_APPLY, "the site has %s logger",
                     loggers_of(h) == 0 ? "no" : "one");
        return;
    }

    const struct history_row **order = memory_new(h->rows_n + 1, sizeof *order);
    compare_all(h, order, &c);
    free(order);

    /* The end of a trimmed part is not that of the run, and matters only if a record differs. */
    const bool must_meet = history_ending(h)->part.until_us == 0 || c.alike < c.keys;
    for (uint16_t v = 1; v <= h->topology->procs_n && must_meet; v++) {
        if (history_kind(h, (struct proc_id){v}) == PROC_ICM &&
            !complete_at_end(history_ending(h), (struct proc_id){v})) {
            cases_excuse(&ret->cases, c.keys, "the loggers had not met again at the end");
            ret->blind = c.keys > 0;
            check_report(ret, VERDICT_INCONCLUSIVE, "%s had not met the other logger at the end",
                         topology_name(h->topology, (struct proc_id){v}));
            return;
        }
    }

    ret->cases.judged = c.keys - c.pending;
    cases_excuse(&ret->cases, c.pending, "the record may have been on its way to one logger");
    if (c.missing + c.different > 0) {
        ret->example = c.example;
        check_fail(ret,
                   "%llu %s in one database only; %llu %s different in the two; "
                   "see RecoveryKey %lld",
                   COUNTED(c.missing, "record is", "records are"),
                   COUNTED(c.different, "record is", "records are"), (long long)c.example_key);
        return;
    }

    check_report(ret, check_verdict_of(c.alike, 0), "%llu %s identical in both databases",
                 COUNTED(c.alike, "record is", "records are"));
}

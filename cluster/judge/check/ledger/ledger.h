/* ledger: reconciles every leg that the fleet saw with every call record that was written.
 *
 * The call records (`rows` in the code) are matched to legs by call and phone, and counted:
 *
 *   ok           one complete record
 *   truncated    one truncated record: the PG or the phone lost its CallManager during the leg
 *   split        several records, as when the leg outlived a PG switch
 *   unseen       no record, rightly: no PG side was active during the leg, or every side that
 *                tracked it died
 *   lost         no record, and no fault that explains it; or a PG side missed the leg
 *                (missed_legs.h), tracked it and wrote no record (tracked_legs.h), or wrote one
 *                that no logger has (custody.h)
 *   duplicate    a record that no side owed (tracked_legs.h), one too many (surplus.h), or the same
 *                record twice (duplicates.h)
 *   unexplained  a record that belongs to no leg, one that was not stored as it was written, or one
 *                that was cut without a cause (truncated.h)
 *
 * Far from any fault, a leg has one complete record if one is due (expect.h), and no other. Near a
 * fault it may have any number, and only the events of the PG sides show whether they are right.
 *
 * A SIP device has no log, so its legs are those that a PG side tracked, and the events alone show
 * whether a record is lost or doubled. */
#ifndef CLUSTER_JUDGE_CHECK_LEDGER_LEDGER_H
#define CLUSTER_JUDGE_CHECK_LEDGER_LEDGER_H

#include "cluster/judge/check/history/cases.h"
#include "cluster/judge/check/ledger/expect.h"

enum ledger_class {
    LEDGER_OK,
    LEDGER_TRUNCATED,
    LEDGER_SPLIT,
    LEDGER_UNSEEN,
    LEDGER_LOST,
    LEDGER_DUPLICATE,
    LEDGER_UNEXPLAINED,
    LEDGER_LEFT_OUT, /* not judged, as when the leg is still up or its record not yet due */
    LEDGER_CLASSES
};

struct ledger_entry {
    uint32_t leg;        /* index into legs; UINT32_MAX: a call record without a leg */
    uint32_t pair;       /* of PG sides, for an entry with a leg */
    bool at_route_point; /* the caller's part of the call, at the route point */
    bool none_due;       /* no record is due: the call went on to an agent, or never arrived */
    bool near_fault;     /* expect_is_near_fault */
    bool waits;          /* one of its records is in an outbox (struct custody) */
    uint32_t allowed; /* the classes that a leg may have, as bits 1 << class; unseen: no record */
    enum ledger_class found;
    uint32_t rows_n, partials_n;
    const uint32_t *rows; /* its call records, as indices into history.rows */
    /* The EVENT_TCD_WRITTEN of a record that was lost on its way, the EVENT_LEG_TRACKED of one that
     * was never written, or NULL. An entry without a leg has either this or a row. */
    const struct event *lost;
};

struct ledger {
    uint64_t calls; /* judged legs */
    uint64_t by_class[LEDGER_CLASSES];
    uint64_t doubtful; /* legs that an old run cannot account for (unlogged_legs.h) */
    uint64_t awaited;  /* records that may yet come */
    uint64_t waiting;  /* records that a fault keeps in an outbox; their legs are left out */
    uint64_t proven;   /* wrong entries that the events prove, so that no delay explains them */
    struct cases cases;
    bool has_legs, conclusive;
    bool owes;           /* some leg was at an agent's phone or a route point */
    bool blind;          /* as in struct check_result */
    const char *why_not; /* NULL if conclusive */
    struct ledger_entry *entries;
    size_t entries_n;
    uint32_t *rows; /* the storage of all entries' `rows` */
};

/* Whether an effect due within `within_us` of `after_us` may still be pending when the run ends. */
bool ledger_may_be_pending(const struct history *h, int64_t after_us, int64_t within_us);
const char *ledger_class_text(enum ledger_class class);
/* The call of an entry, and the number of its phone or route point. */
struct call_id ledger_entry_call(const struct history *h, const struct ledger_entry *entry);
const char *ledger_entry_number(const struct history *h, const struct ledger_entry *entry,
                                char ret[NUMBER_LEN]);
/* Free with ledger_free. check_run makes one ledger and
 * passes it to the judges as h->ledger. */
void ledger_make(const struct history *h, struct ledger *ret_ledger);
/* Add the counts of a part of a run, but not its entries. `outline` has the faults of all parts. */
void ledger_add(const struct history *outline, struct ledger *sum, const struct ledger *part);
void ledger_free(struct ledger *ledger);

#endif

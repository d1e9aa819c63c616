/* ledger: reconciles every leg that the fleet saw with every call record that was written.
 *
 * The rows expected of a leg are worked out from the fleet's log and the fault times (expect.h)
 * before the rows are looked at. Then the rows are matched by call and phone, and each leg is
 * classified:
 *
 *   ok         one row
 *   truncated  in progress when its PG or its phone lost the CallManager: one row, partial
 *   split      outlived PG switches: a partial row for each switch, and one more row; or ended
 *              while both sides were active, because one did not know that it was replaced
 *   unseen     began and ended with no PG side active, or every side that saw it died: no row
 *   lost       fewer rows than required, or none, and nothing explains why it was unseen
 *   duplicate  more rows than allowed
 *   unexplained  rows of the wrong kind, or of no leg */
#ifndef CLUSTER_CHECK_LEDGER_H
#define CLUSTER_CHECK_LEDGER_H

#include "cluster/check/expect.h"

/* A row reaches the database at most this long after it was due. */
#define LEDGER_DELIVERY_US INT64_C(3000000)
/* The fleet writes a leg into its log at most this long after its end, plus twice the mean
 * wrap-up. */
#define LEDGER_LOG_US INT64_C(4000000)

enum ledger_class {
    LEDGER_OK,
    LEDGER_TRUNCATED,
    LEDGER_SPLIT,
    LEDGER_UNSEEN,
    LEDGER_LOST,
    LEDGER_DUPLICATE,
    LEDGER_UNEXPLAINED,
    LEDGER_LEFT_OUT, /* in flight, or younger than the delivery bound */
    LEDGER_CLASSES
};

struct ledger_entry {
    uint32_t leg;        /* index into legs; UINT32_MAX: a row without a leg */
    bool at_route_point; /* the caller's part of the call, at the route point */
    bool none_due;       /* no row is due: the call went on to an agent, or never arrived */
    uint64_t outcomes;   /* allowed outcomes: bits of expect.h */
    uint32_t allowed;    /* the same as classes: bits 1 << class */
    enum ledger_class predicted, found;
    uint32_t rows_n, partials_n;
    const uint32_t *rows; /* indices into rows */
};

struct ledger {
    uint64_t calls; /* judged legs */
    uint64_t by_class[LEDGER_CLASSES];
    uint64_t uncounted; /* legs with EXPECT_PARTIALS_MAX or more partial rows: too many to judge */
    bool conclusive;
    const char *why_not; /* NULL if conclusive */
    struct ledger_entry *entries;
    size_t entries_n;
    uint32_t *rows; /* the storage of all entries' `rows` */
};

/* Whether an effect due within `within_us` of `after_us` may still be pending when the run ends. */
bool ledger_may_be_pending(const struct history *h, int64_t after_us, int64_t within_us);
const char *ledger_class_text(enum ledger_class class);
/* Always returns ERR_OK. Free with ledger_free. check_run makes one ledger and
 * passes it to the judges as h->ledger. */
MUST_CHECK enum err ledger_make(const struct history *h, struct ledger *ret_ledger);
void ledger_free(struct ledger *ledger);

#endif

/* ledger_list: the entries of a run's ledger that the verdict and the report name. They are copies,
 * which outlast the piece of the run that they come from. */
#ifndef CLUSTER_JUDGE_JUDGEMENT_LEDGER_LIST_H
#define CLUSTER_JUDGE_JUDGEMENT_LEDGER_LIST_H

#include "cluster/judge/check/ledger/ledger.h"
#include "cluster/judge/pieces/load.h"

#define LEDGER_LIST_MAX 200

struct ledger_list_row {
    int64_t recovery_key;
    bool partial;
};

/* The fields are those of struct ledger_entry. */
struct ledger_list_entry {
    enum ledger_class found;
    uint32_t allowed;
    bool has_leg, at_route_point;
    struct history_leg leg;
    int64_t place; /* of the leg in the call logs; entries without a leg come last */
    struct call_id call;
    char number[NUMBER_LEN];
    enum event_kind lost;
    struct ledger_list_row *rows;
    uint32_t rows_n;
};

/* The first entries by their place. All zero: empty. */
struct ledger_list {
    struct ledger_list_entry *at;
    size_t n;
    uint64_t all_n; /* with those beyond the limit */
};

/* Whether a sound entry belongs to the time before the run's scenario, on a cluster that was up
 * before. For example, a leg that an earlier fault has cut short does, although its talk goes on.
 * A wrong entry never does, because it fails a standard check, and those cover the whole time. */
bool ledger_list_is_earlier(const struct history *h, const struct ledger_entry *e);
/* Add the entries of a piece's ledger that are wrong, or else those that a fault of the run
 * explains. */
void ledger_list_add(struct ledger_list *list, const struct load *piece,
                     const struct ledger *ledger, bool wrong);
void ledger_list_free(struct ledger_list *list);

#endif

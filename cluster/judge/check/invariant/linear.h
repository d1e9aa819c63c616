/* linear: checks that the operations on one device's row of the registry are linearizable: each
 * takes effect at one moment between its call and its answer.
 *
 * Linearizability is local (Herlihy and Wing, 1990, theorem 1), so each device is judged alone. The
 * search goes through the calls and answers in the order of time and keeps every row that is still
 * possible; an operation is put in place when its answer demands it and not before ("just-in-time
 * linearization": Lowe, "Testing for linearizability", 2017). An operation without an answer may
 * have happened at any time after its call, or never.
 *
 * Spontaneous changes of the row are rules of the model, not operations: an owner may give a device
 * back or lose it (epoch + 1, no owner), a device without owner may be in a preserved call (same
 * epoch), a route point may be opened.
 *
 * A forward or a setting is judged by the same search, as a plain register with WRITE and READ. A
 * WRITE of 0 is a deletion. Deletions without an answer are all alike, so the search only counts
 * them, and applies one when a READ needs it. A WRITE is spent once every READ of its content has
 * been called. It is then best placed just before another WRITE, with those reads, so the search
 * tries no other order of spent writes. */
#ifndef CLUSTER_JUDGE_CHECK_INVARIANT_LINEAR_H
#define CLUSTER_JUDGE_CHECK_INVARIANT_LINEAR_H

#include "node/base/err.h"
#include "node/base/id.h"
#include "node/base/vocabulary.h"

#include <stddef.h>

#define LINEAR_NEVER       INT64_MAX
#define LINEAR_PENDING_MAX 64    /* operations open at one moment, unanswered ones included */
#define LINEAR_ROWS_MAX    16384 /* rows possible at one moment, or looked at for one answer */

/* A RESTORE has no answer. It registers too, but a device without an owner may keep its counter.
 * An ERA is a recovery of the whole registry: as at the start, the next answer reveals the row. */
enum linear_kind {
    LINEAR_REGISTER,
    LINEAR_LOOKUP,
    LINEAR_RESTORE,
    LINEAR_ERA,
    LINEAR_WRITE,
    LINEAR_READ
};

struct linear_op {
    enum linear_kind kind;
    int64_t call, answer; /* LINEAR_NEVER: no answer */
    struct proc_id node;  /* REGISTER: where; LOOKUP: the owner that was found */
    uint32_t epoch;       /* from the answer */
    uint64_t counter; /* REGISTER: the device's counter, which must rise; WRITE, READ: content */
    enum device_state state; /* LOOKUP */
};

enum linear_verdict {
    LINEAR_YES,
    LINEAR_NO,
    LINEAR_BEYOND, /* the search exceeds the bounds above */
};

/* Working memory, reused for one device after another; about 2 MiB. */
struct linear;
struct linear *linear_new(void);
void linear_free(struct linear **l);

/* Judge the operations of one device, in any order. The first row is not known: the first answer
 * reveals it. LINEAR_NO: *ret_where is the operation whose answer no order can explain. */
enum linear_verdict linear_check(struct linear *l, const struct linear_op *ops, size_t n,
                                 bool route_point, size_t *ret_where);

#endif

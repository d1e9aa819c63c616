#include "cluster/judge/check/invariant/linear.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#define SLOTS       (2 * LINEAR_ROWS_MAX) /* of the hash table; power of two */
#define PLACE_BITS  15                    /* low bits of a slot: 1 + an index into `at` */
#define PLACE_MASK  ((1u << PLACE_BITS) - 1)
#define CLEARED_MAX (UINT32_MAX >> PLACE_BITS)
#define BIT(i)      (UINT64_C(1) << (i))
#define SOMEBODY    UINT16_MAX /* an owner that no answer revealed */

static_assert(LINEAR_ROWS_MAX <= PLACE_MASK, "a place fits");

/* A possible state of the device's row, and the pending operations that it already includes. */
struct row {
    uint64_t done; /* a bit for each slot of linear.open */
    uint64_t counter;
    uint32_t epoch;
    uint32_t deletions; /* how many of linear.deletions have taken effect */
    uint16_t owner;
    uint8_t state;
    bool known;
};

/* A hash set of rows that keeps the order of insertion. */
struct rows {
    uint32_t n;
    uint32_t cleared;     /* the generation: a slot from an earlier one is free */
    uint32_t slot[SLOTS]; /* high bits: the generation; low bits: 1 + an index into `at` */
    struct row at[LINEAR_ROWS_MAX];
};

/* The moment of an operation's call, or of its answer. */
struct moment {
    int64_t at;
    bool answer;
    size_t op;
};

/* When the last READ that returned a content was called. */
struct last_read {
    uint64_t content;
    int64_t call;
};

struct linear {
    const struct linear_op *ops;
    bool route_point;
    struct rows *now, *next, *looked_at;
    bool used[LINEAR_PENDING_MAX];
    size_t open[LINEAR_PENDING_MAX]; /* the pending operations, as indices into `ops` */
    uint64_t spent; /* the slots of the pending writes that no later call will read */
    uint64_t with_reads[LINEAR_PENDING_MAX]; /* of each: its slot, and those of its reads */
    struct last_read *last_reads;            /* sorted by content */
    size_t last_reads_n;
    uint32_t deletions; /* those that were called, and get no answer */
    struct moment *moments;
    size_t moments_max;
    struct rows storage[3]; /* last, for linear_new */
};

static void rows_clear(struct rows *r)
{
    r->n = 0;
    if (r->cleared++ == CLEARED_MAX) {
        memset(r->slot, 0, sizeof r->slot);
        r->cleared = 1;
    }
}

static uint32_t hash_of(const struct row *row)
{
    uint64_t h = row->done * UINT64_C(0x9e3779b97f4a7c15) ^ row->counter;
    h = (h ^ row->epoch) * UINT64_C(0xbf58476d1ce4e5b9);
    h = (h ^ row->owner ^ (uint64_t)row->state << 16 ^ (uint64_t)row->known << 24) *
        UINT64_C(0x94d049bb133111eb);
    return (uint32_t)(h >> 32);
}

static bool same(const struct row *a, const struct row *b)
{
    return a->done == b->done && a->counter == b->counter && a->epoch == b->epoch &&
           a->owner == b->owner && a->state == b->state && a->known == b->known;
}

/* Add the row unless it is in the set already. Returns false if the set is full. Of rows that are
 * otherwise the same, the one with the fewest deletions allows all that the others do. */
static bool rows_add(struct rows *r, const struct row *row)
{
    uint32_t slot = hash_of(row) & (SLOTS - 1);
    for (; r->slot[slot] >> PLACE_BITS == r->cleared; slot = (slot + 1) & (SLOTS - 1)) {
        struct row *other = &r->at[(r->slot[slot] & PLACE_MASK) - 1];
        if (!same(other, row)) {
            continue;
        }
        if (other->deletions <= row->deletions) {
            return true;
        }

        /* The search may be past `other`, so the row is added too. */
        other->deletions = row->deletions;
    }

    if (r->n == LINEAR_ROWS_MAX) {
        return false;
    }
    r->at[r->n++] = *row;
    r->slot[slot] = r->cleared << PLACE_BITS | r->n;
    return true;
}

static bool answered(const struct linear_op *op)
{
    return op->answer != LINEAR_NEVER;
}

/* The sequential model: apply `op` to a row. Returns false if the operation is impossible there. */
static bool step(const struct linear *l, const struct row *from, const struct linear_op *op,
                 struct row *ret)
{
    if (op->kind == LINEAR_ERA) {
        *ret = (struct row){.done = from->done};
        return true;
    }

    *ret = *from;
    if (op->kind == LINEAR_WRITE || op->kind == LINEAR_READ) {
        ret->counter = op->counter;
        ret->known = true;
        if (op->kind == LINEAR_WRITE || !from->known || from->counter == op->counter) {
            return true;
        }

        ret->deletions++;
        return op->counter == 0 && ret->deletions <= l->deletions;
    }
    if (op->kind == LINEAR_LOOKUP) {
        const bool reveals = from->owner == SOMEBODY && proc_id_some(op->node);
        bool fits = from->epoch == op->epoch && (from->owner == op->node.v || reveals) &&
                    from->state == (uint8_t)op->state;
        ret->epoch = op->epoch;
        ret->owner = op->node.v;
        ret->state = (uint8_t)op->state;
        ret->known = true;
        return fits || !from->known;
    }

    /* The counter must rise. From an unknown row only an answer can reveal the epoch. */
    bool possible = from->known ? op->counter > from->counter : answered(op);
    const bool kept = op->kind == LINEAR_RESTORE && from->known && from->owner == 0 &&
                      op->counter == from->counter;
    if (!possible && !kept) {
        return false;
    }

    ret->epoch = from->known ? from->epoch + 1 : op->epoch;
    ret->owner = op->node.v;
    ret->state = DEVICE_STATE_REGISTERED;
    ret->counter = op->counter;
    ret->known = true;
    return !answered(op) || ret->epoch == op->epoch;
}

/* Apply spontaneous change `n` (0: the owner changes; 1: the device is in a preserved call).
 * Returns false if the row allows no such change. */
static bool change(const struct linear *l, const struct row *from, int n, struct row *ret)
{
    *ret = *from;
    if (!from->known) {
        return false;
    }

    if (n == 0 && from->owner != 0) {
        ret->owner = 0;
        ret->state = DEVICE_STATE_UNREGISTERED;
        ret->epoch++;
        return true;
    }
    if (n == 0 && l->route_point) {
        ret->owner = SOMEBODY; /* the next lookup may tell where it has opened */
        ret->state = DEVICE_STATE_REGISTERED;
        ret->epoch++;
        return true;
    }
    if (n == 1 && from->state == DEVICE_STATE_UNREGISTERED && from->epoch > 0) {
        ret->state = DEVICE_STATE_IN_CALL;
        return true;
    }
    return false;
}

/* Whether the row is already past the epoch in the answer of `op`. Epochs only rise. */
static bool hopeless(const struct row *row, const struct linear_op *op)
{
    return row->known &&
           (op->kind == LINEAR_REGISTER ? row->epoch >= op->epoch : row->epoch > op->epoch);
}

/* The pending operations that are worth trying next. A read that fits changes nothing, so no order
 * is lost if it goes first. Otherwise every subset of such reads would become a row. */
static uint64_t candidates(const struct linear *l, const struct row *from)
{
    uint64_t all = 0;
    for (uint32_t i = 0; i < LINEAR_PENDING_MAX; i++) {
        if (!l->used[i] || (from->done & BIT(i)) != 0) {
            continue;
        }

        const struct linear_op *op = &l->ops[l->open[i]];
        if (op->kind == LINEAR_READ && from->known && from->counter == op->counter) {
            return BIT(i);
        }
        all |= BIT(i);
    }
    return all;
}

/* The spent writes that a row lacks, each with its reads. They all fit just before any write. */
static uint64_t hidden_by_write(const struct linear *l, const struct row *from)
{
    uint64_t slots = 0;
    for (uint64_t left = l->spent & ~from->done; left != 0; left &= left - 1) {
        slots |= l->with_reads[__builtin_ctzll(left)];
    }
    return slots;
}

/* The spent writes that the answer of `target` does not demand. */
static uint64_t postponed_for(const struct linear *l, uint32_t target)
{
    uint64_t slots = 0;
    for (uint64_t left = l->spent; left != 0; left &= left - 1) {
        const int i = __builtin_ctzll(left);
        if ((l->with_reads[i] & BIT(target)) == 0) {
            slots |= BIT(i);
        }
    }
    return slots;
}

/* Add every row that one step leads to from row `at` of `looked_at`. Returns false if there are too
 * many. */
static bool expand(struct linear *l, uint32_t at, uint32_t target)
{
    const struct linear_op *wanted = &l->ops[l->open[target]];
    const struct row from = l->looked_at->at[at];
    struct row to;
    if (hopeless(&from, wanted)) {
        return true;
    }

    const uint64_t postponed = postponed_for(l, target);
    for (uint64_t left = candidates(l, &from) & ~postponed; left != 0; left &= left - 1) {
        const uint32_t i = (uint32_t)__builtin_ctzll(left);
        if (!step(l, &from, &l->ops[l->open[i]], &to)) {
            continue;
        }

        to.done |= BIT(i);
        const enum linear_kind kind = l->ops[l->open[i]].kind;
        if (kind == LINEAR_WRITE || kind == LINEAR_ERA || to.deletions > from.deletions) {
            to.done |= hidden_by_write(l, &from);
        }

        /* Once the target has taken effect the row is final; any other row is expanded further. */
        struct rows *set = (to.done & BIT(target)) != 0 ? l->next : l->looked_at;
        to.done &= ~BIT(target);
        if (!rows_add(set, &to)) {
            return false;
        }
    }

    for (int n = 0; n < 2; n++) {
        if (change(l, &from, n, &to) && !rows_add(l->looked_at, &to)) {
            return false;
        }
    }
    return true;
}

static void swap_sets(struct linear *l)
{
    struct rows *was = l->now;
    l->now = l->next;
    l->next = was;
}

/* The operation in slot `target` was answered: keep only the rows in which it has taken effect. */
static enum linear_verdict on_answer(struct linear *l, uint32_t target)
{
    rows_clear(l->next);
    rows_clear(l->looked_at);

    for (uint32_t i = 0; i < l->now->n; i++) {
        struct row row = l->now->at[i];
        struct rows *to = (row.done & BIT(target)) != 0 ? l->next : l->looked_at;
        row.done &= ~BIT(target);
        if (!rows_add(to, &row)) {
            return LINEAR_BEYOND;
        }
    }

    for (uint32_t i = 0; i < l->looked_at->n; i++) {
        if (!expand(l, i, target)) {
            return LINEAR_BEYOND;
        }
    }

    l->used[target] = false;
    swap_sets(l);
    return l->now->n > 0 ? LINEAR_YES : LINEAR_NO;
}

static bool is_obsolete(const struct linear_op *op, uint64_t counter)
{
    if (op->kind == LINEAR_RESTORE) {
        return op->counter < counter;
    }
    return op->kind != LINEAR_WRITE && !answered(op) && op->counter <= counter;
}

/* Drop the unanswered operations that can no longer take effect in any row, because the device has
 * since registered with a greater counter. */
static void drop_obsolete(struct linear *l)
{
    uint64_t least = UINT64_MAX;
    uint64_t gone = 0;
    for (uint32_t i = 0; i < l->now->n; i++) {
        const struct row *row = &l->now->at[i];
        uint64_t counter = row->known ? row->counter : 0;
        least = min(least, counter);
    }

    for (uint32_t i = 0; i < LINEAR_PENDING_MAX; i++) {
        if (l->used[i] && is_obsolete(&l->ops[l->open[i]], least)) {
            l->used[i] = false;
            gone |= BIT(i);
        }
    }
    if (gone == 0) {
        return;
    }

    rows_clear(l->next);
    for (uint32_t i = 0; i < l->now->n; i++) {
        struct row row = l->now->at[i];
        row.done &= ~gone;
        bool added = rows_add(l->next, &row);
        ASSERT(added); /* the set can only shrink */
    }
    swap_sets(l);
}

static bool on_call(struct linear *l, size_t op)
{
    const struct linear_op *called = &l->ops[op];
    if (called->kind == LINEAR_WRITE && called->counter == 0 && !answered(called)) {
        l->deletions++;
        return true;
    }

    for (uint32_t i = 0; i < LINEAR_PENDING_MAX; i++) {
        if (!l->used[i]) {
            l->used[i] = true;
            l->open[i] = op;
            return true;
        }
    }
    return false;
}

static int by_content(const void *a, const void *b)
{
    const struct last_read *x = a;
    const struct last_read *y = b;
    return compare(x->content, y->content);
}

static void list_last_reads(struct linear *l, size_t n)
{
    struct last_read *all = memory_new(n + 1, sizeof *all);
    size_t reads = 0;
    for (size_t i = 0; i < n; i++) {
        if (l->ops[i].kind == LINEAR_READ) {
            all[reads++] = (struct last_read){l->ops[i].counter, l->ops[i].call};
        }
    }
    qsort(all, reads, sizeof *all, by_content);

    size_t kept = 0;
    for (size_t i = 0; i < reads; i++) {
        if (kept > 0 && all[kept - 1].content == all[i].content) {
            all[kept - 1].call = max(all[kept - 1].call, all[i].call);
        } else {
            all[kept++] = all[i];
        }
    }

    free(l->last_reads);
    l->last_reads = all;
    l->last_reads_n = kept;
}

static bool is_read_after(const struct linear *l, uint64_t content, int64_t at)
{
    const struct last_read wanted = {.content = content};
    const struct last_read *last =
        bsearch(&wanted, l->last_reads, l->last_reads_n, sizeof wanted, by_content);
    return last != NULL && last->call > at;
}

static uint64_t pending_reads_of(const struct linear *l, uint64_t content)
{
    uint64_t slots = 0;
    for (uint32_t i = 0; i < LINEAR_PENDING_MAX; i++) {
        if (l->used[i] && l->ops[l->open[i]].kind == LINEAR_READ &&
            l->ops[l->open[i]].counter == content) {
            slots |= BIT(i);
        }
    }
    return slots;
}

/* Set `spent` and `with_reads` for an answer at this time. */
static void find_spent(struct linear *l, int64_t at)
{
    l->spent = 0;
    for (uint32_t i = 0; i < LINEAR_PENDING_MAX; i++) {
        if (!l->used[i]) {
            continue;
        }

        const struct linear_op *op = &l->ops[l->open[i]];
        if (op->kind == LINEAR_WRITE && !is_read_after(l, op->counter, at)) {
            l->spent |= BIT(i);
            l->with_reads[i] = BIT(i) | pending_reads_of(l, op->counter);
        }
    }
}

static uint32_t place_of(const struct linear *l, size_t op)
{
    for (uint32_t i = 0; i < LINEAR_PENDING_MAX; i++) {
        if (l->used[i] && l->open[i] == op) {
            return i;
        }
    }
    UNREACHABLE("an answer comes after its call");
}

/* At equal times calls sort before answers, so that the operations count as concurrent. */
static int by_time(const void *a, const void *b)
{
    const struct moment *x = a;
    const struct moment *y = b;
    if (x->at != y->at) {
        return compare(x->at, y->at);
    }
    if (x->answer != y->answer) {
        return x->answer ? 1 : -1;
    }
    return compare(x->op, y->op);
}

/* Sort all calls and answers by time into l->moments, and return their number. */
static size_t sort_moments(struct linear *l, size_t n)
{
    if (l->moments_max < 2 * n) {
        free(l->moments);
        l->moments = memory_new(2 * n, sizeof l->moments[0]);
        l->moments_max = 2 * n;
    }

    size_t m = 0;
    for (size_t i = 0; i < n; i++) {
        ASSERT(l->ops[i].call <= l->ops[i].answer);
        l->moments[m++] = (struct moment){l->ops[i].call, false, i};
        if (answered(&l->ops[i])) {
            l->moments[m++] = (struct moment){l->ops[i].answer, true, i};
        }
    }

    if (m > 0) {
        qsort(l->moments, m, sizeof l->moments[0], by_time);
    }
    return m;
}

enum linear_verdict linear_check(struct linear *l, const struct linear_op *ops, size_t n,
                                 bool route_point, size_t *ret_where)
{
    const struct row unknown = {0};

    l->ops = ops;
    l->route_point = route_point;
    l->deletions = 0;
    list_last_reads(l, n);
    memset(l->used, 0, sizeof l->used);
    rows_clear(l->now);
    bool added = rows_add(l->now, &unknown);
    ASSERT(added);

    const size_t moments = sort_moments(l, n);
    for (size_t i = 0; i < moments; i++) {
        const struct moment *m = &l->moments[i];
        if (!m->answer) {
            if (!on_call(l, m->op)) {
                return LINEAR_BEYOND;
            }
            continue;
        }

        find_spent(l, m->at);
        enum linear_verdict verdict = on_answer(l, place_of(l, m->op));
        if (verdict != LINEAR_YES) {
            *ret_where = m->op;
            return verdict;
        }
        drop_obsolete(l);
    }
    return LINEAR_YES;
}

struct linear *linear_new(void)
{
    struct linear *l = memory_bytes(sizeof *l);
    memset(l, 0, offsetof(struct linear, storage));

    /* A row is written before it is read, and most are never used. */
    for (size_t i = 0; i < sizeof l->storage / sizeof l->storage[0]; i++) {
        memset(&l->storage[i], 0, offsetof(struct rows, at));
    }

    l->now = &l->storage[0];
    l->next = &l->storage[1];
    l->looked_at = &l->storage[2];
    return l;
}

void linear_free(struct linear **l)
{
    if (*l != NULL) {
        free((*l)->moments);
        free((*l)->last_reads);
        free(*l);
        *l = NULL;
    }
}

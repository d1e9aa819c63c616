#include "cluster/sim/sim_disk.h"

#include "cluster/sim/sim_store.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/rand.h"

#include <raft.h>
#include <stdlib.h>
#include <string.h>

#define ROOM_KIB      24576 /* free space reported without a limit: three libraft segments */
#define BARRIER_BYTES 8     /* as libraft makes them */

enum op_kind { OP_APPEND, OP_TRUNCATE, OP_PUT, OP_GET };

/* A pending write or read. */
struct op {
    struct op *next;
    enum op_kind kind;
    void *tag;
    struct instant at; /* when it ends */
    uint64_t number;   /* order of arrival */
    struct sim_entry *items;
    unsigned items_n;
    uint64_t index; /* OP_TRUNCATE: the first entry to drop */
    struct sim_image *image;
    unsigned trailing;
};

/* The operations in one lane run in sequence; the lanes run in parallel. */
enum lane_name { LANE_LOG, LANE_SNAPSHOT, LANE_READ, LANE_COUNT };

struct lane {
    struct op *head, *tail;
    struct instant begin, end; /* of its latest batch of writes, which may lie in the future */
};

struct sim_disk {
    struct rand_state rand;
    struct sim_disk_faults faults;
    struct sim_store store;
    struct lane lanes[LANE_COUNT];
    uint64_t ops;
    struct instant block_end; /* of the syncs that the process waits for */
    int broken;               /* the first error; all operations fail until the process ends */
    struct sim_disk_stats stats;
    const uint32_t *preset; /* see sim_disk_preset */
    uint32_t preset_n, preset_term;
};

/* -- Operations. -- */

static int64_t latency(struct sim_disk *d)
{
    int64_t lo = d->faults.write_min.us;
    int64_t hi = d->faults.write_max.us;
    if (lo == 0 && hi == 0) {
        lo = SIM_DISK_MIN_US;
        hi = SIM_DISK_MAX_US;
    }

    lo = max(lo, 1); /* every operation takes some time */
    hi = max(hi, lo);
    return rand_between(&d->rand, lo, hi);
}

/* How many files libraft syncs, one after the other. Before it shortens or replaces the log, it
 * closes the open segment. A snapshot has two files. */
static int64_t syncs_of(const struct op *o)
{
    switch (o->kind) {
    case OP_APPEND:
        return 1;
    case OP_TRUNCATE:
        return 2;
    case OP_PUT:
        return o->trailing == 0 ? 3 : 2;
    case OP_GET:
        break;
    }
    return 0;
}

static void push(struct sim_disk *d, enum lane_name name, struct instant now, size_t len,
                 struct op op)
{
    struct lane *l = &d->lanes[name];
    struct op *o = memory_bytes(sizeof *o);

    /* A write that arrives before the next batch starts joins that batch, and shares its sync. */
    int64_t syncs = syncs_of(&op);
    if (instant_reached(now, l->begin)) {
        l->begin.us = max(now.us, l->end.us);
        l->end = l->begin;
        l->end.us += latency(d);
    } else if (op.kind == OP_APPEND) {
        syncs = 0;
    }
    l->end.us += syncs * d->faults.slow.us;
    l->end.us += (int64_t)(len / SIM_DISK_BYTES_PER_US);

    op.at = l->end;
    op.number = ++d->ops;
    op.next = NULL;
    *o = op;

    if (l->head == NULL) {
        l->head = o;
    } else {
        l->tail->next = o;
    }
    l->tail = o;
}

static void op_free(struct op *o)
{
    for (unsigned i = 0; i < o->items_n; i++) {
        free(o->items[i].bytes);
    }
    free(o->items);
    sim_store_image_free(o->image);
    free(o);
}

/* The index that the next appended entry gets, after all pending operations. */
static uint64_t next_index(const struct sim_disk *d)
{
    uint64_t next = sim_store_last(&d->store) + 1;
    for (const struct op *o = d->lanes[LANE_LOG].head; o != NULL; o = o->next) {
        switch (o->kind) {
        case OP_APPEND:
            next += o->items_n;
            break;
        case OP_TRUNCATE:
            next = o->index;
            break;
        case OP_PUT:
            next = o->image->index + 1;
            break;
        case OP_GET:
            UNREACHABLE("reads have a lane of their own");
        }
    }
    return next;
}

/* Write the first `n` items of an append to the store; the rest stay in the operation. */
static void apply_items(struct sim_disk *d, struct op *o, unsigned n)
{
    for (unsigned i = 0; i < n; i++) {
        sim_store_add(&d->store, o->items[i]);
    }
    memmove(o->items, o->items + n, (o->items_n - n) * sizeof *o->items);
    o->items_n -= n;
}

/* The lowest index of any pending truncation; UINT64_MAX if there is none. libraft lets a follower
 * commit, and so snapshot, entries that are not written yet. */
static uint64_t lowest_pending_truncation(const struct sim_disk *d)
{
    uint64_t lowest = UINT64_MAX;
    for (const struct op *o = d->lanes[LANE_LOG].head; o != NULL; o = o->next) {
        if (o->kind == OP_TRUNCATE) {
            lowest = min(lowest, o->index);
        }
    }
    return lowest;
}

static void apply(struct sim_disk *d, struct op *o)
{
    switch (o->kind) {
    case OP_APPEND:
        apply_items(d, o, o->items_n);
        return;
    case OP_TRUNCATE:
        sim_store_cut(&d->store, o->index);
        return;
    case OP_PUT:
        sim_store_put(&d->store, o->image, o->trailing, lowest_pending_truncation(d));
        o->image = NULL;
        return;
    case OP_GET:
        return;
    }
}

/* The libraft error with which an operation fails if it ends now; 0 for success. */
static int error_of(const struct sim_disk *d, const struct op *o)
{
    if (d->broken != 0) {
        return d->broken;
    }
    if (d->faults.io_error) {
        return RAFT_IOERR;
    }

    if (o->kind != OP_APPEND && o->kind != OP_PUT) {
        return 0;
    }

    uint64_t more = o->image != NULL ? o->image->len : 0;
    for (unsigned i = 0; i < o->items_n; i++) {
        more += sim_store_item_bytes(&o->items[i]);
    }
    bool fits = d->faults.capacity == 0 || sim_store_bytes(&d->store) + more <= d->faults.capacity;
    return d->faults.full || !fits ? RAFT_NOSPACE : 0;
}

static int check_sync_op(struct sim_disk *d)
{
    if (d->broken == 0 && d->faults.io_error) {
        d->broken = RAFT_IOERR;
    }
    if (d->broken != 0) {
        d->stats.failed++;
    }
    return d->broken;
}

/* -- Creation, faults and crashes. -- */

struct sim_disk *sim_disk_new(uint64_t seed)
{
    struct sim_disk *d = memory_new(1, sizeof *d);
    d->rand.v = seed;
    d->store.first = 1;
    return d;
}

static void drop_ops(struct sim_disk *d)
{
    for (unsigned i = 0; i < LANE_COUNT; i++) {
        while (d->lanes[i].head != NULL) {
            struct op *o = d->lanes[i].head;
            d->lanes[i].head = o->next;
            op_free(o);
        }
        d->lanes[i] = (struct lane){0};
    }
}

void sim_disk_free(struct sim_disk **disk)
{
    struct sim_disk *d = *disk;
    if (d == NULL) {
        return;
    }

    *disk = NULL;
    drop_ops(d);
    sim_store_deinit(&d->store);
    free(d);
}

void sim_disk_set(struct sim_disk *d, const struct sim_disk_faults *faults)
{
    d->faults = *faults;
}

void sim_disk_hurry(struct sim_disk *d, struct instant now)
{
    const struct instant done = {now.us + SIM_DISK_MAX_US};
    d->block_end = instant_min(d->block_end, done);

    for (struct lane *l = d->lanes; l < d->lanes + LANE_COUNT; l++) {
        l->begin = instant_min(l->begin, now);
        l->end = instant_min(l->end, done);
        for (struct op *o = l->head; o != NULL; o = o->next) {
            o->at = instant_min(o->at, done);
        }
    }
}

/* A torn write: only a prefix of the operation's first item reaches the disk. */
static void tear(struct sim_disk *d, struct op *o)
{
    struct sim_entry *r = &o->items[0];
    size_t len = (size_t)rand_below(&d->rand, max(r->len, 1u));
    if (r->len == 0) {
        r->sum = ~r->sum; /* an empty item cannot be shortened, so break its checksum */
    }
    r->len = len;
    apply_items(d, o, 1);
    d->stats.torn++;
}

static uint64_t pieces_of(const struct op *o)
{
    return o->kind == OP_APPEND ? o->items_n : 1;
}

void sim_disk_crash(struct sim_disk *d)
{
    struct lane *l = &d->lanes[LANE_LOG];
    uint64_t pieces = 0;
    for (const struct op *o = l->head; o != NULL; o = o->next) {
        pieces += pieces_of(o);
    }

    /* A random prefix of the pending log writes survives, and the write after it may be torn. */
    uint64_t kept = 0;
    bool torn = false;
    bool put = false;
    if (d->broken == 0) {
        kept = rand_below(&d->rand, pieces + 1);
        torn = rand_below(&d->rand, 2) == 0;
        put = rand_below(&d->rand, 2) == 0;
    }

    for (struct op *o = l->head; o != NULL; o = o->next) {
        if (kept >= pieces_of(o)) {
            kept -= pieces_of(o);
            apply(d, o);
            continue;
        }

        if (o->kind == OP_APPEND) {
            apply_items(d, o, (unsigned)kept);
            if (torn) {
                tear(d, o);
            }
        }
        for (; o != NULL; o = o->next) {
            if (o->kind == OP_APPEND) {
                d->stats.lost += o->items_n;
            }
        }
        break;
    }

    if (put && d->lanes[LANE_SNAPSHOT].head != NULL) {
        apply(d, d->lanes[LANE_SNAPSHOT].head);
    }

    drop_ops(d);
    d->broken = 0;
}

void sim_disk_leave(struct sim_disk *d)
{
    if (d->broken != 0) {
        drop_ops(d); /* after an error, no pending write reaches the disk */
    }

    d->broken = 0;
    d->block_end.us = 0;
    for (unsigned i = 0; i < LANE_COUNT; i++) {
        for (struct op *o = d->lanes[i].head; o != NULL; o = o->next) {
            o->tag = NULL;
        }
    }
}

/* The previous process ended without a machine crash, so its pending writes reach the disk. */
static void flush_pending(struct sim_disk *d)
{
    for (unsigned i = 0; i < LANE_COUNT; i++) {
        for (struct op *o = d->lanes[i].head; o != NULL && error_of(d, o) == 0; o = o->next) {
            apply(d, o);
        }
    }
    drop_ops(d);
}

bool sim_disk_damage(struct sim_disk *d)
{
    uint64_t which = rand_next(&d->rand);
    uint64_t bit = rand_next(&d->rand);
    return sim_store_damage(&d->store, which, bit);
}

void sim_disk_install(struct sim_disk *d, const struct raft_snapshot *snapshot)
{
    flush_pending(d);
    sim_store_deinit(&d->store);

    d->store = (struct sim_store){.term = snapshot->term, .first = 1};
    sim_store_put(&d->store, sim_store_image(snapshot), 0, UINT64_MAX);
}

void sim_disk_preset(struct sim_disk *d, const uint32_t *terms, uint32_t n, uint32_t term)
{
    d->preset = terms;
    d->preset_n = n;
    d->preset_term = term;
}

struct sim_disk_stats sim_disk_stats(const struct sim_disk *d)
{
    struct sim_disk_stats s = d->stats;
    s.term = d->store.term;
    s.vote = d->store.vote;
    s.first = d->store.first;
    s.last = sim_store_last(&d->store);
    s.snapshot = d->store.image != NULL ? d->store.image->index : 0;
    s.synced = max(d->store.synced, s.snapshot);
    s.bytes = sim_store_bytes(&d->store);
    return s;
}

uint64_t sim_disk_term_at(const struct sim_disk *d, uint64_t index)
{
    const struct sim_store *s = &d->store;
    if (s->image != NULL && s->image->index == index) {
        return s->image->term;
    }
    return index >= s->first && index <= s->synced ? s->items[index - s->first].term : 0;
}

uint64_t sim_disk_digest(const struct sim_disk *d)
{
    return sim_store_digest(&d->store);
}

/* -- For sim_raft. -- */

int sim_disk_set_term(struct sim_disk *d, uint64_t term)
{
    int code = check_sync_op(d);
    if (code == 0) {
        d->store.term = term;
        d->store.vote = 0;
    }
    return code;
}

int sim_disk_set_vote(struct sim_disk *d, uint64_t vote)
{
    int code = check_sync_op(d);
    if (code == 0) {
        d->store.vote = vote;
    }
    return code;
}

bool sim_disk_block(struct sim_disk *d, struct instant now)
{
    d->block_end.us = max(d->block_end.us, now.us) + d->faults.slow.us;
    return !instant_reached(now, sim_disk_block_end(d));
}

struct instant sim_disk_block_end(const struct sim_disk *d)
{
    return (struct instant){max(d->block_end.us, d->faults.stall_until.us)};
}

static int write_configuration(struct sim_disk *d, const struct raft_configuration *configuration)
{
    TRY(check_sync_op(d));

    struct raft_entry entry = {.term = d->store.term, .type = RAFT_CHANGE};
    TRY(raft_configuration_encode(configuration, &entry.buf));

    sim_store_add(&d->store, sim_store_item(&entry, sim_store_last(&d->store) + 1));
    d->store.synced = sim_store_last(&d->store);
    raft_free(entry.buf.base);
    return 0;
}

static void write_preset(struct sim_disk *d)
{
    for (uint32_t i = 1; i < d->preset_n; i++) {
        const struct raft_entry barrier = {
            .term = d->preset[i], .type = RAFT_BARRIER, .buf.len = BARRIER_BYTES};
        sim_store_add(&d->store, sim_store_item(&barrier, i + 1));
    }

    d->store.synced = sim_store_last(&d->store);
    d->store.term = max(d->store.term, (uint64_t)d->preset_term);
}

int sim_disk_bootstrap(struct sim_disk *d, const struct raft_configuration *configuration)
{
    if (d->store.term != 0 || d->store.items_n > 0 || d->store.image != NULL) {
        return RAFT_CANTBOOTSTRAP;
    }

    d->store.term = 1;
    int code = write_configuration(d, configuration);
    if (code != 0) {
        d->store.term = 0;
        return code;
    }

    write_preset(d);
    return 0;
}

int sim_disk_recover(struct sim_disk *d, const struct raft_configuration *configuration)
{
    return write_configuration(d, configuration);
}

int sim_disk_load(struct sim_disk *d, uint64_t *ret_term, uint64_t *ret_vote,
                  struct raft_snapshot **ret_snapshot, uint64_t *ret_first,
                  struct raft_entry **ret_entries, size_t *ret_n)
{
    *ret_snapshot = NULL;
    TRY(check_sync_op(d));

    flush_pending(d);
    TRY(sim_store_check(&d->store));
    if (d->store.image != NULL) {
        TRY(sim_store_snapshot(&d->store, ret_snapshot));
    }

    *ret_term = d->store.term;
    *ret_vote = d->store.vote;
    *ret_first = d->store.first;
    *ret_entries = sim_store_entries(&d->store);
    *ret_n = d->store.items_n;
    return 0;
}

void sim_disk_append(struct sim_disk *d, struct instant now, void *tag,
                     const struct raft_entry *entries, unsigned n)
{
    struct op op = {.kind = OP_APPEND, .tag = tag, .items_n = n};
    uint64_t index = next_index(d);
    size_t len = 0;
    op.items = memory_new(max(n, 1u), sizeof *op.items);
    for (unsigned i = 0; i < n; i++) {
        op.items[i] = sim_store_item(&entries[i], index + i);
        len += entries[i].buf.len;
    }

    push(d, LANE_LOG, now, len, op);
}

void sim_disk_truncate(struct sim_disk *d, struct instant now, uint64_t index)
{
    if (index < next_index(d)) { /* libraft also asks to truncate beyond the end */
        push(d, LANE_LOG, now, 0, (struct op){.kind = OP_TRUNCATE, .index = index});
    }
}

void sim_disk_put(struct sim_disk *d, struct instant now, void *tag, unsigned trailing,
                  const struct raft_snapshot *snapshot)
{
    struct op op = {.kind = OP_PUT, .tag = tag, .trailing = trailing};
    op.image = sim_store_image(snapshot);
    push(d, trailing == 0 ? LANE_LOG : LANE_SNAPSHOT, now, op.image->len, op);
}

void sim_disk_get(struct sim_disk *d, struct instant now, void *tag)
{
    size_t len = d->store.image != NULL ? d->store.image->len : 0;
    push(d, LANE_READ, now, len, (struct op){.kind = OP_GET, .tag = tag});
}

static struct lane *earliest(struct sim_disk *d)
{
    struct lane *best = NULL;
    for (unsigned i = 0; i < LANE_COUNT; i++) {
        struct lane *l = &d->lanes[i];
        if (l->head != NULL &&
            (best == NULL || l->head->at.us < best->head->at.us ||
             (l->head->at.us == best->head->at.us && l->head->number < best->head->number))) {
            best = l;
        }
    }
    return best;
}

struct instant sim_disk_deadline(const struct sim_disk *d)
{
    struct instant at = INSTANT_NEVER;
    for (unsigned i = 0; i < LANE_COUNT; i++) {
        if (d->lanes[i].head != NULL) {
            at = instant_min(at, d->lanes[i].head->at);
        }
    }

    return (struct instant){max(at.us, d->faults.stall_until.us)};
}

/* Carry out an operation whose time has come, or fail it. */
static struct sim_disk_end complete(struct sim_disk *d, struct op *o)
{
    struct sim_disk_end e = {.tag = o->tag, .code = error_of(d, o)};
    if (e.code != 0) {
        d->broken = e.code;
        d->stats.failed++;
        return e;
    }

    unsigned n = o->items_n;
    apply(d, o);
    switch (o->kind) {
    case OP_APPEND:
        d->store.synced = sim_store_last(&d->store);
        d->stats.appends += n > 0;
        break;
    case OP_PUT:
        d->stats.snapshots++;
        break;
    case OP_GET:
        e.code = sim_store_snapshot(&d->store, &e.snapshot);
        break;
    case OP_TRUNCATE:
        break;
    }
    return e;
}

bool sim_disk_pop(struct sim_disk *d, struct instant now, struct sim_disk_end *ret)
{
    while (instant_reached(now, sim_disk_deadline(d))) {
        struct lane *l = earliest(d);
        struct op *o = l->head;
        l->head = o->next;
        *ret = complete(d, o);
        op_free(o);

        if (ret->tag != NULL || ret->code != 0) {
            return true;
        }
    }
    return false;
}

unsigned short sim_disk_room(const struct sim_disk *d)
{
    if (d->faults.full) {
        return 0;
    }
    if (d->faults.capacity == 0) {
        return ROOM_KIB;
    }

    const uint64_t used = sim_store_bytes(&d->store);
    const uint64_t kib = used < d->faults.capacity ? (d->faults.capacity - used) / 1024 : 0;
    return (unsigned short)min(kib, (uint64_t)ROOM_KIB);
}

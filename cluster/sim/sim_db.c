#include "cluster/sim/sim_db.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/plant.h"
#include "proto/codec.h"
#include "proto/record.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FIRST_CAP     64
#define COMMIT_MIN_US 200 /* the latency of one synced transaction */
#define COMMIT_MAX_US 1500
#define RETRY_US      1000000
/* Without `keep`, at least this many row identities are remembered: more than are ever resent. */
#define KEYS_MAX 65536

/* An encoded message, or a request to trim. It owns `bytes`. */
struct item {
    uint64_t number; /* the sort key: see number_of() */
    struct proc_id sender;
    bool trim; /* delete the records up to `number`; has no bytes */
    size_t len;
    uint8_t *bytes;
};

struct items {
    struct item *at;
    size_t n, cap;
};

struct slot {
    uint64_t identity; /* as a hash; 0: free */
    int64_t recovery_key;
};

struct set {
    struct slot *slots;
    size_t n, cap; /* `cap` is a power of two */
};

struct sim_db {
    struct sim_db_config config;
    struct rand_state rand;
    struct sim_db_faults faults;
    /* Pending writes; the first `committing` are in the current commit. */
    struct items queue;
    struct items records;         /* durable, by outbox number (a PG's) */
    struct items last;            /* durable, by kind and pair */
    struct items ordered;         /* durable, by RecoveryKey (a duplexed controller's) */
    struct set identities, older; /* identities of stored rows, in two generations (controller) */
    struct sim_db_row *rows;
    size_t rows_n, rows_cap, rows_forgotten;
    int64_t last_ordered[2]; /* the highest RecoveryKey of each parity */
    struct event *outcomes;  /* not yet traced */
    size_t outcomes_n, outcomes_cap;
    size_t committing;
    bool ended;    /* the commit is done, and waits for sim_db_settle */
    uint64_t life; /* counts crashes and heals; an end that was due before the last is ignored */
    uint64_t ticket, in_commit, durable;
    int64_t recovery_key;
    struct msg message;
    uint8_t packed[CODEC_ITEM_MAX];
};

struct sim_db *sim_db_new(const struct sim_db_config *config)
{
    struct sim_db *s = memory_new(1, sizeof *s);
    s->config = *config;
    s->rand.v = config->seed;
    return s;
}

static void remove_range(struct items *items, size_t from, size_t until)
{
    for (size_t i = from; i < until; i++) {
        free(items->at[i].bytes);
    }
    memmove(items->at + from, items->at + until, (items->n - until) * sizeof items->at[0]);
    items->n -= until - from;
}

static void free_content(struct sim_db *s)
{
    struct items *all[] = {&s->queue, &s->records, &s->last, &s->ordered};
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        if (all[i]->at != NULL) {
            remove_range(all[i], 0, all[i]->n);
        }
        free(all[i]->at);
    }

    free(s->identities.slots);
    free(s->older.slots);
    free(s->rows);
    free(s->outcomes);
}

void sim_db_free(struct sim_db **store)
{
    if (*store != NULL) {
        free_content(*store);
        free(*store);
        *store = NULL;
    }
}

void sim_db_wipe(struct sim_db *s)
{
    free_content(s);
    *s =
        (struct sim_db){.config = s->config, .rand = s->rand, .faults = s->faults, .life = s->life};
}

/* -- Items. -- */

static struct item *insert(struct items *items, size_t at, const struct item *item)
{
    if (items->n == items->cap) {
        items->cap = items->cap == 0 ? FIRST_CAP : 2 * items->cap;
        items->at = memory_more(items->at, items->cap, sizeof items->at[0]);
    }

    memmove(items->at + at + 1, items->at + at, (items->n - at) * sizeof items->at[0]);
    items->at[at] = *item;
    items->n++;
    return &items->at[at];
}

/* The index of the first item with a higher number. A new item usually goes last. */
static size_t first_after(const struct items *items, uint64_t number)
{
    if (items->n == 0 || items->at[items->n - 1].number <= number) {
        return items->n;
    }

    size_t first = 0;
    for (size_t end = items->n; first < end;) {
        const size_t middle = (first + end) / 2;
        if (items->at[middle].number > number) {
            end = middle;
        } else {
            first = middle + 1;
        }
    }
    return first;
}

/* Insert `item` in the order of `number`, replacing an item with the same number. Takes ownership
 * of its bytes. */
static void replace(struct items *items, const struct item *item)
{
    const size_t at = first_after(items, item->number);
    if (at > 0 && items->at[at - 1].number == item->number) {
        free(items->at[at - 1].bytes);
        items->at[at - 1] = *item;
    } else {
        insert(items, at, item);
    }
}

static void trim(struct items *items, uint64_t number)
{
    size_t n = 0;
    while (n < items->n && items->at[n].number <= number) {
        n++;
    }

    if (n > 0) {
        remove_range(items, 0, n);
    }
}

/* -- The process. -- */

static uint64_t number_of(const struct msg *msg)
{
    if (record_is(msg->kind)) {
        return record_outbox(msg);
    }

    const uint64_t kind = (uint64_t)msg->kind << 32;
    if (msg->kind == MSG_PG_GRANT) {
        return kind | msg->pg_grant.pair;
    }
    if (msg->kind == MSG_PG_HELLO) {
        return kind | msg->pg_hello.pair;
    }
    return kind;
}

uint64_t sim_db_put(struct sim_db *s, struct proc_id sender, const struct msg *msg)
{
    struct item item = {.number = number_of(msg), .sender = sender};
    enum err err = codec_pack_message(msg, s->packed, sizeof s->packed, &item.len);
    ASSERT(err == ERR_OK);

    item.bytes = memory_bytes(item.len);
    memcpy(item.bytes, s->packed, item.len);

    insert(&s->queue, s->queue.n, &item);
    return ++s->ticket;
}

void sim_db_trim(struct sim_db *s, uint64_t outbox)
{
    insert(&s->queue, s->queue.n, &(struct item){.number = outbox, .trim = true});
}

static void on_commit(void *self, void *, uint64_t number)
{
    struct sim_db *s = self;
    if (number == s->life) {
        s->ended = true;
        s->config.done(s->config.context, s->config.self);
    }
}

static void schedule_commit(struct sim_db *s, int64_t wait_us)
{
    int64_t at = s->config.heap->now_us + wait_us +
                 rand_between(&s->rand, COMMIT_MIN_US, COMMIT_MAX_US) + s->faults.slow_us;
    at = max(at, s->faults.stall_us);
    sim_heap_push(s->config.heap, at, on_commit, s, NULL, s->life);
}

static void begin_commit(struct sim_db *s, int64_t wait_us)
{
    s->committing = s->queue.n;
    s->in_commit = s->ticket;
    schedule_commit(s, wait_us);
}

void sim_db_commit(struct sim_db *s)
{
    if (s->committing == 0 && s->queue.n > 0) {
        begin_commit(s, 0);
    }
}

/* -- Rows. -- */

static uint64_t scramble(uint64_t v)
{
    v = (v ^ (v >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
    v = (v ^ (v >> 27)) * UINT64_C(0x94d049bb133111eb);
    return v ^ (v >> 31);
}

/* The slot that holds `identity`, or the free one where it belongs. */
static struct slot *slot_of(const struct set *set, uint64_t identity)
{
    size_t at = identity & (set->cap - 1);
    while (set->slots[at].identity != 0 && set->slots[at].identity != identity) {
        at = (at + 1) & (set->cap - 1);
    }
    return &set->slots[at];
}

static void grow(struct set *set)
{
    struct set bigger = {.n = set->n, .cap = set->cap == 0 ? 1024 : 2 * set->cap};
    bigger.slots = memory_new(bigger.cap, sizeof bigger.slots[0]);

    for (size_t i = 0; i < set->cap; i++) {
        if (set->slots[i].identity != 0) {
            *slot_of(&bigger, set->slots[i].identity) = set->slots[i];
        }
    }

    free(set->slots);
    *set = bigger;
}

static uint64_t identity_of(const struct msg *msg)
{
    const struct record_identity identity = record_identity(msg);
    uint64_t hash = scramble((uint64_t)msg->kind);
    for (size_t i = 0; i < RECORD_IDENTITY_MAX; i++) {
        hash = scramble(hash ^ (uint64_t)identity.columns[i]);
    }
    return hash != 0 ? hash : 1; /* 0 marks a free slot */
}

static bool is_in(const struct set *set, uint64_t identity)
{
    return set->cap > 0 && slot_of(set, identity)->identity != 0;
}

/* Find or add the slot for the identity of `msg`, and return a pointer to its RecoveryKey. In a new
 * slot that is 0 until the caller sets it. */
static int64_t *find_held(struct sim_db *s, const struct msg *msg)
{
    const uint64_t hash = identity_of(msg);
    if (!s->config.keep && s->identities.n == KEYS_MAX) {
        free(s->older.slots);
        s->older = s->identities;
        s->identities = (struct set){0};
    }
    if (4 * s->identities.n >= 3 * s->identities.cap) {
        grow(&s->identities);
    }

    struct slot *slot = slot_of(is_in(&s->older, hash) ? &s->older : &s->identities, hash);
    s->identities.n += slot->identity == 0;
    slot->identity = hash;
    return &slot->recovery_key;
}

static void fill_row(const struct sim_db *s, const struct msg_record_tcd *t,
                     struct history_row *ret)
{
    struct device_info device = {.number = ""};
    *ret = (struct history_row){.recovery_key = s->recovery_key,
                                .key = record_key(t),
                                .at_us = t->wall_us,
                                .pair = t->peripheral,
                                .day = t->key != 0 ? t->day : 0,
                                .router_key = t->key,
                                .call = t->call,
                                .agent = t->agent,
                                .disposition = t->disposition,
                                .call_type = t->call_type,
                                .segment = t->segment,
                                .duration_s = t->duration_ms / 1000,
                                .talk_s = t->talk_ms / 1000,
                                .work_s = t->work_ms / 1000,
                                .partial = t->partial,
                                .has_ani = true};

    if (device_id_some(t->device) && topology_device(s->config.topology, t->device, &device)) {
        snprintf(ret->instrument, sizeof ret->instrument, "%s", device.number);
    }
    snprintf(ret->digits, sizeof ret->digits, "%s", t->digits);
    snprintf(ret->ani, sizeof ret->ani, "%s", t->ani);
    snprintf(ret->wrapup, sizeof ret->wrapup, "%s", t->wrapup);
    if (t->fail_cause != REASON_NONE) {
        snprintf(ret->fail_cause, sizeof ret->fail_cause, "%s",
                 reason_text((enum reason)t->fail_cause));
    }

    snprintf(ret->hash, sizeof ret->hash, "%016" PRIx64, history_row_sum(ret));
}

static void keep_row(struct sim_db *s, const struct sim_db_row *row)
{
    if (!s->config.keep) {
        return;
    }
    if (s->rows_n == s->rows_cap) {
        s->rows_cap = s->rows_cap == 0 ? FIRST_CAP : 2 * s->rows_cap;
        s->rows = memory_more(s->rows, s->rows_cap, sizeof s->rows[0]);
    }

    s->rows[s->rows_n++] = *row;
}

static void note_outcome(struct sim_db *s, const struct event *event)
{
    if (s->outcomes_n == s->outcomes_cap) {
        s->outcomes_cap = s->outcomes_cap == 0 ? FIRST_CAP : 2 * s->outcomes_cap;
        s->outcomes = memory_more(s->outcomes, s->outcomes_cap, sizeof s->outcomes[0]);
    }

    s->outcomes[s->outcomes_n++] = *event;
}

/* Only for the planted bug AMEND: a duplicate overwrites the stored row. */
static void amend(struct sim_db *s, const struct msg_record_tcd *t, int64_t key)
{
    for (size_t i = s->rows_n; i > 0; i--) {
        struct history_row *row = &s->rows[i - 1].row;
        if (row->key == key && row->pair == t->peripheral) {
            int64_t recovery_key = row->recovery_key;
            fill_row(s, t, row);
            row->recovery_key = recovery_key;
            return;
        }
    }
}

static void remove_row(struct sim_db *s, int64_t recovery_key)
{
    for (size_t i = s->rows_n; i > 0; i--) {
        if (s->rows[i - 1].row.recovery_key == recovery_key) {
            memmove(&s->rows[i - 1], &s->rows[i], (s->rows_n - i) * sizeof s->rows[0]);
            s->rows_n--;
            return;
        }
    }
}

static void add_row(struct sim_db *s, struct item *item)
{
    const struct msg *msg = &s->message;
    const int64_t ordered = record_recovery_key(msg);
    int64_t *held = find_held(s, msg);
    const enum record_action fate = record_action(msg, *held);
    const bool stored = fate != RECORD_DUPLICATE;

    if (fate == RECORD_REPLACES) {
        remove_row(s, *held);
    }
    if (stored) {
        *held = s->recovery_key = ordered != 0 ? ordered : s->recovery_key + 1;
    }
    if (stored && ordered != 0) {
        s->last_ordered[ordered & 1] = max(s->last_ordered[ordered & 1], ordered);
        item->number = (uint64_t)ordered;
        replace(&s->ordered, item);
        item->bytes = NULL;
    }

    if (msg->kind != MSG_RECORD_TCD) {
        return;
    }

    const struct msg_record_tcd *t = &msg->record_tcd;
    struct event e = record_event(t, stored ? s->recovery_key : 0);
    if (stored) {
        struct sim_db_row row = {.sender = item->sender, .outbox = t->outbox};
        fill_row(s, t, &row.row);
        memcpy(e.text, row.row.hash, sizeof e.text);
        keep_row(s, &row);
    }

    if (!stored && PLANTED(AMEND)) {
        amend(s, t, e.value);
    }
    note_outcome(s, &e);
}

/* -- The disk. -- */

/* Make the writes of the current commit durable. */
static void apply_commit(struct sim_db *s)
{
    for (size_t i = 0; i < s->committing; i++) {
        struct item *item = &s->queue.at[i];
        if (item->trim) {
            trim(&s->records, item->number);
            continue;
        }

        enum err err = codec_unpack_message(item->bytes, item->len, &s->message);
        ASSERT(err == ERR_OK); /* packed by sim_db_put */
        if (!record_is(s->message.kind)) {
            replace(&s->last, item);
            item->bytes = NULL;
        } else if (s->config.rows) {
            add_row(s, item);
        } else {
            replace(&s->records, item);
            item->bytes = NULL;
        }
    }

    remove_range(&s->queue, 0, s->committing);
    s->committing = 0;
    s->durable = s->in_commit;
}

static void trace_outcomes(struct sim_db *s, void (*trace)(void *context, const struct event *e),
                           void *context)
{
    for (size_t i = 0; i < s->outcomes_n; i++) {
        trace(context, &s->outcomes[i]);
    }
    s->outcomes_n = 0;
}

void sim_db_stop(struct sim_db *s, void (*trace)(void *context, const struct event *e),
                 void *context)
{
    if (!s->faults.fails && s->queue.n > 0) {
        s->committing = s->queue.n;
        s->in_commit = s->ticket;
        apply_commit(s);
        trace_outcomes(s, trace, context);
    }
    sim_db_crash(s);
}

uint64_t sim_db_settle(struct sim_db *s, void (*trace)(void *context, const struct event *e),
                       void *context)
{
    if (!s->ended) {
        return s->durable;
    }

    s->ended = false;
    if (s->faults.fails) {
        begin_commit(s, RETRY_US);
        return s->durable;
    }

    apply_commit(s);
    trace_outcomes(s, trace, context);
    return s->durable;
}

void sim_db_restore(struct sim_db *s, void (*one)(void *context, const struct msg *msg),
                    void *context)
{
    const struct items *all[] = {&s->last, &s->records};
    for (size_t k = 0; k < 2; k++) {
        for (size_t i = 0; i < all[k]->n; i++) {
            enum err err =
                codec_unpack_message(all[k]->at[i].bytes, all[k]->at[i].len, &s->message);
            ASSERT(err == ERR_OK);
            one(context, &s->message);
        }
    }
}

void sim_db_last(const struct sim_db *s, int64_t ret_last[2])
{
    ret_last[0] = s->last_ordered[0];
    ret_last[1] = s->last_ordered[1];
}

bool sim_db_row_after(struct sim_db *s, int64_t after, const int64_t held[2], struct msg *ret_msg)
{
    size_t first = first_after(&s->ordered, (uint64_t)max(after, 0));

    for (size_t i = first; i < s->ordered.n; i++) {
        const struct item *item = &s->ordered.at[i];
        int64_t key = (int64_t)item->number;
        if (key > held[key & 1]) {
            enum err err = codec_unpack_message(item->bytes, item->len, ret_msg);
            ASSERT(err == ERR_OK);
            return true;
        }
    }
    return false;
}

void sim_db_crash(struct sim_db *s)
{
    if (s->committing > 0 && !s->faults.fails && rand_below(&s->rand, 2) == 0) {
        apply_commit(s); /* the commit reached the disk, but was never acknowledged */
    }

    s->life++;
    s->ended = false;
    s->committing = 0;
    s->outcomes_n = 0;
    if (s->queue.n > 0) {
        remove_range(&s->queue, 0, s->queue.n);
    }
    s->durable = s->ticket;
}

/* The identity of a stored call record; 0 for a record of another kind. */
static uint64_t call_record_in(struct sim_db *s, const struct item *item)
{
    enum err err = codec_unpack_message(item->bytes, item->len, &s->message);
    ASSERT(err == ERR_OK);
    return s->message.kind == MSG_RECORD_TCD ? identity_of(&s->message) : 0;
}

static bool holds(struct sim_db *s, uint64_t identity)
{
    for (size_t i = 0; i < s->records.n; i++) {
        if (call_record_in(s, &s->records.at[i]) == identity) {
            return true;
        }
    }
    return is_in(&s->identities, identity) || is_in(&s->older, identity);
}

bool sim_db_has_only_copy(struct sim_db *s, struct sim_db *const *others, size_t others_n)
{
    /* A controller without a partner keeps rows, but not the records that they came from. */
    if (others_n == 0) {
        return s->identities.n + s->records.n > 0;
    }

    const struct items *own = s->config.rows ? &s->ordered : &s->records;
    for (size_t i = 0; i < own->n; i++) {
        const uint64_t identity = call_record_in(s, &own->at[i]);
        bool safe = identity == 0;
        for (size_t k = 0; k < others_n && !safe; k++) {
            safe = holds(others[k], identity);
        }
        if (!safe) {
            return true;
        }
    }
    return false;
}

bool sim_db_is_idle(const struct sim_db *s)
{
    return s->queue.n == 0;
}

void sim_db_set(struct sim_db *s, const struct sim_db_faults *faults)
{
    const bool delayed = s->faults.slow_us > 0 || s->faults.stall_us > 0;
    s->faults = *faults;

    /* A heal also ends the wait of the commit in progress, as it does in rehome-disk. */
    if (delayed && s->committing > 0 && !s->ended) {
        s->life++;
        schedule_commit(s, 0);
    }
}

const struct sim_db_row *sim_db_rows(const struct sim_db *s, size_t *ret_n)
{
    *ret_n = s->rows_n;
    return s->rows;
}

void sim_db_forget(struct sim_db *s, int64_t wall_us)
{
    size_t old = 0;
    while (old < s->rows_n && s->rows[old].row.at_us < wall_us) {
        old++;
    }
    if (old == 0) {
        return;
    }

    trim(&s->ordered, (uint64_t)s->rows[old - 1].row.recovery_key);
    s->rows_n -= old;
    s->rows_forgotten += old;
    memmove(s->rows, s->rows + old, s->rows_n * sizeof s->rows[0]);
}

size_t sim_db_rows_stored(const struct sim_db *s)
{
    return s->rows_forgotten + s->rows_n;
}

size_t sim_db_disk_bytes(const struct sim_db *s)
{
    size_t bytes = (s->identities.cap + s->older.cap) * sizeof(struct slot) +
                   s->rows_cap * sizeof s->rows[0] + s->ordered.cap * sizeof s->ordered.at[0];
    for (size_t i = 0; i < s->ordered.n; i++) {
        bytes += s->ordered.at[i].len;
    }
    return bytes;
}

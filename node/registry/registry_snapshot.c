#include "node/registry/registry_snapshot.h"

#include "node/base/checksum.h"
#include "node/base/plant.h"
#include "node/base/valid.h"
#include "node/registry/registry_row.h"
#include "proto/codec.h"

#include <stdio.h>
#include <string.h>

#define HEAD_LEN 24
#define PADDING  8
/* Upper bounds on the encoded size of a row: the longest varints, plus their tags. */
#define DEVICE_BYTES 72
#define NODE_BYTES   72
#define TEXT_BYTES   128
#define RESULT_BYTES 16
#define ITEM_BYTES   128

static const uint8_t magic[8] = {'R', 'H', 'R', 'E', 'G', '0', '0', '1'};

/* FNV-1a. It detects accidental damage, not tampering. */
static uint64_t checksum(const uint8_t *bytes, size_t len)
{
    return checksum_fnv1a(CHECKSUM_BEGIN, bytes, len);
}

static void put64(uint8_t *at, uint64_t v)
{
    for (unsigned i = 0; i < 8; i++) {
        at[i] = (uint8_t)(v >> (8 * i));
    }
}

static uint64_t get64(const uint8_t *at)
{
    uint64_t v = 0;
    for (unsigned i = 0; i < 8; i++) {
        v |= (uint64_t)at[i] << (8 * i);
    }
    return v;
}

size_t registry_snapshot_room(const struct registry *r)
{
    size_t room = HEAD_LEN + PADDING + ITEM_BYTES;
    room += (size_t)r->devices_n * DEVICE_BYTES + (size_t)PROCS_MAX * NODE_BYTES;
    room += (size_t)(r->forwards_n + r->settings_n) * TEXT_BYTES;
    for (uint32_t i = 0; i < PROCS_MAX; i++) {
        room += ITEM_BYTES + (size_t)r->batches[i].results_n * RESULT_BYTES;
    }

    return room + ITEM_BYTES * (8 + (size_t)r->devices_n / MAX_snapshot_device +
                                (size_t)(r->forwards_n + r->settings_n) / MAX_command);
}

/* -- Writing. -- */

struct writer {
    struct msg *msg; /* the rows that are being collected */
    uint8_t *buf;
    size_t cap, len;
    enum err err;
};

static void write_msg(struct writer *w)
{
    if (w->err != ERR_OK) {
        return;
    }

    size_t len = 0;
    w->err = codec_pack(w->msg, w->buf + w->len, w->cap - w->len, &len);
    if (w->err == ERR_OK) {
        w->len += len;
    }
}

static void rows_begin(struct writer *w)
{
    w->msg->kind = MSG_SNAPSHOT_ROWS;
    w->msg->correlation = 0;
    w->msg->snapshot_rows.devices_n = 0;
    w->msg->snapshot_rows.nodes_n = 0;
    w->msg->snapshot_rows.texts_n = 0;
}

static void rows_flush_if(struct writer *w, bool full)
{
    if (full) {
        write_msg(w);
        rows_begin(w);
    }
}

static void write_devices(struct writer *w, const struct registry *r, uint32_t first)
{
    struct msg_snapshot_rows *rows = &w->msg->snapshot_rows;
    for (uint32_t i = first; i < r->devices_n && i < first + REGISTRY_SNAPSHOT_SLICE; i++) {
        const struct registry_device *d = &r->devices[i];
        if (d->since == 0) {
            continue;
        }

        rows->devices[rows->devices_n++] =
            (struct msg_snapshot_device){.device = {i + 1},
                                         .owner = d->owner,
                                         .state = d->state,
                                         .epoch = d->epoch,
                                         .incarnation = d->incarnation,
                                         .counter = d->counter,
                                         .since = d->since};
        rows_flush_if(w, rows->devices_n == MAX_snapshot_device);
    }
}

static void write_nodes(struct writer *w, const struct registry *r)
{
    struct msg_snapshot_rows *rows = &w->msg->snapshot_rows;
    for (uint16_t i = 0; i < PROCS_MAX; i++) {
        const struct registry_node *n = &r->nodes[valid_index(i, PROCS_MAX)];
        if (!incarnation_some(n->incarnation)) {
            continue;
        }

        rows->nodes[rows->nodes_n++] = (struct msg_snapshot_node){
            .node = {(uint16_t)(i + 1)},
            .up = n->up,
            .incarnation = n->incarnation,
            .callmanager_up = n->service_up[SERVICE_CALLMANAGER],
            .callmanager = n->service[SERVICE_CALLMANAGER],
            .ctimanager_up = n->service_up[SERVICE_CTIMANAGER],
            .ctimanager = n->service[SERVICE_CTIMANAGER],
        };
    }
}

static struct msg_command *next_text(struct writer *w, enum command kind)
{
    struct msg_snapshot_rows *rows = &w->msg->snapshot_rows;
    rows_flush_if(w, rows->texts_n == MAX_command);
    struct msg_command *c = &rows->texts[rows->texts_n++];
    memset(c, 0, sizeof *c);
    c->kind = (uint32_t)kind;
    return c;
}

static void write_texts(struct writer *w, const struct registry *r)
{
    if (PLANTED(SNAPSHOT_OMITS)) {
        return;
    }

    for (uint32_t i = 0; i < r->forwards_n; i++) {
        struct msg_command *c = next_text(w, COMMAND_FORWARD);
        memcpy(c->number, VALID_AT(r->forwards, i).number, sizeof c->number);
        memcpy(c->text, VALID_AT(r->forwards, i).to, sizeof r->forwards[i].to);
    }
    for (uint32_t i = 0; i < r->settings_n; i++) {
        struct msg_command *c = next_text(w, COMMAND_CONFIG);
        int len = snprintf(c->text, sizeof c->text, "%s=%s", VALID_AT(r->settings, i).key,
                           VALID_AT(r->settings, i).value);
        ASSERT(len > 0 && (size_t)len < sizeof c->text);
    }
}

static void write_batches(struct writer *w, const struct registry *r)
{
    for (uint16_t i = 0; i < PROCS_MAX; i++) {
        const struct registry_batch *b = &r->batches[valid_index(i, PROCS_MAX)];
        if (b->seq == 0) {
            continue;
        }

        struct msg_proposed *p = &w->msg->proposed;
        w->msg->kind = MSG_PROPOSED;
        p->origin.v = (uint16_t)(i + 1);
        p->incarnation = b->incarnation;
        p->seq = b->seq;
        p->index = b->index;
        p->results_n = b->results_n;
        memcpy(p->results, b->results, b->results_n * sizeof b->results[0]);
        write_msg(w);
    }
}

/* Count the rows of each kind into the snapshot's head. */
static void count(const struct registry *r, struct msg_snapshot_head *head)
{
    for (uint32_t i = 0; i < r->devices_n; i++) {
        head->devices += r->devices[i].since != 0;
    }
    for (uint32_t i = 0; i < PROCS_MAX; i++) {
        head->nodes += incarnation_some(r->nodes[i].incarnation);
        head->batches += r->batches[i].seq != 0;
    }
    head->texts = r->forwards_n + r->settings_n;
}

/* Write the magic, length, checksum and padding. Returns the total length. */
static size_t seal(uint8_t *buf, size_t len)
{
    const size_t padding = (PADDING - len % PADDING) % PADDING;
    memcpy(buf, magic, sizeof magic);
    put64(buf + 8, len - HEAD_LEN);
    put64(buf + 16, checksum(buf + HEAD_LEN, len - HEAD_LEN));
    memset(buf + len, 0, padding);
    return len + padding;
}

bool registry_snapshot_slice(const struct registry *r, struct msg *scratch,
                             struct registry_snapshot_part *part)
{
    struct writer w = {
        .msg = scratch, .buf = part->buf, .cap = part->cap - PADDING, .len = part->len};

    if (part->len == 0) {
        w.len = HEAD_LEN;
        scratch->kind = MSG_SNAPSHOT_HEAD;
        scratch->correlation = 0;
        /* Only earlier releases check `topology`; the node's stamp has taken its place. */
        scratch->snapshot_head = (struct msg_snapshot_head){
            .applied = r->applied, .hash = r->hash, .topology = r->topology->hash};
        count(r, &scratch->snapshot_head);
        write_msg(&w);
    }

    rows_begin(&w);
    write_devices(&w, r, part->devices);
    part->devices += REGISTRY_SNAPSHOT_SLICE;

    const bool last = part->devices >= r->devices_n;
    if (last) {
        write_nodes(&w, r);
        write_texts(&w, r);
        write_msg(&w);
        write_batches(&w, r);
    } else {
        rows_flush_if(&w, scratch->snapshot_rows.devices_n > 0);
    }
    ASSERT(w.err == ERR_OK); /* the buffer has registry_snapshot_room() bytes */

    part->len = w.len;
    if (last) {
        part->len = seal(part->buf, w.len);
    }
    return last;
}

enum err registry_snapshot_encode(const struct registry *r, struct msg *scratch, uint8_t *buf,
                                  size_t cap, size_t *ret_len)
{
    struct registry_snapshot_part part = {.cap = cap};
    if (cap < registry_snapshot_room(r)) {
        return ERR_FULL;
    }

    part.buf = buf;
    while (!registry_snapshot_slice(r, scratch, &part)) {
    }
    *ret_len = part.len;
    return ERR_OK;
}

/* -- Reading. -- */

enum err registry_snapshot_check(const uint8_t *buf, size_t len)
{
    if (len < HEAD_LEN) {
        return ERR_TRUNCATED;
    }
    if (memcmp(buf, magic, sizeof magic) != 0) {
        return ERR_VERSION;
    }

    uint64_t body = get64(buf + 8);
    if (body > len - HEAD_LEN) {
        return ERR_TRUNCATED;
    }
    if (len - HEAD_LEN - body >= PADDING) {
        return ERR_CORRUPT;
    }

    return checksum(buf + HEAD_LEN, (size_t)body) == get64(buf + 16) ? ERR_OK : ERR_CORRUPT;
}

static bool read_device(struct registry *r, const struct msg_snapshot_device *from)
{
    if (from->device.v == 0 || from->device.v > r->devices_n || from->since == 0 ||
        proc_id_some(from->owner) != (from->state == DEVICE_STATE_REGISTERED)) {
        return false;
    }

    struct registry_device *d = &r->devices[from->device.v - 1];
    d->owner = from->owner;
    d->state = (enum device_state)from->state;
    d->epoch = from->epoch;
    d->incarnation = from->incarnation;
    d->counter = from->counter;
    d->since = from->since;

    r->hash ^= registry_row_device(from->device, d);
    return true;
}

static bool read_node(struct registry *r, const struct msg_snapshot_node *from)
{
    if (from->node.v == 0 || from->node.v > PROCS_MAX) {
        return false;
    }

    struct registry_node *n = &r->nodes[from->node.v - 1];
    n->up = from->up;
    n->incarnation = from->incarnation;
    n->service_up[SERVICE_CALLMANAGER] = from->callmanager_up;
    n->service[SERVICE_CALLMANAGER] = from->callmanager;
    n->service_up[SERVICE_CTIMANAGER] = from->ctimanager_up;
    n->service[SERVICE_CTIMANAGER] = from->ctimanager;

    r->hash ^= registry_row_node(from->node, n);
    return true;
}

static bool read_batch(struct registry *r, const struct msg_proposed *from)
{
    if (from->origin.v == 0 || from->origin.v > PROCS_MAX) {
        return false;
    }

    struct registry_batch *b = &r->batches[from->origin.v - 1];
    b->incarnation = from->incarnation;
    b->seq = from->seq;
    b->index = from->index;
    b->results_n = from->results_n;
    memcpy(b->results, from->results, b->results_n * sizeof b->results[0]);

    r->hash ^= registry_row_batch(from->origin, b);
    return true;
}

static bool read_text(struct registry *r, const struct msg_command *from)
{
    struct registry_change ignored;
    return (from->kind == COMMAND_FORWARD || from->kind == COMMAND_CONFIG) &&
           registry_row_text(r, topology_publisher(r->topology), from, &ignored) == REASON_NONE;
}

static bool read_rows(struct registry *r, const struct msg_snapshot_rows *rows)
{
    bool valid = true;
    for (uint32_t i = 0; i < rows->devices_n && valid; i++) {
        valid = read_device(r, &VALID_AT(rows->devices, i));
    }
    for (uint32_t i = 0; i < rows->nodes_n && valid; i++) {
        valid = read_node(r, &VALID_AT(rows->nodes, i));
    }
    for (uint32_t i = 0; i < rows->texts_n && valid; i++) {
        valid = read_text(r, &VALID_AT(rows->texts, i));
    }
    return valid;
}

static bool read_msg(struct registry *r, const struct msg *msg, struct msg_snapshot_head *head)
{
    if (msg->kind == MSG_SNAPSHOT_HEAD) {
        *head = msg->snapshot_head;
        return true;
    }
    if (msg->kind == MSG_SNAPSHOT_ROWS) {
        return read_rows(r, &msg->snapshot_rows);
    }
    return msg->kind == MSG_PROPOSED && read_batch(r, &msg->proposed);
}

enum err registry_snapshot_decode(struct registry *r, struct msg *scratch, const uint8_t *buf,
                                  size_t len)
{
    TRY(registry_snapshot_check(buf, len));

    const struct topology *topology = r->topology;
    const struct registry_watch watch = r->watch;
    registry_init(r, topology, watch);

    struct msg_snapshot_head head = {0};
    const uint8_t *item = NULL;
    size_t item_len = 0;
    struct codec_batch batch = {buf + HEAD_LEN, buf + HEAD_LEN + get64(buf + 8)};
    enum err err = ERR_OK;
    while ((err = codec_batch_next(&batch, &item, &item_len)) == ERR_OK) {
        err = codec_unpack_message(item, item_len, scratch);
        if (err != ERR_OK || !read_msg(r, scratch, &head)) {
            registry_init(r, topology, watch);
            return err != ERR_OK ? err : ERR_INVALID;
        }
    }

    /* ERR_UNKNOWN is the normal end of the codec batch. */
    if (err != ERR_UNKNOWN || head.hash != r->hash) {
        registry_init(r, topology, watch);
        return ERR_INVALID;
    }

    r->applied = head.applied;
    if (watch.changed != NULL) {
        watch.changed(watch.context,
                      &(struct registry_change){.kind = REGISTRY_CHANGE_ALL, .index = r->applied});
    }
    return ERR_OK;
}

/* codec: the only place where messages and frames become bytes, and bytes become messages.
 *
 * A frame is one ZeroMQ message: a header of the session layer and a batch. A batch is a sequence
 * of items, and an item is one message. Decoding trusts nothing: sizes are capped before anything
 * is parsed, memory comes from a fixed arena, unknown fields, values out of their bounds and
 * strings that are not UTF-8 are refused, and unknown kinds are reported as unknown. Nothing is
 * asserted on input and nothing is allocated.
 *
 * Adjacent versions interoperate: fields and messages added by the next version are skipped, and so
 * are unknown fields in any answer to an operator (docs/development/mixed-versions.md).
 *
 * The numbers of kinds are their places in MSG_MAP, which is append-only for that reason;
 * tests/unit/golden/messages.txt holds the bytes of every kind. */
#ifndef PROTO_CODEC_H
#define PROTO_CODEC_H

#include "node/base/err.h"
#include "node/base/id.h"
#include "node/base/time.h"
#include "proto/msg.h"

#include <stddef.h>
#include <stdint.h>

#define CODEC_VERSION    2     /* of the protocol */
#define CODEC_ITEM_MAX   65536 /* bytes in one message; a full propose has 40 kB */
#define CODEC_ITEMS_MAX  256   /* messages in one batch */
#define CODEC_HEADER_MAX 256   /* bytes in a frame without its batch */
#define CODEC_ROOM_MORE  2048  /* scratch bytes for decoding, beyond the frame's size */

/* Whether a process that speaks one protocol version understands a frame of another. */
bool codec_understands(uint32_t spoken, uint32_t version);

enum codec_frame_kind {
    CODEC_FRAME_NONE,
    CODEC_FRAME_HELLO,
    CODEC_FRAME_DATA,
    CODEC_FRAME_HEARTBEAT,
    CODEC_FRAME_BYE,
    CODEC_FRAME_COUNT
};

struct codec_frame {
    enum codec_frame_kind kind;
    char sender[NAME_LEN];
    struct incarnation incarnation;
    uint64_t session, peer_session, seq, ack;
    struct hlc hlc;
    uint32_t credit;
    uint64_t topology;
    bool newer;           /* set by decoding: the sender has the next version */
    const uint8_t *batch; /* borrowed; after decoding never NULL, even if empty */
    size_t batch_len;
};

/* Encode one message as an item outside any batch: the payload of a log entry or an outbox row.
 *
 * Errors   ERR_FULL  it does not fit into `cap`; what `buf` holds is undefined */
MUST_CHECK enum err codec_pack_message(const struct msg *msg, uint8_t *buf, size_t cap,
                                       size_t *ret_len);

/* Decode an item from a source that may hold any kind. Writes only the kind's part of *ret_msg,
 * which is undefined after an error.
 *
 * Errors   ERR_TOO_BIG    more than CODEC_ITEM_MAX, or more parts than the kind may have
 *          ERR_TRUNCATED  not the bytes of an item
 *          ERR_UNKNOWN    a kind or a field that is not known here
 *          ERR_INVALID    a value out of its bounds */
MUST_CHECK enum err codec_unpack_message(const uint8_t *buf, size_t len, struct msg *ret_msg);

/* Like codec_unpack_message, for an item received on `link`. `newer` means that its frame is of the
 * next version: unknown fields are then skipped, except in messages that every node must apply
 * identically.
 *
 * Errors   ERR_REFUSED  this kind does not travel on this link */
MUST_CHECK enum err codec_unpack(enum link link, bool newer, const uint8_t *buf, size_t len,
                                 struct msg *ret_msg);

/* Encode one message as a batch of one. Batches are joined by concatenation. */
MUST_CHECK enum err codec_pack(const struct msg *msg, uint8_t *buf, size_t cap, size_t *ret_len);

/* Walk over a batch: ERR_OK with the next item, ERR_UNKNOWN at the end, ERR_TRUNCATED for a
 * malformed batch. */
struct codec_batch {
    const uint8_t *at;
    const uint8_t *end;
};
MUST_CHECK enum err codec_batch_next(struct codec_batch *batch, const uint8_t **ret_item,
                                     size_t *ret_len);

/* Scratch memory for decoding one frame; see codec_frame_unpack for its size. */
struct codec_scratch {
    uint8_t *bytes;
    size_t cap;
};

/* Bytes that codec_frame_pack will write. */
size_t codec_frame_len(const struct codec_frame *frame);
void codec_frame_pack(const struct codec_frame *frame, uint8_t *buf);

/* ret_frame->batch points into `room`, which must be CODEC_ROOM_MORE bytes larger than the largest
 * frame and aligned for any type.
 *
 * Errors   ERR_TOO_BIG    larger than the link allows
 *          ERR_TRUNCATED  not the bytes of a frame
 *          ERR_VERSION    neither our version of the protocol nor an adjacent one
 *          ERR_UNKNOWN    an unknown field, unless it is of the next version
 *          ERR_INVALID    a value out of its bounds */
MUST_CHECK enum err codec_frame_unpack(enum link link, const uint8_t *buf, size_t len,
                                       struct codec_scratch room, struct codec_frame *ret_frame);

/* True if `text` is UTF-8 without control characters. */
bool codec_text_is_clean(const char *text);

#endif

/* ged188: the messages of Cisco's CTI Server protocol, and their bytes.
 *
 *     struct ged188_message m;
 *     ged188_init(&m, GED188_AGENT_STATE_EVENT);
 *     m.agent_state = GED188_AGENT_TALKING;
 *     ged188_add_text(&m, GED188_TAG_AGENT_ID, "7001");
 *     size_t length = ged188_encode(&m, version, bytes);
 *
 * A message does not depend on a version, and holds no pointers. */
#ifndef NODE_EDGE_GED188_GED188_H
#define NODE_EDGE_GED188_GED188_H

#include "node/edge/ged188/ged188_layout.h"
#include "node/edge/ged188/ged188_words.h"

#include <stddef.h>

#define GED188_HEADER_LEN   8
#define GED188_MESSAGE_MAX  12500 /* bytes, with the header: Cisco's limit */
#define GED188_FLOATING_MAX 8192  /* bytes; more than any message within the guide's other limits */

/* Cisco limits the named variables and arrays of one message together. */
#define GED188_NAMED_BYTES_MAX 2000

struct ged188_message {
    uint32_t type; /* enum ged188_type; anything after a failed ged188_decode */
    /* The fixed fields of all types. Only those of this type's layout have a meaning. */
#define X(member, cisco, bytes, initial, since, counts) uint32_t member;
    GED188_FIELD_MAP(X)
#undef X
    uint32_t floating_length;
    uint8_t floating[GED188_FLOATING_MAX];
};

/* One floating field. `bytes` point into the message, and a NUL follows them. */
struct ged188_item {
    enum ged188_tag tag;
    uint32_t length; /* of a text: without its NUL */
    const char *bytes;
    uint32_t number;
};

/* Begin a message, with the initial values of ged188_fields.h: "none" where Cisco has one. */
void ged188_init(struct ged188_message *m, enum ged188_type type);

/* Append a floating field, which the type's layout must list with that kind. The value is copied,
 * and cut to the field's limit. */
void ged188_add_text(struct ged188_message *m, enum ged188_tag tag, const char *text);
void ged188_add_number(struct ged188_message *m, enum ged188_tag tag, uint32_t number);
void ged188_add_bytes(struct ged188_message *m, enum ged188_tag tag, const void *bytes,
                      size_t length);

/* Walk the floating fields in their order; `*at` begins as 0. Returns false after the last. */
bool ged188_next(const struct ged188_message *m, uint32_t *at, struct ged188_item *ret);
/* The first floating field with this tag. Returns false if there is none. */
bool ged188_find(const struct ged188_message *m, enum ged188_tag tag, struct ged188_item *ret);
/* The same as a string, or NULL. */
const char *ged188_text(const struct ged188_message *m, enum ged188_tag tag);

/* Write a message for a session of `version`, and return its length. Fields of later versions are
 * left out, and those that count floating fields (NumParties, ...) are filled in. Returns 0 if that
 * version lacks the type. */
size_t ged188_encode(const struct ged188_message *m, uint32_t version,
                     uint8_t ret[GED188_MESSAGE_MAX]);

/* Read one whole message, with its header. An OPEN_REQ is read in the version that it names. Any
 * bytes may come. On a failure, `ret` has the type and, if it could be read, the InvokeID (else 0).
 * FUNCTION_NOT_AVAILABLE means a type that Cisco may define but the table lacks; every other
 * failure means a malformed message. The values of fields are the caller's to judge. */
enum ged188_status ged188_decode(const uint8_t *bytes, size_t length, uint32_t version,
                                 struct ged188_message *ret);

/* Cuts a stream into messages. It begins with `held` as 0; `bytes` is touched only when a message
 * arrives in parts. */
struct ged188_reader {
    uint32_t held;
    uint8_t bytes[GED188_MESSAGE_MAX];
};

/* Bytes that are not read yet, or one message. */
struct ged188_span {
    const uint8_t *bytes;
    size_t length;
};

/* Take the next message from `input`, which shrinks. Returns false once it is used up. `ret` is
 * valid until the next call. Of a message above GED188_MESSAGE_MAX only the header is returned,
 * which ged188_decode refuses; the stream cannot be read beyond it. */
bool ged188_read(struct ged188_reader *reader, struct ged188_span *input, struct ged188_span *ret);

/* The bit of AgentStateMask that asks for a state; 0 if none does. */
uint32_t ged188_agent_mask(uint32_t state);
/* "INVALID_VERSION"; NULL for a status that is not listed. */
const char *ged188_status_name(uint32_t status);

#endif

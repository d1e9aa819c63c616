/* ged188_layout: the layouts of GED-188's messages, in versions 15 to 25.
 *
 * This one table drives the encoder, the decoder, the fuzz target and the reference page
 * (docs/reference/protocol/ged188-messages.md). To add a message, give it a row here and one in the
 * .c file. */
#ifndef NODE_EDGE_GED188_GED188_LAYOUT_H
#define NODE_EDGE_GED188_GED188_LAYOUT_H

#include "node/edge/ged188/ged188_fields.h"

#include <stdint.h>

#define GED188_VERSION_MIN 15
#define GED188_VERSION_MAX 25
#define GED188_VERSION_WIDE \
    20 /* from here on, a floating field's tag and length have 2 bytes each */
#define GED188_VERSION_STANDBY 24

#define GED188_TYPE_MAX 284 /* the highest MessageType of the guide */
#define GED188_TAG_MAX  313 /* and its highest tag */

#define GED188_TYPE_MAP(X)               \
    X(FAILURE_CONF, 1)                   \
    X(FAILURE_EVENT, 2)                  \
    X(OPEN_REQ, 3)                       \
    X(OPEN_CONF, 4)                      \
    X(HEARTBEAT_REQ, 5)                  \
    X(HEARTBEAT_CONF, 6)                 \
    X(CLOSE_REQ, 7)                      \
    X(CLOSE_CONF, 8)                     \
    X(CALL_DELIVERED_EVENT, 9)           \
    X(CALL_ESTABLISHED_EVENT, 10)        \
    X(CALL_HELD_EVENT, 11)               \
    X(CALL_RETRIEVED_EVENT, 12)          \
    X(CALL_CLEARED_EVENT, 13)            \
    X(CALL_CONNECTION_CLEARED_EVENT, 14) \
    X(CALL_ORIGINATED_EVENT, 15)         \
    X(CALL_FAILED_EVENT, 16)             \
    X(CALL_CONFERENCED_EVENT, 17)        \
    X(CALL_TRANSFERRED_EVENT, 18)        \
    X(CALL_DIVERTED_EVENT, 19)           \
    X(CALL_SERVICE_INITIATED_EVENT, 20)  \
    X(CALL_QUEUED_EVENT, 21)             \
    X(BEGIN_CALL_EVENT, 23)              \
    X(END_CALL_EVENT, 24)                \
    X(CALL_DATA_UPDATE_EVENT, 25)        \
    X(SET_CALL_DATA_REQ, 26)             \
    X(SET_CALL_DATA_CONF, 27)            \
    X(RELEASE_CALL_REQ, 28)              \
    X(RELEASE_CALL_CONF, 29)             \
    X(AGENT_STATE_EVENT, 30)             \
    X(SYSTEM_EVENT, 31)                  \
    X(CLIENT_EVENT_REPORT_REQ, 32)       \
    X(CLIENT_EVENT_REPORT_CONF, 33)      \
    X(CONTROL_FAILURE_CONF, 35)          \
    X(QUERY_AGENT_STATE_REQ, 36)         \
    X(QUERY_AGENT_STATE_CONF, 37)        \
    X(SET_AGENT_STATE_REQ, 38)           \
    X(SET_AGENT_STATE_CONF, 39)          \
    X(ALTERNATE_CALL_REQ, 40)            \
    X(ALTERNATE_CALL_CONF, 41)           \
    X(ANSWER_CALL_REQ, 42)               \
    X(ANSWER_CALL_CONF, 43)              \
    X(CLEAR_CALL_REQ, 44)                \
    X(CLEAR_CALL_CONF, 45)               \
    X(CLEAR_CONNECTION_REQ, 46)          \
    X(CLEAR_CONNECTION_CONF, 47)         \
    X(CONFERENCE_CALL_REQ, 48)           \
    X(CONFERENCE_CALL_CONF, 49)          \
    X(CONSULTATION_CALL_REQ, 50)         \
    X(CONSULTATION_CALL_CONF, 51)        \
    X(HOLD_CALL_REQ, 54)                 \
    X(HOLD_CALL_CONF, 55)                \
    X(MAKE_CALL_REQ, 56)                 \
    X(MAKE_CALL_CONF, 57)                \
    X(RECONNECT_CALL_REQ, 60)            \
    X(RECONNECT_CALL_CONF, 61)           \
    X(RETRIEVE_CALL_REQ, 62)             \
    X(RETRIEVE_CALL_CONF, 63)            \
    X(TRANSFER_CALL_REQ, 64)             \
    X(TRANSFER_CALL_CONF, 65)            \
    X(SNAPSHOT_CALL_REQ, 82)             \
    X(SNAPSHOT_CALL_CONF, 83)            \
    X(SNAPSHOT_DEVICE_REQ, 84)           \
    X(SNAPSHOT_DEVICE_CONF, 85)          \
    X(CALL_DEQUEUED_EVENT, 86)           \
    X(MONITOR_START_REQ, 93)             \
    X(MONITOR_START_CONF, 94)            \
    X(MONITOR_STOP_REQ, 95)              \
    X(MONITOR_STOP_CONF, 96)             \
    X(CHANGE_MONITOR_MASK_REQ, 97)       \
    X(CHANGE_MONITOR_MASK_CONF, 98)      \
    X(AGENT_PRE_CALL_EVENT, 105)         \
    X(AGENT_PRE_CALL_ABORT_EVENT, 106)   \
    X(STANDBY_ACTIVE_EVENT, 277)

enum ged188_type {
#define X(name, number) GED188_##name = (number),
    GED188_TYPE_MAP(X)
#undef X
};

enum ged188_tag {
    GED188_TAG_NONE,
#define X(name, number, cisco, kind, bytes, since) GED188_TAG_##name = (number),
    GED188_TAG_MAP(X)
#undef X
};

enum ged188_kind { GED188_KIND_TEXT, GED188_KIND_NUMBER, GED188_KIND_BYTES };

struct ged188_field_row {
    const char *name;
    uint16_t offset; /* in `struct ged188_message` */
    uint8_t bytes, since;
    uint32_t initial;
    enum ged188_tag counts;
};

struct ged188_tag_row {
    const char *name;
    enum ged188_kind kind;
    uint8_t bytes, since;
};

#define GED188_REQUIRED 0x8000u /* added to a tag in a layout */

struct ged188_layout {
    const uint16_t *fixed;    /* for ged188_layout_field, in the order on the wire; 0 ends them */
    const uint16_t *floating; /* tags, some with GED188_REQUIRED; 0 ends them */
    uint32_t mask;            /* the bit of CallMsgMask that asks for this event; 0 if none does */
    uint8_t since;            /* 0: every version */
};

/* Each returns NULL for a number that is not in the table. */
const struct ged188_layout *ged188_layout_of(uint32_t type);
const struct ged188_tag_row *ged188_layout_tag(uint32_t tag);
const char *ged188_layout_name(uint32_t type);

const struct ged188_field_row *ged188_layout_field(uint16_t field);
/* Whether a message of this layout may carry the tag, in any version. */
bool ged188_layout_takes(const struct ged188_layout *layout, uint32_t tag);
/* Whether clients send this type; the server sends all others. */
bool ged188_layout_is_request(uint32_t type);

#endif

/* event_columns: the fields of an event as keys of a JSON line and as columns of a run file.
 *
 * All writers and readers are made from this list. The two times come before it: `at` (text) and
 * `at_us` in a line, `at_us` and `wall_us` in a row. */
#ifndef NODE_BASE_EVENT_COLUMNS_H
#define NODE_BASE_EVENT_COLUMNS_H

#include "node/base/event.h"
#include "node/base/topology.h"

/* NUMBER(column, member, C type, whether a line has it when it is 0); WORD(column, member, noun) */
#define EVENT_COLUMNS(NUMBER, WORD) \
    EVENT_COMMON_COLUMNS(NUMBER, WORD) EVENT_FAULT_COLUMNS(NUMBER, WORD)

#define EVENT_COMMON_COLUMNS(NUMBER, WORD)             \
    NUMBER(hlc, hlc.v, uint64_t, true)                 \
    WORD(process, proc, proc)                          \
    NUMBER(incarnation, incarnation.v, uint64_t, true) \
    NUMBER(seq, seq, uint64_t, true)                   \
    WORD(kind, kind, kind)                             \
    WORD(peer, peer, proc)                             \
    WORD(device, device, device)                       \
    WORD(call, call, call)                             \
    NUMBER(epoch, epoch, uint32_t, false)              \
    WORD(reason, reason, reason)                       \
    NUMBER(value, value, int64_t, false)               \
    NUMBER(value2, value2, int64_t, false)             \
    WORD(text, text, text)

/* Run files up to release 1.2 lack these. */
#define EVENT_FAULT_COLUMNS(NUMBER, WORD)                \
    WORD(net, net, net)                                  \
    NUMBER(amount, amounts.amount, int64_t, false)       \
    NUMBER(jitter_us, amounts.jitter_us, int32_t, false) \
    NUMBER(loss_ppm, amounts.loss_ppm, int32_t, false)   \
    NUMBER(rate_kbit, amounts.rate_kbit, int32_t, false)

#define EVENT_COLUMN_NAME(column, ...) ", " #column

#define EVENT_COLUMN_NAMES "at_us, wall_us" EVENT_COLUMNS(EVENT_COLUMN_NAME, EVENT_COLUMN_NAME)

/* Follows "FROM event" in a query, and supplies the columns that an older file lacks as NULL. */
#define EVENT_COLUMN_NULL(column, ...) ", NULL AS " #column
#define EVENT_OR_OLDER \
    " NATURAL LEFT JOIN (SELECT 0" EVENT_FAULT_COLUMNS(EVENT_COLUMN_NULL, EVENT_COLUMN_NULL) ")"

/* The word for each noun, empty for none. `room` is a char[CALL_ID_DIGITS + 1] to hold it. */
#define EVENT_WORD_proc(t, id, room)       (proc_id_some(id) ? topology_name(t, id) : "")
#define EVENT_WORD_kind(t, kind, room)     event_word(kind)
#define EVENT_WORD_device(t, id, room)     topology_device_name(t, id)
#define EVENT_WORD_call(t, id, room)       (call_id_some(id) ? call_id_text(id, room) : "")
#define EVENT_WORD_reason(t, reason, room) ((reason) != REASON_NONE ? reason_text(reason) : "")
#define EVENT_WORD_text(t, text, room)     (text)
#define EVENT_WORD_net(t, net, room)       fault_net_word(net)

#endif

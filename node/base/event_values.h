/* event_values: the name and type of each value of each kind of event, and an accessor for it.
 *
 * Files store two untyped numbers, `value` and `value2`. A reader calls the accessor instead, which
 * asserts the kind: event_raft_state_term(e). An enum may be out of range if the file is
 * damaged. */
#ifndef NODE_BASE_EVENT_VALUES_H
#define NODE_BASE_EVENT_VALUES_H

#include "node/base/endpoint.h"
#include "node/base/err.h"
#include "node/base/event.h"

#include <stdlib.h>
#include <string.h>

/* X(KIND, kind, member, name, FORM). `rehome events` prints the names, also as keys beside those of
 * event_columns.h, so a released name stays. */
#define EVENT_VALUE_MAP(X)                                                  \
    X(PROCESS_START, process_start, value, pid, NUMBER)                     \
    X(PROCESS_START, process_start, value2, clock, HEX)                     \
    X(LINK_DOWN, link_down, value, silent, TIME)                            \
    X(SERVICE_START, service_start, value, service_incarnation, NUMBER)     \
    X(SERVICE_START, service_start, value2, revision, NUMBER)               \
    X(SERVICE_CRASH, service_crash, value, service_incarnation, NUMBER)     \
    X(SERVICE_STOP, service_stop, value, service_incarnation, NUMBER)       \
    X(MESSAGE_REJECTED, message_rejected, value, times, NUMBER)             \
    X(MDS_STATE, mds_state, value, state, MDS_STATE)                        \
    X(RECOVERED, recovered, value, rows, NUMBER)                            \
    X(RAFT_STATE, raft_state, value, state, RAFT_STATE)                     \
    X(RAFT_STATE, raft_state, value2, term, NUMBER)                         \
    X(RAFT_SERVING, raft_serving, value, applied, NUMBER)                   \
    X(RAFT_SERVING, raft_serving, value2, term, NUMBER)                     \
    X(RAFT_SNAPSHOT, raft_snapshot, value, index, NUMBER)                   \
    X(RAFT_ASK, raft_ask, value, last_index, NUMBER)                        \
    X(RAFT_ASK, raft_ask, value2, term, NUMBER)                             \
    X(RAFT_VOTE, raft_vote, value, ballot, BALLOT)                          \
    X(RAFT_VOTE, raft_vote, value2, term, NUMBER)                           \
    X(RAFT_PROGRESS, raft_progress, value, served, PROGRESS)                \
    X(RAFT_PROGRESS, raft_progress, value2, unconfirmed, NUMBER)            \
    X(RAFT_CAUGHT_UP, raft_caught_up, value, entries, NUMBER)               \
    X(RAFT_CAUGHT_UP, raft_caught_up, value2, took, TIME)                   \
    X(RAFT_TRUNCATED, raft_truncated, value, index, NUMBER)                 \
    X(RAFT_TRUNCATED, raft_truncated, value2, entries, NUMBER)              \
    X(RAFT_MEMBERS, raft_members, value, voters, NODES)                     \
    X(RAFT_MEMBERS, raft_members, value2, standbys, NODES)                  \
    X(RAFT_LOG, raft_log, value, stored, NUMBER)                            \
    X(RAFT_LOG, raft_log, value2, committed, NUMBER)                        \
    X(RAFT_ENTRY, raft_entry, value, index, NUMBER)                         \
    X(RAFT_ENTRY, raft_entry, value2, term, NUMBER)                         \
    X(RAFT_FOLLOWER, raft_follower, value, match, NUMBER)                   \
    X(RAFT_FOLLOWER, raft_follower, value2, next, NUMBER)                   \
    X(RAFT_COMMITS, raft_commits, value, mean, TIME)                        \
    X(RAFT_COMMITS, raft_commits, value2, longest, TIME)                    \
    X(RAFT_VOTED, raft_voted, value, pre_vote, FLAG)                        \
    X(RAFT_VOTED, raft_voted, value2, term, NUMBER)                         \
    X(RAFT_TIMER, raft_timer, value, left, TIME)                            \
    X(RAFT_SENT, raft_sent, value, due_in, TIME)                            \
    X(RAFT_SENT, raft_sent, value2, term, NUMBER)                           \
    X(RAFT_RECEIVED, raft_received, value2, term, NUMBER)                   \
    X(CONFIRM_SENT, confirm_sent, value, due_in, TIME)                      \
    X(CONFIRM_SENT, confirm_sent, value2, term, NUMBER)                     \
    X(CONFIRM_RECEIVED, confirm_received, value2, term, NUMBER)             \
    X(RAFT_TAMPERED, raft_tampered, value, due_in, TIME)                    \
    X(RAFT_TAMPERED, raft_tampered, value2, copy, NUMBER)                   \
    X(RAFT_STANDS, raft_stands, value, voters, NODES)                       \
    X(RAFT_STANDS, raft_stands, value2, term, NUMBER)                       \
    X(RAFT_STOOD, raft_stood, value, votes, NODES)                          \
    X(RAFT_STOOD, raft_stood, value2, term, NUMBER)                         \
    X(RAFT_HANDOVER, raft_handover, value2, term, NUMBER)                   \
    X(RAFT_CHANGE, raft_change, value, index, NUMBER)                       \
    X(RAFT_CHANGE, raft_change, value2, becomes, CHANGE)                    \
    X(RAFT_SNAPSHOT_SENT, raft_snapshot_sent, value, index, NUMBER)         \
    X(RAFT_SNAPSHOT_SENT, raft_snapshot_sent, value2, term, NUMBER)         \
    X(RAFT_REPAIR, raft_repair, value, index, NUMBER)                       \
    X(RAFT_REPAIR, raft_repair, value2, refusals, NUMBER)                   \
    X(ABSTAINS, abstains, value, begins, FLAG)                              \
    X(RAFT_ERA, raft_era, value, index, NUMBER)                             \
    X(RAFT_ERA, raft_era, value2, term, NUMBER)                             \
    X(STATE_HASH, state_hash, value, index, NUMBER)                         \
    X(STATE_HASH, state_hash, value2, hash, HEX)                            \
    X(NODE_DOWN, node_down, value, peer_incarnation, NUMBER)                \
    X(REGISTER_SENT, register_sent, value, counter, NUMBER)                 \
    X(REGISTERED, registered, value, counter, NUMBER)                       \
    X(REGISTER_ACKED, register_acked, value, counter, NUMBER)               \
    X(REGISTER_REFUSED, register_refused, value, counter, NUMBER)           \
    X(OWNER_CHANGED, owner_changed, value, index, NUMBER)                   \
    X(OWNER_CHANGED, owner_changed, value2, state, DEVICE_STATE)            \
    X(LOOKUP_ASKED, lookup_asked, value, question, NUMBER)                  \
    X(LOOKED_UP, looked_up, value, question, NUMBER)                        \
    X(LOOKED_UP, looked_up, value2, state, DEVICE_STATE)                    \
    X(CONFIG_WRITTEN, config_written, value, index, NUMBER)                 \
    X(CONFIG_LOADED, config_loaded, value, index, NUMBER)                   \
    X(WRITE_ASKED, write_asked, value, request, NUMBER)                     \
    X(WRITE_ASKED, write_asked, value2, content, NUMBER)                    \
    X(WRITE_ANSWERED, write_answered, value, request, NUMBER)               \
    X(WRITE_DUE, write_due, value, request, NUMBER)                         \
    X(WRITE_DUE, write_due, value2, late, TIME)                             \
    X(READ_ASKED, read_asked, value, request, NUMBER)                       \
    X(READ_ANSWERED, read_answered, value, request, NUMBER)                 \
    X(READ_ANSWERED, read_answered, value2, content, NUMBER)                \
    X(READ_DUE, read_due, value, request, NUMBER)                           \
    X(READ_DUE, read_due, value2, late, TIME)                               \
    X(OPERATION_DONE, operation_done, value, operation, NUMBER)             \
    X(OPERATION_DONE, operation_done, value2, request, NUMBER)              \
    X(LOAD_ANSWERED, load_answered, value, times, NUMBER)                   \
    X(LOAD_ANSWERED, load_answered, value2, took, TIME)                     \
    X(LOAD_WAITED, load_waited, value, times, NUMBER)                       \
    X(LOAD_WAITED, load_waited, value2, mean, TIME)                         \
    X(LOCAL_READ_ASKED, local_read_asked, value, request, NUMBER)           \
    X(LOCAL_READ_ANSWERED, local_read_answered, value, request, NUMBER)     \
    X(LOCAL_READ_ANSWERED, local_read_answered, value2, content, NUMBER)    \
    X(FORWARD_ASKED, forward_asked, value, request, NUMBER)                 \
    X(FORWARD_ANSWERED, forward_answered, value, request, NUMBER)           \
    X(FORWARD_READ_ASKED, forward_read_asked, value, request, NUMBER)       \
    X(FORWARD_READ_ASKED, forward_read_asked, value2, local, FLAG)          \
    X(FORWARD_READ_ANSWERED, forward_read_answered, value, request, NUMBER) \
    X(FORWARD_READ_ANSWERED, forward_read_answered, value2, local, FLAG)    \
    X(DEVICE_LOST, device_lost, value, in_call, FLAG)                       \
    X(CALL_BEGIN, call_begin, value, how, ORIGIN)                           \
    X(CALL_STATE, call_state, value, leg, LEG)                              \
    X(CALL_STATE, call_state, value2, left, CALL)                           \
    X(CALL_END, call_end, value, talked, TIME)                              \
    X(CALL_RETURNED, call_returned, value, point, DEVICE)                   \
    X(TALK_SHARED, talk_shared, value, dialog, HEX)                         \
    X(TALK_AWAITED, talk_awaited, value, dialog, HEX)                       \
    X(TALK_OVER, talk_over, value, dialog, HEX)                             \
    X(KEY_REFUSED, key_refused, value, key, KEY)                            \
    X(KEY_TAKEN, key_taken, value, key, KEY)                                \
    X(PERSON_ACTED, person_acted, value, key, KEY)                          \
    X(AGENT_ASKED, agent_asked, value, agent, AGENT)                        \
    X(AGENT_ASKED, agent_asked, value2, asked_for, AGENT_REQUEST)           \
    X(KEY_PRESSED, key_pressed, value, key, KEY)                            \
    X(CALL_FORWARDED, call_forwarded, value, hops, NUMBER)                  \
    X(MEDIA_BEGIN, media_begin, value, with, DEVICE)                        \
    X(MEDIA_END, media_end, value, datagrams, NUMBER)                       \
    X(MEDIA_END, media_end, value2, longest_gap, TIME)                      \
    X(CTI_APPLIED, cti_applied, value, up_to, NUMBER)                       \
    X(CTI_APPLIED, cti_applied, value2, provider, NUMBER)                   \
    X(CTI_GAP, cti_gap, value, expected, NUMBER)                            \
    X(CTI_GAP, cti_gap, value2, got, NUMBER)                                \
    X(MONITORS, monitors, value, confirmed, NUMBER)                         \
    X(MONITORS, monitors, value2, wanted, NUMBER)                           \
    X(PG_ACTIVE, pg_active, value, pg_epoch, NUMBER)                        \
    X(PG_ACTIVE, pg_active, value2, monitors, NUMBER)                       \
    X(PG_GRANTED, pg_granted, value, pg_epoch, NUMBER)                      \
    X(PG_GRANTED, pg_granted, value2, took, TIME)                           \
    X(PG_REFUSED, pg_refused, value, pg_epoch, NUMBER)                      \
    X(PG_HANDING_OVER, pg_handing_over, value, began, FLAG)                 \
    X(PG_SYNCED, pg_synced, value, inputs, NUMBER)                          \
    X(AGENT_STATE, agent_state, value, agent, AGENT)                        \
    X(AGENT_STATE, agent_state, value2, state, AGENT_STATE)                 \
    X(AGENT_AFTER, agent_after, value, agent, AGENT)                        \
    X(AGENT_AFTER, agent_after, value2, state, AGENT_STATE)                 \
    X(AGENT_LOGOUT, agent_logout, value, agent, AGENT)                      \
    X(AGENT_LOGOUT, agent_logout, value2, code, NUMBER)                     \
    X(DESKTOP_OPEN, desktop_open, value, agent, AGENT)                      \
    X(DESKTOP_STATE, desktop_state, value, agent, AGENT)                    \
    X(DESKTOP_STATE, desktop_state, value2, state, AGENT_STATE)             \
    X(AGENT_INTENT, agent_intent, value, agent, AGENT)                      \
    X(AGENT_INTENT, agent_intent, value2, works, FLAG)                      \
    X(ROUTED, routed, value, agent, AGENT)                                  \
    X(ROUTED, routed, value2, how, ROUTE)                                   \
    X(LEG_TRACKED, leg_tracked, value, key, HEX)                            \
    X(LEG_PASSED, leg_passed, value, key, HEX)                              \
    X(TCD_WRITTEN, tcd_written, value, key, HEX)                            \
    X(TCD_WRITTEN, tcd_written, value2, disposition, NUMBER)                \
    X(TCD_STORED, tcd_stored, value, key, HEX)                              \
    X(TCD_STORED, tcd_stored, value2, recovery_key, NUMBER)                 \
    X(TCD_DUPLICATE, tcd_duplicate, value, key, HEX)                        \
    X(WRAPUP_ENTERED, wrapup_entered, value, agent, AGENT)                  \
    X(LOOP_LATE, loop_late, value, late, TIME)                              \
    X(LOOP_LATE, loop_late, value2, stood_still, TIME)                      \
    X(MEDIA_DROPPED, media_dropped, value, datagrams, NUMBER)               \
    X(MEDIA_DROPPED, media_dropped, value2, talks, NUMBER)                  \
    X(SIP_RECEIVED, sip_received, value, from, ENDPOINT)                    \
    X(SIP_RECEIVED, sip_received, value2, tcp, FLAG)                        \
    X(SIP_SENT, sip_sent, value, to, ENDPOINT)                              \
    X(SIP_SENT, sip_sent, value2, tcp, FLAG)                                \
    X(SIP_REFUSED, sip_refused, value, from, ENDPOINT)                      \
    X(SIP_REFUSED, sip_refused, value2, status, NUMBER)                     \
    X(SIP_TRUNK, sip_trunk, value, up, FLAG)                                \
    X(CLIENT_OPENED, client_opened, value, from, ENDPOINT)                  \
    X(CLIENT_OPENED, client_opened, value2, masks, HEX)                     \
    X(CLIENT_REFUSED, client_refused, value, from, ENDPOINT)                \
    X(CLIENT_REFUSED, client_refused, value2, status, NUMBER)               \
    X(CLIENT_CLOSED, client_closed, value, from, ENDPOINT)                  \
    X(CLIENT_CLOSED, client_closed, value2, messages, NUMBER)               \
    X(CLIENT_SNAPSHOT, client_snapshot, value, from, ENDPOINT)              \
    X(CLIENT_SNAPSHOT, client_snapshot, value2, type, NUMBER)               \
    X(CLIENT_SERVED, client_served, value, from, ENDPOINT)                  \
    X(CLIENT_SERVED, client_served, value2, masks, HEX)                     \
    X(CLIENT_SENT, client_sent, value, to, ENDPOINT)                        \
    X(CLIENT_SENT, client_sent, value2, type, NUMBER)                       \
    X(CLIENTS_TOLD, clients_told, value, type, NUMBER)                      \
    X(CLIENTS_TOLD, clients_told, value2, sessions, NUMBER)                 \
    X(OWN_CLIENT_SESSION, own_client_session, value, client, NUMBER)        \
    X(OWN_CLIENT_SESSION, own_client_session, value2, open, FLAG)           \
    X(OWN_CLIENT_KNOWS, own_client_knows, value, client, NUMBER)            \
    X(OWN_CLIENT_KNOWS, own_client_knows, value2, state, NUMBER)            \
    X(OWN_CLIENT_SYNCED, own_client_synced, value, client, NUMBER)          \
    X(OWN_CLIENT_SYNCED, own_client_synced, value2, took, TIME)             \
    X(OWN_CLIENT_WRONGED, own_client_wronged, value, client, NUMBER)        \
    X(OWN_CLIENT_WRONGED, own_client_wronged, value2, type, NUMBER)         \
    X(SRST_LEFT, srst_left, value, stayed, TIME)                            \
    X(SRST_CALL, srst_call, value, called, DEVICE)                          \
    X(GATEWAY_OPEN, gateway_open, value, open, FLAG)                        \
    X(CALLER_KEPT, caller_kept, value, patience, TIME)                      \
    X(CLAIMED, claimed, value, counter, NUMBER)                             \
    X(CLAIMED, claimed, value2, provisional, FLAG)                          \
    X(DUPLICATE, duplicate, value, counter, NUMBER)                         \
    X(DUPLICATE, duplicate, value2, peer_counter, NUMBER)                   \
    X(RESTORE_SENT, restore_sent, value, counter, NUMBER)                   \
    X(CLOCK_STEPPED, clock_stepped, value, by, TIME)

/* Each form passes its C type, and the conversion of the stored number `v`, to `F`. */
/* clang-format off */
#define EVENT_FORM_NUMBER(F, ...)       F(int64_t, v, __VA_ARGS__)
#define EVENT_FORM_HEX(F, ...)          F(int64_t, v, __VA_ARGS__)
#define EVENT_FORM_TIME(F, ...)         F(int64_t, v, __VA_ARGS__) /* microseconds */
#define EVENT_FORM_FLAG(F, ...)         F(bool, v != 0, __VA_ARGS__)
#define EVENT_FORM_NODES(F, ...)        F(uint64_t, (uint64_t)v, __VA_ARGS__) /* a proc_set */
#define EVENT_FORM_AGENT(F, ...)        F(struct agent_id, {(uint32_t)v}, __VA_ARGS__)
#define EVENT_FORM_CALL(F, ...)         F(struct call_id, {(uint64_t)v}, __VA_ARGS__)
#define EVENT_FORM_DEVICE(F, ...)       F(struct device_id, {(uint32_t)v}, __VA_ARGS__)
#define EVENT_FORM_ENDPOINT(F, ...)     F(struct endpoint, endpoint_unpack(v), __VA_ARGS__)
#define EVENT_FORM_ENUM(F, name, ...)   F(enum name, (enum name)v, __VA_ARGS__)
#define EVENT_FORM_AGENT_STATE(F, ...)  EVENT_FORM_ENUM(F, agent_state, __VA_ARGS__)
#define EVENT_FORM_AGENT_REQUEST(F, ...) EVENT_FORM_ENUM(F, agent_request, __VA_ARGS__)
#define EVENT_FORM_BALLOT(F, ...)       EVENT_FORM_ENUM(F, ballot, __VA_ARGS__)
#define EVENT_FORM_CHANGE(F, ...)       EVENT_FORM_ENUM(F, member_change, __VA_ARGS__)
#define EVENT_FORM_DEVICE_STATE(F, ...) EVENT_FORM_ENUM(F, device_state, __VA_ARGS__)
#define EVENT_FORM_KEY(F, ...)          EVENT_FORM_ENUM(F, key, __VA_ARGS__)
#define EVENT_FORM_LEG(F, ...)          EVENT_FORM_ENUM(F, leg, __VA_ARGS__)
#define EVENT_FORM_MDS_STATE(F, ...)    EVENT_FORM_ENUM(F, mds_state, __VA_ARGS__)
#define EVENT_FORM_ORIGIN(F, ...)       EVENT_FORM_ENUM(F, call_origin, __VA_ARGS__)
#define EVENT_FORM_PROGRESS(F, ...)     EVENT_FORM_ENUM(F, progress, __VA_ARGS__)
#define EVENT_FORM_RAFT_STATE(F, ...)   EVENT_FORM_ENUM(F, raft_role, __VA_ARGS__)
#define EVENT_FORM_ROUTE(F, ...)        EVENT_FORM_ENUM(F, route, __VA_ARGS__)
/* clang-format on */

#define EVENT_ACCESSOR(type, conversion, function, event_kind, member) \
    static inline type function(const struct event *e)                 \
    {                                                                  \
        ASSERT(e->kind == (event_kind));                               \
        const int64_t v = e->member;                                   \
        const type typed = conversion;                                 \
        return typed;                                                  \
    }
#define EVENT_VALUE(KIND, kind, member, name, FORM) \
    EVENT_FORM_##FORM(EVENT_ACCESSOR, event_##kind##_##name, EVENT_##KIND, member)

EVENT_VALUE_MAP(EVENT_VALUE)

static inline uint32_t event_client_opened_services(const struct event *e)
{
    return (uint32_t)event_client_opened_masks(e);
}

static inline uint32_t event_client_opened_call_mask(const struct event *e)
{
    return (uint32_t)((uint64_t)event_client_opened_masks(e) >> 32);
}

static inline uint32_t event_client_served_agent_mask(const struct event *e)
{
    return (uint32_t)event_client_served_masks(e);
}

static inline uint32_t event_client_served_call_mask(const struct event *e)
{
    return (uint32_t)((uint64_t)event_client_served_masks(e) >> 32);
}

static inline void event_loop_late_clear_standstill(struct event *e)
{
    ASSERT(e->kind == EVENT_LOOP_LATE);
    e->value2 = 0;
}

/* These values mean the same in several kinds. */

static inline struct agent_id event_agent(const struct event *e)
{
    ASSERT(e->kind == EVENT_AGENT_STATE || e->kind == EVENT_AGENT_AFTER ||
           e->kind == EVENT_AGENT_LOGOUT || e->kind == EVENT_ROUTED);
    return (struct agent_id){(uint32_t)e->value};
}

static inline enum key event_key(const struct event *e)
{
    ASSERT(e->kind == EVENT_KEY_PRESSED || e->kind == EVENT_KEY_TAKEN ||
           e->kind == EVENT_PERSON_ACTED);
    return (enum key)e->value;
}

/* Whether the key completes a transfer or a conference. */
static inline bool event_key_completes(const struct event *e)
{
    return event_key(e) == KEY_TRANSFER_COMPLETE || event_key(e) == KEY_CONFERENCE_COMPLETE;
}

/* Whether a phone begins to ring. A caller is *served* when that is the phone of an agent: the
 * summary, `status` and the checks know no other way, and a place in the queue is none. */
static inline bool event_is_ring(const struct event *e)
{
    return e->kind == EVENT_CALL_BEGIN && event_call_begin_how(e) == CALL_RANG;
}

/* The node has applied its log up to this index. */
static inline int64_t event_applied_index(const struct event *e)
{
    ASSERT(e->kind == EVENT_OWNER_CHANGED || e->kind == EVENT_RAFT_SNAPSHOT ||
           e->kind == EVENT_STATE_HASH || e->kind == EVENT_RAFT_ERA);
    return e->value;
}

static inline int64_t event_config_index(const struct event *e)
{
    ASSERT(e->kind == EVENT_CONFIG_WRITTEN || e->kind == EVENT_CONFIG_LOADED);
    return e->value;
}

/* The packed endpoint that identifies a CTI client. */
static inline int64_t event_client(const struct event *e)
{
    ASSERT(e->kind == EVENT_CLIENT_SERVED || e->kind == EVENT_CLIENT_SENT ||
           e->kind == EVENT_CLIENT_CLOSED);
    return e->value;
}

static inline int64_t event_own_client(const struct event *e)
{
    ASSERT(e->kind == EVENT_OWN_CLIENT_SESSION || e->kind == EVENT_OWN_CLIENT_KNOWS ||
           e->kind == EVENT_OWN_CLIENT_SYNCED || e->kind == EVENT_OWN_CLIENT_WRONGED);
    return e->value;
}

static inline int64_t event_pg_epoch(const struct event *e)
{
    ASSERT(e->kind == EVENT_PG_ACTIVE || e->kind == EVENT_PG_GRANTED);
    return e->value;
}

static inline int64_t event_record_key(const struct event *e)
{
    ASSERT(e->kind == EVENT_LEG_TRACKED || e->kind == EVENT_LEG_PASSED ||
           e->kind == EVENT_TCD_WRITTEN || e->kind == EVENT_TCD_STORED ||
           e->kind == EVENT_TCD_DUPLICATE);
    return e->value;
}

static inline int64_t event_register_counter(const struct event *e)
{
    ASSERT(e->kind == EVENT_REGISTER_SENT || e->kind == EVENT_REGISTERED ||
           e->kind == EVENT_REGISTER_ACKED || e->kind == EVENT_REGISTER_REFUSED ||
           e->kind == EVENT_RESTORE_SENT);
    return e->value;
}

static inline int64_t event_request(const struct event *e)
{
    ASSERT(e->kind == EVENT_WRITE_ASKED || e->kind == EVENT_WRITE_ANSWERED ||
           e->kind == EVENT_READ_ASKED || e->kind == EVENT_READ_ANSWERED ||
           (e->kind >= EVENT_LOCAL_READ_ASKED && e->kind <= EVENT_FORWARD_READ_ANSWERED));
    return e->value;
}

/* Whether a write that was answered for this reason can never take effect. After any other failure
 * it still may. */
static inline bool event_reason_refuses_write(enum reason reason)
{
    return reason == REASON_NO_QUORUM || reason == REASON_FULL || reason == REASON_NOT_MEMBER ||
           reason == REASON_UNKNOWN_NUMBER;
}

static inline int64_t event_service_incarnation(const struct event *e)
{
    ASSERT(e->kind == EVENT_SERVICE_START || e->kind == EVENT_SERVICE_CRASH ||
           e->kind == EVENT_SERVICE_STOP);
    return e->value;
}

static inline int64_t event_term(const struct event *e)
{
    ASSERT(e->kind == EVENT_RAFT_STATE || e->kind == EVENT_RAFT_SERVING);
    return e->value2;
}

/* These kinds have a third value, which files store in `text`. */

static inline int64_t event_raft_log_applied(const struct event *e)
{
    ASSERT(e->kind == EVENT_RAFT_LOG);
    return strtoll(e->text, NULL, 10);
}

static inline uint32_t event_agent_state_code(const struct event *e)
{
    ASSERT(e->kind == EVENT_AGENT_STATE);
    return (uint32_t)strtoul(e->text, NULL, 10);
}

static inline bool event_tcd_written_partial(const struct event *e)
{
    ASSERT(e->kind == EVENT_TCD_WRITTEN);
    return strcmp(e->text, "partial") == 0;
}

static inline bool event_load_is_of_reads(const struct event *e)
{
    ASSERT(e->kind == EVENT_LOAD_ANSWERED || e->kind == EVENT_LOAD_WAITED);
    return strcmp(e->text, EVENT_LOAD_READS) == 0;
}

/* These two are 0 for an event that is damaged. */
static inline uint32_t event_load_waited_count(const struct event *e)
{
    const int64_t n = event_load_waited_times(e);
    return n >= 0 && n <= UINT32_MAX ? (uint32_t)n : 0;
}

static inline int64_t event_load_waited_longest(const struct event *e)
{
    const int64_t mean_us = event_load_waited_mean(e);
    return mean_us >= 0 && mean_us <= INT64_MAX / 2 ? mean_us + e->epoch : 0;
}

#endif

/* msg: every message of the system as a bounded plain struct.
 *
 * MSG_MAP is the one list: enum, names, structs, codec and dispatch are generated from it. Each row
 * lists the links that may carry the message; one that arrives on another link is dropped and
 * counted. Encoding is in proto/codec.h. */
#ifndef PROTO_MSG_H
#define PROTO_MSG_H

#include "node/base/call_data.h"
#include "node/base/err.h"
#include "node/base/id.h"
#include "node/base/vocabulary.h"
#include "proto/fields.h"

#include <stdint.h>

/* Links. The listening side binds one ROUTER socket per link; LOCAL joins two services of one
 * process. X(NAME, word, TCP port, largest frame in bytes, the listener) */
#define LINK_MAP(X)                                                 \
    X(LOCAL, local, 0, 65536, "two services of one process")        \
    X(STATION, station, 2000, 65536, "CallManager")                 \
    X(SDL, sdl, 8002, 1048576, "CallManager")                       \
    X(JTAPI, jtapi, 2748, 1048576, "CTI Manager")                   \
    X(MEMBER, member, 8500, 1048576, "node")                        \
    X(DESKTOP, desktop, 42027, 65536, "CTI server of a PG side")    \
    X(PRIVATE, private, 43004, 1048576, "PG side")                  \
    X(CONTROLLER, controller, 40007, 1048576, "central controller") \
    X(OPERATOR, operator, 9000, 65536, "every process")

#define LINK_ENUM(name, word, port, bytes, who) LINK_##name,
enum link { LINK_MAP(LINK_ENUM) LINK_COUNT };
#undef LINK_ENUM
#define LINK_BIT(name) (1u << LINK_##name)

#define RAFT_PORT 8600 /* libraft's own TCP */
#define TAP_PORT  9001 /* XPUB of every process: publishes its events to observers */

/* X(NAME, name, ProtobufName, links that may carry it) */
#define MSG_MAP(X)                                                                               \
    X(STATION_REGISTER, station_register, StationRegister, LINK_BIT(STATION))                    \
    X(STATION_REGISTERED, station_registered, StationRegistered, LINK_BIT(STATION))              \
    X(STATION_REFUSED, station_refused, StationRefused, LINK_BIT(STATION))                       \
    X(STATION_UNREGISTER, station_unregister, StationUnregister, LINK_BIT(STATION))              \
    X(STATION_KEEPALIVE, station_keepalive, StationKeepalive, LINK_BIT(STATION))                 \
    X(STATION_KEEPALIVE_ACK, station_keepalive_ack, StationKeepaliveAck, LINK_BIT(STATION))      \
    X(STATION_RESET, station_reset, StationReset, LINK_BIT(STATION))                             \
    X(STATION_PRESERVED, station_preserved, StationPreserved, LINK_BIT(STATION))                 \
    X(STATION_FALLBACK, station_fallback, StationFallback, LINK_BIT(STATION) | LINK_BIT(SDL))    \
    X(STATION_FALLBACK_ANSWER, station_fallback_answer, StationFallbackAnswer,                   \
      LINK_BIT(STATION) | LINK_BIT(SDL))                                                         \
    X(STATION_DIAL, station_dial, StationDial, LINK_BIT(STATION))                                \
    X(STATION_KEY, station_key, StationKey, LINK_BIT(STATION))                                   \
    X(STATION_KEY_RESULT, station_key_result, StationKeyResult, LINK_BIT(STATION))               \
    X(STATION_CALL, station_call, StationCall, LINK_BIT(STATION))                                \
    X(SDL_OFFER, sdl_offer, SdlOffer, LINK_BIT(SDL))                                             \
    X(SDL_LEG, sdl_leg, SdlLeg, LINK_BIT(SDL))                                                   \
    X(SDL_KEY, sdl_key, SdlKey, LINK_BIT(SDL))                                                   \
    X(SDL_KEY_RESULT, sdl_key_result, SdlKeyResult, LINK_BIT(SDL))                               \
    X(SDL_GONE, sdl_gone, SdlGone, LINK_BIT(SDL))                                                \
    X(SDL_SUBSCRIBE, sdl_subscribe, SdlSubscribe, LINK_BIT(SDL) | LINK_BIT(LOCAL))               \
    X(SDL_EVENT, sdl_event, SdlEvent, LINK_BIT(SDL) | LINK_BIT(LOCAL))                           \
    X(SDL_REQUEST, sdl_request, SdlRequest, LINK_BIT(SDL) | LINK_BIT(LOCAL))                     \
    X(SDL_REQUEST_RESULT, sdl_request_result, SdlRequestResult, LINK_BIT(SDL) | LINK_BIT(LOCAL)) \
    X(SDL_SNAPSHOT, sdl_snapshot, SdlSnapshot, LINK_BIT(SDL) | LINK_BIT(LOCAL))                  \
    X(PROVIDER_OPEN, provider_open, ProviderOpen, LINK_BIT(JTAPI))                               \
    X(PROVIDER_OPENED, provider_opened, ProviderOpened, LINK_BIT(JTAPI))                         \
    X(PROVIDER_STATE, provider_state, ProviderState, LINK_BIT(JTAPI))                            \
    X(PROVIDER_CLOSE, provider_close, ProviderClose, LINK_BIT(JTAPI))                            \
    X(MONITOR, monitor, Monitor, LINK_BIT(JTAPI))                                                \
    X(MONITOR_CONFIRMED, monitor_confirmed, MonitorConfirmed, LINK_BIT(JTAPI))                   \
    X(CTI_EVENT, cti_event, CtiEvent, LINK_BIT(JTAPI))                                           \
    X(CTI_EVENT_ACK, cti_event_ack, CtiEventAck, LINK_BIT(JTAPI))                                \
    X(CTI_REQUEST, cti_request, CtiRequest, LINK_BIT(JTAPI))                                     \
    X(CTI_RESULT, cti_result, CtiResult, LINK_BIT(JTAPI))                                        \
    X(PROPOSE, propose, Propose, LINK_BIT(MEMBER))                                               \
    X(PROPOSED, proposed, Proposed, LINK_BIT(MEMBER))                                            \
    X(NOT_LEADER, not_leader, NotLeader, LINK_BIT(MEMBER))                                       \
    X(LEASE_RENEW, lease_renew, LeaseRenew, LINK_BIT(MEMBER))                                    \
    X(LEASE_GRANTED, lease_granted, LeaseGranted, LINK_BIT(MEMBER))                              \
    X(READ_INDEX, read_index, ReadIndex, LINK_BIT(MEMBER))                                       \
    X(READ_INDEX_ANSWER, read_index_answer, ReadIndexAnswer, LINK_BIT(MEMBER))                   \
    X(DESKTOP_OPEN, desktop_open, DesktopOpen, LINK_BIT(DESKTOP))                                \
    X(DESKTOP_OPENED, desktop_opened, DesktopOpened, LINK_BIT(DESKTOP))                          \
    X(DESKTOP_REQUEST, desktop_request, DesktopRequest, LINK_BIT(DESKTOP))                       \
    X(DESKTOP_RESULT, desktop_result, DesktopResult, LINK_BIT(DESKTOP))                          \
    X(DESKTOP_AGENT, desktop_agent, DesktopAgent, LINK_BIT(DESKTOP))                             \
    X(DESKTOP_CALL, desktop_call, DesktopCall, LINK_BIT(DESKTOP))                                \
    X(DESKTOP_WRAPUP, desktop_wrapup, DesktopWrapup, LINK_BIT(DESKTOP))                          \
    X(DESKTOP_CONTROL, desktop_control, DesktopControl, LINK_BIT(DESKTOP))                       \
    X(DESKTOP_CONTROL_RESULT, desktop_control_result, DesktopControlResult, LINK_BIT(DESKTOP))   \
    X(DESKTOP_CLOSED, desktop_closed, DesktopClosed, LINK_BIT(DESKTOP))                          \
    X(PRIVATE_STATUS, private_status, PrivateStatus, LINK_BIT(PRIVATE))                          \
    X(PRIVATE_GIVE_UP, private_give_up, PrivateGiveUp, LINK_BIT(PRIVATE))                        \
    X(PRIVATE_INPUT, private_input, PrivateInput, LINK_BIT(PRIVATE))                             \
    X(PRIVATE_INPUT_ACK, private_input_ack, PrivateInputAck, LINK_BIT(PRIVATE))                  \
    X(PRIVATE_STATE_REQUEST, private_state_request, PrivateStateRequest, LINK_BIT(PRIVATE))      \
    X(PRIVATE_AGENT, private_agent, PrivateAgent, LINK_BIT(PRIVATE))                             \
    X(PRIVATE_LEG, private_leg, PrivateLeg, LINK_BIT(PRIVATE))                                   \
    X(PG_HELLO, pg_hello, PgHello, LINK_BIT(CONTROLLER) | LINK_BIT(PRIVATE))                     \
    X(PG_GRANT, pg_grant, PgGrant, LINK_BIT(CONTROLLER) | LINK_BIT(PRIVATE))                     \
    X(ROUTE_REQUEST, route_request, RouteRequest, LINK_BIT(CONTROLLER) | LINK_BIT(PRIVATE))      \
    X(ROUTE_ANSWER, route_answer, RouteAnswer, LINK_BIT(CONTROLLER) | LINK_BIT(PRIVATE))         \
    X(ROUTE_CANCEL, route_cancel, RouteCancel, LINK_BIT(CONTROLLER) | LINK_BIT(PRIVATE))         \
    X(AGENT_UPDATE, agent_update, AgentUpdate, LINK_BIT(CONTROLLER) | LINK_BIT(PRIVATE))         \
    X(RECORD_TCD, record_tcd, RecordTcd, LINK_BIT(CONTROLLER) | LINK_BIT(PRIVATE))               \
    X(RECORD_LOGOUT, record_logout, RecordLogout, LINK_BIT(CONTROLLER) | LINK_BIT(PRIVATE))      \
    X(RECORD_STATE, record_state, RecordState, LINK_BIT(CONTROLLER) | LINK_BIT(PRIVATE))         \
    X(RECORD_ACK, record_ack, RecordAck, LINK_BIT(CONTROLLER))                                   \
    X(OP_STATUS, op_status, OpStatus, LINK_BIT(OPERATOR))                                        \
    X(OP_NODE_STATUS, op_node_status, OpNodeStatus, LINK_BIT(OPERATOR))                          \
    X(OP_PG_STATUS, op_pg_status, OpPgStatus, LINK_BIT(OPERATOR))                                \
    X(OP_ICM_STATUS, op_icm_status, OpIcmStatus, LINK_BIT(OPERATOR))                             \
    X(OP_FLEET_STATUS, op_fleet_status, OpFleetStatus, LINK_BIT(OPERATOR))                       \
    X(OP_LIST, op_list, OpList, LINK_BIT(OPERATOR))                                              \
    X(OP_DEVICES, op_devices, OpDevices, LINK_BIT(OPERATOR))                                     \
    X(OP_CALLS, op_calls, OpCalls, LINK_BIT(OPERATOR))                                           \
    X(OP_AGENTS, op_agents, OpAgents, LINK_BIT(OPERATOR))                                        \
    X(OP_COMMAND, op_command, OpCommand, LINK_BIT(OPERATOR))                                     \
    X(OP_DONE, op_done, OpDone, LINK_BIT(OPERATOR))                                              \
    X(SNAPSHOT_HEAD, snapshot_head, SnapshotHead, LINK_BIT(LOCAL))                               \
    X(SNAPSHOT_ROWS, snapshot_rows, SnapshotRows, LINK_BIT(LOCAL))                               \
    X(SDL_OFFERED, sdl_offered, SdlOffered, LINK_BIT(SDL))                                       \
    X(SDL_SESSION, sdl_session, SdlSession, LINK_BIT(LOCAL))                                     \
    X(OP_LOG_READ, op_log_read, OpLogRead, LINK_BIT(OPERATOR))                                   \
    X(OP_LOG, op_log, OpLog, LINK_BIT(OPERATOR))                                                 \
    X(OP_TRANSFER, op_transfer, OpTransfer, LINK_BIT(OPERATOR))                                  \
    X(PROVIDER_REACH, provider_reach, ProviderReach, LINK_BIT(JTAPI))                            \
    X(PG_WEIGHT, pg_weight, PgWeight, LINK_BIT(CONTROLLER) | LINK_BIT(PRIVATE))                  \
    X(MDS_STATUS, mds_status, MdsStatus, LINK_BIT(PRIVATE) | LINK_BIT(CONTROLLER))               \
    X(MDS_INPUT, mds_input, MdsInput, LINK_BIT(PRIVATE))                                         \
    X(MDS_ACK, mds_ack, MdsAck, LINK_BIT(PRIVATE))                                               \
    X(MDS_STATE_REQUEST, mds_state_request, MdsStateRequest, LINK_BIT(PRIVATE))                  \
    X(MDS_PAIR, mds_pair, MdsPair, LINK_BIT(PRIVATE))                                            \
    X(MDS_AGENT, mds_agent, MdsAgent, LINK_BIT(PRIVATE))                                         \
    X(MDS_CALL, mds_call, MdsCall, LINK_BIT(PRIVATE))                                            \
    X(MDS_PATH, mds_path, MdsPath, LINK_BIT(PRIVATE))                                            \
    X(MDS_END, mds_end, MdsEnd, LINK_BIT(PRIVATE))                                               \
    X(RECOVERY_ASK, recovery_ask, RecoveryAsk, LINK_BIT(PRIVATE))                                \
    X(RECOVERY_END, recovery_end, RecoveryEnd, LINK_BIT(PRIVATE))                                \
    X(RECOVERY_HELD, recovery_held, RecoveryHeld, LINK_BIT(LOCAL))                               \
    X(PG_PATH, pg_path, PgPath, LINK_BIT(CONTROLLER))                                            \
    X(DISMISSED, dismissed, Dismissed, LINK_BIT(MEMBER))                                         \
    X(PRIVATE_DATA, private_data, PrivateData, LINK_BIT(PRIVATE))                                \
    X(SDL_CLAIMS, sdl_claims, SdlClaims, LINK_BIT(SDL))                                          \
    X(SDL_OPEN_POINT, sdl_open_point, SdlOpenPoint, LINK_BIT(SDL))                               \
    X(SDL_DIALOG, sdl_dialog, SdlDialog, LINK_BIT(SDL))                                          \
    X(STATION_STRANDED, station_stranded, StationStranded, LINK_BIT(STATION) | LINK_BIT(SDL))    \
    X(STATION_TAKEOVER, station_takeover, StationTakeover, LINK_BIT(STATION) | LINK_BIT(SDL))    \
    X(PRIVATE_DESKTOPS, private_desktops, PrivateDesktops, LINK_BIT(PRIVATE))                    \
    X(PRIVATE_UNSTORED, private_unstored, PrivateUnstored, LINK_BIT(PRIVATE))                    \
    X(OP_TEXTS, op_texts, OpTexts, LINK_BIT(OPERATOR))                                           \
    X(READ_ROUND, read_round, ReadRound, LINK_BIT(MEMBER))                                       \
    X(READ_ROUND_ANSWER, read_round_answer, ReadRoundAnswer, LINK_BIT(MEMBER))

/* Parts of messages. X(NAME, name, ProtobufName) */
#define PART_MAP(X)                                     \
    X(DEVICE_EVENT, device_event, DeviceEvent)          \
    X(DEVICE_REF, device_ref, DeviceRef)                \
    X(COMMAND, command, Command)                        \
    X(COMMAND_RESULT, command_result, CommandResult)    \
    X(OP_DEVICE, op_device, OpDevice)                   \
    X(OP_CALL, op_call, OpCall)                         \
    X(OP_AGENT, op_agent, OpAgent)                      \
    X(OP_FOLLOWER, op_follower, OpFollower)             \
    X(OP_LOG_ROW, op_log_row, OpLogRow)                 \
    X(OP_TEXT, op_text, OpText)                         \
    X(SNAPSHOT_DEVICE, snapshot_device, SnapshotDevice) \
    X(SNAPSHOT_NODE, snapshot_node, SnapshotNode)       \
    X(CLAIM, claim, Claim)

#define MSG_ENUM(NAME, name, Pb, links) MSG_##NAME,
/* These numbers appear on the wire and in the log, so MSG_MAP is append-only: a new kind goes to
 * its end, whatever its link (tests/unit/golden/messages.txt holds the bytes of every kind). */
enum msg_kind { MSG_NONE, MSG_MAP(MSG_ENUM) MSG_COUNT };
#undef MSG_ENUM

#define CODECS_LEN 512 /* the list of a party's audio codecs, with its NUL */

/* How many of a part one message may carry. */
#define MAX_device_ref      256
#define MAX_claim           256
#define MAX_command         256
#define MAX_command_result  256
#define MAX_op_device       256
#define MAX_op_call         64
#define MAX_op_agent        64
#define MAX_op_follower     21
#define MAX_op_log_row      128
#define MAX_op_text         128
#define MAX_snapshot_device 256
#define MAX_snapshot_node   48

#define FIELD_U32(name, bound)    uint32_t name;
#define FIELD_U64(name, bound)    uint64_t name;
#define FIELD_I64(name, bound)    int64_t name;
#define FIELD_BOOL(name, bound)   bool name;
#define FIELD_ENUM(name, bound)   uint32_t name; /* below `bound` once decoded */
#define FIELD_DEVICE(name, bound) struct device_id name;
#define FIELD_CALL(name, bound)   struct call_id name;
#define FIELD_PROC(name, bound)   struct proc_id name;
#define FIELD_AGENT(name, bound)  struct agent_id name;
#define FIELD_INC(name, bound)    struct incarnation name;
#define FIELD_NUMBER(name, bound) char name[NUMBER_LEN];
#define FIELD_STR(name, bound)    char name[bound];
#define FIELD_NESTED(name, part)  struct msg_##part name;
#define FIELD_REPEATED(name, part) \
    uint32_t name##_n;             \
    struct msg_##part name[MAX_##part];

#define FIELD(type, name, bound) FIELD_##type(name, bound)
#define STRUCT(NAME, name, ...) \
    struct msg_##name {         \
        FIELDS_##NAME(FIELD)    \
    };
PART_MAP(STRUCT)
MSG_MAP(STRUCT)
#undef STRUCT
#undef FIELD

struct msg {
    enum msg_kind kind;
    uint64_t correlation; /* the call or device that the message is about; 0: none */
    union {
#define MSG_MEMBER(NAME, name, Pb, links) struct msg_##name name;
        MSG_MAP(MSG_MEMBER)
#undef MSG_MEMBER
    };
};

/* "station_register"; "?" for an unknown kind. */
const char *msg_name(enum msg_kind kind);
/* Copy only the part that the kind uses. Most messages are a hundredth of the union. */
void msg_copy(struct msg *to, const struct msg *from);
bool msg_allowed(enum msg_kind kind, enum link link);
const char *msg_link_name(enum link link);
uint16_t msg_link_port(enum link link);
uint32_t msg_link_frame_max(enum link link);

#endif

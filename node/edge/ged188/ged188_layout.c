#include "node/edge/ged188/ged188_layout.h"

#include "node/base/err.h"
#include "node/edge/ged188/ged188.h"

#include <string.h>

enum field {
    FIELD_END,
#define X(member, cisco, bytes, initial, since, counts) FIELD_##member,
    GED188_FIELD_MAP(X)
#undef X
        FIELD_COUNT
};

static const struct ged188_field_row fields[FIELD_COUNT] = {
#define X(member, cisco, bytes, initial, since, counts)                   \
    [FIELD_##member] = {#cisco,  offsetof(struct ged188_message, member), \
                        bytes,   since,                                   \
                        initial, GED188_TAG_##counts},
    GED188_FIELD_MAP(X)
#undef X
};

static const struct ged188_tag_row tags[GED188_TAG_MAX + 1] = {
#define X(name, number, cisco, kind, bytes, since) \
    [number] = {#cisco, GED188_KIND_##kind, bytes, since},
    GED188_TAG_MAP(X)
#undef X
};

static const char *const names[GED188_TYPE_MAX + 1] = {
#define X(name, number) [number] = #name,
    GED188_TYPE_MAP(X)
#undef X
};

/* clang-format off */
#define F(member)     FIELD_##member
#define MAY(tag)      GED188_TAG_##tag
#define MUST(tag)     (GED188_TAG_##tag | GED188_REQUIRED)
#define FIXED(...)    .fixed = (const uint16_t[]){__VA_ARGS__, 0}
#define FLOATING(...) .floating = (const uint16_t[]){__VA_ARGS__, 0}
#define NO_FLOATING   .floating = (const uint16_t[]){0}

/* Runs of fixed fields that several messages share. */
#define CALL_EVENT \
    F(monitor_id), F(peripheral_id), F(peripheral_type), F(connection_device_id_type), \
    F(connection_call_id)
#define LINE F(line_handle), F(line_type)
#define SERVICE F(service_number), F(service_id)
#define SKILL_GROUP F(skill_group_number), F(skill_group_id), F(skill_group_priority)
#define OUTCOME F(local_connection_state), F(event_cause)
#define NAMED_COUNTS F(num_named_variables), F(num_named_arrays)
#define TWO_CALLS \
    F(monitor_id), F(peripheral_id), F(peripheral_type), F(primary_device_id_type), \
    F(primary_call_id), LINE, SKILL_GROUP, F(num_parties), F(secondary_device_id_type), \
    F(secondary_call_id)
#define CALL_CONTEXT \
    F(monitor_id), F(peripheral_id), F(peripheral_type), F(num_cti_clients), NAMED_COUNTS, \
    F(call_type), F(connection_device_id_type), F(connection_call_id)
#define TASKS \
    F(mrd_id), F(num_tasks), F(agent_mode), F(max_task_limit), F(icm_agent_id), \
    F(agent_availability_status)
#define REQUEST F(invoke_id), F(peripheral_id)
#define CALL_REQUEST REQUEST, F(connection_call_id), F(connection_device_id_type)
#define ACTIVE_AND_HELD \
    F(active_connection_call_id), F(held_connection_call_id), \
    F(active_connection_device_id_type), F(held_connection_device_id_type)
#define PLACEMENT F(call_placement_type), F(call_manner_type)
#define DIALING \
    F(alert_rings), F(call_option), F(facility_type), F(answering_machine), F(priority), \
    F(post_route), NAMED_COUNTS
#define NEW_CALL F(invoke_id), F(new_connection_call_id), F(new_connection_device_id_type)

/* The same for floating fields. */
#define AGENT_NAMES MAY(AGENT_EXTENSION), MAY(AGENT_ID), MAY(AGENT_INSTRUMENT)
#define CALLER MAY(ANI), MAY(DNIS), MAY(DIALED_NUMBER), MAY(CED)
#define VARIABLES \
    MAY(UUI), MAY(CALL_VARIABLE_1), MAY(CALL_VARIABLE_2), MAY(CALL_VARIABLE_3), \
    MAY(CALL_VARIABLE_4), MAY(CALL_VARIABLE_5), MAY(CALL_VARIABLE_6), MAY(CALL_VARIABLE_7), \
    MAY(CALL_VARIABLE_8), MAY(CALL_VARIABLE_9), MAY(CALL_VARIABLE_10), \
    MAY(NAMED_VARIABLE), MAY(NAMED_ARRAY)
#define CALL_DATA VARIABLES, MAY(WRAPUP_DATA)
#define ROUTER_KEY \
    MAY(ROUTER_CALL_KEY_DAY), MAY(ROUTER_CALL_KEY_CALL_ID), MAY(ROUTER_CALL_KEY_SEQUENCE)
#define CUSTOMER MAY(CUSTOMER_PHONE_NUMBER), MAY(CUSTOMER_ACCOUNT_NUMBER)
#define CLIENTS MAY(CTI_CLIENT_SIGNATURE), MAY(CTI_CLIENT_TIMESTAMP)
#define PARTIES MAY(PARTY_CALL_ID), MAY(PARTY_DEVICE_ID_TYPE), MAY(PARTY_DEVICE_ID)
#define SKILL_GROUPS MAY(SKILL_GROUP_NUMBER), MAY(SKILL_GROUP_ID), MAY(SKILL_GROUP_PRIORITY)
#define CONNECTIONS \
    MAY(CALL_CONNECTION_CALL_ID), MAY(CALL_CONNECTION_DEVICE_ID_TYPE), \
    MAY(CALL_CONNECTION_DEVICE_ID)
#define CODES MAY(FACILITY_CODE), MAY(AUTHORIZATION_CODE), MAY(ACCOUNT_CODE)
#define SENDER MAY(AGENT_INSTRUMENT), MAY(CTIOS_CLIENT_ID)

static const struct ged188_layout layouts[GED188_TYPE_MAX + 1] = {
    [GED188_FAILURE_CONF] = {
        FIXED(F(invoke_id), F(status)),
        FLOATING(MAY(CTIOS_CLIENT_ID))},
    [GED188_FAILURE_EVENT] = {FIXED(F(status)), NO_FLOATING},
    [GED188_OPEN_REQ] = {
        FIXED(F(invoke_id), F(version_number), F(idle_timeout), F(peripheral_id),
              F(services_requested), F(call_msg_mask), F(agent_state_mask), F(config_msg_mask),
              F(reserved1), F(reserved2), F(reserved3)),
        FLOATING(MUST(CLIENT_ID), MUST(CLIENT_PASSWORD), MAY(CLIENT_SIGNATURE), AGENT_NAMES,
                 MAY(AGENT_ID_LONG), MAY(APPLICATION_PATH_ID))},
    [GED188_OPEN_CONF] = {
        FIXED(F(invoke_id), F(services_granted), F(monitor_id), F(pg_status), F(controller_time),
              F(peripheral_online), F(peripheral_type), F(agent_state), F(department_id),
              F(session_type)),
        FLOATING(AGENT_NAMES, MAY(NUM_PERIPHERALS), MAY(PERIPHERAL_ID),
                 MAY(MULTILINE_AGENT_CONTROL))},
    [GED188_HEARTBEAT_REQ] = {FIXED(F(invoke_id)), NO_FLOATING},
    [GED188_HEARTBEAT_CONF] = {FIXED(F(invoke_id)), NO_FLOATING},
    [GED188_CLOSE_REQ] = {FIXED(F(invoke_id), F(status)), NO_FLOATING},
    [GED188_CLOSE_CONF] = {FIXED(F(invoke_id)), NO_FLOATING},
    [GED188_CALL_DELIVERED_EVENT] = {
        .mask = 0x1,
        FIXED(CALL_EVENT, LINE, SERVICE, SKILL_GROUP, F(alerting_device_type),
              F(calling_device_type), F(called_device_type), F(last_redirect_device_type),
              OUTCOME, NAMED_COUNTS),
        FLOATING(MUST(CONNECTION_DEVICE_ID), MAY(ALERTING_DEVICE_ID), MAY(CALLING_DEVICE_ID),
                 MAY(CALLED_DEVICE_ID), MAY(LAST_REDIRECT_DEVICE_ID), MAY(TRUNK_NUMBER),
                 MAY(TRUNK_GROUP_NUMBER), CALLER, CALL_DATA)},
    [GED188_CALL_ESTABLISHED_EVENT] = {
        .mask = 0x4,
        FIXED(CALL_EVENT, LINE, SERVICE, SKILL_GROUP, F(answering_device_type),
              F(calling_device_type), F(called_device_type), F(last_redirect_device_type),
              OUTCOME),
        FLOATING(MUST(CONNECTION_DEVICE_ID), MAY(ANSWERING_DEVICE_ID), MAY(CALLING_DEVICE_ID),
                 MAY(CALLED_DEVICE_ID), MAY(LAST_REDIRECT_DEVICE_ID), MAY(TRUNK_NUMBER),
                 MAY(TRUNK_GROUP_NUMBER))},
    [GED188_CALL_HELD_EVENT] = {
        .mask = 0x8,
        FIXED(CALL_EVENT, F(holding_device_type), OUTCOME),
        FLOATING(MUST(CONNECTION_DEVICE_ID), MAY(HOLDING_DEVICE_ID))},
    [GED188_CALL_RETRIEVED_EVENT] = {
        .mask = 0x10,
        FIXED(CALL_EVENT, F(retrieving_device_type), OUTCOME),
        FLOATING(MUST(CONNECTION_DEVICE_ID), MAY(RETRIEVING_DEVICE_ID))},
    [GED188_CALL_CLEARED_EVENT] = {
        .mask = 0x20,
        FIXED(CALL_EVENT, OUTCOME),
        FLOATING(MUST(CONNECTION_DEVICE_ID))},
    [GED188_CALL_CONNECTION_CLEARED_EVENT] = {
        .mask = 0x40,
        FIXED(CALL_EVENT, F(releasing_device_type), OUTCOME),
        FLOATING(MUST(CONNECTION_DEVICE_ID), MAY(RELEASING_DEVICE_ID))},
    [GED188_CALL_ORIGINATED_EVENT] = {
        .mask = 0x80,
        FIXED(CALL_EVENT, LINE, SERVICE, SKILL_GROUP, F(calling_device_type),
              F(called_device_type), OUTCOME),
        FLOATING(MUST(CONNECTION_DEVICE_ID), MAY(CALLING_DEVICE_ID), MAY(CALLED_DEVICE_ID))},
    [GED188_CALL_FAILED_EVENT] = {
        .mask = 0x10000,
        FIXED(CALL_EVENT, F(failing_device_type), F(called_device_type), OUTCOME),
        FLOATING(MUST(CONNECTION_DEVICE_ID), MAY(FAILING_DEVICE_ID), MAY(CALLED_DEVICE_ID))},
    [GED188_CALL_CONFERENCED_EVENT] = {
        .mask = 0x100,
        FIXED(TWO_CALLS, F(controller_device_type), F(added_party_device_type), OUTCOME),
        FLOATING(MUST(PRIMARY_DEVICE_ID), MUST(SECONDARY_DEVICE_ID), MAY(CONTROLLER_DEVICE_ID),
                 MAY(ADDED_PARTY_DEVICE_ID), PARTIES)},
    [GED188_CALL_TRANSFERRED_EVENT] = {
        .mask = 0x200,
        FIXED(TWO_CALLS, F(transferring_device_type), F(transferred_device_type), OUTCOME),
        FLOATING(MUST(PRIMARY_DEVICE_ID), MUST(SECONDARY_DEVICE_ID), MAY(TRANSFERRING_DEVICE_ID),
                 MAY(TRANSFERRED_DEVICE_ID), PARTIES)},
    [GED188_CALL_DIVERTED_EVENT] = {
        .mask = 0x400,
        FIXED(CALL_EVENT, SERVICE, F(diverting_device_type), F(called_device_type), OUTCOME),
        FLOATING(MUST(CONNECTION_DEVICE_ID), MAY(DIVERTING_DEVICE_ID), MAY(CALLED_DEVICE_ID))},
    [GED188_CALL_SERVICE_INITIATED_EVENT] = {
        .mask = 0x800,
        FIXED(CALL_EVENT, LINE, SERVICE, SKILL_GROUP, F(calling_device_type), OUTCOME),
        FLOATING(MUST(CONNECTION_DEVICE_ID), MAY(CALLING_DEVICE_ID), MAY(CALL_REFERENCE_ID))},
    [GED188_CALL_QUEUED_EVENT] = {
        .mask = 0x2,
        FIXED(CALL_EVENT, SERVICE, F(queue_device_type), F(calling_device_type),
              F(called_device_type), F(last_redirect_device_type), F(num_queued),
              F(num_skill_groups), OUTCOME),
        FLOATING(MUST(CONNECTION_DEVICE_ID), MAY(QUEUE_DEVICE_ID), MAY(CALLING_DEVICE_ID),
                 MAY(CALLED_DEVICE_ID), MAY(LAST_REDIRECT_DEVICE_ID), SKILL_GROUPS)},
    [GED188_BEGIN_CALL_EVENT] = {
        .mask = 0x2000,
        FIXED(CALL_CONTEXT, F(called_party_disposition)),
        FLOATING(MUST(CONNECTION_DEVICE_ID), CALLER, ROUTER_KEY, CALL_DATA, CLIENTS,
                 MAY(CALL_REFERENCE_ID))},
    [GED188_END_CALL_EVENT] = {
        .mask = 0x4000,
        FIXED(CALL_EVENT),
        FLOATING(MUST(CONNECTION_DEVICE_ID))},
    [GED188_CALL_DATA_UPDATE_EVENT] = {
        .mask = 0x8000,
        FIXED(CALL_CONTEXT, F(new_connection_device_id_type), F(new_connection_call_id),
              F(called_party_disposition), F(campaign_id), F(query_rule_id)),
        FLOATING(MUST(CONNECTION_DEVICE_ID), MUST(NEW_CONNECTION_DEVICE_ID), CALLER, ROUTER_KEY,
                 CALL_DATA, CUSTOMER, CLIENTS, MAY(CALL_REFERENCE_ID))},
    [GED188_SET_CALL_DATA_REQ] = {
        FIXED(REQUEST, F(connection_device_id_type), F(connection_call_id), NAMED_COUNTS,
              F(call_type), F(called_party_disposition), F(campaign_id), F(query_rule_id)),
        FLOATING(MUST(CONNECTION_DEVICE_ID), MAY(ANI), MAY(CED), CALL_DATA, CUSTOMER, ROUTER_KEY,
                 MAY(ANI_II), MAY(CALL_ORIGINATED_FROM), MAY(CTIOS_CLIENT_ID))},
    [GED188_SET_CALL_DATA_CONF] = {FIXED(F(invoke_id)), NO_FLOATING},
    [GED188_RELEASE_CALL_REQ] = {
        FIXED(REQUEST, F(connection_device_id_type), F(connection_call_id)),
        FLOATING(MUST(CONNECTION_DEVICE_ID))},
    [GED188_RELEASE_CALL_CONF] = {FIXED(F(invoke_id)), NO_FLOATING},
    [GED188_AGENT_STATE_EVENT] = {
        FIXED(F(monitor_id), F(peripheral_id), F(session_id), F(peripheral_type),
              F(skill_group_state), F(state_duration), SKILL_GROUP, F(agent_state),
              F(event_reason_code), TASKS, F(num_flt_skill_groups), F(department_id)),
        FLOATING(MAY(CLIENT_SIGNATURE), AGENT_NAMES, MAY(ACTIVE_TERMINAL), MAY(DURATION),
                 MAY(NEXT_AGENT_STATE), MAY(DIRECTION), SKILL_GROUPS, MAY(SKILL_GROUP_STATE),
                 MAY(MAX_BEYOND_TASK_LIMIT))},
    [GED188_SYSTEM_EVENT] = {
        FIXED(F(pg_status), F(controller_time), F(system_event_id), F(system_event_arg1),
              F(system_event_arg2), F(system_event_arg3), F(event_device_type)),
        FLOATING(MAY(TEXT), MAY(EVENT_DEVICE_ID))},
    [GED188_CLIENT_EVENT_REPORT_REQ] = {
        FIXED(F(invoke_id), F(state)),
        FLOATING(MAY(OBJECT_NAME), MUST(TEXT))},
    [GED188_CLIENT_EVENT_REPORT_CONF] = {FIXED(F(invoke_id)), NO_FLOATING},
    [GED188_CONTROL_FAILURE_CONF] = {
        FIXED(F(invoke_id), F(failure_code), F(peripheral_error_code)),
        FLOATING(MAY(CTIOS_CLIENT_ID))},
    [GED188_QUERY_AGENT_STATE_REQ] = {
        FIXED(REQUEST, F(mrd_id), F(icm_agent_id)),
        FLOATING(AGENT_NAMES, MAY(AGENT_ID_LONG))},
    [GED188_QUERY_AGENT_STATE_CONF] = {
        FIXED(F(invoke_id), F(agent_state), F(num_skill_groups), TASKS, F(department_id)),
        FLOATING(AGENT_NAMES, SKILL_GROUPS, MAY(SKILL_GROUP_STATE), MAY(MAX_BEYOND_TASK_LIMIT))},
    [GED188_SET_AGENT_STATE_REQ] = {
        FIXED(REQUEST, F(agent_state), F(agent_work_mode), F(num_skill_groups),
              F(event_reason_code), F(forced_flag), F(agent_service_req)),
        FLOATING(MUST(AGENT_INSTRUMENT), MAY(ACTIVE_TERMINAL), MAY(AGENT_ID), MAY(AGENT_ID_LONG),
                 MAY(AGENT_PASSWORD), MAY(POSITION_ID), MAY(SUPERVISOR_ID), MAY(SSO_ENABLED),
                 MAY(SKILL_GROUP_NUMBER), MAY(SKILL_GROUP_PRIORITY))},
    [GED188_SET_AGENT_STATE_CONF] = {FIXED(F(invoke_id)), NO_FLOATING},
    [GED188_ALTERNATE_CALL_REQ] = {
        FIXED(REQUEST, F(active_connection_call_id), F(other_connection_call_id),
              F(active_connection_device_id_type), F(other_connection_device_id_type)),
        FLOATING(MUST(ACTIVE_CONNECTION_DEVICE_ID), MUST(OTHER_CONNECTION_DEVICE_ID), SENDER)},
    [GED188_ALTERNATE_CALL_CONF] = {FIXED(F(invoke_id)), NO_FLOATING},
    [GED188_ANSWER_CALL_REQ] = {
        FIXED(CALL_REQUEST),
        FLOATING(MUST(CONNECTION_DEVICE_ID), SENDER)},
    [GED188_ANSWER_CALL_CONF] = {FIXED(F(invoke_id)), NO_FLOATING},
    [GED188_CLEAR_CALL_REQ] = {
        FIXED(CALL_REQUEST),
        FLOATING(MUST(CONNECTION_DEVICE_ID), SENDER)},
    [GED188_CLEAR_CALL_CONF] = {FIXED(F(invoke_id)), NO_FLOATING},
    [GED188_CLEAR_CONNECTION_REQ] = {
        FIXED(CALL_REQUEST, F(requesting_device_id_type)),
        FLOATING(MUST(CONNECTION_DEVICE_ID), MAY(REQUESTING_DEVICE_ID),
                 MAY(REQUESTING_DEVICE_ID_TYPE), SENDER)},
    [GED188_CLEAR_CONNECTION_CONF] = {FIXED(F(invoke_id)), NO_FLOATING},
    [GED188_CONFERENCE_CALL_REQ] = {
        FIXED(REQUEST, F(held_connection_call_id), F(active_connection_call_id),
              F(held_connection_device_id_type), F(active_connection_device_id_type), PLACEMENT,
              DIALING),
        FLOATING(MUST(ACTIVE_CONNECTION_DEVICE_ID), MAY(HELD_CONNECTION_DEVICE_ID),
                 MAY(AGENT_INSTRUMENT), MAY(DIALED_NUMBER), CALL_DATA, CODES)},
    [GED188_CONFERENCE_CALL_CONF] = {
        FIXED(NEW_CALL, F(num_parties), LINE),
        FLOATING(MUST(NEW_CONNECTION_DEVICE_ID), PARTIES)},
    [GED188_CONSULTATION_CALL_REQ] = {
        FIXED(REQUEST, F(active_connection_call_id), F(active_connection_device_id_type),
              PLACEMENT, F(consult_type), DIALING),
        FLOATING(MUST(ACTIVE_CONNECTION_DEVICE_ID), MUST(DIALED_NUMBER), MAY(AGENT_INSTRUMENT),
                 CALL_DATA, CODES)},
    [GED188_CONSULTATION_CALL_CONF] = {
        FIXED(NEW_CALL, LINE),
        FLOATING(MUST(NEW_CONNECTION_DEVICE_ID))},
    [GED188_HOLD_CALL_REQ] = {
        FIXED(CALL_REQUEST, F(reservation)),
        FLOATING(MUST(CONNECTION_DEVICE_ID), SENDER)},
    [GED188_HOLD_CALL_CONF] = {FIXED(F(invoke_id)), NO_FLOATING},
    [GED188_MAKE_CALL_REQ] = {
        FIXED(REQUEST, PLACEMENT, DIALING, F(skill_group_number)),
        FLOATING(MUST(AGENT_INSTRUMENT), MUST(DIALED_NUMBER), CALL_DATA, CODES,
                 MAY(CALL_CONTROL_TABLE))},
    [GED188_MAKE_CALL_CONF] = {
        FIXED(NEW_CALL, LINE),
        FLOATING(MUST(NEW_CONNECTION_DEVICE_ID))},
    [GED188_RECONNECT_CALL_REQ] = {
        FIXED(REQUEST, ACTIVE_AND_HELD),
        FLOATING(MUST(ACTIVE_CONNECTION_DEVICE_ID), MUST(HELD_CONNECTION_DEVICE_ID), SENDER)},
    [GED188_RECONNECT_CALL_CONF] = {FIXED(F(invoke_id)), NO_FLOATING},
    [GED188_RETRIEVE_CALL_REQ] = {
        FIXED(REQUEST, F(held_connection_call_id), F(held_connection_device_id_type)),
        FLOATING(MUST(HELD_CONNECTION_DEVICE_ID), SENDER)},
    [GED188_RETRIEVE_CALL_CONF] = {FIXED(F(invoke_id)), NO_FLOATING},
    [GED188_TRANSFER_CALL_REQ] = {
        FIXED(REQUEST, ACTIVE_AND_HELD, PLACEMENT, DIALING),
        FLOATING(MUST(ACTIVE_CONNECTION_DEVICE_ID), MAY(HELD_CONNECTION_DEVICE_ID),
                 MAY(AGENT_INSTRUMENT), MAY(DIALED_NUMBER), CALL_DATA, CODES)},
    [GED188_TRANSFER_CALL_CONF] = {
        FIXED(NEW_CALL, F(num_parties), LINE),
        FLOATING(MUST(NEW_CONNECTION_DEVICE_ID), PARTIES)},
    [GED188_SNAPSHOT_CALL_REQ] = {
        FIXED(CALL_REQUEST),
        FLOATING(MUST(CONNECTION_DEVICE_ID), MAY(ANI_II))},
    [GED188_SNAPSHOT_CALL_CONF] = {
        FIXED(F(invoke_id), F(call_type), F(num_cti_clients), F(num_call_devices), NAMED_COUNTS,
              F(called_party_disposition)),
        FLOATING(CALLER, MAY(ROUTER_CALL_KEY_DAY), MAY(ROUTER_CALL_KEY_CALL_ID), CALL_DATA,
                 CLIENTS, CONNECTIONS, MAY(CALL_DEVICE_TYPE), MAY(CALL_DEVICE_ID),
                 MAY(CALL_DEVICE_CONNECTION_STATE), MAY(CALL_REFERENCE_ID))},
    [GED188_SNAPSHOT_DEVICE_REQ] = {
        FIXED(REQUEST, F(snapshot_device_type)),
        FLOATING(MUST(AGENT_INSTRUMENT))},
    [GED188_SNAPSHOT_DEVICE_CONF] = {
        FIXED(F(invoke_id), F(num_calls)),
        FLOATING(CONNECTIONS, MAY(CALL_STATE), MAY(SILENT_MONITOR_STATUS))},
    [GED188_CALL_DEQUEUED_EVENT] = {
        .mask = 0x40000,
        FIXED(CALL_EVENT, F(queue_device_type), SERVICE, F(num_queued), F(num_skill_groups),
              OUTCOME),
        FLOATING(MUST(CONNECTION_DEVICE_ID), SKILL_GROUPS)},
    [GED188_MONITOR_START_REQ] = {
        FIXED(REQUEST, F(connection_call_id), F(call_msg_mask), F(agent_state_mask),
              F(connection_device_id_type), F(monitored_device_type)),
        FLOATING(MAY(CONNECTION_DEVICE_ID), MAY(MONITORED_DEVICE_ID))},
    [GED188_MONITOR_START_CONF] = {FIXED(F(invoke_id), F(monitor_id)), NO_FLOATING},
    [GED188_MONITOR_STOP_REQ] = {FIXED(F(invoke_id), F(monitor_id)), NO_FLOATING},
    [GED188_MONITOR_STOP_CONF] = {FIXED(F(invoke_id)), NO_FLOATING},
    [GED188_CHANGE_MONITOR_MASK_REQ] = {
        FIXED(F(invoke_id), F(monitor_id), F(call_msg_mask), F(agent_state_mask)),
        FLOATING(MAY(CTIOS_CLIENT_ID))},
    [GED188_CHANGE_MONITOR_MASK_CONF] = {FIXED(F(invoke_id)), NO_FLOATING},
    [GED188_AGENT_PRE_CALL_EVENT] = {
        .mask = 0x80000,
        FIXED(F(monitor_id), NAMED_COUNTS, SERVICE, SKILL_GROUP, F(mrd_id),
              F(agent_skill_target_id)),
        FLOATING(MUST(AGENT_INSTRUMENT), ROUTER_KEY, MAY(ANI), MAY(DIALED_NUMBER), MAY(CED),
                 VARIABLES)},
    [GED188_AGENT_PRE_CALL_ABORT_EVENT] = {
        .mask = 0x100000,
        FIXED(F(monitor_id), F(mrd_id)),
        FLOATING(MUST(AGENT_INSTRUMENT), ROUTER_KEY)},
    [GED188_STANDBY_ACTIVE_EVENT] = {.since = GED188_VERSION_STANDBY, FIXED(0), NO_FLOATING},
};
/* clang-format on */

const struct ged188_layout *ged188_layout_of(uint32_t type)
{
    return type <= GED188_TYPE_MAX && layouts[type].fixed != NULL ? &layouts[type] : NULL;
}

const struct ged188_tag_row *ged188_layout_tag(uint32_t tag)
{
    return tag <= GED188_TAG_MAX && tags[tag].name != NULL ? &tags[tag] : NULL;
}

const char *ged188_layout_name(uint32_t type)
{
    return type <= GED188_TYPE_MAX ? names[type] : NULL;
}

const struct ged188_field_row *ged188_layout_field(uint16_t field)
{
    ASSERT(field > FIELD_END && field < FIELD_COUNT);
    return &fields[field];
}

bool ged188_layout_takes(const struct ged188_layout *layout, uint32_t tag)
{
    for (const uint16_t *t = layout->floating; *t != 0; t++) {
        if ((*t & ~GED188_REQUIRED) == tag) {
            return true;
        }
    }
    return false;
}

bool ged188_layout_is_request(uint32_t type)
{
    const char *name = ged188_layout_name(type);
    return name != NULL && strcmp(strrchr(name, '_'), "_REQ") == 0;
}

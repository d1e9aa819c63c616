#include "node/config/topology_raw.h"

#include <stddef.h>
#include <stdio.h>
#include <string.h>

/* libcyaml expects the length of a sequence `x` in a member named `x_count`. */
#define ALWAYS   CYAML_FLAG_DEFAULT
#define MAYBE    CYAML_FLAG_OPTIONAL
#define LIST     CYAML_FLAG_POINTER
#define MAYLIST  (CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL)
#define COUNT(a) ((uint32_t)(sizeof(a) / sizeof(a)[0]))

#define NAME(key, type, member, flags) \
    CYAML_FIELD_STRING(key, flags, struct type, member, (MAYBE & (flags)) != 0 ? 0 : 1)
#define UINT(key, type, member, flags) CYAML_FIELD_UINT(key, flags, struct type, member)
#define TEXT(key, type, member, flags, length)                                                \
    CYAML_FIELD_STRING_PTR(key, CYAML_FLAG_POINTER | MAYBE | (flags), struct type, member, 1, \
                           length)
#define PLACE(type)           TEXT("place", type, place, 0, NAME_LEN - 1)
#define OWN_NAME(type)        TEXT("name", type, name, 0, NAME_LEN - 1)
#define MAPPING(type, fields) {CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct type, fields)}

static const cyaml_strval_t roles[] = {{"publisher", RAW_PUBLISHER},
                                       {"subscriber", RAW_SUBSCRIBER}};
static const cyaml_strval_t services[] = {
    {"callmanager", RAW_CALLMANAGER}, {"ctimanager", RAW_CTIMANAGER}, {"tftp", RAW_TFTP}};
static const cyaml_strval_t sides[] = {{"A", SIDE_A}, {"B", SIDE_B}};
static const cyaml_strval_t profiles[] = {{"lab", RAW_LAB}, {"srnd", RAW_SRND}, {"slow", RAW_SLOW}};

const cyaml_strval_t topology_raw_reads[2] = {{"entry", TOPOLOGY_READS_ENTRY},
                                              {"index", TOPOLOGY_READS_INDEX}};

#define WORD(prefix, name, word, meaning) {#word, prefix##_##name},
static const cyaml_strval_t fallbacks[] = {FALLBACK_MAP(WORD)};
static const cyaml_strval_t controls[] = {CONTROL_MAP(WORD)};
static const cyaml_strval_t logins[] = {LOGIN_MAP(WORD)};
static const cyaml_strval_t protocols[] = {PROTOCOL_MAP(WORD)};
static const cyaml_strval_t cut_rows[] = {CUT_ROW_MAP(WORD)};
static const cyaml_strval_t partitions[] = {PARTITION_MAP(WORD)};
#undef WORD

static const cyaml_schema_value_t service_schema = {
    CYAML_VALUE_ENUM(CYAML_FLAG_STRICT, enum raw_service, services, COUNT(services))};
static const cyaml_schema_value_t name_schema = {
    CYAML_VALUE_STRING(CYAML_FLAG_DEFAULT, char[NAME_LEN], 1, NAME_LEN - 1)};

#define WORD(name, word, meaning) {word, GUESS_##name},
static const cyaml_strval_t site_guesses[] = {GUESS_SITE_MAP(WORD)};
#undef WORD
static const cyaml_strval_t node_guesses[] = {
    {"server", GUESS_SERVER}, {"place", GUESS_PLACE}, {"role", GUESS_ROLE}};
static const cyaml_strval_t pg_guesses[] = {
    {"server", GUESS_SERVER}, {"place", GUESS_PLACE}, {"ctimanager", GUESS_CTIMANAGER}};
static const cyaml_strval_t controller_guesses[] = {{"server", GUESS_SERVER},
                                                    {"place", GUESS_PLACE}};

#define GUESS(words) CYAML_VALUE_ENUM(CYAML_FLAG_STRICT, enum guess, words, COUNT(words))
static const cyaml_schema_value_t site_guess = {GUESS(site_guesses)};
static const cyaml_schema_value_t node_guess = {GUESS(node_guesses)};
static const cyaml_schema_value_t pg_guess = {GUESS(pg_guesses)};
static const cyaml_schema_value_t controller_guess = {GUESS(controller_guesses)};
#define GUESSED(type, kind)                                                          \
    CYAML_FIELD_SEQUENCE("guessed", MAYLIST | CYAML_FLAG_FLOW, struct type, guessed, \
                         &kind##_guess, 0, COUNT(kind##_guesses))

static const cyaml_schema_field_t node_fields[] = {
    NAME("name", raw_node, name, ALWAYS),
    CYAML_FIELD_ENUM("role", CYAML_FLAG_STRICT, struct raw_node, role, roles, COUNT(roles)),
    UINT("host", raw_node, host, ALWAYS),
    CYAML_FIELD_SEQUENCE("services", LIST | CYAML_FLAG_FLOW, struct raw_node, services,
                         &service_schema, 0, RAW_SERVICES),
    CYAML_FIELD_BOOL_PTR("member", CYAML_FLAG_POINTER | MAYBE, struct raw_node, member),
    PLACE(raw_node),
    CYAML_FIELD_UINT_PTR("capacity", CYAML_FLAG_POINTER | MAYBE, struct raw_node, capacity),
    GUESSED(raw_node, node),
    CYAML_FIELD_END};
static const cyaml_schema_field_t pg_fields[] = {
    NAME("name", raw_side, name, ALWAYS),
    CYAML_FIELD_ENUM("side", CYAML_FLAG_STRICT, struct raw_side, side, sides, COUNT(sides)),
    UINT("host", raw_side, host, ALWAYS),
    UINT("pair", raw_side, pair, ALWAYS),
    NAME("ctimanager", raw_side, ctimanager, ALWAYS),
    PLACE(raw_side),
    GUESSED(raw_side, pg),
    CYAML_FIELD_END};
static const cyaml_schema_field_t controller_fields[] = {
    NAME("name", raw_side, name, ALWAYS),
    CYAML_FIELD_ENUM("side", CYAML_FLAG_STRICT, struct raw_side, side, sides, COUNT(sides)),
    UINT("host", raw_side, host, ALWAYS),
    PLACE(raw_side),
    GUESSED(raw_side, controller),
    CYAML_FIELD_END};
static const cyaml_schema_field_t desktop_server_fields[] = {
    NAME("name", raw_side, name, ALWAYS), UINT("host", raw_side, host, ALWAYS),
    UINT("pair", raw_side, pair, ALWAYS), PLACE(raw_side), CYAML_FIELD_END};
static const cyaml_schema_field_t fleet_fields[] = {NAME("name", raw_proc, name, ALWAYS),
                                                    UINT("host", raw_proc, host, ALWAYS),
                                                    PLACE(raw_proc), CYAML_FIELD_END};
static const cyaml_schema_field_t proc_fields[] = {
    NAME("name", raw_proc, name, ALWAYS), UINT("host", raw_proc, host, ALWAYS), CYAML_FIELD_END};
static const cyaml_schema_field_t group_fields[] = {
    NAME("name", raw_group, name, ALWAYS),
    CYAML_FIELD_SEQUENCE("members", LIST | CYAML_FLAG_FLOW, struct raw_group, members, &name_schema,
                         1, GROUP_MEMBERS_MAX),
    CYAML_FIELD_END};
static const cyaml_schema_field_t sip_phone_fields[] = {
    TEXT("user", raw_sip_phone, user, 0, NAME_LEN - 1),
    TEXT("secret", raw_sip_phone, secret, 0, SIP_SECRET_LEN - 1), CYAML_FIELD_END};
static const cyaml_schema_field_t sip_trunk_fields[] = {
    NAME("address", raw_sip_trunk, address, ALWAYS), CYAML_FIELD_END};
#define SIP(type, fields) \
    CYAML_FIELD_MAPPING_PTR("sip", CYAML_FLAG_POINTER | MAYBE, struct type, sip, fields)
static const cyaml_schema_field_t phones_fields[] = {
    NAME("first", raw_phones, first, MAYBE),
    UINT("count", raw_phones, count, MAYBE),
    TEXT("number", raw_phones, number, 0, NUMBER_LEN - 1),
    NAME("group", raw_phones, group, ALWAYS),
    NAME("fleet", raw_phones, fleet, MAYBE),
    OWN_NAME(raw_phones),
    PLACE(raw_phones),
    SIP(raw_phones, sip_phone_fields),
    CYAML_FIELD_ENUM_PTR("protocol", CYAML_FLAG_STRICT | CYAML_FLAG_POINTER | MAYBE,
                         struct raw_phones, protocol, protocols, COUNT(protocols)),
    CYAML_FIELD_END};
static const cyaml_schema_field_t gateway_fields[] = {
    NAME("name", raw_gateway, name, ALWAYS),
    UINT("channels", raw_gateway, channels, ALWAYS),
    NAME("group", raw_gateway, group, ALWAYS),
    NAME("fleet", raw_gateway, fleet, MAYBE),
    PLACE(raw_gateway),
    SIP(raw_gateway, sip_trunk_fields),
    CYAML_FIELD_BOOL_PTR("trunk", CYAML_FLAG_POINTER | MAYBE, struct raw_gateway, trunk),
    CYAML_FIELD_SEQUENCE("cvp", LIST | MAYBE | CYAML_FLAG_FLOW, struct raw_gateway, cvp,
                         &name_schema, 0, GATEWAY_CVP_MAX),
    CYAML_FIELD_END};
#define AMOUNT(key) CYAML_FIELD_UINT_PTR(#key, CYAML_FLAG_POINTER | MAYBE, struct raw_branch, key)
static const cyaml_schema_field_t branch_fields[] = {
    NAME("name", raw_branch, name, ALWAYS),
    AMOUNT(count),
    TEXT("first", raw_branch, first, 0, NUMBER_LEN - 1),
    AMOUNT(phones),
    AMOUNT(channels),
    TEXT("group", raw_branch, group, 0, NAME_LEN - 1),
    TEXT("fleet", raw_branch, fleet, 0, NAME_LEN - 1),
    CYAML_FIELD_SEQUENCE("links", MAYLIST | CYAML_FLAG_FLOW, struct raw_branch, links, &name_schema,
                         0, NODES_MAX),
    CYAML_FIELD_BOOL("srst", MAYBE, struct raw_branch, srst),
    TEXT("srst_delay", raw_branch, srst_delay, 0, RAW_WORD_LEN - 1),
    TEXT("connection_monitor", raw_branch, connection_monitor, 0, RAW_WORD_LEN - 1),
    CYAML_FIELD_END};
static const cyaml_strval_t carried[] = {
    {"both", WAN_BOTH}, {"visible", WAN_VISIBLE}, {"private", WAN_PRIVATE}};
static const cyaml_schema_field_t link_fields[] = {
    NAME("name", raw_link, name, ALWAYS),
    CYAML_FIELD_SEQUENCE("between", LIST | CYAML_FLAG_FLOW, struct raw_link, between, &name_schema,
                         2, 2),
    CYAML_FIELD_ENUM("carries", CYAML_FLAG_STRICT | MAYBE, struct raw_link, carries, carried,
                     COUNT(carried)),
    CYAML_FIELD_END};
static const cyaml_schema_field_t skill_fields[] = {NAME("name", raw_skill, name, ALWAYS),
                                                    UINT("number", raw_skill, number, ALWAYS),
                                                    CYAML_FIELD_END};
static const cyaml_schema_field_t dialled_fields[] = {NAME("number", raw_dialled, number, ALWAYS),
                                                      NAME("group", raw_dialled, group, ALWAYS),
                                                      NAME("skill", raw_dialled, skill, ALWAYS),
                                                      UINT("pair", raw_dialled, pair, ALWAYS),
                                                      OWN_NAME(raw_dialled),
                                                      CYAML_FIELD_END};
static const cyaml_schema_field_t agents_fields[] = {
    UINT("first", raw_agents, first, ALWAYS),
    UINT("count", raw_agents, count, ALWAYS),
    NAME("phone", raw_agents, phone, ALWAYS),
    NAME("skill", raw_agents, skill, ALWAYS),
    CYAML_FIELD_BOOL("spread", MAYBE, struct raw_agents, spread),
    UINT("pair", raw_agents, pair, ALWAYS),
    CYAML_FIELD_END};
static const cyaml_schema_field_t traffic_fields[] = {
    UINT("seed", raw_traffic, seed, MAYBE),
    NAME("agent_calls_per_second", raw_traffic, agent_calls_per_second, MAYBE),
    NAME("phone_calls_per_second", raw_traffic, phone_calls_per_second, MAYBE),
    NAME("talk", raw_traffic, talk, MAYBE),
    NAME("wrapup", raw_traffic, wrapup, MAYBE),
    NAME("ring", raw_traffic, ring, MAYBE),
    NAME("patience", raw_traffic, patience, MAYBE),
    UINT("hold_percent", raw_traffic, hold_percent, MAYBE),
    UINT("transfer_percent", raw_traffic, transfer_percent, MAYBE),
    UINT("conference_percent", raw_traffic, conference_percent, MAYBE),
    CYAML_FIELD_UINT_PTR("fickle_percent", CYAML_FLAG_POINTER | MAYBE, struct raw_traffic,
                         fickle_percent),
    CYAML_FIELD_END};

#define POLICY(key, words) \
    CYAML_FIELD_ENUM(#key, CYAML_FLAG_STRICT | MAYBE, struct raw_policies, key, words, COUNT(words))
static const cyaml_schema_field_t policies_fields[] = {
    POLICY(fallback, fallbacks), POLICY(control, controls), POLICY(login, logins),
    POLICY(cut_row, cut_rows),
    /* A key that the releases lack is a pointer, so that it is written only if the file has it.
     * Otherwise the hash of an unchanged topology would change. */
    CYAML_FIELD_ENUM_PTR("partition", CYAML_FLAG_STRICT | CYAML_FLAG_POINTER | MAYBE,
                         struct raw_policies, partition, partitions, COUNT(partitions)),
    CYAML_FIELD_BOOL_PTR("pg_counts_once", CYAML_FLAG_POINTER | MAYBE, struct raw_policies,
                         pg_counts_once),
    CYAML_FIELD_END};

static const cyaml_schema_field_t networks_fields[] = {
    NAME("visible", raw_networks, visible_net, MAYBE),
    NAME("private", raw_networks, private_net, MAYBE), CYAML_FIELD_END};

static const cyaml_schema_field_t monitors_fields[] = {
    UINT("route_points_per_s", raw_monitors, route_points_per_s, MAYBE),
    UINT("phones_per_s", raw_monitors, phones_per_s, MAYBE), CYAML_FIELD_END};

const cyaml_schema_field_t topology_raw_raft_fields[] = {
    TEXT("election_timeout", raw_raft, election_timeout, 0, RAW_WORD_LEN - 1),
    TEXT("election_spread", raw_raft, election_spread, 0, RAW_WORD_LEN - 1),
    TEXT("heartbeat", raw_raft, heartbeat, 0, RAW_WORD_LEN - 1),
    CYAML_FIELD_BOOL_PTR("pre_vote", CYAML_FLAG_POINTER | MAYBE, struct raw_raft, pre_vote),
    CYAML_FIELD_BOOL_PTR("fast_failover", CYAML_FLAG_POINTER | MAYBE, struct raw_raft,
                         fast_failover),
    CYAML_FIELD_UINT_PTR("voters", CYAML_FLAG_POINTER | MAYBE, struct raw_raft, voters),
    UINT("snapshot_every", raw_raft, snapshot_every, MAYBE),
    UINT("snapshot_keeps", raw_raft, snapshot_keeps, MAYBE),
    CYAML_FIELD_UINT_PTR("commands_per_entry", CYAML_FLAG_POINTER | MAYBE, struct raw_raft,
                         commands_per_entry),
    CYAML_FIELD_UINT_PTR("entries_in_flight", CYAML_FLAG_POINTER | MAYBE, struct raw_raft,
                         entries_in_flight),
    CYAML_FIELD_ENUM_PTR("reads", CYAML_FLAG_POINTER | CYAML_FLAG_STRICT | MAYBE, struct raw_raft,
                         reads, topology_raw_reads, COUNT(topology_raw_reads)),
    CYAML_FIELD_END};

#define TIMER(key, ...) TEXT(#key, raw_timers, texts[TIMER_KEY_##key], 0, RAW_WORD_LEN - 1),
static const cyaml_schema_field_t timers_fields[] = {TIMER_KEYS_MAP(TIMER, TIMER) CYAML_FIELD_END};

static const cyaml_schema_field_t drive_fields[] = {UINT("first", topology_drive, first, ALWAYS),
                                                    UINT("count", topology_drive, count, ALWAYS),
                                                    CYAML_FIELD_END};
static const cyaml_schema_value_t drive_schema = MAPPING(topology_drive, drive_fields);
static const cyaml_schema_field_t own_clients_fields[] = {
    UINT("all_events", topology_own_clients, all_events, MAYBE),
    CYAML_FIELD_BOOL("desktops", MAYBE, struct topology_own_clients, desktops),
    CYAML_FIELD_BOOL("misbehaving", MAYBE, struct topology_own_clients, misbehaving),
    CYAML_FIELD_END};
static const cyaml_schema_field_t cti_server_fields[] = {
    TEXT("password", raw_cti_server, password, 0, CTI_PASSWORD_LEN - 1),
    CYAML_FIELD_SEQUENCE("drives", MAYLIST, struct raw_cti_server, drives, &drive_schema, 0,
                         CTI_DRIVES_MAX),
    CYAML_FIELD_MAPPING_PTR("own_clients", CYAML_FLAG_POINTER | MAYBE, struct raw_cti_server,
                            own_clients, own_clients_fields),
    CYAML_FIELD_END};

static const cyaml_schema_value_t node_schema = MAPPING(raw_node, node_fields);
static const cyaml_schema_value_t pg_schema = MAPPING(raw_side, pg_fields);
static const cyaml_schema_value_t controller_schema = MAPPING(raw_side, controller_fields);
static const cyaml_schema_value_t desktop_server_schema = MAPPING(raw_side, desktop_server_fields);
static const cyaml_schema_value_t fleet_schema = MAPPING(raw_proc, fleet_fields);
static const cyaml_schema_value_t proc_schema = MAPPING(raw_proc, proc_fields);
static const cyaml_schema_value_t group_schema = MAPPING(raw_group, group_fields);
static const cyaml_schema_value_t phones_schema = MAPPING(raw_phones, phones_fields);
static const cyaml_schema_value_t gateway_schema = MAPPING(raw_gateway, gateway_fields);
static const cyaml_schema_value_t branch_schema = MAPPING(raw_branch, branch_fields);
static const cyaml_schema_value_t link_schema = MAPPING(raw_link, link_fields);
static const cyaml_schema_value_t skill_schema = MAPPING(raw_skill, skill_fields);
static const cyaml_schema_value_t dialled_schema = MAPPING(raw_dialled, dialled_fields);
static const cyaml_schema_value_t agents_schema = MAPPING(raw_agents, agents_fields);

#define SEQUENCE(key, flags, schema, min, max) \
    CYAML_FIELD_SEQUENCE(#key, flags, struct raw_topology, key, &(schema), min, max)

static const cyaml_schema_field_t topology_fields[] = {
    NAME("name", raw_topology, name, ALWAYS),
    CYAML_FIELD_ENUM("profile", CYAML_FLAG_STRICT | MAYBE, struct raw_topology, profile, profiles,
                     COUNT(profiles)),
    SEQUENCE(nodes, LIST, node_schema, 1, NODES_MAX),
    SEQUENCE(peripheral_gateways, MAYLIST, pg_schema, 0, PG_SIDES_MAX),
    SEQUENCE(controllers, MAYLIST, controller_schema, 0, 2),
    SEQUENCE(desktop_servers, MAYLIST, desktop_server_schema, 0, DESKTOPS_MAX),
    SEQUENCE(admin_servers, MAYLIST, fleet_schema, 0, ADMINS_MAX),
    SEQUENCE(fleets, MAYLIST, fleet_schema, 0, FLEETS_MAX),
    SEQUENCE(recorders, MAYLIST, proc_schema, 0, 1),
    SEQUENCE(groups, MAYLIST, group_schema, 0, GROUPS_MAX),
    SEQUENCE(phones, MAYLIST, phones_schema, 0, PHONES_MAX),
    SEQUENCE(gateways, MAYLIST, gateway_schema, 0, GATEWAYS_MAX),
    SEQUENCE(skills, MAYLIST, skill_schema, 0, SKILLS_MAX),
    SEQUENCE(dialled, MAYLIST, dialled_schema, 0, DIALLED_MAX),
    SEQUENCE(agents, MAYLIST, agents_schema, 0, AGENTS_MAX),
    SEQUENCE(branches, MAYLIST, branch_schema, 0, PLACES_MAX),
    SEQUENCE(links, MAYLIST, link_schema, 0, WAN_LINKS_MAX),
    TEXT("devices", raw_topology, devices, CYAML_FLAG_SCALAR_LITERAL, YAML_FILE_BYTES_MAX),
    CYAML_FIELD_MAPPING("traffic", MAYBE, struct raw_topology, traffic, traffic_fields),
    CYAML_FIELD_MAPPING("policies", MAYBE, struct raw_topology, policies, policies_fields),
    CYAML_FIELD_MAPPING("networks", MAYBE, struct raw_topology, networks, networks_fields),
    CYAML_FIELD_MAPPING_PTR("monitors", CYAML_FLAG_POINTER | MAYBE, struct raw_topology, monitors,
                            monitors_fields),
    CYAML_FIELD_MAPPING_PTR("srnd_timers", CYAML_FLAG_POINTER | MAYBE, struct raw_topology,
                            srnd_timers, timers_fields),
    CYAML_FIELD_MAPPING_PTR("raft", CYAML_FLAG_POINTER | MAYBE, struct raw_topology, raft,
                            topology_raw_raft_fields),
    CYAML_FIELD_MAPPING_PTR("cti_server", CYAML_FLAG_POINTER | MAYBE, struct raw_topology,
                            cti_server, cti_server_fields),
    GUESSED(raw_topology, site),
    CYAML_FIELD_END};

const cyaml_schema_value_t topology_raw_schema = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_POINTER, struct raw_topology, topology_fields)};

bool topology_raw_network(const char *text, char ret_block[BLOCK_LEN])
{
    unsigned a = 0;
    unsigned b = 0;
    unsigned c = 0;
    char again[RAW_WORD_LEN];
    if (sscanf(text, "%3u.%3u.%3u.0/24", &a, &b, &c) != 3 || a < 1 || a > 223 || b > 255 ||
        c > 255) {
        return false;
    }

    snprintf(again, sizeof again, "%u.%u.%u.0/24", a, b, c);
    if (strcmp(again, text) != 0) {
        return false; /* sscanf accepts extra characters; the round trip does not */
    }

    snprintf(ret_block, BLOCK_LEN, "%u.%u.%u", a, b, c);
    return true;
}

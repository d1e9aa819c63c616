#include "cluster/chaos/scenario/scenario_site.h"

#include "cluster/sim/sim_topology.h"
#include "node/base/number.h"
#include "node/config/topology_raw.h"

#include <inttypes.h>

#define RATE_MAX_MPS 100000

#define TEXT(key) CYAML_FIELD_STRING(#key, CYAML_FLAG_DEFAULT, struct scenario_site, key, 1)

#define NUMBER(key, flags) CYAML_FIELD_UINT(#key, flags, struct scenario_site, key)

const cyaml_schema_field_t scenario_site_fields[] = {
    TEXT(profile),
    NUMBER(nodes, CYAML_FLAG_DEFAULT),
    NUMBER(pg_pairs, CYAML_FLAG_DEFAULT),
    NUMBER(controllers, CYAML_FLAG_DEFAULT),
    NUMBER(fleets, CYAML_FLAG_DEFAULT),
    NUMBER(groups, CYAML_FLAG_DEFAULT),
    NUMBER(phones, CYAML_FLAG_DEFAULT),
    NUMBER(sip_phones, CYAML_FLAG_OPTIONAL),
    NUMBER(cti_clients, CYAML_FLAG_OPTIONAL),
    NUMBER(agents, CYAML_FLAG_DEFAULT),
    NUMBER(gateways, CYAML_FLAG_DEFAULT),
    TEXT(agent_calls_per_second),
    TEXT(phone_calls_per_second),
    NUMBER(traffic_seed, CYAML_FLAG_OPTIONAL),
    NUMBER(snapshot_every, CYAML_FLAG_OPTIONAL),
    CYAML_FIELD_ENUM("reads", CYAML_FLAG_STRICT | CYAML_FLAG_OPTIONAL, struct scenario_site, reads,
                     topology_raw_reads, CYAML_ARRAY_LEN(topology_raw_reads)),
    CYAML_FIELD_BOOL("islands", CYAML_FLAG_OPTIONAL, struct scenario_site, islands),
    CYAML_FIELD_END};

static void judge_range(struct yaml_file *f, const char *key, uint32_t value, uint32_t least,
                        uint32_t most)
{
    if (value < least || value > most) {
        yaml_file_complain(f, yaml_file_at(f, "site.%s", key), NULL, "%s must be from %u to %u",
                           key, least, most);
    }
}

static void judge_rate(struct yaml_file *f, const char *key, const char *rate)
{
    uint32_t mps = 0;
    if (!number_read_rate(rate, &mps) || mps > RATE_MAX_MPS) {
        yaml_file_complain(f, yaml_file_at(f, "site.%s", key), "for example 8 or 0.5",
                           "%s '%s' is not a number from 0 to %d", key, rate, RATE_MAX_MPS / 1000);
    }
}

void scenario_site_judge(struct yaml_file *f, const struct scenario_site *site)
{
    struct topology_timers timers;
    if (topology_profile(site->profile, &timers) != ERR_OK) {
        yaml_file_complain(f, yaml_file_at(f, "site.profile"), NULL,
                           "profile '%s' is not one of lab, srnd, slow", site->profile);
    }

    judge_range(f, "nodes", site->nodes, SIM_TOPOLOGY_NODES_MIN, SIM_TOPOLOGY_NODES_MAX);
    judge_range(f, "pg_pairs", site->pg_pairs, 1, 2);
    judge_range(f, "controllers", site->controllers, 1, 2);
    judge_range(f, "fleets", site->fleets, 1, 2);
    judge_range(f, "groups", site->groups, 1, 3);
    judge_range(f, "phones", site->phones, SIM_TOPOLOGY_PHONES_MIN, SIM_TOPOLOGY_PHONES_MAX);
    judge_range(f, "sip_phones", site->sip_phones, 0, site->phones);
    judge_range(f, "agents", site->agents, site->pg_pairs, site->phones);
    judge_range(f, "cti_clients", site->cti_clients, 0, CTI_OWN_CLIENTS_MAX);
    judge_range(f, "gateways", site->gateways, 1, 4);
    judge_range(f, "snapshot_every", site->snapshot_every, 0, SCENARIO_SITE_SNAPSHOT_MAX);

    judge_rate(f, "agent_calls_per_second", site->agent_calls_per_second);
    judge_rate(f, "phone_calls_per_second", site->phone_calls_per_second);
}

void scenario_site_print(FILE *out, const struct scenario_site *site)
{
    fprintf(out, "site: {profile: %s, nodes: %u, pg_pairs: %u, controllers: %u, fleets: %u, ",
            site->profile, site->nodes, site->pg_pairs, site->controllers, site->fleets);
    fprintf(out, "groups: %u, phones: %u, agents: %u, gateways: %u,\n", site->groups, site->phones,
            site->agents, site->gateways);
    fprintf(out, "       agent_calls_per_second: %s, phone_calls_per_second: %s",
            site->agent_calls_per_second, site->phone_calls_per_second);

    if (site->sip_phones != 0) {
        fprintf(out, ", sip_phones: %u", site->sip_phones);
    }
    if (site->cti_clients != 0) {
        fprintf(out, ", cti_clients: %u", site->cti_clients);
    }
    if (site->islands) {
        fputs(", islands: true", out);
    }
    if (site->traffic_seed != 0 || site->traffic_seed_given) {
        fprintf(out, ", traffic_seed: %" PRIu64, site->traffic_seed);
    }
    if (site->snapshot_every != 0) {
        fprintf(out, ", snapshot_every: %u", site->snapshot_every);
    }
    if (site->reads == TOPOLOGY_READS_ENTRY) {
        fputs(", reads: entry", out);
    }
    fputs("}\n", out);
}

uint32_t scenario_site_mps(const char *rate)
{
    uint32_t mps = 0;
    const bool valid = number_read_rate(rate, &mps);
    ASSERT(valid);
    return mps;
}

void scenario_site_rate(uint32_t mps, char ret[NAME_LEN])
{
    snprintf(ret, NAME_LEN, "%u.%03u", mps / 1000, mps % 1000);
}

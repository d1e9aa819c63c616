#include "cluster/control/site/import_text.h"

#include "cluster/control/site/import_assumptions.h"
#include "cluster/control/terminal/memory.h"
#include "node/base/minmax.h"
#include "node/base/number.h"
#include "node/base/plural.h"

#define FIRST_PAIR  5000
#define FIRST_SKILL 5101
#define FIRST_AGENT 900001

/* The nodes have the hosts from 1. */
#define FIRST_PG_HOST         31
#define FIRST_CONTROLLER_HOST 51
#define FIRST_FLEET_HOST      61
#define RECORDER_HOST         71u

/* Made-up traffic, in thousandths of a call per second. The caps keep a large site quick. */
#define CALLS_PER_AGENT_M 60
#define CALLS_PER_PHONE_M 5
#define AGENT_CALLS_MAX_M 20000u
#define PHONE_CALLS_MAX_M 5000u

#define SPREADSHEET_DIGITS 11 /* a spreadsheet shows a longer number as 4.42079E+11 */

/* -- The topology -- */

/* Write `before`, and the text as a YAML scalar in quotes. */
static void put_name(FILE *f, const char *before, const char *text)
{
    fprintf(f, "%s\"", before);
    for (const unsigned char *c = (const unsigned char *)text; *c != '\0'; c++) {
        if (*c == '"' || *c == '\\') {
            fputc('\\', f);
        }
        fputc(*c, f);
    }
    fputc('"', f);
}

static const char *services_of(const struct import_plan *p, const struct import_node *node)
{
    if (!node->serves) {
        return "";
    }
    return p->pairs_n > 0 ? "callmanager, ctimanager" : "callmanager";
}

static void write_nodes(FILE *f, const struct import_plan *p)
{
    fputc('\n', f);
    import_assumptions_nodes(f, p);

    fputs("nodes:\n", f);
    for (uint32_t i = 0; i < p->nodes_n; i++) {
        const struct import_node *node = &p->nodes[i];
        fprintf(f, "  - {name: %s, role: %s, host: %u, services: [%s]}\n", node->name,
                node->publisher ? "publisher" : "subscriber", i + 1, services_of(p, node));
    }

    if (p->islands) {
        fputs("\n# Either of two servers goes on alone, as in Unified CM: "
              "docs/reference/policies.md\n"
              "policies: {partition: islands}\n",
              f);
    }
}

static void write_groups(FILE *f, const struct import_plan *p)
{
    fputs("\ngroups:\n", f);
    for (const struct import_group *group = p->groups; group < p->groups + p->groups_n; group++) {
        if (group->members_n == 0) {
            continue;
        }

        put_name(f, "  - {name: ", group->name);
        for (uint32_t i = 0; i < group->members_n; i++) {
            fprintf(f, "%s%s", i == 0 ? ", members: [" : ", ", group->members[i]);
        }
        fputs("]}\n", f);
    }
}

static void write_centre(FILE *f, const struct import_plan *p)
{
    fputs("peripheral_gateways:\n", f);
    for (uint32_t i = 0; i < 2 * p->pairs_n; i++) {
        const struct import_pair *pair = &p->pairs[i / 2];
        fprintf(f, "  - {name: %s, side: %c, host: %u, pair: %u, ctimanager: %s}\n",
                pair->sides[i % 2], "AB"[i % 2], FIRST_PG_HOST + i, FIRST_PAIR + i / 2,
                pair->ctimanagers[i % 2]);
    }

    fputs("controllers:\n", f);
    for (uint32_t i = 0; i < 2; i++) {
        fprintf(f, "  - {name: %s, side: %c, host: %u}\n", p->controllers[i], "AB"[i],
                FIRST_CONTROLLER_HOST + i);
    }

    fputs("skills:\n", f);
    for (uint32_t i = 0; i < p->pairs_n; i++) {
        fprintf(f, "  - {name: %s, number: %u}\n", p->pairs[i].skill, FIRST_SKILL + i);
    }
}

static void write_own_processes(FILE *f, const struct import_plan *p)
{
    fputs(
        "\n# These are no servers: a fleet plays the devices, and the recorder keeps the events.\n"
        "fleets:\n",
        f);
    for (uint32_t i = 0; i < p->fleets_n; i++) {
        fprintf(f, "  - {name: %s, host: %u}\n", p->fleets[i], FIRST_FLEET_HOST + i);
    }
    fprintf(f, "recorders:\n  - {name: %s, host: %u}\n", p->recorder, RECORDER_HOST);
}

static void write_srsts(FILE *f, const struct import_plan *p)
{
    if (p->real_srsts.n == 0) {
        return;
    }

    fputc('\n', f);
    import_assumptions_srst(f, p);
    for (const struct import_srst *srst = p->srsts; srst < p->srsts + p->real_srsts.n; srst++) {
        fprintf(f, "# SRST reference %s%s%s: %u %s\n", srst->name,
                srst->address[0] != '\0' ? " at " : "", srst->address, srst->phones,
                plural_of(srst->phones, "phone", "phones"));
    }

    const char *key = "branches:\n";
    for (const struct import_router *r = p->routers; r < p->routers + p->real_places.n; r++) {
        if (r->place == NULL) {
            continue;
        }

        fputs(key, f);
        put_name(f, "  - {name: ", r->place);
        fputs(", srst: true", f);
        if (r->monitor_s != EXPORT_NONE) {
            fprintf(f, ", connection_monitor: %us", r->monitor_s);
        }
        fputs("}\n", f);
        key = "";
    }
}

static void write_timers(FILE *f, const struct import_plan *p)
{
    fputc('\n', f);
    import_assumptions_timers(f, p);

    if (p->keepalive_s != EXPORT_NONE || p->monitor_s != EXPORT_NONE) {
        fputs("srnd_timers:\n", f);
    }
    if (p->keepalive_s != EXPORT_NONE) {
        fprintf(f, "  phone_keepalive: %us\n", p->keepalive_s);
    }
    if (p->monitor_s != EXPORT_NONE) {
        fprintf(f, "  fallback_watch: %us\n", p->monitor_s);
    }
}

static void write_rates(FILE *f, uint32_t agent_calls_mps, uint32_t phone_calls_mps)
{
    fprintf(f, "  agent_calls_per_second: %u.%03u\n  phone_calls_per_second: %u.%03u\n",
            agent_calls_mps / 1000, agent_calls_mps % 1000, phone_calls_mps / 1000,
            phone_calls_mps % 1000);
}

static void write_traffic(FILE *f, const struct import_plan *p)
{
    fputc('\n', f);
    import_assumptions_traffic(f, p);

    fputs("traffic:\n  seed: 7\n", f);
    if (p->calls != NULL) {
        write_rates(f, p->calls->agent_calls_mps, p->calls->other_calls_mps);
        fprintf(f, "  talk: %ums\n  ring: %ums\n  wrapup: 15s\n  patience: 120s\n",
                p->calls->talk_ms, p->calls->ring_ms);
    } else {
        write_rates(f, min(p->agents_n * CALLS_PER_AGENT_M, AGENT_CALLS_MAX_M),
                    min(p->phones.n * CALLS_PER_PHONE_M, PHONE_CALLS_MAX_M));
        fputs("  talk: 5s\n  ring: 1s\n  wrapup: 3s\n  patience: 20s\n", f);
    }
}

char *import_text_topology(const struct import_plan *p, const char *devices_name)
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);

    fputs(
        "# Imported from an export of Unified CM. Every key of this file: "
        "docs/reference/topology.md\n"
        "# Check each assumption, correct the file, and then delete the comment. `rehome impact`\n"
        "# shows those that are left.\n",
        f);
    put_name(f, "name: ", p->name);
    fputc('\n', f);
    write_nodes(f, p);
    write_groups(f, p);

    fputc('\n', f);
    import_assumptions_pgs(f, p);
    if (p->pairs_n > 0) {
        write_centre(f, p);
    }

    fputc('\n', f);
    import_assumptions_devices(f, p);
    put_name(f, "devices: ", devices_name);
    fputc('\n', f);

    write_srsts(f, p);
    write_timers(f, p);
    write_traffic(f, p);
    write_own_processes(f, p);

    memory_end(f);
    return text;
}

/* -- The devices -- */

/* Whether a spreadsheet would take the cell for a number, and change it. */
static bool is_fragile(const char *cell)
{
    return cell[0] == '+' ||
           (number_is_whole(cell) && (cell[0] == '0' || strlen(cell) > SPREADSHEET_DIGITS));
}

/* No cell contains a quote (import_names.h). */
static void put_cell(FILE *f, const char *cell)
{
    if (is_fragile(cell)) {
        fprintf(f, ",=\"%s\"", cell);
    } else if (strchr(cell, ',') != NULL) {
        fprintf(f, ",\"%s\"", cell);
    } else {
        fprintf(f, ",%s", cell);
    }
}

static void begin_row(FILE *f, const char *kind, const struct import_device *device,
                      const char *fleet)
{
    fputs(kind, f);
    put_cell(f, device->name);
    put_cell(f, device->number);
    put_cell(f, device->group);
    put_cell(f, device->place);
    put_cell(f, fleet);
}

/* The column `protocol` is only there if a phone needs it. */
static void end_line(FILE *f, const struct import_plan *p, const struct import_device *device)
{
    if (p->tally.sip_phones > 0) {
        put_cell(f, device->sip ? protocol_text(PROTOCOL_SIP) : "");
    }
    fputc('\n', f);
}

static void end_row(FILE *f, const struct import_plan *p, const struct import_device *device)
{
    if (device->pair == 0) {
        fputs(",,", f);
    } else {
        fprintf(f, ",%s,%u", p->pairs[device->pair - 1].skill, FIRST_PAIR + device->pair - 1);
    }
    end_line(f, p, device);
}

char *import_text_devices(const struct import_plan *p)
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);
    fputs("kind,name,number,group,place,fleet,channels,agent,skill,pair", f);
    fputs(p->tally.sip_phones > 0 ? ",protocol\n" : "\n", f);

    for (uint32_t i = 0; i < p->gateways.n; i++) {
        begin_row(f, p->tally.made_up_gateway ? "gateway" : "trunk", &p->gateways.at[i],
                  p->fleets[i % p->fleets_n]);
        fprintf(f, ",%u,,,", p->channels);
        end_line(f, p, &p->gateways.at[i]);
    }

    for (uint32_t i = 0; i < p->points.n; i++) {
        begin_row(f, "route_point", &p->points.at[i], "");
        fputs(",,", f);
        end_row(f, p, &p->points.at[i]);
    }

    /* The fleets take the phones in turn, so that each gets its share of the agents' calls. */
    uint32_t agent = FIRST_AGENT;
    for (uint32_t i = 0; i < p->phones.n; i++) {
        begin_row(f, "phone", &p->phones.at[i], p->fleets[i % p->fleets_n]);
        fputs(",,", f);
        if (p->phones.at[i].pair != 0) {
            fprintf(f, "%u", agent++);
        }
        end_row(f, p, &p->phones.at[i]);
    }

    memory_end(f);
    return text;
}

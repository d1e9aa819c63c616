#include "cluster/site/site_file.h"

#include "cluster/site/topology_text.h"
#include "node/base/design.h"
#include "node/base/timer_keys.h"

#include <inttypes.h>

static void comment(FILE *f, const struct site_file *file, enum site_file_part part)
{
    if (file->comment != NULL) {
        file->comment(f, part, file->context);
    }
}

static void begin(FILE *f, const struct site_file *file, enum site_file_part part)
{
    fputc('\n', f);
    comment(f, file, part);
}

static void write_procs(FILE *f, const struct topology *t, const char *field, enum proc_kind kind)
{
    fprintf(f, "%s:\n", field);
    PROC_SET_EACH (id, design_kind(t, kind)) {
        topology_text_proc(f, t, topology_proc_of(t, id));
    }
}

static void write_time(FILE *f, const char *field, int64_t ms, bool in_ms)
{
    if (in_ms || ms % 1000 != 0) {
        fprintf(f, "  %s: %" PRId64 "ms\n", field, ms);
    } else {
        fprintf(f, "  %s: %" PRId64 "s\n", field, ms / 1000);
    }
}

static void write_servers(FILE *f, const struct site_file *file)
{
    const struct topology *t = file->site;
    begin(f, file, SITE_FILE_NODES);
    write_procs(f, t, "nodes", PROC_NODE);
    if (topology_has_islands(t)) {
        fputs("\n# Either of two servers goes on alone, as in Unified CM: "
              "docs/reference/policies.md\n"
              "policies: {partition: islands}\n",
              f);
    }

    fputs("\n# Devices register with the first living member of their group.\ngroups:\n", f);
    for (uint32_t i = 0; i < t->groups_n; i++) {
        if (t->groups[i].members_n > 0) {
            topology_text_group(f, t, &t->groups[i]);
        }
    }

    begin(f, file, SITE_FILE_CENTRE);
    if (design_kind(t, PROC_PG) != 0) {
        fputs("# A PG side is wired to the CTI Manager of one server, and to no other.\n", f);
        write_procs(f, t, "peripheral_gateways", PROC_PG);
        write_procs(f, t, "controllers", PROC_ICM);
        topology_text_skills(f, t);
    }
}

static void write_devices(FILE *f, const struct site_file *file)
{
    begin(f, file, SITE_FILE_DEVICES);
    if (file->devices != NULL) {
        fputs("devices: ", f);
        topology_text_string(f, file->devices);
        fputc('\n', f);
        return;
    }

    topology_text_devices(f, file->site);
    fputs(
        "\n# Callers dial a CTI route point, and a skill group answers. With `spread`, the agents\n"
        "# take the skill groups in turn.\n",
        f);
    topology_text_routing(f, file->site);
}

static void write_branches(FILE *f, const struct site_file *file)
{
    const char *heading = "branches:\n";
    comment(f, file, SITE_FILE_BRANCHES);

    for (uint32_t i = 0; i < file->site->places_n; i++) {
        const struct topology_place *place = &file->site->places[i];
        if (!place->srst) {
            continue;
        }

        fprintf(f, "%s  - {name: %s, srst: true", heading, topology_text_quote(place->name).text);
        if (place->connection_monitor.us > 0) {
            fprintf(f, ", connection_monitor: %" PRId64 "s",
                    duration_to_ms(place->connection_monitor) / 1000);
        }
        fputs("}\n", f);
        heading = "";
    }
}

static void write_timers(FILE *f, const struct site_file *file)
{
    const char *heading = "srnd_timers:\n";
    begin(f, file, SITE_FILE_TIMERS);

    for (enum timer_key key = 0; key < TIMER_KEYS; key++) {
        if (file->timers_ms[key] != SITE_FILE_UNSET) {
            fputs(heading, f);
            write_time(f, timer_keys_row(key)->key, file->timers_ms[key], false);
            heading = "";
        }
    }
}

static void write_traffic(FILE *f, const struct site_file *file)
{
    const struct topology_traffic *r = &file->site->traffic;
    begin(f, file, SITE_FILE_TRAFFIC);
    if (!file->measured) {
        fputs("# Calls are short, so that a minute shows many.\n", f);
    }

    fprintf(f, "traffic:\n  seed: %" PRIu64 "\n", r->seed);
    fprintf(f, "  agent_calls_per_second: %u.%03u\n", r->agent_calls_mps / 1000,
            r->agent_calls_mps % 1000);
    fprintf(f, "  phone_calls_per_second: %u.%03u\n", r->phone_calls_mps / 1000,
            r->phone_calls_mps % 1000);
    write_time(f, "talk", duration_to_ms(r->talk_mean), file->measured);
    write_time(f, "ring", duration_to_ms(r->ring_mean), file->measured);
    write_time(f, "wrapup", duration_to_ms(r->wrapup_mean), false);
    write_time(f, "patience", duration_to_ms(r->patience), false);
    if (!file->measured) {
        fprintf(f, "  hold_percent: %u\n  transfer_percent: %u\n  conference_percent: %u\n",
                r->hold_percent, r->transfer_percent, r->conference_percent);
    }
}

void site_file_write(FILE *f, const struct site_file *file)
{
    const struct topology *t = file->site;
    fputs("# Every field of this file: docs/reference/topology.md\n", f);
    comment(f, file, SITE_FILE_HEAD);
    fprintf(f, "name: %s\n", topology_text_quote(t->name).text);
    if (t->timers.profile[0] != '\0') {
        fprintf(f, "profile: %s # how quickly a loss is noticed; srnd: as at a real site\n",
                t->timers.profile);
    }
    topology_text_guessed(f, t);

    write_servers(f, file);
    write_devices(f, file);
    write_branches(f, file);
    if (file->timers_ms != NULL) {
        write_timers(f, file);
    }
    write_traffic(f, file);

    fputs(
        "\n# These are no servers: a fleet plays the devices, and the recorder keeps the events.\n",
        f);
    write_procs(f, t, "fleets", PROC_FLEET);
    write_procs(f, t, "recorders", PROC_RECORDER);
}

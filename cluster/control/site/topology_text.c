#include "cluster/control/site/topology_text.h"

#include "cluster/control/terminal/memory.h"

#include <inttypes.h>

struct topology_text_quoted topology_text_quote(const char *name)
{
    struct topology_text_quoted q;
    size_t n = 0;
    q.text[n++] = '"';
    for (const char *p = name; *p != '\0'; p++) {
        unsigned char byte = (unsigned char)*p;
        bool escaped = byte < 0x20 || byte == 0x7f || byte == '"' || byte == '\\';
        n += (size_t)snprintf(q.text + n, sizeof q.text - n, escaped ? "\\x%02x" : "%c", byte);
    }
    snprintf(q.text + n, sizeof q.text - n, "\"");
    return q;
}

static void begin_list(FILE *f, const char *key, uint32_t n)
{
    fprintf(f, "%s:%s\n", key, n == 0 ? " []" : "");
}

void topology_text_proc(FILE *f, const struct topology *t, const struct topology_proc *p)
{
    const char side = p->side == SIDE_B ? 'B' : 'A';
    fprintf(f, "  - {name: %s, ", p->name);
    if (p->kind == PROC_NODE) {
        fprintf(f, "role: %s, host: %u, services: [%s%s%s]%s",
                p->publisher ? "publisher" : "subscriber", p->host,
                p->callmanager ? "callmanager" : "", p->callmanager && p->ctimanager ? ", " : "",
                p->ctimanager ? "ctimanager" : "", p->spare ? ", member: false" : "");
    } else if (p->kind == PROC_PG) {
        fprintf(f, "side: %c, host: %u, pair: %u, ctimanager: %s", side, p->host, p->pair,
                topology_name(t, p->ctimanager_node));
    } else if (p->kind == PROC_ICM) {
        fprintf(f, "side: %c, host: %u", side, p->host);
    } else {
        fprintf(f, "host: %u", p->host);
    }

    if (p->place[0] != '\0') {
        fprintf(f, ", place: %s", topology_text_quote(p->place).text);
    }
    if (p->capacity > 0) {
        fprintf(f, ", capacity: %u", p->capacity);
    }
    fputs("}\n", f);
}

void topology_text_group(FILE *f, const struct topology *t, const struct topology_group *g)
{
    fprintf(f, "  - {name: %s, members: [", topology_text_quote(g->name).text);
    for (uint32_t k = 0; k < g->members_n; k++) {
        fprintf(f, "%s%s", k > 0 ? ", " : "", topology_name(t, g->members[k]));
    }
    fputs("]}\n", f);
}

static void write_procs(FILE *f, const struct topology *t, const char *key, enum proc_kind kind)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        n += t->procs[i].kind == kind;
    }

    begin_list(f, key, n);
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == kind) {
            topology_text_proc(f, t, &t->procs[i]);
        }
    }
}

static void write_devices(FILE *f, const struct topology *t)
{
    fputs("groups:\n", f);
    for (uint32_t i = 0; i < t->groups_n; i++) {
        topology_text_group(f, t, &t->groups[i]);
    }

    begin_list(f, "phones", t->phones_n);
    for (uint32_t i = 0; i < t->phones_n; i++) {
        const struct topology_phones *p = &t->phones[i];
        fprintf(f, "  - {first: %" PRIu64 ", count: %u, group: %s, fleet: %s}\n", p->first,
                p->count, topology_text_quote(t->groups[p->group].name).text,
                topology_name(t, p->fleet));
    }

    begin_list(f, "gateways", t->gateways_n);
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        const struct topology_gateway *g = &t->gateways[i];
        fprintf(f, "  - {name: %s, channels: %u, group: %s, fleet: %s}\n", g->name, g->channels,
                topology_text_quote(t->groups[g->group].name).text, topology_name(t, g->fleet));
    }
}

static void write_centre(FILE *f, const struct topology *t)
{
    begin_list(f, "skills", t->skills_n);
    for (uint32_t i = 0; i < t->skills_n; i++) {
        fprintf(f, "  - {name: %s, number: %u}\n", topology_text_quote(t->skills[i].name).text,
                t->skills[i].number);
    }

    begin_list(f, "dialled", t->dialled_n);
    for (uint32_t i = 0; i < t->dialled_n; i++) {
        const struct topology_dialled *d = &t->dialled[i];
        fprintf(f, "  - {number: \"%s\", group: %s, skill: %s, pair: %u}\n", d->number,
                topology_text_quote(t->groups[d->group].name).text,
                topology_text_quote(t->skills[d->skill].name).text, d->pair);
    }

    begin_list(f, "agents", t->agents_n);
    for (uint32_t i = 0; i < t->agents_n; i++) {
        const struct topology_agents *a = &t->agents[i];
        fprintf(f,
                "  - {first: %u, count: %u, phone: %" PRIu64 ", skill: %s, spread: %s, pair: %u}\n",
                a->first, a->count, a->phone, topology_text_quote(t->skills[a->skill].name).text,
                a->spread ? "true" : "false", a->pair);
    }
}

void topology_text_write(FILE *f, const struct topology *t)
{
    const struct topology_traffic *r = &t->traffic;
    fprintf(f, "name: %s\nprofile: %s\n", topology_text_quote(t->name).text, t->timers.profile);

    write_procs(f, t, "nodes", PROC_NODE);
    write_procs(f, t, "peripheral_gateways", PROC_PG);
    write_procs(f, t, "controllers", PROC_ICM);
    write_procs(f, t, "fleets", PROC_FLEET);
    write_procs(f, t, "recorders", PROC_RECORDER);
    write_devices(f, t);
    write_centre(f, t);

    fprintf(f,
            "traffic:\n  seed: %" PRIu64 "\n  agent_calls_per_second: %u.%03u\n"
            "  phone_calls_per_second: %u.%03u\n  talk: %" PRId64 "ms\n  wrapup: %" PRId64
            "ms\n  ring: %" PRId64 "ms\n  patience: %" PRId64 "ms\n  hold_percent: %u\n"
            "  transfer_percent: %u\n  conference_percent: %u\n",
            r->seed, r->agent_calls_mps / 1000, r->agent_calls_mps % 1000,
            r->phone_calls_mps / 1000, r->phone_calls_mps % 1000, duration_to_ms(r->talk_mean),
            duration_to_ms(r->wrapup_mean), duration_to_ms(r->ring_mean),
            duration_to_ms(r->patience), r->hold_percent, r->transfer_percent,
            r->conference_percent);

    fprintf(f, "policies:\n  fallback: %s\n  control: %s\n  login: %s\n  cut_row: %s\n",
            fallback_text(t->policies.fallback), control_text(t->policies.control),
            login_text(t->policies.login), cut_row_text(t->policies.cut_row));
    if (t->policies.pg_counts_once) {
        fputs("  pg_counts_once: true\n", f);
    }

    if (t->networks.visible_block[0] != '\0') {
        fprintf(f, "networks:\n  visible: %s.0/24\n  private: %s.0/24\n", t->networks.visible_block,
                t->networks.private_block);
    }
    if (t->raft.snapshot_every != 0 || t->raft.snapshot_keeps != 0) {
        fprintf(f, "raft:\n  snapshot_every: %u\n  snapshot_keeps: %u\n", t->raft.snapshot_every,
                t->raft.snapshot_keeps);
    }

    struct topology_timers usual;
    if (topology_profile(t->timers.profile, &usual) == ERR_OK &&
        (usual.point_monitors_per_s != t->timers.point_monitors_per_s ||
         usual.phone_monitors_per_s != t->timers.phone_monitors_per_s)) {
        fprintf(f, "monitors:\n  route_points_per_s: %u\n  phones_per_s: %u\n",
                t->timers.point_monitors_per_s, t->timers.phone_monitors_per_s);
    }
}

char *topology_text_of(const struct topology *t)
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);
    topology_text_write(f, t);
    memory_end(f);
    return text;
}

#include "cluster/site/topology_text.h"

#include "cluster/terminal/memory_text.h"
#include "node/base/design.h"
#include "node/base/directory.h"
#include "node/base/guess.h"
#include "node/base/name.h"
#include "node/base/number.h"
#include "node/base/raft_timers.h"
#include "node/base/timer_keys.h"

#include <inttypes.h>
#include <string.h>

static bool is_escaped(unsigned char byte)
{
    return byte < 0x20 || byte == 0x7f || byte == '"' || byte == '\\';
}

void topology_text_string(FILE *f, const char *text)
{
    fputc('"', f);
    for (const unsigned char *c = (const unsigned char *)text; *c != '\0'; c++) {
        fprintf(f, is_escaped(*c) ? "\\x%02x" : "%c", *c);
    }
    fputc('"', f);
}

struct topology_text_quoted topology_text_quote(const char *name)
{
    struct topology_text_quoted q;
    size_t n = 0;
    q.text[n++] = '"';
    for (const char *p = name; *p != '\0'; p++) {
        unsigned char byte = (unsigned char)*p;
        n += (size_t)snprintf(q.text + n, sizeof q.text - n, is_escaped(byte) ? "\\x%02x" : "%c",
                              byte);
    }
    snprintf(q.text + n, sizeof q.text - n, "\"");
    return q;
}

static void begin_list(FILE *f, const char *key, uint32_t n)
{
    fprintf(f, "%s:%s\n", key, n == 0 ? " []" : "");
}

/* Writes nothing for an empty set. */
static void write_guesses(FILE *f, const char *before, uint32_t set, const char *after)
{
    if (set == 0) {
        return;
    }

    const char *gap = "";
    fprintf(f, "%sguessed: [", before);
    for (enum guess guess = 0; guess < GUESSES; guess++) {
        if (guess_has(set, guess)) {
            fprintf(f, "%s%s", gap, guess_word(guess));
            gap = ", ";
        }
    }
    fprintf(f, "]%s", after);
}

void topology_text_guessed(FILE *f, const struct topology *t)
{
    write_guesses(f, "", t->guessed, "\n");
}

/* The guesses about a server that do not follow from those about the site. */
static uint32_t own_guesses(const struct topology *t, const struct topology_proc *p)
{
    if (p->kind != PROC_NODE && p->kind != PROC_PG && p->kind != PROC_ICM) {
        return 0;
    }
    if (guess_has(t->guessed, GUESS_PLACES) && p->place[0] == '\0') {
        return p->guessed & ~guess_bit(GUESS_PLACE);
    }
    return p->guessed;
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
    } else if (p->kind == PROC_DESKTOP) {
        fprintf(f, "host: %u, pair: %u", p->host, p->pair);
    } else {
        fprintf(f, "host: %u", p->host);
    }

    if (p->place[0] != '\0') {
        fprintf(f, ", place: %s", topology_text_quote(p->place).text);
    }
    if (p->capacity > 0) {
        fprintf(f, ", capacity: %u", p->capacity);
    }
    write_guesses(f, ", ", own_guesses(t, p), "");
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

static void write_place(FILE *f, const struct topology *t, uint16_t place)
{
    if (place != 0) {
        fprintf(f, ", place: %s", topology_text_quote(t->places[place - 1].name).text);
    }
}

void topology_text_link(FILE *f, const struct topology *t, const struct topology_link *l)
{
    static const char *const carries[] = {
        [WAN_BOTH] = "both", [WAN_VISIBLE] = "visible", [WAN_PRIVATE] = "private"};
    fprintf(f, "  - {name: %s, between: [%s, %s], carries: %s}\n",
            topology_text_quote(l->name).text,
            topology_text_quote(t->places[l->ends[0] - 1].name).text,
            topology_text_quote(t->places[l->ends[1] - 1].name).text, carries[l->carries]);
}

void topology_text_gateway(FILE *f, const struct topology *t, const struct topology_gateway *g)
{
    fputs("  - {name: ", f);
    fputs(name_is_host(g->name) ? g->name : topology_text_quote(g->name).text, f);
    fprintf(f, ", channels: %u, group: %s", g->channels,
            topology_text_quote(t->groups[g->group].name).text);

    char address[ENDPOINT_TEXT_LEN];
    if (g->sip.ip != 0) {
        fprintf(f, ", sip: {address: \"%s\"}", endpoint_text(g->sip, address));
    } else {
        fprintf(f, ", fleet: %s", topology_name(t, g->fleet));
    }
    write_place(f, t, g->place);

    for (uint32_t i = 0; i < g->cvp_n; i++) {
        fprintf(f, "%s%s", i == 0 ? ", cvp: [" : ", ", topology_text_quote(g->cvp[i]).text);
    }
    if (g->trunk) {
        fputs(g->cvp_n > 0 ? "]" : ", trunk: true", f);
    }
    fputs("}\n", f);
}

/* Quotes protect a * or # from YAML, and a + or a leading zero from other programs. */
static void write_number(FILE *f, const char *key, const char *number)
{
    fprintf(f, number_is_counted(number) ? "%s: %s" : "%s: \"%s\"", key, number);
}

static void write_phones(FILE *f, const struct topology *t, struct device_id first, uint32_t count)
{
    const struct topology_phone *p = &t->phones[first.v - 1];
    write_number(f, "  - {first", topology_device_number(t, first));
    fprintf(f, ", count: %u, group: %s", count, topology_text_quote(t->groups[p->group].name).text);
    if (p->sip_user != 0) {
        fprintf(f, ", sip: {user: %s}", topology_text_quote(topology_sip_user(t, first)).text);
    } else {
        fprintf(f, ", fleet: %s", topology_name(t, p->fleet));
    }
    if (p->protocol != PROTOCOL_SCCP) {
        fprintf(f, ", protocol: %s", protocol_text(p->protocol));
    }

    char usual[NAME_LEN];
    directory_serial_name(first.v, usual);
    if (strcmp(topology_device_name(t, first), usual) != 0) {
        fprintf(f, ", name: %s", topology_text_quote(topology_device_name(t, first)).text);
    }
    write_place(f, t, p->place);
    fputs("}\n", f);
}

static void write_groups(FILE *f, const struct topology *t)
{
    begin_list(f, "groups", t->groups_n);
    for (uint32_t i = 0; i < t->groups_n; i++) {
        topology_text_group(f, t, &t->groups[i]);
    }
}

void topology_text_devices(FILE *f, const struct topology *t)
{
    begin_list(f, "phones", t->phones_n);
    for (struct device_id first = {1}; first.v <= t->phones_n;) {
        const uint32_t count = directory_phone_range(t, first, PHONES_MAX);
        write_phones(f, t, first, count);
        first.v += count;
    }

    begin_list(f, "gateways", t->gateways_n);
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        topology_text_gateway(f, t, &t->gateways[i]);
    }
}

static void write_dialled(FILE *f, const struct topology *t, const struct topology_dialled *d)
{
    fprintf(f, "  - {number: \"%s\", group: %s, skill: %s, pair: %u", d->number,
            topology_text_quote(t->groups[d->group].name).text,
            topology_text_quote(t->skills[d->skill].name).text, d->pair);

    char usual[NAME_LEN];
    directory_point_name(d->number, usual);
    if (strcmp(d->name, usual) != 0) {
        fprintf(f, ", name: %s", topology_text_quote(d->name).text);
    }
    fputs("}\n", f);
}

/* How many agents, from `first` on, can be written as one range. */
static uint32_t agent_range(const struct topology *t, const struct topology_agent *first,
                            bool spread)
{
    uint32_t n = 1;
    for (; first + n < t->agents + t->agents_n; n++) {
        const struct topology_agent *a = first + n;
        const uint32_t skill = spread ? (first->skill + n) % t->skills_n : first->skill;
        uint32_t steps = 0;
        const bool next_phone = number_steps(topology_device_number(t, first->phone),
                                             topology_device_number(t, a->phone), &steps);
        if (!next_phone || steps != n || a->id.v != first->id.v + n || a->skill != skill ||
            a->pair != first->pair) {
            break;
        }
    }
    return n;
}

void topology_text_skills(FILE *f, const struct topology *t)
{
    begin_list(f, "skills", t->skills_n);
    for (uint32_t i = 0; i < t->skills_n; i++) {
        fprintf(f, "  - {name: %s, number: %u}\n", topology_text_quote(t->skills[i].name).text,
                t->skills[i].number);
    }
}

void topology_text_routing(FILE *f, const struct topology *t)
{
    begin_list(f, "dialled", t->dialled_n);
    for (uint32_t i = 0; i < t->dialled_n; i++) {
        write_dialled(f, t, &t->dialled[i]);
    }

    begin_list(f, "agents", t->agents_n);
    for (uint32_t i = 0; i < t->agents_n;) {
        const struct topology_agent *a = &t->agents[i];
        const bool spread = i + 1 < t->agents_n && a[1].skill != a->skill;
        const uint32_t count = agent_range(t, a, spread);
        fprintf(f, "  - {first: %u, count: %u, ", a->id.v, count);
        write_number(f, "phone", topology_device_number(t, a->phone));
        fprintf(f, ", skill: %s, spread: %s, pair: %u}\n",
                topology_text_quote(t->skills[a->skill].name).text, spread ? "true" : "false",
                a->pair);
        i += count;
    }
}

/* By place: whether anything stands there. A remedy may have moved the last thing away, and a file
 * cannot name such a place. The caller frees the result. */
static bool *places_in_use(const struct topology *t)
{
    bool *used = memory_new(t->places_n + 1, sizeof *used);
    for (uint32_t i = 0; i < t->procs_n; i++) {
        used[directory_find_place(t, t->procs[i].place)] = true;
    }
    for (uint32_t i = 0; i < t->phones_n; i++) {
        used[t->phones[i].place] = true;
    }
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        used[t->gateways[i].place] = true;
    }
    return used;
}

static void write_router(FILE *f, const struct topology_place *p)
{
    fprintf(f, "  - {name: %s, srst: true", topology_text_quote(p->name).text);
    if (p->srst_delay.us > 0) {
        fprintf(f, ", srst_delay: %" PRId64 "ms", duration_to_ms(p->srst_delay));
    }
    if (p->connection_monitor.us > 0) {
        fprintf(f, ", connection_monitor: %" PRId64 "ms", duration_to_ms(p->connection_monitor));
    }
    fputs("}\n", f);
}

/* The devices of branches are written with all others. */
static void write_places(FILE *f, const struct topology *t)
{
    bool *used = places_in_use(t);

    const char *key = "branches:\n";
    for (uint32_t i = 0; i < t->places_n; i++) {
        if (t->places[i].srst && used[i + 1]) {
            fputs(key, f);
            write_router(f, &t->places[i]);
            key = "";
        }
    }

    key = "links:\n";
    for (uint32_t i = 0; i < t->links_n; i++) {
        const struct topology_link *l = &t->links[i];
        if (used[l->ends[0]] && used[l->ends[1]]) {
            fputs(key, f);
            topology_text_link(f, t, l);
            key = "";
        }
    }
    free(used);
}

static void write_raft(FILE *f, const struct topology *t, const struct topology_timers *usual)
{
    const struct topology_timers *own = &t->timers;
    const struct topology_raft *r = &t->raft;
    const bool timed = own->raft_election.us != usual->raft_election.us ||
                       own->raft_spread.us != usual->raft_spread.us ||
                       own->raft_heartbeat.us != usual->raft_heartbeat.us;
    const bool compacts = r->snapshot_every != 0 || r->snapshot_keeps != 0;
    const bool by_entry = r->reads == TOPOLOGY_READS_ENTRY;
    const bool limited = r->commands_per_entry != 0 || r->entries_in_flight != 0;
    if (!timed && !compacts && !limited && !by_entry && !r->no_pre_vote && !r->no_fast_failover &&
        r->voters == 0) {
        return;
    }

    fputs("raft:\n", f);
    if (timed) {
        fprintf(f, "  election_timeout: %" PRId64 "ms\n", duration_to_ms(own->raft_election));
        fprintf(f, "  election_spread: %" PRId64 "ms\n", duration_to_ms(own->raft_spread));
        fprintf(f, "  heartbeat: %" PRId64 "ms\n", duration_to_ms(own->raft_heartbeat));
    }
    if (r->no_pre_vote) {
        fputs("  pre_vote: false\n", f);
    }
    if (r->no_fast_failover) {
        fputs("  fast_failover: false\n", f);
    }
    if (by_entry) {
        fputs("  reads: entry\n", f);
    }
    if (r->voters != 0) {
        fprintf(f, "  voters: %u\n", r->voters);
    }
    if (compacts) {
        fprintf(f, "  snapshot_every: %u\n  snapshot_keeps: %u\n", r->snapshot_every,
                r->snapshot_keeps);
    }
    if (limited) {
        fprintf(f, "  commands_per_entry: %u\n  entries_in_flight: %u\n", r->commands_per_entry,
                r->entries_in_flight);
    }
}

/* Raft's settings and the timers, as far as they differ from those of the profile. */
static void write_timers(FILE *f, const struct topology *t)
{
    const struct topology_timers *own = &t->timers;
    struct topology_timers usual;
    if (topology_profile(own->profile, &usual) != ERR_OK) {
        return;
    }

    write_raft(f, t, &usual);
    raft_timers_set(&usual, own->raft_election, own->raft_spread);

    if (usual.point_monitors_per_s != own->point_monitors_per_s ||
        usual.phone_monitors_per_s != own->phone_monitors_per_s) {
        fprintf(f, "monitors:\n  route_points_per_s: %u\n  phones_per_s: %u\n",
                own->point_monitors_per_s, own->phone_monitors_per_s);
    }

    const char *heading = "srnd_timers:\n";
    for (enum timer_key key = 0; key < TIMER_KEYS; key++) {
        const struct timer_keys_row *row = timer_keys_row(key);
        if (timer_keys_get(own, key) != timer_keys_get(&usual, key)) {
            fprintf(f, "%s  %s: %" PRId64 "%s\n", heading, row->key, timer_keys_get(own, key),
                    row->is_time ? "ms" : "");
            heading = "";
        }
    }
}

static void write_cti_server(FILE *f, const struct topology *t)
{
    const struct topology_cti *cti = &t->cti;
    if (!cti->on) {
        return;
    }

    const bool empty = cti->drives_n == 0 && !topology_has_own_clients(t);
    fputs(empty ? "cti_server: {}\n" : "cti_server:\n", f);
    if (topology_has_own_clients(t)) {
        const struct topology_own_clients *own = &cti->own_clients;
        fprintf(f, "  own_clients: {all_events: %u, desktops: %s, misbehaving: %s}\n",
                own->all_events, own->desktops ? "true" : "false",
                own->misbehaving ? "true" : "false");
    }

    fputs(cti->drives_n > 0 ? "  drives:\n" : "", f);
    for (uint32_t i = 0; i < cti->drives_n; i++) {
        fprintf(f, "    - {first: %u, count: %u}\n", cti->drives[i].first, cti->drives[i].count);
    }
}

void topology_text_write(FILE *f, const struct topology *t)
{
    const struct topology_traffic *r = &t->traffic;
    fprintf(f, "name: %s\nprofile: %s\n", topology_text_quote(t->name).text, t->timers.profile);
    topology_text_guessed(f, t);

    write_procs(f, t, "nodes", PROC_NODE);
    write_procs(f, t, "peripheral_gateways", PROC_PG);
    write_procs(f, t, "controllers", PROC_ICM);
    if (design_kind(t, PROC_DESKTOP) != 0) {
        write_procs(f, t, "desktop_servers", PROC_DESKTOP);
        write_procs(f, t, "admin_servers", PROC_ADMIN);
    }
    write_procs(f, t, "fleets", PROC_FLEET);
    write_procs(f, t, "recorders", PROC_RECORDER);
    write_groups(f, t);
    topology_text_devices(f, t);
    topology_text_skills(f, t);
    topology_text_routing(f, t);
    write_places(f, t);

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
    if (r->fickle_percent != 0) {
        fprintf(f, "  fickle_percent: %u\n", r->fickle_percent);
    }

    fprintf(f, "policies:\n  fallback: %s\n  control: %s\n  login: %s\n  cut_row: %s\n",
            fallback_text(t->policies.fallback), control_text(t->policies.control),
            login_text(t->policies.login), cut_row_text(t->policies.cut_row));
    if (topology_has_islands(t)) {
        fputs("  partition: islands\n", f);
    }
    if (t->policies.pg_counts_once) {
        fputs("  pg_counts_once: true\n", f);
    }

    if (t->networks.visible_block[0] != '\0') {
        fprintf(f, "networks:\n  visible: %s.0/24\n  private: %s.0/24\n", t->networks.visible_block,
                t->networks.private_block);
    }
    write_timers(f, t);
    write_cti_server(f, t);
}

char *topology_text_of(const struct topology *t)
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);
    topology_text_write(f, t);
    memory_text_end(f);
    return text;
}

#include "node/config/topology_file.h"

#include "node/base/checksum.h"
#include "node/base/design.h"
#include "node/base/members.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/number.h"
#include "node/config/topology_check.h"
#include "node/config/topology_csv.h"
#include "node/config/topology_cti.h"
#include "node/config/topology_lists.h"
#include "node/config/topology_names.h"
#include "node/config/topology_places.h"
#include "node/config/topology_raft.h"
#include "node/config/topology_raw.h"
#include "node/config/topology_scale.h"
#include "node/config/topology_timers.h"
#include "node/config/yaml_schema.h"

#include <stdlib.h>
#include <string.h>

static const char *const profile_words[] = {"lab", "srnd", "slow"};

static struct topology_proc *add_proc(struct topology *t, enum proc_kind kind, const char *name,
                                      uint32_t host, const char *place_or_null)
{
    ASSERT(t->procs_n < PROCS_MAX);
    struct topology_proc *p = &t->procs[t->procs_n++];
    p->kind = kind;
    p->host = host;
    snprintf(p->name, sizeof p->name, "%s", name);
    snprintf(p->place, sizeof p->place, "%s", place_or_null != NULL ? place_or_null : "");
    return p;
}

static uint32_t set_of(const enum guess *guesses, uint32_t n)
{
    uint32_t set = 0;
    for (uint32_t i = 0; i < n; i++) {
        set |= guess_bit(guesses[i]);
    }
    return set;
}

static void build_procs(const struct raw_topology *raw, struct topology *t)
{
    for (uint32_t i = 0; i < raw->nodes_count; i++) {
        const struct raw_node *n = &raw->nodes[i];
        struct topology_proc *p = add_proc(t, PROC_NODE, n->name, n->host, n->place);
        p->capacity = n->capacity != NULL ? *n->capacity : 0;
        p->guessed = set_of(n->guessed, n->guessed_count);
        p->publisher = n->role == RAW_PUBLISHER;
        p->spare = n->member != NULL && !*n->member;
        for (uint32_t k = 0; k < n->services_count; k++) {
            p->callmanager = p->callmanager || n->services[k] == RAW_CALLMANAGER;
            p->ctimanager = p->ctimanager || n->services[k] == RAW_CTIMANAGER;
        }
    }

    for (uint32_t i = 0; i < raw->peripheral_gateways_count; i++) {
        const struct raw_side *s = &raw->peripheral_gateways[i];
        struct topology_proc *p = add_proc(t, PROC_PG, s->name, s->host, s->place);
        p->side = s->side;
        p->pair = s->pair;
        p->ctimanager_node = topology_proc_named(t, s->ctimanager);
        p->guessed = set_of(s->guessed, s->guessed_count);
    }

    for (uint32_t i = 0; i < raw->controllers_count; i++) {
        const struct raw_side *s = &raw->controllers[i];
        struct topology_proc *p = add_proc(t, PROC_ICM, s->name, s->host, s->place);
        p->side = s->side;
        p->guessed = set_of(s->guessed, s->guessed_count);
    }

    for (uint32_t i = 0; i < raw->desktop_servers_count; i++) {
        const struct raw_side *s = &raw->desktop_servers[i];
        add_proc(t, PROC_DESKTOP, s->name, s->host, s->place)->pair = s->pair;
    }
    for (uint32_t i = 0; i < raw->admin_servers_count; i++) {
        const struct raw_proc *s = &raw->admin_servers[i];
        add_proc(t, PROC_ADMIN, s->name, s->host, s->place);
    }

    for (uint32_t i = 0; i < raw->fleets_count; i++) {
        add_proc(t, PROC_FLEET, raw->fleets[i].name, raw->fleets[i].host, raw->fleets[i].place);
    }
    for (uint32_t i = 0; i < raw->recorders_count; i++) {
        add_proc(t, PROC_RECORDER, raw->recorders[i].name, raw->recorders[i].host, NULL);
    }
}

static bool is_host_taken(const struct topology *t, uint32_t host)
{
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].host == host) {
            return true;
        }
    }
    return false;
}

/* Add the node of topology_change.witness to `raw`, and build the processes of `t` again. */
static void add_witness(struct raw_topology *raw, struct topology *t)
{
    const enum partition *policy = raw->policies.partition;
    if (raw->nodes_count != 2 || policy == NULL || *policy != PARTITION_ISLANDS) {
        return;
    }
    if (t->procs_n == PROCS_MAX || proc_id_some(topology_proc_named(t, TOPOLOGY_FILE_WITNESS))) {
        return;
    }

    const enum raw_service service = RAW_CTIMANAGER; /* a node needs one; no PG side uses it */
    struct raw_node node = {.name = TOPOLOGY_FILE_WITNESS, .role = RAW_SUBSCRIBER, .host = 1};
    node.services = memory_append(NULL, &node.services_count, &service, 1, sizeof service);
    while (is_host_taken(t, node.host)) {
        node.host++;
    }
    raw->nodes = memory_append(raw->nodes, &raw->nodes_count, &node, 1, sizeof node);

    memset(t->procs, 0, t->procs_n * sizeof t->procs[0]);
    t->procs_n = 0;
    build_procs(raw, t);
}

static void build_guesses(const struct raw_topology *raw, struct topology *t)
{
    t->guessed = set_of(raw->guessed, raw->guessed_count);

    PROC_SET_EACH (id, design_servers(t)) {
        struct topology_proc *p = &t->procs[id.v - 1];
        if (guess_has(t->guessed, GUESS_PLACES) && p->place[0] == '\0') {
            p->guessed |= guess_bit(GUESS_PLACE);
        }
    }
}

static void build_groups(const struct raw_topology *raw, struct topology *t)
{
    t->groups_n = raw->groups_count;
    for (uint32_t i = 0; i < raw->groups_count; i++) {
        struct topology_group *g = &t->groups[i];
        snprintf(g->name, sizeof g->name, "%s", raw->groups[i].name);
        g->members_n = raw->groups[i].members_count;
        for (uint32_t m = 0; m < g->members_n; m++) {
            g->members[m] = topology_proc_named(t, raw->groups[i].members[m]);
        }
    }
}

/* Check and add all devices and agents. `raw->devices` becomes the text of the CSV file. */
static void build_rows(struct yaml_file *f, struct raw_topology *raw, struct topology *t)
{
    struct topology_rows rows;
    topology_rows_init(&rows, f, t);
    topology_lists_devices(&rows, raw);

    if (raw->devices != NULL) {
        char *text = topology_csv_read(&rows, raw->devices);
        free(raw->devices);
        raw->devices = text;
    }

    topology_places_add(&rows, raw);
    topology_lists_agents(&rows, raw);
    topology_rows_deinit(&rows);
}

static struct duration duration_of(const char *text)
{
    struct duration d = {0};
    if (!number_read_duration(text, &d)) {
        UNREACHABLE("topology_check read the duration");
    }
    return d;
}

static uint32_t rate_of(const char *text)
{
    uint32_t mps = 0;
    if (!number_read_rate(text, &mps)) {
        UNREACHABLE("topology_check read the rate");
    }
    return mps;
}

static void build_traffic(const struct raw_traffic *raw, struct topology_traffic *t)
{
    *t = (struct topology_traffic){
        .seed = raw->seed,
        .agent_calls_mps = rate_of(raw->agent_calls_per_second),
        .phone_calls_mps = rate_of(raw->phone_calls_per_second),
        .talk_mean = duration_of(raw->talk),
        .wrapup_mean = duration_of(raw->wrapup),
        .ring_mean = duration_of(raw->ring),
        .patience = duration_of(raw->patience),
        .hold_percent = raw->hold_percent,
        .transfer_percent = raw->transfer_percent,
        .conference_percent = raw->conference_percent,
        .fickle_percent = raw->fickle_percent != NULL ? *raw->fickle_percent : 0,
    };
}

static void build_networks(const struct raw_networks *raw, struct topology_networks *n)
{
    bool named = raw->visible_net[0] != '\0';
    if (named && (!topology_raw_network(raw->visible_net, n->visible_block) ||
                  !topology_raw_network(raw->private_net, n->private_block))) {
        UNREACHABLE("topology_check read the networks");
    }
}

static void build_timers(const struct raw_topology *raw, struct topology *t)
{
    struct topology_timers *timers = &t->timers;
    const enum err err = topology_profile(profile_words[raw->profile], timers);
    ASSERT(err == ERR_OK);

    /* The lab profile confirms the monitors of all agents' phones within half a second. */
    if (raw->profile == RAW_LAB) {
        timers->phone_monitors_per_s = max(timers->phone_monitors_per_s, 2 * t->agents_n);
    }
    t->raft.reads = TOPOLOGY_READS_INDEX;
    if (raw->raft != NULL) {
        topology_raft_apply(raw->raft, t);
    }

    t->has_srnd_timers = raw->srnd_timers != NULL;
    if (raw->profile == RAW_SRND && raw->srnd_timers != NULL) {
        topology_timers_apply(raw->srnd_timers, timers);
    }

    if (raw->monitors != NULL && raw->monitors->route_points_per_s != 0) {
        timers->point_monitors_per_s = raw->monitors->route_points_per_s;
    }
    if (raw->monitors != NULL && raw->monitors->phones_per_s != 0) {
        timers->phone_monitors_per_s = raw->monitors->phones_per_s;
    }

    /* Phones may wait longer at a branch router than at a backup node. */
    const int64_t monitor_us = topology_srst_longest(t).monitor.us;
    timers->live_bound.us += max(monitor_us - timers->fallback_watch.us, INT64_C(0));
    topology_fit_bounds(t);
}

/* Set the defaults of the traffic values that the file omits. */
static void fill_defaults(struct raw_topology *raw)
{
    static const char *const defaults[] = {"0", "0", "5s", "3s", "1s", "20s"};
    struct raw_traffic *t = &raw->traffic;
    char *const texts[] = {t->agent_calls_per_second,
                           t->phone_calls_per_second,
                           t->talk,
                           t->wrapup,
                           t->ring,
                           t->patience};

    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        if (texts[i][0] == '\0') {
            snprintf(texts[i], RAW_WORD_LEN, "%s", defaults[i]);
        }
    }
}

/* Build all that the options of `rehome up` may change, apart from the rows. */
static void build_settings(const struct raw_topology *raw, struct topology *t)
{
    snprintf(t->name, sizeof t->name, "%s", raw->name);
    build_traffic(&raw->traffic, &t->traffic);
    build_networks(&raw->networks, &t->networks);

    t->policies = (struct topology_policies){.fallback = raw->policies.fallback,
                                             .control = raw->policies.control,
                                             .login = raw->policies.login,
                                             .cut_row = raw->policies.cut_row};
    if (raw->policies.partition != NULL) {
        t->policies.partition = *raw->policies.partition;
    }
    t->policies.pg_counts_once =
        raw->policies.pg_counts_once != NULL && *raw->policies.pg_counts_once;

    build_timers(raw, t);
}

/* Report every error of the file as it is written, and build its processes, groups and rows. */
static enum err build_as_written(struct yaml_file *f, struct raw_topology *raw,
                                 const struct topology_change *change, struct topology *t)
{
    if (!topology_check_all(f, raw)) {
        return ERR_INVALID;
    }
    if (change->name_is_folder && change->name == NULL) {
        topology_check_name(f, raw);
    }

    build_procs(raw, t);
    if (change->witness) {
        add_witness(raw, t);
    }
    build_guesses(raw, t);
    build_groups(raw, t);
    topology_lists_unify(f, raw);
    build_rows(f, raw, t);
    if (f->faults == 0) {
        topology_cti_check(f, raw, t);
    }
    if (f->faults > 0) {
        return ERR_INVALID;
    }

    const char *lack = members_problem(t, members_first(t));
    if (lack != NULL) {
        yaml_file_complain(f, yaml_file_at(f, "nodes"), "take `member: false` from one of them",
                           "with these spares %s", lack);
        return ERR_INVALID;
    }
    return ERR_OK;
}

static enum err build(struct yaml_file *f, struct raw_topology *raw,
                      const struct topology_change *change, struct topology *t)
{
    TRY(build_as_written(f, raw, change, t));
    fill_defaults(raw);
    TRY(topology_scale_apply(raw, change, f->complaints));

    if (change->phones_set || change->agents_set) {
        topology_deinit(t);
        build_rows(f, raw, t);
        topology_cti_check(f, raw, t);
    }
    if (f->faults > 0) {
        fprintf(f->complaints, "the file is right as it is, but not with --phones or --agents\n");
        return ERR_INVALID;
    }

    topology_lists_forget_secrets(raw);
    topology_cti_build(raw, t);
    topology_names_give(t, change->kept, raw);
    build_settings(raw, t);
    return ERR_OK;
}

/* Build the topology from `f`, and close `f`. `err` is the result of opening it. */
static enum err read_and_close(struct yaml_file *f, enum err err,
                               const struct topology_change *change, struct topology *ret,
                               char **ret_text, size_t *ret_length)
{
    struct topology *t = memory_new(1, sizeof *t);
    void *raw = NULL;
    char *text = NULL;
    size_t length = 0;
    if (err == ERR_OK) {
        err = yaml_schema_read(f, &topology_raw_schema, &raw);
    }
    if (err == ERR_OK) {
        err = build(f, raw, change, t);
    }

    yaml_file_close(f);
    if (err == ERR_OK) {
        err = yaml_schema_write(&topology_raw_schema, raw, &text, &length);
    }
    yaml_schema_free(&topology_raw_schema, raw);

    if (err != ERR_OK) {
        topology_deinit(t);
        free(t);
        return err;
    }

    t->hash = checksum_fnv1a(CHECKSUM_BEGIN, text, length);
    topology_deinit(ret);
    *ret = *t;
    free(t);

    if (ret_text != NULL) {
        *ret_text = text;
        *ret_length = length;
    } else {
        free(text);
    }
    return ERR_OK;
}

enum err topology_file_prepare(const char *path, const struct topology_change *change,
                               FILE *complaints, struct topology *ret, char **ret_text,
                               size_t *ret_length)
{
    struct yaml_file f;
    enum err err = yaml_file_open(&f, path, complaints);
    return read_and_close(&f, err, change, ret, ret_text, ret_length);
}

enum err topology_file_load(const char *path, FILE *complaints, struct topology *ret)
{
    const struct topology_change no_change = {.name = NULL};
    return topology_file_prepare(path, &no_change, complaints, ret, NULL, NULL);
}

enum err topology_file_parse(const char *path, const char *text, FILE *complaints,
                             struct topology *ret)
{
    const struct topology_change no_change = {.name = NULL};
    return topology_file_prepare_text(path, text, &no_change, complaints, ret);
}

enum err topology_file_prepare_text(const char *path, const char *text,
                                    const struct topology_change *change, FILE *complaints,
                                    struct topology *ret)
{
    struct yaml_file f;
    enum err err = yaml_file_open_text(&f, path, text, complaints);
    return read_and_close(&f, err, change, ret, NULL, NULL);
}

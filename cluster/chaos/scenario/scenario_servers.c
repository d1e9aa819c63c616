#include "cluster/chaos/scenario/scenario_servers.h"

#include "cluster/terminal/memory_text.h"
#include "node/base/members.h"
#include "node/base/minmax.h"
#include "node/base/name.h"
#include "node/config/topology_raft.h"
#include "node/config/yaml_schema.h"

#include <stdlib.h>
#include <string.h>

#define RECORDER      "recorder"
#define RECORDER_HOST 51

static uint32_t count_servers(const struct scenario *s)
{
    return s->servers != 0 ? s->servers : s->logs_count;
}

static const char *name_of(const struct scenario *s, uint32_t nth, char room[NAME_LEN])
{
    if (s->servers == 0) {
        return s->logs[nth].node;
    }

    snprintf(room, NAME_LEN, "S%u", nth + 1);
    return room;
}

/* The servers that were never members: those that a step `add` names, and that are none of the
 * first ones. Each runs from the start, as a spare. */
struct newcomers {
    const char *names[MEMBERS_VOTERS_MAX + 1]; /* one more than may be, to tell that */
    uint32_t n;
};

static bool is_new(const struct scenario *s, const struct newcomers *known, const char *name)
{
    for (uint32_t i = 0; i < min(count_servers(s), (uint32_t)NODES_MAX); i++) {
        char room[NAME_LEN];
        if (name_is_same_host(name, name_of(s, i, room))) {
            return false;
        }
    }

    for (uint32_t i = 0; i < known->n; i++) {
        if (name_is_same_host(name, known->names[i])) {
            return false;
        }
    }
    return name_is_host(name) && !name_is_reserved(name) && !name_is_same_host(name, RECORDER);
}

static void add_newcomers(const struct scenario *s, const struct scenario_step *steps, uint32_t n,
                          struct newcomers *all)
{
    for (uint32_t i = 0; i < n && all->n <= MEMBERS_VOTERS_MAX; i++) {
        if (steps[i].step == SCENARIO_ADD && is_new(s, all, steps[i].target)) {
            all->names[all->n++] = steps[i].target;
        }
    }
}

static struct newcomers find_newcomers(const struct scenario *s)
{
    struct newcomers all = {.n = 0};
    add_newcomers(s, s->given, s->given_count, &all);
    add_newcomers(s, s->when, s->when_count, &all);
    add_newcomers(s, s->then, s->then_count, &all);
    add_newcomers(s, s->finally, s->finally_count, &all);
    return all;
}

/* -- The file. -- */

static void judge_name(struct yaml_file *f, const struct scenario *s, uint32_t nth)
{
    const char *name = s->logs[nth].node;
    const yaml_node_t *at = yaml_file_at(f, "logs[%u].node", nth);
    if (!name_is_host(name)) {
        yaml_file_complain(f, at, "for example S1", "'%s' cannot be the name of a server", name);
    } else if (name_is_reserved(name) || name_is_same_host(name, RECORDER)) {
        yaml_file_complain(f, at, "call it something else, such as S1",
                           "'%s' is reserved by the command line", name);
    }

    /* scenario_logs_judge finds those that are spelt alike. */
    for (uint32_t i = 0; i < nth; i++) {
        if (name_is_same_host(name, s->logs[i].node) && strcmp(name, s->logs[i].node) != 0) {
            yaml_file_complain(f, at, "rename one of them", "'%s' and '%s' are the same name",
                               s->logs[i].node, name);
        }
    }
}

void scenario_servers_judge(struct yaml_file *f, const struct scenario *s)
{
    const uint32_t first = count_servers(s);
    const uint32_t n = first + find_newcomers(s).n;
    if (first <= MEMBERS_VOTERS_MAX && n > MEMBERS_VOTERS_MAX) {
        yaml_file_complain(
            f, yaml_file_at(f, s->servers != 0 ? "servers" : "logs"), "take fewer, or add fewer",
            "with those that the steps add, there are more than %d servers", MEMBERS_VOTERS_MAX);
    } else if (first > MEMBERS_VOTERS_MAX) {
        yaml_file_complain(f, yaml_file_at(f, s->servers != 0 ? "servers" : "logs"), "take fewer",
                           "there are %u servers, but at most %d can vote", first,
                           MEMBERS_VOTERS_MAX);
    }
    for (uint32_t i = 0; i < s->logs_count && s->servers == 0; i++) {
        judge_name(f, s, i);
    }

    topology_raft_check(f, &(struct raw_topology){.raft = s->raft, .nodes_count = n});
}

/* -- Texts. -- */

static void print_raft(FILE *out, struct raw_raft *raft)
{
    static const cyaml_schema_field_t fields[] = {
        CYAML_FIELD_MAPPING_PTR("raft", CYAML_FLAG_POINTER | CYAML_FLAG_FLOW, struct raw_topology,
                                raft, topology_raw_raft_fields),
        CYAML_FIELD_END};
    static const cyaml_schema_value_t schema = {
        CYAML_VALUE_MAPPING(CYAML_FLAG_POINTER, struct raw_topology, fields)};

    char *text = NULL;
    size_t length = 0;
    const enum err err =
        yaml_schema_write(&schema, &(struct raw_topology){.raft = raft}, &text, &length);
    memory_need(err == ERR_OK);

    fwrite(text, 1, length, out);
    free(text);
}

void scenario_servers_print(FILE *out, const struct scenario *s)
{
    if (s->servers != 0) {
        fprintf(out, "servers: %u\n", s->servers);
    }
    if (s->raft != NULL) {
        print_raft(out, s->raft);
    }
}

/* Unless the file says otherwise, Raft is that of the paper. */
static void write_raft(FILE *out, const struct scenario *s)
{
    bool off = false;
    uint32_t all = count_servers(s) + find_newcomers(s).n;
    struct raw_raft raft = {.voters = NULL};
    if (s->raft != NULL) {
        raft = *s->raft;
    }

    if (raft.pre_vote == NULL) {
        raft.pre_vote = &off;
    }
    if (raft.fast_failover == NULL) {
        raft.fast_failover = &off;
    }
    if (raft.voters == NULL) {
        raft.voters = &all;
    }
    print_raft(out, &raft);
}

void scenario_servers_write(FILE *out, const struct scenario *s)
{
    fputs("name: exercise\nprofile: lab\nnodes:\n", out);
    for (uint32_t i = 0; i < count_servers(s); i++) {
        char room[NAME_LEN];
        fprintf(out, "  - {name: \"%s\", role: %s, host: %u, services: []}\n", name_of(s, i, room),
                i == 0 ? "publisher" : "subscriber", i + 1);
    }

    const struct newcomers spares = find_newcomers(s);
    for (uint32_t i = 0; i < spares.n; i++) {
        fprintf(out,
                "  - {name: \"%s\", role: subscriber, host: %u, services: [], member: false}\n",
                spares.names[i], count_servers(s) + i + 1);
    }

    fprintf(out, "recorders:\n  - {name: " RECORDER ", host: %d}\n", RECORDER_HOST);
    write_raft(out, s);
}

enum err scenario_servers_topology(const struct scenario *s, const struct topology_change *change,
                                   struct topology *ret)
{
    char *text = NULL;
    size_t length = 0;
    FILE *out = memory_text(&text, &length);
    scenario_servers_write(out, s);
    memory_text_end(out);

    const enum err err = topology_file_prepare_text("exercise", text, change, stderr, ret);
    free(text);
    return err;
}

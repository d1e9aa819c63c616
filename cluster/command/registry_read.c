#include "cluster/command/registry_read.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/text.h"
#include "node/base/plural.h"
#include "node/base/workload_key.h"

#include <stdlib.h>

int registry_read_error(const struct view *s, struct proc_id node, enum err err, enum reason reason,
                        const char *local)
{
    const char *name = topology_name(&s->cluster.topology, node);
    if (err == ERR_REFUSED && reason == REASON_NO_QUORUM) {
        return outcome_error(OUTCOME_UNREACHABLE, local,
                             "%s cannot answer that now: it reaches no leader with a majority, so "
                             "the latest state is unknown (%s)",
                             name, reason_text(reason));
    }
    if (err == ERR_REFUSED) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome raft", "%s cannot answer that now: %s",
                             name, reason_meaning(reason));
    }
    if (err == ERR_FULL) {
        return outcome_error(OUTCOME_TIMEOUT, "try again, or at another node",
                             "%s cannot give the list at one index: it kept no copy for this read, "
                             "and the registry changed between the pages of each try",
                             name);
    }
    return outcome_error(err == ERR_TIMEOUT ? OUTCOME_TIMEOUT : OUTCOME_UNREACHABLE,
                         "rehome status", "%s does not answer: %s", name, err_text(err));
}

/* A node starts from its snapshot, or from the first entry, which only lists the members. It
 * applies the rest of its log when a leader says that it is committed. */
static bool has_applied_nothing(const struct msg_op_node_status *n)
{
    const bool waits_for_leader = n->last > n->applied && !proc_id_some(n->leader);
    return n->applied <= 1 || (n->applied == n->snapshot && waits_for_leader);
}

int registry_read_check_local(const struct view *s, struct proc_id node)
{
    const struct cluster_status_proc *p = &s->cluster_status.procs[node.v - 1];
    const bool is_member = members_of(s->cluster_status.members, node) != MEMBERSHIP_SPARE;
    if (s->past != NULL || p->state != CLUSTER_STATUS_UP || !is_member ||
        !has_applied_nothing(&p->node)) {
        return OUTCOME_DONE;
    }

    return outcome_error(OUTCOME_UNREACHABLE, "rehome status",
                         "%s cannot answer that now: it has not applied its log yet, and needs a "
                         "leader with a majority to learn what is committed",
                         topology_name(&s->cluster.topology, node));
}

static int refuse(const struct view *s, const struct status_poll_read *read, enum err err)
{
    const char *name = topology_name(&s->cluster.topology, read->node);
    char local[ADVICE_MAX];
    snprintf(local, sizeof local, "rehome %s",
             read->table == OP_LIST_FORWARDS ? "forward" : "config get");
    if (read->key != NULL) {
        (void)advice_add(local, sizeof local, read->key);
    }
    text_add(local, sizeof local, " --node %s --read local", name);
    return registry_read_error(s, read->node, err, read->reason, local);
}

/* A run's test keys are nobody's business, and backups omit them too. */
static void drop_test_keys(struct status_poll_read *read)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < read->n; i++) {
        if (!workload_key_is(read->rows[i].key)) {
            read->rows[kept++] = read->rows[i];
        }
    }
    read->n = kept;
}

static void print_json(const struct status_poll_read *read, const char *node, const char *kind)
{
    json_t *texts = json_object();
    for (uint32_t i = 0; i < read->n; i++) {
        json_t *key = json_text_of(read->rows[i].key);
        json_object_set_new(texts, json_string_value(key), json_text_of(read->rows[i].value));
        json_decref(key);
    }

    table_json(json_pack("{s:i, s:s, s:s, s:I, s:o}", "schema", 1, "read", kind, "node", node,
                         "index", (json_int_t)read->index,
                         read->table == OP_LIST_FORWARDS ? "forwards" : "settings", texts));
}

static void print_table(const struct status_poll_read *read, const char *node, const char *kind)
{
    const bool forwards = read->table == OP_LIST_FORWARDS;
    const char *noun = forwards ? "forward" : "setting";
    const unsigned long long index = read->index;

    if (read->n > 0) {
        struct table *table =
            forwards ? TABLE_OF(COLUMN_NUMBER, COLUMN_TO) : TABLE_OF(COLUMN_NAME, COLUMN_VALUE);
        for (uint32_t i = 0; i < read->n; i++) {
            table_row(table);
            table_cell(table, "%s", read->rows[i].key);
            table_cell(table, "%s", read->rows[i].value);
        }
        table_end(&table);
    }

    if (read->key != NULL && read->n == 0) {
        outcome_progress("%s has no %s %s%s at index %llu (%s read)", node, noun,
                         forwards ? "of " : "", read->key, index, kind);
    } else {
        outcome_progress("%u %s%s, as %s has %s at index %llu (%s read)", read->n, noun,
                         plural_of(read->n, "", "s"), node, plural_of(read->n, "it", "them"), index,
                         kind);
    }
}

int registry_read_texts(const struct view *s, struct registry_read_options options,
                        enum op_list table, const char *key_or_null, bool json)
{
    const char *kind = options.kind != NULL ? options.kind : "linearizable";
    struct status_poll_read read = {
        .table = table, .key = key_or_null, .linearizable = strcmp(kind, "local") != 0};
    TRY(cluster_view_node(s, options.node, &read.node));
    if (!read.linearizable) {
        TRY(registry_read_check_local(s, read.node));
    }

    const enum err err = status_poll_texts(s->client, &read);
    if (err != ERR_OK) {
        return refuse(s, &read, err);
    }
    if (key_or_null == NULL) {
        drop_test_keys(&read);
    }

    const char *node = topology_name(&s->cluster.topology, read.node);
    if (json) {
        print_json(&read, node, kind);
    } else {
        print_table(&read, node, kind);
    }
    free(read.rows);
    return OUTCOME_DONE;
}

#include "cluster/chaos/scenario/all_nodes.h"

#include "cluster/terminal/text.h"
#include "node/base/design.h"
#include "node/base/members.h"
#include "node/base/memory.h"
#include "node/base/proc_set.h"

#include <string.h>

bool all_nodes_fit(const struct topology *t)
{
    size_t length = strlen(" / ");
    PROC_SET_EACH (node, design_kind(t, PROC_NODE)) {
        length += strlen(topology_name(t, node)) + 1;
    }
    return length < SCENARIO_TEXT_LEN;
}

static void add_at_each_node(struct scenario *s, const struct scenario_entry *written,
                             const struct topology *t)
{
    PROC_SET_EACH (node, design_kind(t, PROC_NODE)) {
        struct scenario_entry *e = &s->faults[s->faults_count++];
        *e = *written;
        snprintf(e->target, sizeof e->target, "%s", topology_name(t, node));
    }
}

/* Each node gets its links to the nodes after it, so that no link has two faults. */
static void add_at_each_link(struct scenario *s, const struct scenario_entry *written,
                             const struct topology *t)
{
    uint64_t later = design_kind(t, PROC_NODE);
    while (members_count(later) > 1) {
        const struct proc_id node = proc_set_first(later);
        later &= ~proc_set_of(node);

        struct scenario_entry *e = &s->faults[s->faults_count++];
        *e = *written;
        e->target[0] = '\0';
        text_add(e->sides, sizeof e->sides, "%s", topology_name(t, node));

        const char *separator = " / ";
        PROC_SET_EACH (peer, later) {
            text_add(e->sides, sizeof e->sides, "%s%s", separator, topology_name(t, peer));
            separator = ",";
        }
    }
}

void all_nodes_expand(const struct scenario *s, const struct topology *t, struct scenario *copy)
{
    uint32_t found = 0;
    for (uint32_t i = 0; i < s->faults_count; i++) {
        found += strcmp(s->faults[i].target, ALL_NODES) == 0;
    }

    copy->lose_quorum = s->lose_quorum || found > 0;
    copy->faults =
        memory_new(s->faults_count + (size_t)found * NODES_MAX + 1, sizeof *copy->faults);
    copy->faults_count = 0;

    for (const struct scenario_entry *e = s->faults; e < s->faults + s->faults_count; e++) {
        if (strcmp(e->target, ALL_NODES) != 0) {
            copy->faults[copy->faults_count++] = *e;
        } else if (e->fault == FAULT_SLOW) {
            add_at_each_link(copy, e, t);
        } else {
            add_at_each_node(copy, e, t);
        }
    }
}

#include "cluster/judge/judgement/raft_steps.h"

#include "cluster/judge/text/json_text.h"
#include "node/base/memory.h"

#include <stdio.h>
#include <stdlib.h>

const json_t *raft_steps_played(const json_t *steps)
{
    return json_object_get(steps, "played");
}

int64_t raft_steps_began_us(const json_t *step)
{
    return json_integer_value(json_object_get(step, "at_us"));
}

static const json_t *step_at(const json_t *steps, int64_t at_us)
{
    const json_t *played = raft_steps_played(steps);
    for (size_t i = json_array_size(played); i-- > 0;) {
        if (raft_steps_began_us(json_array_get(played, i)) <= at_us) {
            return json_array_get(played, i);
        }
    }
    return NULL;
}

static bool precedes(const struct topology *t, struct raft_story_moment m, const json_t *step)
{
    if (m.at_us != raft_steps_began_us(step)) {
        return m.at_us < raft_steps_began_us(step);
    }

    const json_t *last = json_object_get(json_object_get(step, "after"), topology_name(t, m.node));
    const uint64_t life = (uint64_t)json_integer_value(json_array_get(last, 0));
    const uint64_t seq = (uint64_t)json_integer_value(json_array_get(last, 1));
    return last != NULL && (m.life.v < life || (m.life.v == life && m.seq <= seq));
}

const json_t *raft_steps_of(const json_t *steps, const struct topology *t,
                            struct raft_story_moment moment)
{
    const json_t *played = raft_steps_played(steps);
    for (size_t i = json_array_size(played); i-- > 0;) {
        if (!precedes(t, moment, json_array_get(played, i))) {
            return json_array_get(played, i);
        }
    }
    return NULL;
}

const json_t *raft_steps_of_request(const json_t *steps, const struct request *r)
{
    return r->played > 0 ? json_array_get(raft_steps_played(steps), r->played - 1)
                         : step_at(steps, r->asked_us);
}

json_int_t raft_steps_number(const json_t *step_or_null)
{
    return json_integer_value(json_object_get(step_or_null, "number"));
}

static bool is_set(const json_t *one, const char *key)
{
    return json_is_true(json_object_get(one, key));
}

static struct raft_story_asked asked_of(const struct topology *t, const json_t *one)
{
    struct request r = {.kind = REQUEST_READ,
                        .node = topology_proc_named(t, json_text_at(one, "node")),
                        .asked_us = raft_steps_began_us(one),
                        .answered_us = REQUEST_NEVER,
                        .stale_us = -1};
    snprintf(r.key, sizeof r.key, "%s", json_text_at(one, "number"));
    snprintf(r.value, sizeof r.value, "%s", json_text_at(one, "value"));

    if (is_set(one, "writes")) {
        r.kind = REQUEST_WRITE;
    } else if (is_set(one, "local")) {
        r.kind = REQUEST_LOCAL_READ;
    }
    if (is_set(one, "down") || is_set(one, "spare")) {
        r.answered_us = r.asked_us;
        r.reason = is_set(one, "down") ? REASON_NO_QUORUM : REASON_NOT_MEMBER;
    }
    return (struct raft_story_asked){r, is_set(one, "runs")};
}

/* The place of the step that made the request `nth`, from 1; 0 if the run has not stored that. */
static uint32_t find_played(const json_t *steps, uint32_t nth)
{
    const json_t *played = raft_steps_played(steps);
    for (uint32_t i = 0; i < json_array_size(played); i++) {
        if (json_integer_value(json_object_get(json_array_get(played, i), "requests")) > nth) {
            return i + 1;
        }
    }
    return 0;
}

/* A run of release 1.5.0 has stored only the requests to nodes that did not run, as "unheard". */
static void take_requests(struct run_figures *f, const json_t *steps)
{
    const json_t *all = json_object_get(steps, "requests");
    const json_t *list = all != NULL ? all : json_object_get(steps, "unheard");
    const uint32_t n = (uint32_t)json_array_size(list);

    struct raft_story_asked *asked = memory_new(n + 1, sizeof *asked);
    for (uint32_t i = 0; i < n; i++) {
        asked[i] = asked_of(f->effects.state.topology, json_array_get(list, i));
        asked[i].request.played = find_played(steps, i);
    }
    raft_story_match(f->story, asked, n, all == NULL);

    for (uint32_t i = 0; i < n; i++) {
        if (!asked[i].request.by_hand && asked[i].request.kind != REQUEST_WRITE) {
            client_figures_add_unheard(&f->client, &asked[i].request);
        }
    }
    free(asked);
}

/* A server that is down cannot log that its disk is gone. */
static void take_wipes(struct run_figures *f, const json_t *steps)
{
    struct site_state *site = &f->effects.state;
    const json_t *played = raft_steps_played(steps);

    for (size_t i = 0; i < json_array_size(played); i++) {
        const json_t *step = json_array_get(played, i);
        const struct proc_id node = topology_proc_named(site->topology, json_text_at(step, "node"));
        if (is_set(step, "wipes") && proc_id_some(node) && node.v <= NODES_MAX &&
            precedes(site->topology, f->story->starts[node.v], step)) {
            f->story->logs.nodes[node.v] = (struct raft_logs_node){.log.first = 1};
            site->procs[node.v].raft.term = 0;
            site->procs[node.v].raft.stored = site->procs[node.v].raft.committed = 0;
        }
    }
}

void raft_steps_take(struct run_figures *f, const json_t *steps)
{
    if (f->story != NULL) {
        take_requests(f, steps);
        take_wipes(f, steps);
    }
}

#include "cluster/judge/recording/raft_json.h"

#include "cluster/judge/recording/json_text.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <stdio.h>

/* A server that abstains may have voted before it lost its disk. */
static const char *why_of(enum ballot ballot)
{
    switch (ballot) {
    case BALLOT_LEADS:
    case BALLOT_HEARS_LEADER:
    case BALLOT_INSTALLING:
        return "leader";
    case BALLOT_LATER_TERM:
        return "term";
    case BALLOT_NOT_VOTING:
    case BALLOT_VOTED_SELF:
    case BALLOT_VOTED_OTHER:
        return "voted";
    case BALLOT_LOG_NEWER:
    case BALLOT_LOG_LONGER:
        return "log";
    case BALLOT_GRANTED:
    case BALLOT_COUNT:
        break;
    }
    UNREACHABLE("only a refusal has a reason");
}

static json_t *names_json(const struct topology *t, uint64_t nodes)
{
    json_t *names = json_array();
    PROC_SET_EACH (id, nodes) {
        json_array_append_new(names, json_string(topology_name(t, id)));
    }
    return names;
}

static json_t *election_json(const struct topology *t, const struct raft_story_election *e)
{
    const uint64_t votes = raft_story_votes(e);
    json_t *refused = json_array();
    PROC_SET_EACH (id, e->answered & ~votes) {
        json_array_append_new(refused, json_pack("{s:s, s:s}", "node", topology_name(t, id), "why",
                                                 why_of(e->ballots[id.v])));
    }

    return json_pack("{s:I, s:s, s:b, s:o, s:o, s:o}", "term", (json_int_t)e->term, "candidate",
                     topology_name(t, e->candidate), "won", e->won, "votes", names_json(t, votes),
                     "refused", refused, "silent", names_json(t, e->asked & ~e->answered));
}

static json_t *elections_json(const struct topology *t, const struct raft_story *s, bool pre_vote)
{
    json_t *list = json_array();
    for (uint32_t i = 0; i < s->elections_n; i++) {
        if (s->elections[i].pre_vote == pre_vote) {
            json_array_append_new(list, election_json(t, &s->elections[i]));
        }
    }
    return list;
}

static json_t *operation_json(const struct topology *t, const struct request *r)
{
    static const char *const outcomes[] = {
        [REQUEST_SUCCEEDED] = "ok", [REQUEST_REFUSED] = "refused", [REQUEST_UNKNOWN] = "unknown"};
    const bool writes = r->kind == REQUEST_WRITE;
    const bool succeeded = request_outcome(r) == REQUEST_SUCCEEDED;
    const bool has_value = r->value[0] != '\0' && (writes || succeeded);

    const char *read = NULL;
    if (!writes) {
        read = r->kind == REQUEST_LOCAL_READ ? "local" : "linearizable";
    }

    return json_pack("{s:s, s:s, s:o, s:s*, s:s, s:o, s:b, s:o*}", "kind",
                     writes ? "write" : "read", "node", topology_name(t, r->node), "number",
                     json_text_of(r->key), "read", read, "outcome", outcomes[request_outcome(r)],
                     "value", json_text_of(has_value ? r->value : NULL), "stale", r->stale_us >= 0,
                     "index", succeeded ? json_integer(r->index) : NULL);
}

const char *raft_json_state(const struct run_figures *f, struct proc_id node)
{
    const struct site_proc *p = &f->effects.state.procs[node.v];
    if (!p->life.runs) {
        return "down";
    }
    return p->status == SITE_HUNG ? "hung" : raft_role_text(p->raft.state);
}

static json_t *log_json(const struct run_figures *f, struct proc_id node)
{
    const struct site_state *site = &f->effects.state;
    const struct raft_logs_terms *log = &f->story->logs.nodes[node.v].log;
    const struct raft_story_overwritten *lost = &f->story->overwritten[node.v];
    const struct site_raft *raft = &site->procs[node.v].raft;
    const int64_t last = raft_logs_last(log);
    const int64_t first = max(max(log->first, last - RAFT_JSON_TERMS_MAX + 1), 1);

    json_t *terms = json_array();
    for (int64_t index = first; index <= last; index++) {
        json_array_append_new(terms, json_integer(raft_logs_term(log, index)));
    }

    json_t *overwritten = json_array();
    for (uint32_t i = 0; i < lost->n; i++) {
        json_array_append_new(overwritten, json_integer(lost->indexes[i]));
    }

    return json_pack("{s:s, s:s, s:I, s:I, s:o, s:I, s:o}", "node",
                     topology_name(site->topology, node), "state", raft_json_state(f, node), "term",
                     (json_int_t)raft->term, "first", (json_int_t)first, "terms", terms, "commit",
                     (json_int_t)max(raft->committed, 0), "overwritten", overwritten);
}

void raft_json_take_unheard(struct run_figures *f, const json_t *steps)
{
    const json_t *all = json_object_get(steps, "unheard");
    for (size_t i = 0; i < json_array_size(all) && f->story != NULL; i++) {
        const json_t *one = json_array_get(all, i);
        struct request r = {
            .kind = REQUEST_READ,
            .node = topology_proc_named(f->effects.state.topology, json_text_at(one, "node")),
            .asked_us = json_integer_value(json_object_get(one, "at_us")),
            .answered_us = REQUEST_NEVER,
            .stale_us = -1};
        snprintf(r.key, sizeof r.key, "%s", json_text_at(one, "number"));
        snprintf(r.value, sizeof r.value, "%s", json_text_at(one, "value"));

        if (json_is_true(json_object_get(one, "writes"))) {
            r.kind = REQUEST_WRITE;
        } else if (json_is_true(json_object_get(one, "local"))) {
            r.kind = REQUEST_LOCAL_READ;
        }
        if (json_is_true(json_object_get(one, "down"))) {
            r.answered_us = r.asked_us;
            r.reason = REASON_NO_QUORUM;
        }

        if (raft_story_add_unheard(f->story, &r) && r.kind != REQUEST_WRITE) {
            client_figures_add_unheard(&f->client, &r);
        }
    }
}

json_t *raft_json(const struct run_figures *f)
{
    const struct topology *t = f->effects.state.topology;
    const struct raft_story *s = f->story;
    if (s == NULL) {
        return NULL;
    }

    json_t *operations = json_array();
    for (uint32_t i = 0; i < s->requests_n; i++) {
        json_array_append_new(operations, operation_json(t, &s->requests[i]));
    }

    json_t *logs = json_array();
    PROC_SET_EACH (id, design_kind(t, PROC_NODE)) {
        json_array_append_new(logs, log_json(f, id));
    }

    return json_pack("{s:o, s:o, s:o, s:o, s:b}", "elections", elections_json(t, s, false),
                     "pre_votes", elections_json(t, s, true), "operations", operations, "logs",
                     logs, "complete", !s->is_cut);
}

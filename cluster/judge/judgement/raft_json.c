#include "cluster/judge/judgement/raft_json.h"

#include "cluster/judge/judgement/raft_entries.h"
#include "cluster/judge/judgement/raft_steps.h"
#include "cluster/judge/text/json_text.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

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

/* Its number under `when`, or null. */
static json_t *step_json(const json_t *step_or_null)
{
    const json_int_t number = raft_steps_number(step_or_null);
    return number > 0 ? json_integer(number) : json_null();
}

static json_t *election_json(const struct run_figures *f, const json_t *steps,
                             const struct raft_story_election *e)
{
    const struct topology *t = f->effects.state.topology;
    const uint64_t votes = raft_story_votes(e);
    json_t *refused = json_array();
    PROC_SET_EACH (id, e->answered & ~votes) {
        json_array_append_new(refused, json_pack("{s:s, s:s}", "node", topology_name(t, id), "why",
                                                 why_of(e->ballots[id.v])));
    }

    const enum raft_story_outcome outcome = raft_story_outcome(e, t, f->end_us);
    const bool is_decided = outcome == RAFT_STORY_WON || outcome == RAFT_STORY_LOST;
    const char *by = e->by_step ? "step" : "timer";
    return json_pack("{s:I, s:s, s:o?, s:o, s:o, s:o, s:o, s:s?, s:s?, s:s?, s:o?, s:I}", "term",
                     (json_int_t)e->term, "candidate", topology_name(t, e->candidate), "won",
                     is_decided ? json_boolean(e->won) : NULL, "votes", names_json(t, votes),
                     "refused", refused, "silent", names_json(t, e->asked & ~e->answered & ~votes),
                     "step", step_json(raft_steps_of(steps, t, e->began)), "by",
                     e->cause != RAFT_CAUSE_NONE ? by : NULL, "cause", raft_cause_text(e->cause),
                     "ended", e->died ? "down" : raft_cause_text(e->end), "counted",
                     e->end != RAFT_CAUSE_NONE ? names_json(t, e->counted) : NULL, "at_us",
                     (json_int_t)e->began.at_us);
}

static json_t *elections_json(const struct run_figures *f, const json_t *steps, bool pre_vote)
{
    const struct raft_story *s = f->story;
    json_t *list = json_array();
    for (uint32_t i = 0; i < s->elections_n; i++) {
        if (s->elections[i].pre_vote == pre_vote) {
            json_array_append_new(list, election_json(f, steps, &s->elections[i]));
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

/* -- Other facts. -- */

/* The word that the event has logged. A refusal has a reason in its place. */
static json_t *logged_json(const char *kind, const struct event *e)
{
    if (e->reason != REASON_NONE) {
        return json_pack("{s:s, s:s, s:o}", "kind", kind, "what", "refused", "why",
                         json_text_of(e->text));
    }
    return json_pack("{s:s, s:o}", "kind", kind, "what", json_text_of(e->text));
}

/* A number that is 0 does not apply. */
static json_t *with_number(json_t *object, const char *key, int64_t number)
{
    if (number != 0) {
        json_object_set_new(object, key, json_integer(number));
    }
    return object;
}

static json_t *fact_of(const char *kind, const char *what)
{
    return json_pack("{s:s, s:o}", "kind", kind, "what", json_text_of(what));
}

static json_t *fact_details(const struct raft_story_fact *fact)
{
    const struct event *e = &fact->event;
    json_t *one = NULL;

    switch ((int)e->kind) {
    case EVENT_RAFT_HANDOVER:
        return with_number(logged_json("handover", e), "term", event_raft_handover_term(e));
    case EVENT_RAFT_CHANGE:
        one = with_number(logged_json("change", e), "index", event_raft_change_index(e));
        json_object_set_new(one, "to",
                            json_string(raft_cause_change_text(event_raft_change_becomes(e))));
        return with_number(one, "term", e->epoch);
    case EVENT_RAFT_SNAPSHOT:
        return with_number(fact_of("snapshot", e->text), "index", event_raft_snapshot_index(e));
    case EVENT_RAFT_SNAPSHOT_SENT:
        return with_number(fact_of("snapshot", "sent"), "index", event_raft_snapshot_sent_index(e));
    case EVENT_RAFT_REPAIR:
        one = with_number(fact_of("repair", e->text), "index", event_raft_repair_index(e));
        return with_number(one, "refusals", event_raft_repair_refusals(e));
    case EVENT_RAFT_CAUGHT_UP:
        one = with_number(fact_of("catch_up", "done"), "entries", event_raft_caught_up_entries(e));
        json_object_set_new(one, "took_us", json_integer(event_raft_caught_up_took(e)));
        return one;
    case EVENT_RAFT_STATE:
        one = fact_of("step_down",
                      event_raft_state_term(e) == fact->led_term ? "no_majority" : "later_term");
        return with_number(one, "term", event_raft_state_term(e));
    case EVENT_RAFT_TRUNCATED:
        one = fact_of("loss", proc_id_some(e->peer) ? "log" : "snapshot");
        return with_number(with_number(one, "index", event_raft_truncated_index(e)), "entries",
                           event_raft_truncated_entries(e));
    default:
        return json_pack("{s:s, s:s, s:o}", "kind", "declined", "what", "refused", "why",
                         json_text_of(e->text));
    }
}

static json_t *facts_json(const struct run_figures *f, const json_t *steps)
{
    const struct topology *t = f->effects.state.topology;
    json_t *list = json_array();

    for (uint32_t i = 0; i < f->story->facts_n; i++) {
        const struct raft_story_fact *fact = &f->story->facts[i];
        const struct event *e = &fact->event;
        char text[RAFT_FACT_LEN];
        if (!raft_story_tell(t, fact, text)) {
            continue;
        }

        json_t *one = json_pack("{s:o, s:I, s:s, s:s*, s:o}", "step",
                                step_json(raft_steps_of(steps, t, raft_story_moment(e))), "at_us",
                                (json_int_t)e->at.us, "node", topology_name(t, e->proc), "peer",
                                proc_id_some(e->peer) ? topology_name(t, e->peer) : NULL, "text",
                                json_text_of(text));
        json_object_update_new(one, fact_details(fact));
        json_array_append_new(list, one);
    }
    return list;
}

static json_t *steps_json(const json_t *steps)
{
    const json_t *played = raft_steps_played(steps);
    json_t *list = json_array();

    for (size_t i = 0; i < json_array_size(played); i++) {
        const json_t *step = json_array_get(played, i);
        if (raft_steps_number(step) > 0) {
            json_array_append_new(list,
                                  json_pack("{s:I, s:O?, s:O?}", "step", raft_steps_number(step),
                                            "text", json_object_get(step, "text"), "result",
                                            json_object_get(step, "result")));
        }
    }
    return list;
}

/* -- Logs. -- */

const char *raft_json_state(const struct run_figures *f, struct proc_id node)
{
    const struct site_proc *p = &f->effects.state.procs[node.v];
    if (p->status == SITE_HUNG || (!p->life.runs && proc_set_has(f->story->hung, node))) {
        return "hung";
    }
    if (!p->life.runs) {
        return "down";
    }

    /* Raft itself calls every server a follower that neither leads nor stands. */
    const enum membership is = raft_story_membership(f->story, &f->effects.state, node);
    if (p->raft.state == RAFT_STATE_FOLLOWER && is != MEMBERSHIP_VOTER) {
        return membership_text(is);
    }
    return raft_role_text(p->raft.state);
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

    return json_pack("{s:s, s:s, s:I, s:I, s:o, s:I, s:o, s:I}", "node",
                     topology_name(site->topology, node), "state", raft_json_state(f, node), "term",
                     (json_int_t)raft->term, "first", (json_int_t)first, "terms", terms, "commit",
                     (json_int_t)max(raft->committed, 0), "overwritten", overwritten, "stored",
                     (json_int_t)max(raft->stored, 0));
}

json_t *raft_json(const struct run_figures *f, const json_t *steps)
{
    const struct topology *t = f->effects.state.topology;
    const struct raft_story *s = f->story;
    if (s == NULL) {
        return NULL;
    }

    json_t *operations = json_array();
    for (uint32_t i = 0; i < s->requests_n; i++) {
        json_t *one = operation_json(t, &s->requests[i]);
        json_object_set_new(one, "step", step_json(raft_steps_of_request(steps, &s->requests[i])));
        json_array_append_new(operations, one);
    }

    json_t *logs = json_array();
    PROC_SET_EACH (id, raft_story_servers(s, t)) {
        json_array_append_new(logs, log_json(f, id));
    }

    return json_pack("{s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:b}", "elections",
                     elections_json(f, steps, false), "pre_votes", elections_json(f, steps, true),
                     "operations", operations, "logs", logs, "entries", raft_entries_json(f),
                     "facts", facts_json(f, steps), "steps", steps_json(steps), "complete",
                     !s->is_cut);
}

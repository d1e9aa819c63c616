#include "cluster/web/live/raft_view.h"

#include "cluster/judge/text/json_text.h"
#include "node/base/minmax.h"
#include "node/base/number.h"
#include "node/base/proc_set.h"
#include "proto/entry_words.h"

#include <stdio.h>

#define FOLLOW_US 5000000 /* after this time without an answer, another phone is followed */
#define VALUE_MAX UINT64_C(999999999999999) /* the page counts exactly up to this */

/* -- Events. -- */

static void take_node(struct raft_view_node *node, const struct event *e)
{
    switch ((int)e->kind) {
    case EVENT_PROCESS_START:
        *node = (struct raft_view_node){0};
        break;
    case EVENT_RAFT_STATE:
        memset(node->next, 0, sizeof node->next);
        break;
    case EVENT_RAFT_VOTED:
        node->voted_for = e->peer;
        node->pre_vote = event_raft_voted_pre_vote(e);
        break;
    case EVENT_RAFT_TIMER:
        node->timer_from_us = e->at.us;
        node->timer_until_us =
            event_raft_timer_left(e) > 0 ? e->at.us + event_raft_timer_left(e) : 0;
        break;
    case EVENT_RAFT_FOLLOWER:
        if (e->peer.v <= NODES_MAX) {
            node->match[e->peer.v] = event_raft_follower_match(e);
            node->next[e->peer.v] = event_raft_follower_next(e);
        }
        break;
    default:
        break;
    }
}

/* Follow the first phone of a wave, because an entry names only its first device. */
static void take_request(struct raft_view_registration *r, const struct site_state *site,
                         const struct event *e)
{
    const bool busy = device_id_some(r->phone) && r->answered_us == 0 &&
                      !device_id_eq(r->phone, e->device) && e->at.us - r->asked_us < FOLLOW_US;
    if (busy || e->device.v > site->count[SITE_PHONES]) {
        return;
    }

    *r = (struct raft_view_registration){.phone = e->device, .node = e->peer, .asked_us = e->at.us};
}

static bool take_registration(struct raft_view_registration *r, const struct site_state *site,
                              const struct event *e)
{
    if (e->kind == EVENT_DEVICE_LOST && e->reason == REASON_ORDERED) {
        r->phone = e->device; /* the user wants to see this one */
        return false;
    }
    if (e->kind == EVENT_REGISTER_SENT) {
        take_request(r, site, e);
        return false;
    }
    if (!device_id_eq(e->device, r->phone) || r->answered_us != 0) {
        return false;
    }

    const bool leads = site->procs[e->proc.v].raft.state == RAFT_STATE_LEADER;
    if (e->kind == EVENT_RAFT_ENTRY && leads && r->committed_us == 0) {
        r->index = event_raft_entry_index(e);
        r->term = event_raft_entry_term(e);
        r->appended_us = e->at.us;
    } else if (e->kind == EVENT_OWNER_CHANGED && proc_id_eq(e->peer, r->node) && leads &&
               r->committed_us == 0) {
        if (r->index != event_owner_changed_index(e)) {
            r->index = event_owner_changed_index(e);
            r->term = 0;
        }
        r->committed_us = e->at.us;
    } else if (e->kind == EVENT_CLAIMED && event_claimed_provisional(e)) {
        r->provisional = true;
    } else if (e->kind == EVENT_REGISTERED || e->kind == EVENT_REGISTER_REFUSED) {
        r->refused = e->kind == EVENT_REGISTERED ? REASON_NONE : e->reason;
        r->answered_us = e->at.us;
    } else {
        return false;
    }
    return e->kind != EVENT_REGISTER_REFUSED;
}

static void add_request(struct raft_view *v, const struct request *asked)
{
    if (v->requests_n == RAFT_VIEW_REQUESTS) {
        memmove(v->requests, v->requests + 1, --v->requests_n * sizeof *v->requests);
    }
    v->requests[v->requests_n++] =
        (struct raft_view_request){*asked, staleness_newest_of(&v->written, asked->key)};

    uint64_t value = 0;
    if (number_read(asked->value, VALUE_MAX, &value)) {
        v->highest_value = max(v->highest_value, value);
    }
}

static void take_forward(struct raft_view *v, const struct event *e)
{
    struct request asked;
    if (request_ask(e, &asked) && asked.by_hand) {
        add_request(v, &asked);
    }

    for (uint32_t i = 0; i < v->requests_n && request_is_answer(e); i++) {
        (void)request_answer(&v->requests[i].request, e);
    }
    staleness_newest_take(&v->written, e);
}

bool raft_view_take(struct raft_view *v, const struct site_state *site, const struct event *e)
{
    raft_logs_take(&v->logs, site, e);
    take_forward(v, e);
    if (e->proc.v <= NODES_MAX) {
        take_node(&v->nodes[e->proc.v], e);
    }
    return device_id_some(e->device) && take_registration(&v->registration, site, e);
}

void raft_view_note(struct raft_view *v, int64_t at_us, const char *sentence)
{
    if (at_us != v->step_us) {
        v->step_us = at_us;
        v->step_n = 0;
    }
    if (v->step_n < RAFT_VIEW_STEP_MAX) {
        snprintf(v->step[v->step_n++], RAFT_VIEW_STEP_LEN, "%s", sentence);
    }
}

/* -- JSON. -- */

static json_t *number_or_null(int64_t n)
{
    if (n != 0) {
        return json_integer(n);
    }
    return json_null();
}

static json_t *terms_json(const struct raft_logs_terms *log)
{
    json_t *runs = json_array();
    for (const struct raft_logs_run *run = log->runs; run < log->runs + log->runs_n; run++) {
        json_array_append_new(runs,
                              json_pack("[I, I]", (json_int_t)run->last, (json_int_t)run->term));
    }
    return json_pack("{s:I, s:I, s:o}", "first", (json_int_t)log->first, "last",
                     (json_int_t)raft_logs_last(log), "terms", runs);
}

static json_t *node_json(const struct raft_view *v, const struct topology *t, struct proc_id id)
{
    const struct raft_view_node *node = &v->nodes[id.v];
    const struct raft_logs_node *log = &v->logs.nodes[id.v];

    json_t *followers = json_object();
    for (struct proc_id peer = {1}; peer.v <= NODES_MAX; peer.v++) {
        if (node->next[peer.v] != 0) {
            json_object_set_new(followers, topology_name(t, peer),
                                json_pack("{s:I, s:I}", "match", (json_int_t)node->match[peer.v],
                                          "next", (json_int_t)node->next[peer.v]));
        }
    }

    const bool voted = proc_id_some(node->voted_for);
    return json_pack("{s:o, s:I, s:o, s:o, s:s?, s:b, s:o, s:o, s:o}", "log",
                     log->known ? terms_json(&log->log) : json_null(), "compacted",
                     (json_int_t)log->compacted, "dropped", terms_json(&log->dropped), "dropped_us",
                     number_or_null(log->dropped_us), "voted_for",
                     voted ? topology_name(t, node->voted_for) : NULL, "pre_vote", node->pre_vote,
                     "timer_from_us", number_or_null(node->timer_from_us), "timer_until_us",
                     number_or_null(node->timer_until_us), "followers", followers);
}

static json_t *contents_json(const struct raft_logs *l)
{
    json_t *all = json_object();
    for (const struct raft_logs_content *c = l->contents; c < l->contents + l->contents_n; c++) {
        char key[48];
        snprintf(key, sizeof key, "%lld/%lld", (long long)c->index, (long long)c->term);
        const char *text = c->kind == LOG_ENTRY_BARRIER ? ENTRY_WORDS_BARRIER : c->text;
        json_t *content =
            json_pack("{s:s, s:o}", "kind", log_entry_text(c->kind), "text", json_text_of(text));

        const struct entry_words_fields fields = entry_words_read(text);
        if (fields.node[0] != '\0') {
            json_object_set_new(content, "node", json_text_of(fields.node));
        }
        if (fields.forward[0] != '\0') {
            json_object_set_new(content, "forward", json_text_of(fields.forward));
        }
        json_object_set_new(all, key, content);
    }
    return all;
}

/* The voters that have the registration's entry on their disks. */
static json_t *holders_json(const struct raft_view *v, const struct site_state *site)
{
    const struct raft_view_registration *r = &v->registration;
    json_t *names = json_array();
    PROC_SET_EACH (id, site->members.voters) {
        if (id.v <= NODES_MAX && r->term != 0 && site->procs[id.v].raft.stored >= r->index &&
            raft_logs_term(&v->logs.nodes[id.v].log, r->index) == r->term) {
            json_array_append_new(names, json_string(topology_name(site->topology, id)));
        }
    }
    return names;
}

static json_t *registration_json(const struct raft_view *v, const struct site_state *site)
{
    const struct raft_view_registration *r = &v->registration;
    struct device_info phone;
    if (!topology_device(site->topology, r->phone, &phone)) {
        return json_null();
    }

    return json_pack("{s:s, s:s, s:o, s:o, s:I, s:o, s:o, s:o, s:s?, s:o, s:b}", "phone",
                     phone.number, "node", topology_name(site->topology, r->node), "index",
                     number_or_null(r->index), "term", number_or_null(r->term), "asked_us",
                     (json_int_t)r->asked_us, "appended_us", number_or_null(r->appended_us),
                     "committed_us", number_or_null(r->committed_us), "answered_us",
                     number_or_null(r->answered_us), "refused",
                     r->refused != REASON_NONE ? reason_meaning(r->refused) : NULL, "holders",
                     holders_json(v, site), "provisional", (int)r->provisional);
}

static json_t *requests_json(const struct raft_view *v, const struct topology *t)
{
    static const char *const kinds[] = {
        [REQUEST_WRITE] = "write", [REQUEST_READ] = "linearizable", [REQUEST_LOCAL_READ] = "local"};
    static const char *const outcomes[] = {[REQUEST_SUCCEEDED] = "succeeded",
                                           [REQUEST_REFUSED] = "refused",
                                           [REQUEST_UNKNOWN] = "unknown"};

    json_t *all = json_array();
    for (uint32_t i = 0; i < v->requests_n; i++) {
        const struct request *r = &v->requests[i].request;
        const struct staleness_write *newest = &v->requests[i].newest;
        const bool stale = staleness_misses(r, newest->index);
        const int64_t answered_us = r->answered_us != REQUEST_NEVER ? r->answered_us : 0;
        json_array_append_new(
            all,
            json_pack("{s:s, s:s, s:o, s:o, s:I, s:o, s:s, s:b, s:o}", "kind", kinds[r->kind],
                      "node", topology_name(t, r->node), "number", json_text_of(r->key), "value",
                      json_text_of(r->value), "asked_us", (json_int_t)r->asked_us, "answered_us",
                      number_or_null(answered_us), "outcome", outcomes[request_outcome(r)], "stale",
                      (int)stale, "missed", json_text_of(stale ? newest->value : "")));
    }
    return all;
}

json_t *raft_view_json(const struct raft_view *v, const struct site_state *site)
{
    const struct topology *t = site->topology;
    json_t *nodes = json_array();
    for (struct proc_id id = {1}; id.v <= t->procs_n && t->procs[id.v - 1].kind == PROC_NODE;
         id.v++) {
        json_array_append_new(nodes, node_json(v, t, id));
    }

    json_t *step = json_array();
    for (uint32_t i = 0; i < v->step_n; i++) {
        json_array_append_new(step, json_text_of(v->step[i]));
    }

    const struct raft_logs_difference difference = raft_logs_compare(&v->logs, site);
    return json_pack("{s:o, s:o, s:o, s:o, s:o, s:o, s:I, s:I, s:o}", "nodes", nodes, "entries",
                     contents_json(&v->logs), "differs_at", number_or_null(difference.any),
                     "conflict_at", number_or_null(difference.conflict), "registration",
                     registration_json(v, site), "requests", requests_json(v, t), "highest_value",
                     (json_int_t)v->highest_value, "step_us", (json_int_t)v->step_us, "step", step);
}

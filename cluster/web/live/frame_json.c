#include "cluster/web/live/frame_json.h"

#include "cluster/judge/figures/fault_words.h"
#include "cluster/judge/figures/site_outage.h"
#include "cluster/judge/figures/site_service.h"
#include "cluster/judge/status/cluster_status.h"
#include "cluster/judge/store/run_settings.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/web/page/wiring.h"
#include "node/base/directory.h"
#include "node/base/memory.h"
#include "node/base/proc_set.h"

#include <stdlib.h>

#define ROOMY_NODES 5

static json_t *names_of(const struct topology *t, uint64_t set)
{
    json_t *names = json_array();
    PROC_SET_EACH (id, set) {
        json_array_append_new(names, json_string(topology_name(t, id)));
    }
    return names;
}

static json_t *groups_of(const struct topology *t, const struct wiring_box *box)
{
    json_t *names = json_array();
    for (uint32_t g = 0; g < t->groups_n; g++) {
        if (group_set_has(&box->groups, g)) {
            json_array_append_new(names, json_text_of(t->groups[g].name));
        }
    }
    return names;
}

static json_t *wiring_of(const struct topology *t)
{
    struct wiring w;
    uint64_t servers = 0;
    for (struct proc_id id = {1}; id.v <= t->procs_n; id.v++) {
        if (topology_proc_of(t, id)->kind <= PROC_ICM) {
            servers |= proc_set_of(id);
        }
    }

    /* A long column of nodes gets boxes with two lines instead of three. */
    const struct wiring_size roomy = {116, 66, 46, 40}, low = {116, 38, 46, 10};
    const bool many = t->procs_n > ROOMY_NODES && t->procs[ROOMY_NODES].kind == PROC_NODE;
    wiring_lay_out(t, servers, WIRING_ALL_GROUPS, many ? low : roomy, &w);

    json_t *boxes = json_array();
    for (const struct wiring_box *b = w.boxes; b < w.boxes + WIRING_BOXES_MAX; b++) {
        if (b->name != NULL) {
            json_array_append_new(boxes,
                                  json_pack("{s:o, s:o, s:s?, s:b, s:i, s:i, s:i, s:i}", "name",
                                            json_text_of(b->name), "note", json_text_of(b->note),
                                            "head", b->head, "group", b->column == 0, "x", b->x,
                                            "y", b->y, "width", b->width, "height", w.size.height));
        }
    }

    json_t *wires = json_array();
    for (const struct wiring_wire *one = w.wires; one < w.wires + w.wires_n; one++) {
        json_array_append_new(wires,
                              json_pack("{s:s, s:s, s:o, s:o, s:o, s:s}", "kind", one->kind, "path",
                                        one->path, "box", json_text_of(one->from->name), "groups",
                                        groups_of(t, one->from), "from",
                                        names_of(t, one->from->procs), "to", one->to->name));
    }

    return json_pack("{s:i, s:i, s:o, s:o}", "width", w.width, "height", w.height, "boxes", boxes,
                     "wires", wires);
}

/* `number` is the first phone's number. `first` has its digits alone, for older readers. */
static json_t *range_of(const struct topology *t, struct device_id first, uint32_t count)
{
    const char *number = topology_device_number(t, first);
    const uint32_t group = t->phones[first.v - 1].group;
    return json_pack("{s:I, s:s, s:i, s:o, s:i, s:o*}", "first",
                     (json_int_t)strtoll(number, NULL, 10), "number", number, "count", (int)count,
                     "group", json_text_of(t->groups[group].name), "home",
                     design_home(t, group).v - 1, "sip",
                     t->phones[first.v - 1].sip_user != 0 ? json_true() : NULL);
}

static json_t *site_of(const struct topology *t)
{
    json_t *procs = json_array();
    json_t *phones = json_array();

    for (const struct topology_proc *p = t->procs; p < t->procs + t->procs_n; p++) {
        json_array_append_new(
            procs,
            json_pack("{s:s, s:s, s:b, s:b, s:b, s:i, s:s?}", "name", p->name, "kind",
                      cluster_status_kind_word(p->kind), "publisher", p->publisher, "callmanager",
                      p->callmanager, "ctimanager", p->ctimanager, "pair", (int)p->pair, "wired_to",
                      p->kind == PROC_PG ? topology_name(t, p->ctimanager_node) : NULL));
    }

    for (struct device_id first = {1}; first.v <= t->phones_n;) {
        const uint32_t count = directory_phone_range(t, first, PHONES_MAX);
        json_array_append_new(phones, range_of(t, first, count));
        first.v += count;
    }

    return json_pack("{s:o, s:s, s:I, s:i, s:o, s:o, s:o}", "name", json_text_of(t->name),
                     "profile", t->timers.profile, "election_timeout_us",
                     (json_int_t)t->timers.raft_election.us, "agents",
                     (int)topology_agents_total(t), "processes", procs, "phones", phones, "wiring",
                     wiring_of(t));
}

json_t *frame_json_run(const struct playback *t)
{
    char text[RUNFILE_META_LEN];
    json_t *site = site_of(t->config.topology);
    json_object_set_new(site, "settings", run_settings_of(t->config.topology));

    runfile_meta(t->config.file, RUNFILE_META_REHEARSED, text);
    json_object_set_new(site, "rehearsed_us", json_integer(strtoll(text, NULL, 10)));
    if (runfile_meta(t->config.file, "site", text)[0] != '\0') {
        json_object_set_new(site, "name", json_text_of(text));
    }

    json_t *steps = runfile_steps(t->config.file);
    json_object_set(site, "lesson", json_object_get(steps, "lesson"));
    json_object_set(site, "breaches", json_object_get(steps, "breaches"));
    json_decref(steps);
    return site;
}

static json_t *index_of(int64_t index)
{
    if (index >= 0) {
        return json_integer(index);
    }
    return json_null();
}

static json_t *process_of(const struct site_state *s, struct proc_id id)
{
    const struct site_proc *p = &s->procs[id.v];
    json_t *registered = json_object();
    for (uint32_t g = 0; g < s->topology->groups_n; g++) {
        const int64_t at_us = *site_state_registered(s, id, g);
        if (at_us != 0) {
            json_object_set_new(registered, s->topology->groups[g].name, json_integer(at_us));
        }
    }

    json_t *raft = NULL;
    if (topology_proc_of(s->topology, id)->kind == PROC_NODE) {
        raft = json_pack("{s:s, s:I, s:s, s:s, s:o, s:o, s:I, s:I}", "state",
                         raft_role_text(p->raft.state), "term", (json_int_t)p->raft.term, "member",
                         membership_text(members_of(s->members, id)), "served",
                         progress_text(p->raft.progress), "stored", index_of(p->raft.stored),
                         "committed", index_of(p->raft.committed), "applied",
                         (json_int_t)p->raft.applied, "snapshot", (json_int_t)p->raft.snapshot);
    }

    return json_pack("{s:s, s:s, s:I, s:s, s:b, s:i, s:i, s:I, s:o, s:o*}", "name",
                     topology_name(s->topology, id), "standing", site_procs_word(p->status),
                     "since_us", (json_int_t)p->since_us, "why", site_procs_why(s, id), "serves",
                     site_procs_serves(s, id), "phones", (int)p->phones, "gateways",
                     (int)p->gateways, "call_us", (json_int_t)p->call_us, "registered_us",
                     registered, "raft", raft);
}

/* One character per phone: the letter of its node, in upper case during a call. A phone that is out
 * of service is ".", or "!" during a call; an idle SIP phone without a node is "-". */
static json_t *phones_of(const struct site_state *s)
{
    static const char idle[] = ".abcdefghijklmnopqrstu";
    static const char talking[] = "!ABCDEFGHIJKLMNOPQRSTU";
    static_assert(sizeof idle == NODES_MAX + 2, "every node has a letter");
    char *cells = memory_bytes(s->count[SITE_PHONES] + 1);

    for (uint32_t i = 0; i < s->count[SITE_PHONES]; i++) {
        const struct site_device *d = &s->devices[i + 1];
        const char *letters = d->talks ? talking : idle;
        cells[i] = letters[d->works && d->node.v <= NODES_MAX ? d->node.v : 0];
        if (d->sip && cells[i] == '.') {
            cells[i] = '-';
        }
    }

    json_t *text = json_stringn_nocheck(cells, s->count[SITE_PHONES]);
    free(cells);
    return text;
}

static json_t *news_of(const struct news *all, int64_t shown_us)
{
    static const char *const tones[] = {"plain", "fault", "bad", "good"};
    json_t *items = json_array();
    for (const struct news_item *n = all->items; n < all->items + all->n; n++) {
        if (n->last_us < shown_us) {
            continue;
        }
        json_array_append_new(items,
                              json_pack("{s:I, s:I, s:s, s:o}", "at_us", (json_int_t)n->at_us,
                                        "last_us", (json_int_t)n->last_us, "tone", tones[n->tone],
                                        "text", json_text_of(n->text)));
    }
    return items;
}

/* Whether the list has dropped items that the page would show. */
static json_t *is_cut(const struct news *all, int64_t shown_us)
{
    return json_boolean(all->added > all->n && all->items[0].at_us >= shown_us);
}

json_t *frame_json_fault(const struct topology *t, const struct site_fault *f)
{
    char text[FAULT_WORDS_LEN];
    fault_words_clause(t, f, text);
    return json_pack("{s:s, s:o, s:o, s:I, s:[oo]}", "kind", fault_word(f->kind), "detail",
                     json_text_of(f->detail), "text", json_text_of(text), "from_us",
                     (json_int_t)f->from_us, "sides", names_of(t, f->parts[0]),
                     names_of(t, f->parts[1]));
}

static json_t *dashboard_of(const struct dashboard *d, int64_t shown_us, int64_t at_us)
{
    const struct site_state *s = &d->site;
    const struct topology *t = s->topology;
    json_t *procs = json_array();
    json_t *faults = json_array();
    json_t *terms = json_array();

    for (struct proc_id id = {1}; id.v <= t->procs_n; id.v++) {
        json_array_append_new(procs, process_of(s, id));
    }
    for (uint32_t i = 0; i < s->faults_n; i++) {
        json_array_append_new(faults, frame_json_fault(t, &s->faults[i]));
    }
    for (const struct site_term *one = s->terms; one < s->terms + s->terms_n; one++) {
        json_array_append_new(terms, json_pack("{s:I, s:I, s:s}", "term", (json_int_t)one->term,
                                               "at_us", (json_int_t)one->at_us, "leader",
                                               topology_name(t, one->leader)));
    }

    return json_pack("{s:I, s:I, s:I, s:I, s:i, s:i, s:o, s:o, s:o, s:o, s:o, s:o, s:o}", "at_us",
                     (json_int_t)at_us, "wall_us", (json_int_t)(at_us + s->wall_offset_us),
                     "events", (json_int_t)s->total.events, "events_missing",
                     (json_int_t)s->total.missing, "faults_left_out", (int)s->faults_more, "agents",
                     (int)site_service_logged_in(s), "processes", procs, "phones", phones_of(s),
                     "faults", faults, "terms", terms, "news", news_of(&d->news, shown_us),
                     "raft_news", news_of(&d->raft_news, shown_us), "raft",
                     raft_view_json(&d->raft, s));
}

json_t *frame_json_moment(const struct playback *t, const struct playback_cursor *at)
{
    json_t *frame = dashboard_of(at->dashboard, t->config.shown_us, at->at_us);
    const struct site_outage outage = site_outage_of(&at->dashboard->site);
    json_object_set_new(frame, "news_cut", is_cut(&at->dashboard->news, t->config.shown_us));
    json_object_set_new(frame, "raft_news_cut",
                        is_cut(&at->dashboard->raft_news, t->config.shown_us));
    json_object_set_new(frame, "outage", json_text_of(outage.text));
    json_object_set_new(frame, "agents_talking", json_integer(outage.agents_talking));
    json_object_update_new(frame,
                           json_pack("{s:i, s:I, s:I, s:I, s:I, s:n}", "schema", 1, "begin_us",
                                     (json_int_t)playback_begin_us(t), "read_us",
                                     (json_int_t)t->head.at_us, "end_us", (json_int_t)t->end_us,
                                     "course", (json_int_t)timeline_version(t->timeline), "stale"));
    return frame;
}

#include "cluster/judge/judgement/raft_entries.h"

#include "cluster/judge/text/json_text.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "proto/entry_words.h"

#include <string.h>

static const struct raft_logs_terms *log_of(const struct run_figures *f, struct proc_id node)
{
    return &f->story->logs.nodes[node.v].log;
}

/* The lowest index after `index` that is listed of some log; INT64_MAX: there is none. */
static int64_t next_index(const struct run_figures *f, uint64_t nodes, int64_t index)
{
    int64_t next = INT64_MAX;
    PROC_SET_EACH (id, nodes) {
        const int64_t last = raft_logs_last(log_of(f, id));
        const int64_t first = max(log_of(f, id)->first, last - RAFT_ENTRIES_MAX + 1);
        if (last > index && first <= last) {
            next = min(next, max(first, index + 1));
        }
    }
    return next;
}

/* The lowest term after `term` that some log has at the index; INT64_MAX: there is none. */
static int64_t next_term(const struct run_figures *f, uint64_t nodes, int64_t index, int64_t term)
{
    int64_t next = INT64_MAX;
    PROC_SET_EACH (id, nodes) {
        const int64_t own = raft_logs_term(log_of(f, id), index);
        if (own > term) {
            next = min(next, own);
        }
    }
    return next;
}

static void set_content(json_t *entry, const char *kind, json_t *text)
{
    json_object_set_new(entry, "kind", json_string(kind));
    json_object_set_new(entry, "text", text);
}

static void describe_members(const struct run_figures *f, const struct raft_logs_content *c,
                             json_t *entry)
{
    const struct event *e = raft_story_change(f->story, c->index, c->term);
    char change[RAFT_FACT_CHANGE_LEN];
    json_t *text = json_string(c->index == 1 ? "the first members" : "members");
    if (e != NULL) {
        json_text_add(text, ": %s", raft_fact_change(f->effects.state.topology, e, change));
    }
    set_content(entry, "members", text);
}

static void describe(const struct run_figures *f, const struct raft_logs_content *c, json_t *entry)
{
    const struct entry_words_fields fields = entry_words_read(c->text);
    if (c->kind == LOG_ENTRY_BARRIER) {
        set_content(entry, "empty", json_string("empty"));
    } else if (c->kind == LOG_ENTRY_MEMBERS) {
        describe_members(f, c, entry);
    } else if (fields.number[0] != '\0') {
        json_t *text = json_string("");
        json_text_add(text, "write of %s = %s%s", fields.number, fields.forward,
                      strstr(c->text, ", etc.") != NULL ? ", and more" : "");
        set_content(entry, "write", text);

        const bool deletes = strcmp(fields.forward, "off") == 0;
        json_object_set_new(entry, "number", json_text_of(fields.number));
        json_object_set_new(entry, "value", json_text_of(deletes ? NULL : fields.forward));
    } else if (c->text[0] != '\0') {
        set_content(entry, "other", json_text_of(c->text));
    }
}

static json_t *entry_json(const struct run_figures *f, uint64_t nodes, int64_t index, int64_t term)
{
    const struct site_state *site = &f->effects.state;
    json_t *on_disk = json_array(), *not_on_disk = json_array();
    json_t *in_snapshot = json_array();
    const bool is_committed = raft_logs_term(&f->story->committed, index) == term;

    PROC_SET_EACH (id, nodes) {
        const char *name = topology_name(site->topology, id);
        if (raft_logs_term(log_of(f, id), index) == term) {
            json_array_append_new(index <= site->procs[id.v].raft.stored ? on_disk : not_on_disk,
                                  json_string(name));
        } else if (is_committed && index < log_of(f, id)->first) {
            json_array_append_new(in_snapshot, json_string(name));
        }
    }

    json_t *entry = json_pack("{s:I, s:I, s:n, s:n, s:o, s:o, s:o}", "index", (json_int_t)index,
                              "term", (json_int_t)term, "kind", "text", "on_disk", on_disk,
                              "not_on_disk", not_on_disk, "in_snapshot", in_snapshot);
    const struct raft_logs_content *content = raft_story_content(f->story, index, term);
    if (content != NULL) {
        describe(f, content, entry);
    }
    return entry;
}

json_t *raft_entries_json(const struct run_figures *f)
{
    const uint64_t nodes = raft_story_servers(f->story, f->effects.state.topology);
    json_t *entries = json_array();

    for (int64_t index = next_index(f, nodes, 0); index != INT64_MAX;
         index = next_index(f, nodes, index)) {
        for (int64_t term = next_term(f, nodes, index, 0); term != INT64_MAX;
             term = next_term(f, nodes, index, term)) {
            json_array_append_new(entries, entry_json(f, nodes, index, term));
        }
    }
    return entries;
}

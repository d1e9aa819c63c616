/* events: print the events that the processes have traced. */
#include "cluster/control/breaking/target.h"
#include "cluster/control/command/command.h"
#include "cluster/control/query/event_text.h"
#include "cluster/control/terminal/output.h"
#include "cluster/control/terminal/table.h"
#include "cluster/control/terminal/tick.h"
#include "cluster/control/terminal/wrap.h"
#include "node/base/nearest.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FOLLOW_MS 50

static bool follow;
static const char *kind, *node;

struct filter {
    const struct topology *topology;
    enum event_kind kind;
    struct proc_id node;
    json_t *list; /* NULL: print */
    bool lines;   /* --json --follow: one object a line */
    int room;     /* the width of a printed line */
};

static void each_event(void *context, const struct event *e, const char *line)
{
    struct filter *f = context;
    if ((f->kind != EVENT_NONE && e->kind != f->kind) ||
        (proc_id_some(f->node) && !proc_id_eq(e->proc, f->node))) {
        return;
    }

    if (f->list != NULL) {
        json_array_append_new(f->list, json_loads(line, 0, NULL));
    } else if (f->lines) {
        puts(line);
    } else {
        event_text_put(f->topology, e, f->room);
    }
}

static enum event_kind read_kind(const char *word)
{
    struct nearest near = nearest_to(word);
    for (unsigned k = EVENT_NONE + 1; k < EVENT_COUNT; k++) {
        nearest_offer(&near, event_word((enum event_kind)k));
    }

    if (event_named(word) == EVENT_NONE) {
        exit(outcome_no_such("kind of event", &near));
    }
    return event_named(word);
}

/* Print the events so far, then new ones as they happen, until ^C. */
static void follow_events(const struct cluster *c, struct filter *f)
{
    struct tail *tail = tail_new(c, 0);
    tail_read(tail, each_event, f);

    tick_catch_interrupts();
    (void)signal(SIGPIPE, SIG_DFL); /* end silently when the reader closes the pipe */
    while (!tick_interrupted() && output_arrives()) {
        tick_sleep_ms(FOLLOW_MS);
        tail_read(tail, each_event, f);
    }

    tail_free(&tail);
}

static void check_options(const struct options *o)
{
    if (follow && o->run != NULL) {
        exit(outcome_error(OUTCOME_USAGE, "leave --follow out",
                           "a recorded run has no new events to follow"));
    }
}

const struct options_spec command_events_spec = {
    .examples = "rehome events --kind raft_serving\nrehome events --follow --node pga",
    .lacks = OPTIONS_NO_WAIT,
    .doc = "What happened, and why.",
    .rows = {{"follow", 'f', NULL, "keep printing events as they happen", &follow, NULL},
             {"kind", 0, "KIND", "only these, for example raft_serving", NULL, &kind},
             {"node", 0, "NAME", "only those of this process", NULL, &node},
             OPTIONS_RUN},
    .check = check_options};

int command_events(const struct options *o, struct view *s)
{
    struct filter f = {.topology = &s->cluster.topology,
                       .kind = kind != NULL ? read_kind(kind) : EVENT_NONE,
                       .lines = o->json,
                       .room = wrap_room(stdout)};
    if (node != NULL) {
        outcome_need(target_process(node, f.topology, &f.node));
    }

    if (follow) {
        follow_events(&s->cluster, &f);
        return OUTCOME_DONE;
    }

    f.list = o->json ? json_array() : NULL;
    look_events(s, each_event, &f);
    if (o->json) {
        table_json(look_add_moment(s, json_pack("{s:i, s:o}", "schema", 1, "events", f.list)));
    }
    return OUTCOME_DONE;
}

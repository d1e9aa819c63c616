/* events: print the events that the processes have traced. */
#include "cluster/command/command.h"
#include "cluster/lab/breaking/target.h"
#include "cluster/lab/query/event_text.h"
#include "cluster/lab/query/following.h"
#include "cluster/terminal/output.h"
#include "cluster/terminal/spreadsheet.h"
#include "cluster/terminal/tick.h"
#include "cluster/terminal/wrap.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/nearest.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FOLLOW_MS 50
#define LAST_MAX  10000

static bool follow, csv;
static const char *kind, *node, *device, *key, *last;

struct held_event {
    struct event event;
    char *line;
};

struct filter {
    const struct topology *topology;
    struct cluster_view_query query;
    struct held_event *held; /* with --last, a ring of the newest events; else NULL */
    uint64_t held_n, held_max;
    const char *separator; /* before the next object of a JSON array; NULL: there is no array */
    json_t *columns;       /* of --csv; else NULL */
    bool json;             /* without an array: one object a line */
    int room;              /* the width of a printed line */
};

static void print_event(struct filter *f, const struct event *e, const char *line)
{
    if (f->columns != NULL) {
        json_t *object = event_text_json(f->topology, e, line);
        spreadsheet_row(stdout, f->columns, object);
        json_decref(object);
    } else if (f->separator != NULL) {
        fputs(f->separator, stdout);
        event_text_put_json(stdout, f->topology, e, line);
        f->separator = ",";
    } else if (f->json) {
        event_text_put_json(stdout, f->topology, e, line);
        putchar('\n');
    } else {
        event_text_put(f->topology, e, f->room);
    }
}

/* The answers to writes and reads, and a replica applying a write, whose text is "key=value". */
static const enum event_kind of_keys[] = {EVENT_WRITE_ANSWERED, EVENT_READ_ANSWERED,
                                          EVENT_LOCAL_READ_ANSWERED, EVENT_CONFIG_WRITTEN,
                                          EVENT_NONE};

static bool is_about_key(const struct event *e)
{
    const size_t length = strcspn(e->text, "=");
    return event_choice_has(&(struct event_choice){.kinds = of_keys}, e) && length == strlen(key) &&
           strncmp(e->text, key, length) == 0;
}

static void each_event(void *context, const struct event *e, const char *line)
{
    struct filter *f = context;
    if (key != NULL && !is_about_key(e)) {
        return;
    }
    if (f->held == NULL) {
        print_event(f, e, line);
        return;
    }

    struct held_event *slot = &f->held[f->held_n++ % f->held_max];
    free(slot->line);
    *slot = (struct held_event){*e, memory_string(line)};
}

/* Later events are printed as they come. */
static void print_held(struct filter *f)
{
    for (uint64_t i = f->held_n - min(f->held_n, f->held_max); i < f->held_n; i++) {
        struct held_event *slot = &f->held[i % f->held_max];
        print_event(f, &slot->event, slot->line);
        free(slot->line);
    }

    free(f->held);
    f->held = NULL;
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

/* Print the events so far, then new ones as they happen, until ^C or the end of the cluster. */
static int follow_events(const struct cluster *c, struct filter *f)
{
    struct following following;
    following_init(&following, c);
    struct tail *tail = tail_new(c, 0);
    tail_choose(tail, &f->query.choice);
    tail_read(tail, each_event, f);
    print_held(f);

    tick_catch_interrupts();
    (void)signal(SIGPIPE, SIG_DFL); /* end silently when the reader closes the pipe */
    int code = OUTCOME_DONE;
    while (code == OUTCOME_DONE && !tick_interrupted() && output_arrives()) {
        tick_sleep_ms(FOLLOW_MS);
        code = following_check(&following);
        if (code == OUTCOME_DONE) {
            tail_read(tail, each_event, f);
            following_tell(&following);
        }
    }

    tail_free(&tail);
    following_deinit(&following);
    return code;
}

/* The array is written event by event, because a run may have millions. */
static void print_json(struct view *s, struct filter *f)
{
    json_t *head = cluster_view_add_moment(s, json_pack("{s:i}", "schema", 1));
    putchar('{');
    json_dumpf(head, stdout, JSON_COMPACT | JSON_EMBED);
    json_decref(head);

    fputs(",\"events\":[", stdout);
    f->separator = "";
    cluster_view_events(s, &f->query, each_event, f);
    print_held(f);
    puts("]}");
}

static void check_options(const struct options *o)
{
    if (follow && o->run != NULL) {
        exit(outcome_error(OUTCOME_USAGE, "leave --follow out",
                           "a recorded run has no new events to follow"));
    }
    if (csv && o->json) {
        exit(outcome_error(OUTCOME_USAGE, "rehome events --csv", "--csv excludes --json"));
    }
}

const struct options_spec command_events_spec = {
    .examples = "rehome events --kind raft_serving\nrehome events --follow --node pga\n"
                "rehome events --run latest --kind raft_log --csv",
    .lacks = OPTIONS_NO_WAIT,
    .doc = "What happened, and why.",
    .rows = {{"follow", 'f', NULL, "keep printing events as they happen", &follow, NULL},
             {"kind", 0, "KIND", "only these, for example raft_serving", NULL, &kind},
             {"node", 0, "NAME", "only those of this process", NULL, &node},
             {"device", 0, "DEVICE", "only those about this phone or gateway", NULL, &device},
             {"key", 0, "KEY", "only the writes and reads of this forward or setting", NULL, &key},
             {"last", 0, "N", "only the last so many", NULL, &last},
             {"csv", 0, NULL, "a column for each field, as CSV that is safe in a spreadsheet", &csv,
              NULL},
             OPTIONS_RUN},
    .check = check_options};

int command_events(const struct options *o, struct view *s)
{
    const enum event_kind one_kind[] = {kind != NULL ? read_kind(kind) : EVENT_NONE, EVENT_NONE};
    struct filter f = {.topology = &s->cluster.topology,
                       .query.lines = o->json || csv,
                       .json = o->json,
                       .room = wrap_room(stdout)};
    if (kind != NULL) {
        f.query.choice.kinds = one_kind;
    } else if (key != NULL) {
        f.query.choice.kinds = of_keys;
    }
    if (node != NULL) {
        outcome_need(target_process(node, f.topology, &f.query.choice.proc));
    }
    if (device != NULL) {
        f.query.choice.device = cluster_view_find_device(f.topology, device);
    }
    if (last != NULL) {
        f.held_max = options_number("--last", last, 1, LAST_MAX);
        f.query.last = f.held_max;
        f.held = memory_new(f.held_max, sizeof *f.held);
    }

    if (csv) {
        f.columns = event_text_keys(one_kind[0]);
        spreadsheet_head(stdout, f.columns);
    }

    int code = OUTCOME_DONE;
    if (follow) {
        code = follow_events(&s->cluster, &f);
    } else if (o->json) {
        print_json(s, &f);
    } else {
        cluster_view_events(s, &f.query, each_event, &f);
        print_held(&f);
    }

    json_decref(f.columns);
    return code;
}

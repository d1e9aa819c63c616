/* simulator: a cluster in virtual time, as the live page sees it (`rehome open --sim`).
 *
 * The simulator writes its events into a run file, which the page reads like any other. Its time
 * passes only on request. */
#ifndef CLUSTER_WEB_LIVE_SIMULATOR_H
#define CLUSTER_WEB_LIVE_SIMULATOR_H

#include "cluster/judge/store/runfile.h"

#define SIMULATOR_WHY_LEN 400

/* Sees each new event. Returning true stops the run at the end of that event's moment. */
typedef bool simulator_watch(void *context, const struct event *e);

/* A function that returns false or NULL has written `why`, and has changed no event. */
struct simulator {
    const struct topology *topology;
    struct runfile *file;
    int64_t now_us; /* the file has all events up to this time, and no others */
    char why[SIMULATOR_WHY_LEN];

    /* Let time pass. It may stop early, so that a large site does not block the server. */
    bool (*run)(struct simulator *s, int64_t until_us, simulator_watch *watch_or_null,
                void *context);
    /* Delete the events after a moment, and play one step of a scenario a microsecond later. */
    bool (*act)(struct simulator *s, int64_t after_us, const json_t *step);
    /* Begin again with a lesson; for "", with what the command line named, and with the rule of
     * `bug` switched off unless that is "". This replaces `topology` and `file`. */
    bool (*open)(struct simulator *s, const char *lesson, const char *bug);
    /* Judge the run so far and keep it: {run, verdict, summary, checks, digest, scenario}. */
    json_t *(*save)(struct simulator *s);
    /* The rules broken up to a moment, and the steps of an exercise: {breaches, steps}. */
    json_t *(*review)(struct simulator *s, int64_t at_us);
    /* {scenario, title, lessons, actions, comparison, acted, free, exercise, bug, bugs} */
    json_t *(*describe)(struct simulator *s);
};

#endif

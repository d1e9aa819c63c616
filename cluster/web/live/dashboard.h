/* dashboard: what the live page and `rehome watch` show of one moment: the state of the site, and
 * its latest events in words. A copy is a checkpoint. */
#ifndef CLUSTER_WEB_LIVE_DASHBOARD_H
#define CLUSTER_WEB_LIVE_DASHBOARD_H

#include "cluster/judge/figures/site_procs.h"
#include "cluster/web/live/news.h"
#include "cluster/web/live/raft_view.h"
#include "cluster/web/live/raft_words.h"

/* The moments to which the page can step. */
enum dashboard_stop {
    DASHBOARD_MESSAGE,  /* a Raft message is sent or received */
    DASHBOARD_EVENT,    /* there is a new sentence, or the followed registration moves on */
    DASHBOARD_ELECTION, /* a node becomes a candidate or the leader */
    DASHBOARD_STOPS
};

struct dashboard {
    struct site_state site;
    struct news news, raft_news;
    struct raft_words raft_words;
    struct raft_view raft;
    int64_t stop_us[DASHBOARD_STOPS]; /* the latest of each kind; 0: none yet */
};

/* The topology is borrowed. */
struct dashboard *dashboard_new(const struct topology *t);
/* NULL is fine. */
void dashboard_free(struct dashboard **d);
/* Both must have the same topology. */
void dashboard_copy(struct dashboard *to, const struct dashboard *from);
/* The memory that one dashboard takes, in bytes. */
size_t dashboard_size(const struct topology *t);
void dashboard_take(struct dashboard *d, const struct event *e);

/* "message", "event", "election"; and back, with DASHBOARD_STOPS for any other word. */
const char *dashboard_stop_word(enum dashboard_stop stop);
enum dashboard_stop dashboard_stop_named(const char *word_or_null);

#endif

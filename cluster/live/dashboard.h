/* dashboard: what the live page and `rehome watch` show of one moment: the state of the site, and
 * its latest events in words. A copy is a checkpoint. */
#ifndef CLUSTER_LIVE_DASHBOARD_H
#define CLUSTER_LIVE_DASHBOARD_H

#include "cluster/figures/site_procs.h"
#include "cluster/live/news.h"
#include "cluster/live/raft_words.h"

struct dashboard {
    struct site_state site;
    struct news news, raft_news;
    struct raft_words raft_words;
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

#endif

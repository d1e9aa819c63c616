#include "cluster/live/dashboard.h"

#include "node/base/memory.h"

#include <stdlib.h>

struct dashboard *dashboard_new(const struct topology *t)
{
    struct dashboard *d = memory_new(1, sizeof *d);
    site_state_init(&d->site, t);
    return d;
}

void dashboard_free(struct dashboard **d)
{
    if (*d != NULL) {
        site_state_deinit(&(*d)->site);
        free(*d);
        *d = NULL;
    }
}

void dashboard_copy(struct dashboard *to, const struct dashboard *from)
{
    site_state_copy(&to->site, &from->site);
    to->news = from->news;
    to->raft_news = from->raft_news;
    to->raft_words = from->raft_words;
}

size_t dashboard_size(const struct topology *t)
{
    return sizeof(struct dashboard) - sizeof(struct site_state) + site_state_size(t);
}

static enum news_tone raft_tone(const struct event *e)
{
    if (e->kind == EVENT_RAFT_VOTE && event_raft_vote_ballot(e) != BALLOT_GRANTED) {
        return NEWS_BAD;
    }
    if (e->kind == EVENT_RAFT_STATE && event_raft_state_state(e) == RAFT_STATE_LEADER) {
        return NEWS_GOOD;
    }
    return NEWS_PLAIN;
}

void dashboard_take(struct dashboard *d, const struct event *e)
{
    const struct topology *t = d->site.topology;
    const uint32_t logged_in = d->site.logged_in;
    site_state_take(&d->site, e);

    if (event_is_fault(e)) {
        news_fault(&d->news, &d->site, e);
        news_fault(&d->raft_news, &d->site, e);
        return;
    }
    if (topology_proc_of(t, e->proc) == NULL) {
        return;
    }

    news_take(&d->news, t, e);
    if (d->site.logged_in > logged_in) {
        news_login(&d->news, e);
    }

    char text[RAFT_WORDS_LEN];
    if (raft_words_describe(&d->raft_words, t, e, text)) {
        news_add(&d->raft_news, e, raft_tone(e), "%s %s", topology_name(t, e->proc), text);
    }
}

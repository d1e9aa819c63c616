#include "cluster/web/live/dashboard.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>
#include <string.h>

struct dashboard *dashboard_new(const struct topology *t)
{
    struct dashboard *d = memory_new(1, sizeof *d);
    site_state_init(&d->site, t);
    d->news.devices_n = d->site.devices_n;
    d->news.counted = memory_new(d->news.devices_n + 1, sizeof *d->news.counted);
    return d;
}

void dashboard_free(struct dashboard **d)
{
    if (*d != NULL) {
        site_state_deinit(&(*d)->site);
        free((*d)->news.counted);
        free(*d);
        *d = NULL;
    }
}

void dashboard_copy(struct dashboard *to, const struct dashboard *from)
{
    site_state_copy(&to->site, &from->site);

    uint64_t *counted = to->news.counted;
    to->news = from->news;
    to->news.counted =
        memcpy(counted, from->news.counted, (from->news.devices_n + 1) * sizeof *counted);

    to->raft_news = from->raft_news;
    to->raft_words = from->raft_words;
    to->raft = from->raft;
    memcpy(to->stop_us, from->stop_us, sizeof to->stop_us);
}

size_t dashboard_size(const struct topology *t)
{
    return sizeof(struct dashboard) - sizeof(struct site_state) + site_state_size(t) +
           (topology_devices(t) + 1) * sizeof(uint64_t);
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

static void stop_at(struct dashboard *d, enum dashboard_stop stop, const struct event *e)
{
    d->stop_us[stop] = max(d->stop_us[stop], e->at.us);
}

static void take_raft(struct dashboard *d, const struct event *e)
{
    char sentence[RAFT_WORDS_SENTENCE_LEN];
    const enum raft_words_weight weight =
        raft_words_sentence(&d->raft_words, d->site.topology, e, sentence);
    if (weight == RAFT_WORDS_NEWS) {
        news_add(&d->raft_news, e, raft_tone(e), "%s", sentence);
    }
    if (weight >= RAFT_WORDS_DETAIL) {
        raft_view_note(&d->raft, e->at.us, sentence);
        stop_at(d, DASHBOARD_EVENT, e);
    }

    /* Of all messages, real nodes record only those of elections. */
    if (weight == RAFT_WORDS_MESSAGE || e->kind == EVENT_RAFT_ASK || e->kind == EVENT_RAFT_VOTE) {
        stop_at(d, DASHBOARD_MESSAGE, e);
    }
    if (e->kind == EVENT_RAFT_STATE && (event_raft_state_state(e) == RAFT_STATE_CANDIDATE ||
                                        event_raft_state_state(e) == RAFT_STATE_LEADER)) {
        stop_at(d, DASHBOARD_ELECTION, e);
    }
}

void dashboard_take(struct dashboard *d, const struct event *e)
{
    const struct topology *t = d->site.topology;
    const uint64_t logins = d->site.total.logins;
    const uint64_t news_added = d->news.added;
    site_state_take(&d->site, e);
    take_raft(d, e);

    if (event_is_fault(e)) {
        news_fault(&d->news, &d->site, e);
        news_fault(&d->raft_news, &d->site, e);
    } else if (topology_proc_of(t, e->proc) != NULL) {
        news_take(&d->news, t, e);
        if (d->site.total.logins > logins) {
            news_login(&d->news, e);
        }
        if (raft_view_take(&d->raft, &d->site, e)) {
            stop_at(d, DASHBOARD_EVENT, e);
        }
    }

    if (d->news.added != news_added) {
        stop_at(d, DASHBOARD_EVENT, e);
    }
}

const char *dashboard_stop_word(enum dashboard_stop stop)
{
    static const char *const words[DASHBOARD_STOPS] = {"message", "event", "election"};
    return words[stop];
}

enum dashboard_stop dashboard_stop_named(const char *word_or_null)
{
    for (enum dashboard_stop stop = 0; stop < DASHBOARD_STOPS && word_or_null != NULL; stop++) {
        if (strcmp(word_or_null, dashboard_stop_word(stop)) == 0) {
            return stop;
        }
    }
    return DASHBOARD_STOPS;
}

#include "cluster/web/live/raft_traffic.h"

#include "cluster/web/live/raft_message.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The simulator numbers only libraft's messages. The others get numbers from here on. */
#define CONFIRMING UINT32_C(0x80000000)

/* A time of 0 means that it did not happen, or is not known. */
struct message {
    uint32_t number, copy_of;
    struct proc_id from, to;
    int64_t term;
    int64_t sent_us, due_us, received_us, dropped_us;
    int64_t delayed_us, delayed_until_us; /* when it was last delayed, and its new due time */
    char text[EVENT_TEXT_LEN];
};

struct traffic {
    struct message *all; /* by number, as they were sent */
    size_t n, cap;
    bool numbered; /* the run has all messages, so raft_ask and raft_vote would repeat some */
    /* A stored run may list a change before the message that was sent in the same microsecond. */
    struct event *changes;
    size_t changes_n;
};

static struct message *add(struct traffic *t, const struct message *m)
{
    if (t->n == t->cap) {
        t->cap = 2 * t->cap + 256;
        t->all = memory_more(t->all, t->cap, sizeof *t->all);
    }

    /* Messages of one microsecond may come in any order. */
    size_t at = t->n++;
    for (; at > 0 && t->all[at - 1].number > m->number; at--) {
        t->all[at] = t->all[at - 1];
    }
    t->all[at] = *m;
    return &t->all[at];
}

static int by_number(const void *key, const void *element)
{
    return compare(*(const uint32_t *)key, ((const struct message *)element)->number);
}

/* NULL: it was sent before the span. */
static struct message *find(const struct traffic *t, uint32_t number)
{
    return t->n > 0 ? bsearch(&number, t->all, t->n, sizeof *t->all, by_number) : NULL;
}

static void take_sent(struct traffic *t, const struct event *e, uint32_t number, int64_t term,
                      int64_t due_in_us)
{
    if (!t->numbered) {
        t->numbered = true;
        t->n = 0;
    }

    struct message *m = add(
        t,
        &(struct message){
            .number = number, .from = e->proc, .to = e->peer, .term = term, .sent_us = e->at.us});
    memcpy(m->text, e->text, sizeof m->text);
    if (due_in_us > 0) {
        m->due_us = e->at.us + due_in_us;
    }
}

/* It depends only on the event, so that it is the same in every span. */
static uint32_t number_confirming(const struct event *e)
{
    return CONFIRMING | (uint32_t)(e->seq * (NODES_MAX + 1) + e->proc.v);
}

/* Of several equal messages it is the one that was due last, because the others may be lost. */
static void take_confirm_received(struct traffic *t, const struct event *e)
{
    struct message *found = NULL;
    for (size_t i = 0; i < t->n; i++) {
        struct message *m = &t->all[i];
        const bool fits = m->received_us == 0 && m->due_us <= e->at.us &&
                          proc_id_eq(m->from, e->peer) && proc_id_eq(m->to, e->proc) &&
                          strcmp(m->text, e->text) == 0;
        if (fits && (found == NULL || m->due_us > found->due_us)) {
            found = m;
        }
    }

    if (found != NULL) {
        found->received_us = e->at.us;
    }
}

static void take_tampered(struct traffic *t, struct message *m, const struct event *e)
{
    const int64_t due_us = e->at.us + event_raft_tampered_due_in(e);
    if (event_raft_tampered_copy(e) != 0) {
        struct message copy = *m;
        copy.number = (uint32_t)event_raft_tampered_copy(e);
        copy.copy_of = m->number;
        copy.sent_us = e->at.us;
        copy.due_us = due_us;
        copy.delayed_us = copy.delayed_until_us = 0;
        (void)add(t, &copy);
    } else if (due_us > e->at.us) {
        m->delayed_us = e->at.us;
        m->delayed_until_us = due_us;
    } else {
        m->dropped_us = e->at.us;
    }
}

static void take_ballot(struct traffic *t, const struct event *e)
{
    const char *type = strncmp(e->text, "pre", strlen("pre")) == 0 ? "pre_vote" : "vote";
    struct message *m =
        add(t, &(struct message){.from = e->proc, .to = e->peer, .sent_us = e->at.us});

    if (e->kind == EVENT_RAFT_ASK) {
        m->term = event_raft_ask_term(e);
        snprintf(m->text, sizeof m->text,
                 e->epoch != 0 ? "%s last=%lld last_term=%u" : "%s last=%lld", type,
                 (long long)event_raft_ask_last_index(e), e->epoch);
    } else {
        m->term = event_raft_vote_term(e);
        snprintf(m->text, sizeof m->text, "%s_result granted=%d", type,
                 event_raft_vote_ballot(e) == BALLOT_GRANTED);
    }
}

static void take_changes(struct traffic *t)
{
    for (size_t i = 0; i < t->changes_n; i++) {
        struct message *m = find(t, t->changes[i].epoch);
        if (m != NULL) {
            take_tampered(t, m, &t->changes[i]);
        }
    }
    t->changes_n = 0;
}

static bool take(void *context, int64_t, const struct event *e)
{
    struct traffic *t = context;

    if (t->changes_n > 0 && e->at.us > t->changes[0].at.us) {
        take_changes(t);
    }

    if (e->kind == EVENT_RAFT_SENT) {
        take_sent(t, e, e->epoch, event_raft_sent_term(e), event_raft_sent_due_in(e));
    } else if (e->kind == EVENT_CONFIRM_SENT) {
        take_sent(t, e, number_confirming(e), event_confirm_sent_term(e),
                  event_confirm_sent_due_in(e));
    } else if (e->kind == EVENT_CONFIRM_RECEIVED) {
        take_confirm_received(t, e);
    } else if ((e->kind == EVENT_RAFT_ASK || e->kind == EVENT_RAFT_VOTE) && !t->numbered) {
        take_ballot(t, e);
    } else if (e->kind == EVENT_RAFT_TAMPERED) {
        t->changes = memory_more(t->changes, t->changes_n + 1, sizeof *t->changes);
        t->changes[t->changes_n++] = *e;
    } else if (e->kind == EVENT_RAFT_RECEIVED) {
        struct message *m = find(t, e->epoch);
        if (m != NULL) {
            m->received_us = e->at.us;
        }
    }
    return true;
}

static void set_unless_zero(json_t *object, const char *key, int64_t value)
{
    if (value != 0) {
        json_object_set_new(object, key, json_integer(value));
    }
}

static json_t *message_json(const struct topology *t, const struct message *m)
{
    json_t *one = raft_message_json(m->text);
    json_object_update_new(one, json_pack("{s:s, s:s, s:I, s:I}", "from", topology_name(t, m->from),
                                          "to", topology_name(t, m->to), "term",
                                          (json_int_t)m->term, "sent_us", (json_int_t)m->sent_us));

    set_unless_zero(one, "number", m->number);
    set_unless_zero(one, "copy_of", m->copy_of);
    set_unless_zero(one, "due_us", m->due_us);
    set_unless_zero(one, "received_us", m->received_us);
    set_unless_zero(one, "dropped_us", m->dropped_us);
    set_unless_zero(one, "delayed_us", m->delayed_us);
    set_unless_zero(one, "delayed_until_us", m->delayed_until_us);
    return one;
}

enum err raft_traffic_json(const struct playback *t, int64_t from_us, int64_t until_us, size_t most,
                           json_t **ret_messages)
{
    struct traffic traffic = {0};
    const int64_t last_us = min(until_us + RAFT_TRAFFIC_FLIGHT_US, t->head.at_us);
    const enum err err =
        playback_between(t, from_us - RAFT_TRAFFIC_FLIGHT_US, last_us, take, &traffic);
    take_changes(&traffic);

    *ret_messages = json_array();
    for (size_t i = 0; i < traffic.n && json_array_size(*ret_messages) < most; i++) {
        const struct message *m = &traffic.all[i];
        const int64_t end_us =
            max(max(m->sent_us, m->due_us), max(m->received_us, m->delayed_until_us));
        if (m->sent_us <= until_us && end_us >= from_us) {
            json_array_append_new(*ret_messages, message_json(t->config.topology, m));
        }
    }

    free(traffic.changes);
    free(traffic.all);
    return err;
}

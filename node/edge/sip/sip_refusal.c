#include "node/edge/sip/sip_refusal.h"

#include "node/base/minmax.h"
#include "node/edge/sip/sip_edge.h"
#include "node/edge/sip/sip_guard.h"

#include <stdio.h>

#define WARNING_OTHER 399
#define USER_MIN      17   /* characters of a user that an event keeps, however long the cause is */
#define REPORT_MS     5000 /* between events about rejected messages */

static const char *const rejections[SIP_COUNT_REFRESHES] = {
    [SIP_COUNT_MALFORMED] = "sip: malformed",
    [SIP_COUNT_FAILED_LOGINS] = "sip: login failed",
    [SIP_COUNT_FLOODED] = "sip: too many from one peer",
    [SIP_COUNT_NO_ROOM] = "sip: a table is full",
    [SIP_COUNT_CLOSED] = "sip: a connection exceeded a limit",
    [SIP_COUNT_UNTRACED] = "sip: too many refusals to list each",
};

void sip_refusal_write(struct sip_writer *w, struct sip_refusal refusal)
{
    ASSERT(refusal.why != NULL);
    sip_writer_format(w, "Warning: %u rehome \"%s\"\r\n%s",
                      refusal.code != 0 ? refusal.code : WARNING_OTHER, refusal.why,
                      refusal.headers != NULL ? refusal.headers : "");
}

/* "7101: wrong secret". A stranger chooses the user, and the text goes to terminals and between the
 * quotes of a log line. A colon would begin a password. */
static void describe(struct sip_text user, const char *why, char ret[EVENT_TEXT_LEN])
{
    const int room = EVENT_TEXT_LEN - (int)sizeof ": " - (int)strlen(why);
    const struct sip_text name = sip_text_cut(&user, ':');
    const size_t n = min(name.n, (size_t)max(room, USER_MIN));

    for (size_t i = 0; i < n; i++) {
        ret[i] = name.at[i];
        if (ret[i] <= ' ' || ret[i] > '~' || ret[i] == '"' || ret[i] == '\\') {
            ret[i] = '?';
        }
    }
    snprintf(ret + n, EVENT_TEXT_LEN - n, "%s%s", n > 0 ? ": " : "", why);
}

bool sip_refusal_trace(struct sip_edge *e, const struct wire_path *path, struct sip_owner owner,
                       struct sip_refusal refusal)
{
    const char *why = refusal.detail != NULL ? refusal.detail : refusal.why;
    if (refusal.user.n == 0) {
        refusal.user = sip_text_of(topology_sip_user(e->config.topology, owner.device));
    }

    const uint64_t what = sip_text_hash(sip_text_hash(e->seed, refusal.user), sip_text_of(why));
    if (!sip_guard_may_trace(e->guard, e->now, path->peer.ip, (uint32_t)what)) {
        e->counts[SIP_COUNT_UNTRACED]++;
        return false;
    }

    struct event event = {.kind = EVENT_SIP_REFUSED,
                          .device = owner.device,
                          .call = owner.call,
                          .value = endpoint_pack(path->peer),
                          .value2 = refusal.status};
    describe(refusal.user, why, event.text);
    world_trace(e->config.world, &event);
    return true;
}

void sip_refusal_end_reply(struct sip_edge *e, const struct sip_input *in,
                           struct sip_refusal refusal)
{
    sip_refusal_write(&e->writer, refusal);
    sip_edge_end_reply(e, &in->path);
    if (e->writer.overflow) {
        return;
    }

    if (refusal.user.n == 0) {
        refusal.user = in->message->from.user;
    }
    if (sip_refusal_trace(e, &in->path, (struct sip_owner){.device = in->device}, refusal)) {
        sip_edge_keep(e, &in->path, false, in->message->bytes);
        sip_edge_keep(e, &in->path, true, sip_writer_all(&e->writer));
    }
}

void sip_refusal_reply(struct sip_edge *e, const struct sip_input *in, struct sip_refusal refusal)
{
    sip_edge_begin_reply(e, in, refusal.status);
    sip_refusal_end_reply(e, in, refusal);
}

/* The bytes stay out of the capture: nobody knows where they might hold a secret. */
void sip_refusal_drop(struct sip_edge *e, const struct wire_path *path, const char *why)
{
    sip_refusal_trace(e, path, (struct sip_owner){0}, SIP_REFUSAL(0, why));
}

void sip_refusal_sum_up(struct sip_edge *e)
{
    if (!instant_reached(e->now, e->report_at)) {
        return;
    }

    for (size_t i = 0; i < SIP_COUNT_REFRESHES; i++) {
        struct event event = {.kind = EVENT_MESSAGE_REJECTED,
                              .value = (int64_t)(e->counts[i] - e->reported[i])};
        if (event.value == 0) {
            continue;
        }

        snprintf(event.text, sizeof event.text, "%s", rejections[i]);
        world_trace(e->config.world, &event);
        e->reported[i] = e->counts[i];
        e->report_at = instant_add(e->now, duration_ms(REPORT_MS));
    }
}

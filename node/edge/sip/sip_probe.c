#include "node/edge/sip/sip_probe.h"

#include <stdio.h>

#define FROM_LEN 80

/* The `ref` of an OPTIONS has this mark, the node that asked, and in its low half the phone. */
#define REF_MARK       (UINT64_C(1) << 61)
#define REF_NODE_SHIFT 32

bool sip_probe_send(struct sip_edge *e, const struct wire_path *path, const char *uri, uint64_t ref)
{
    char tag[SIP_TAG_LEN];
    char call_id[SIP_TAG_LEN];
    sip_edge_tag(e, tag);
    sip_edge_tag(e, call_id);

    char host[ENDPOINT_TEXT_LEN];
    char from[FROM_LEN];
    char to[SIP_URI_MAX + sizeof "<>"];
    snprintf(from, sizeof from, "<sip:rehome@%s>;tag=%s",
             endpoint_text((struct endpoint){.ip = e->ip}, host), tag);
    snprintf(to, sizeof to, "<%s>", uri);

    /* Without a device in the owner, the request stays out of the events. */
    const struct sip_request r = {.method = SIP_METHOD_OPTIONS,
                                  .path = *path,
                                  .uri = sip_text_of(uri),
                                  .from = sip_text_of(from),
                                  .to = sip_text_of(to),
                                  .call_id = sip_text_of(call_id),
                                  .cseq = 1};
    return sip_transaction_request(e, &r, (struct sip_owner){.ref = ref}).v != 0;
}

bool sip_probe_takes(const struct topology *t, struct proc_id owner, const struct msg *msg)
{
    const struct msg_station_fallback *m = &msg->station_fallback;
    if (msg->kind != MSG_STATION_FALLBACK || topology_sip_user(t, m->device)[0] == '\0') {
        return false;
    }

    const uint32_t group = t->phones[m->device.v - 1].group;
    return topology_rank(t, group, m->target) > topology_rank(t, group, owner);
}

static void answer(struct sip_edge *e, struct proc_id backup, struct device_id phone,
                   uint32_t epoch, enum reason reason)
{
    struct msg *m = sip_edge_out(e, MSG_STATION_FALLBACK_ANSWER, phone.v);
    m->station_fallback_answer =
        (struct msg_station_fallback_answer){.device = phone, .epoch = epoch, .reason = reason};
    world_send(e->config.world, LINK_SDL, backup, m);
}

void sip_probe_take(struct sip_edge *e, struct instant now, struct proc_id backup,
                    const struct msg_station_fallback *m)
{
    e->now = now;
    if (!e->running) {
        return;
    }

    struct wire_path path;
    char uri[SIP_URI_MAX + 1];
    const uint64_t ref = REF_MARK | (uint64_t)backup.v << REF_NODE_SHIFT | m->device.v;
    if (!sip_edge_may_work(e) || !sip_binding_reach(e, m->device, &path, uri) ||
        !sip_probe_send(e, &path, uri, ref)) {
        answer(e, backup, m->device, m->epoch, REASON_NOT_OWNER);
    }
}

bool sip_probe_owns(struct sip_owner owner)
{
    return (owner.ref & REF_MARK) != 0;
}

void sip_probe_response(struct sip_edge *e, struct sip_owner owner)
{
    const struct device_id phone = {(uint32_t)owner.ref};
    const struct proc_id backup = {(uint16_t)(owner.ref >> REF_NODE_SHIFT)};
    const uint32_t epoch = sip_binding_epoch(e, phone);
    if (epoch != 0) {
        answer(e, backup, phone, epoch, REASON_BUSY);
    }
}

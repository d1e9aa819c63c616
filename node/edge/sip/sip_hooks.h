/* sip_hooks: what the edge hands to the modules for calls and trunks.
 *
 * The edge itself answers REGISTER, OPTIONS outside a dialog, CANCEL, retransmissions and malformed
 * requests. A hook may call any function of the edge, and none of those calls a hook in turn. The
 * time is in the edge's `now`. */
#ifndef NODE_EDGE_SIP_SIP_HOOKS_H
#define NODE_EDGE_SIP_SIP_HOOKS_H

#include "node/edge/sip/sip_message.h"
#include "proto/msg.h"
#include "proto/wire.h"

/* A message that has arrived. It is valid until the hook returns. */
struct sip_input {
    const struct sip_message *message;
    struct wire_path path;
    /* The trunk at this address; or, for an INVITE without a To tag, the phone that authenticated
     * it. Otherwise none: a request within a dialog is known by its Call-ID and tags. */
    struct device_id device;
};

/* A transaction; 0 is none. The id of one that has ended stays invalid, and is ignored. */
struct sip_transaction_id {
    uint32_t v;
};

/* Whom a transaction belongs to. Its messages are traced with `device` and `call`, unless both are
 * none. `ref` is for the owner's own use. */
struct sip_owner {
    struct device_id device;
    struct call_id call;
    uint64_t ref;
};

/* Any hook may be NULL. */
struct sip_hooks {
    void *self;
    /* The service starts, or ends. At its end, forget everything and send nothing. */
    void (*start)(void *self);
    void (*reset)(void *self);

    /* A new request. Answer it with sip_edge_reply, or begin a transaction with
     * sip_transaction_accept. An INVITE without a To tag always has a `device`, and if that is a
     * phone, this node serves it. Of the ACKs, only the first for a 2xx arrives here. */
    void (*request)(void *self, const struct sip_input *in);
    /* A CANCEL matched an INVITE that has no final response yet. Answer the INVITE with 487. */
    void (*cancelled)(void *self, struct sip_transaction_id invite, struct sip_owner owner);
    /* A provisional response, or the first final one. The edge acknowledges a failed INVITE; a 2xx
     * needs sip_transaction_ack. Responses to a CANCEL do not arrive here. A later 2xx with
     * another To tag does, without an `id`. */
    void (*response)(void *self, struct sip_transaction_id id, struct sip_owner owner,
                     const struct sip_input *in);
    /* A request of ours got no final response, or a 2xx of ours to an INVITE got no ACK. The
     * transaction has ended. */
    void (*timeout)(void *self, struct sip_transaction_id id, struct sip_owner owner);

    /* A station_call or a station_key_result, under the device's present epoch. */
    void (*station)(void *self, const struct msg *msg);
    /* This node now serves the phone. */
    void (*bound)(void *self, struct device_id device);
    /* A phone that this node serves has got its 200 for a new path, Contact or Call-ID, so it may
     * have restarted. */
    void (*registered)(void *self, struct device_id device);
    /* Every second while only a call keeps the phone's registration from expiring. */
    void (*lapsed)(void *self, struct device_id device);
    /* This node no longer serves the phone, and the CallManager drops its legs. */
    void (*lost)(void *self, struct device_id device, enum reason reason);
    /* Whether the phone has a call here. Its registration does not expire during one. */
    bool (*busy)(const void *self, struct device_id device);
    /* A stream was closed, by its peer or by the edge. */
    void (*closed)(void *self, const struct wire_path *path);

    struct instant (*deadline)(const void *self);
    void (*tick)(void *self);
};

#endif

/* sip_edge: a node's port for real SIP phones and trunks. It starts and ends with the CallManager
 * service, and is the STATION client of every SIP device towards that CallManager.
 *
 *   bytes --> sip_stream --> sip_intake --> sip_transaction --> the hooks (calls)
 *                                '--> sip_registrar, sip_invite --> sip_binding
 *
 * Source: docs/development/protocol/sip-edge.md. */
#ifndef NODE_EDGE_SIP_SIP_EDGE_H
#define NODE_EDGE_SIP_SIP_EDGE_H

#include "node/base/alarm.h"
#include "node/edge/sip/sip_binding.h"
#include "node/edge/sip/sip_digest.h"
#include "node/edge/sip/sip_transaction.h"
#include "node/registry/registry.h"
#include "proto/world.h"

#define SIP_ALLOW \
    "Allow: INVITE, ACK, CANCEL, BYE, OPTIONS, REFER, NOTIFY, UPDATE, INFO, REGISTER\r\n"
#define SIP_RETRY_AFTER_S 2
#define SIP_INVITING_MAX  1024 /* INVITEs that wait for their phone's owner */

/* All that it points to must outlive the edge. */
struct sip_config {
    const struct topology *topology;
    struct proc_id self;
    const struct world *world;
    const struct registry *registry;
    /* Whether the CallManager serves and has a lease. */
    void *node;
    bool (*may_work)(void *node, struct instant now);
    /* A phone with an empty secret cannot log in, and neither can any if `secret` is NULL. */
    void *secrets;
    void (*secret)(void *secrets, struct device_id phone, char ret[SIP_SECRET_LEN]);
    uint8_t key[SIP_KEY_BYTES]; /* random for each start of the process */
    struct sip_hooks hooks;
};

/* What is counted instead of traced. */
enum sip_count {
    SIP_COUNT_MALFORMED,
    SIP_COUNT_FAILED_LOGINS,
    SIP_COUNT_FLOODED,   /* messages that were dropped unread */
    SIP_COUNT_NO_ROOM,   /* messages that a full table or buffer turned away */
    SIP_COUNT_CLOSED,    /* streams that a limit closed */
    SIP_COUNT_UNTRACED,  /* refusals beyond the rate of sip_refused */
    SIP_COUNT_REFRESHES, /* this and the next are no rejections */
    SIP_COUNT_KEEPALIVES,
    SIP_COUNTS
};

struct sip_edge {
    struct sip_config config;
    bool running;
    struct instant now; /* the time of the event that is being handled */
    uint32_t ip;        /* on which the node listens */
    uint16_t port;

    uint64_t serial;       /* of the last nonce or token */
    uint64_t first_serial; /* of this start of the service */
    uint64_t seed;         /* of hashes; secret */
    struct rand_state jitter;
    struct instant worked_at; /* when the CallManager was last seen with a lease */
    struct instant sweep_at, report_at;
    uint64_t counts[SIP_COUNTS], reported[SIP_COUNTS];

    /* Allocated while the edge runs. */
    struct sip_binding *bindings; /* by device id */
    struct alarm reviews;         /* of the bindings */
    void *reviews_memory;
    struct sip_store *store;
    struct sip_transactions *transactions;
    struct sip_streams *streams;
    struct sip_guard *guard;
    struct lookup trunks; /* those of this node's groups, by their address */
    /* The phones whose INVITE waits, in no order. */
    struct device_id inviting[SIP_INVITING_MAX];
    uint32_t inviting_n;

    struct sip_writer writer; /* the edge's own; any of its functions may overwrite it */
    struct msg out;
};

/* ---- For the process ---- */

void sip_edge_init(struct sip_edge *e, const struct sip_config *config);
/* Open the SIP port. Does nothing in a site without SIP devices; the rest then does nothing. */
void sip_edge_start(struct sip_edge *e, struct instant now);
/* The service is about to stop cleanly. Callers who wait get 503, so that they can try the next
 * node, and phones stop ringing. An answered call goes on without a server. */
void sip_edge_stop(struct sip_edge *e, struct instant now);
/* The service ended: close the port, and forget everything. */
void sip_edge_reset(struct sip_edge *e);
/* Release the memory of an edge that may still run, without any effect on the world. */
void sip_edge_deinit(struct sip_edge *e);

void sip_edge_opened(struct sip_edge *e, struct instant now, const struct wire_path *path);
void sip_edge_bytes(struct sip_edge *e, struct instant now, const struct wire_path *path,
                    const void *bytes, size_t length);
void sip_edge_closed(struct sip_edge *e, struct instant now, const struct wire_path *path);
/* Whether a STATION message of this kind goes to a device, and so to the edge. */
bool sip_edge_takes(enum msg_kind kind);
void sip_edge_message(struct sip_edge *e, struct instant now, const struct msg *msg);
void sip_edge_registry_changed(struct sip_edge *e, struct instant now,
                               const struct registry_change *change);
struct instant sip_edge_deadline(const struct sip_edge *e);
void sip_edge_tick(struct sip_edge *e, struct instant now);

/* ---- For the edge's modules and hooks ---- */

/* Whether the node may accept registrations and new calls. */
bool sip_edge_may_work(struct sip_edge *e);
/* Start a STATION message, and send it to the CallManager. */
struct msg *sip_edge_out(struct sip_edge *e, enum msg_kind kind, uint64_t correlation);
void sip_edge_station(struct sip_edge *e, const struct msg *msg);
/* Answer a request without a transaction, and without a trace. `headers` are whole lines, or NULL.
 * To refuse it, use sip_refusal_reply. */
void sip_edge_reply(struct sip_edge *e, const struct sip_input *in, uint32_t status,
                    const char *headers);
/* Sixteen new characters that outsiders cannot guess, for a tag or a Call-ID. */
void sip_edge_tag(struct sip_edge *e, char ret[SIP_TAG_LEN]);
/* The same as a number. */
uint64_t sip_edge_token(struct sip_edge *e);
/* The To tag of a response that begins no dialog. It follows from the request, so a retransmission,
 * a CANCEL and an ACK give the same one. */
struct sip_text sip_edge_tag_of(const struct sip_edge *e, const struct sip_message *request,
                                char ret[SIP_TAG_LEN]);
/* The time in microseconds, but higher with every call. */
uint64_t sip_edge_serial(struct sip_edge *e);
bool sip_edge_same_path(const struct wire_path *a, const struct wire_path *b);
void sip_edge_send(struct sip_edge *e, const struct wire_path *path, struct sip_text bytes);

/* sip_edge_reply in steps, in the edge's writer: the first line; that and the echoed headers; the
 * echoed headers alone; and the end, which sends it. */
struct sip_writer *sip_edge_begin_response(struct sip_edge *e, uint32_t status);
struct sip_writer *sip_edge_begin_reply(struct sip_edge *e, const struct sip_input *in,
                                        uint32_t status);
void sip_edge_echo(const struct sip_edge *e, const struct sip_input *in, struct sip_writer *w);
void sip_edge_end_reply(struct sip_edge *e, const struct wire_path *path);

/* Keep a message for `rehome pcap`. */
void sip_edge_keep(struct sip_edge *e, const struct wire_path *path, bool sent,
                   struct sip_text bytes);
/* Trace a message that was received, or sent; one that was sent must still be in the edge's writer.
 * Transactions do this themselves. */
void sip_edge_trace_input(struct sip_edge *e, const struct sip_input *in, struct sip_owner owner);
void sip_edge_trace_request(struct sip_edge *e, const struct sip_request *r,
                            struct sip_owner owner);
void sip_edge_trace_response(struct sip_edge *e, const struct wire_path *path, uint32_t status,
                             enum sip_method method, struct sip_owner owner);

/* Pass a request to its hook. */
void sip_edge_request(struct sip_edge *e, const struct sip_input *in);

#endif

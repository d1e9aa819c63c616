/* sim_ua_parts: what the files of sim_ua share. */
#ifndef CLUSTER_SIM_SIM_UA_PARTS_H
#define CLUSTER_SIM_SIM_UA_PARTS_H

#include "cluster/sim/sim_ua.h"
#include "node/base/rand.h"
#include "node/edge/sip/sip_writer.h"

#define UA_TIMEOUT_MS     32000 /* 64 * T1 */
#define UA_WORD_LEN       128
#define UA_CHALLENGES_MAX 3 /* in a row, for one request */
#define UA_INVITES_KEPT   8
#define UA_MISHAP_MS      40000 /* at most, between two mishaps */

/* A message that is repeated until it is answered: a request, or the 200 for an INVITE. */
struct ua_pending {
    char *text; /* NULL: none */
    size_t n;
    struct wire_path path;
    uint64_t branch; /* of a request */
    enum sip_method method;
    struct instant again, until;
    struct duration wait;
};

struct ua_server {
    uint32_t stream; /* 0: none */
    char *partial;   /* bytes of the stream that are not yet a whole message */
    uint32_t partial_n;
    char nonce[UA_WORD_LEN]; /* of its last challenge */
    uint32_t count;
};

struct ua_flow {
    uint32_t server; /* that it asks, or asked last */
    uint32_t failures, challenges;
    uint32_t cseq;
    struct ua_pending request;
    struct instant ask_at;
    uint32_t registrar; /* which has accepted it until `expires` */
    struct instant expires;
};

enum ua_state { UA_IDLE, UA_CALLING, UA_CANCELLING, UA_RINGING, UA_TALKING, UA_LEAVING };

struct ua_call {
    enum ua_state state;
    uint32_t server;
    char id[UA_WORD_LEN];
    char local[SIP_URI_MAX], remote[SIP_URI_MAX], target[SIP_URI_MAX]; /* From, To, Request-URI */
    uint64_t tag;
    uint32_t cseq, remote_cseq, challenges, version;
    bool heard;   /* a provisional response has come, so a CANCEL may be sent */
    bool holding; /* as last offered */
    bool speaking;
    struct endpoint media; /* of the other side; none: it does not listen */
    char *invite;          /* UA_RINGING: the request, to answer it later */
    size_t invite_n;
    struct wire_path invite_path;
    struct ua_pending offer, request, answer; /* our INVITE, our other request, our response */
    struct instant act_at, end_at;            /* the person's next step, and last one */
};

struct sim_ua {
    struct sim_ua_config config;
    struct rand_state rand;
    struct instant now;
    const char *user, *number;
    char self[ENDPOINT_TEXT_LEN];
    uint32_t ip, servers_n;
    uint64_t boot; /* in its Call-IDs */
    struct ua_server servers[GROUP_MEMBERS_MAX];
    struct ua_flow flows[2];
    struct ua_call call;
    uint64_t invites[UA_INVITES_KEPT]; /* hashes of the Call-IDs that it was last called with */
    uint32_t agents_mps, phones_mps;
    struct instant dial_at, reboot_at, idle_since;
    struct instant mishap_at, steady_since;
    struct instant refuses_until; /* "do not disturb" */
    uint16_t port;
    struct sim_ua_counts counts;
    char fault[SIM_UA_FAULT_LEN];
};

/* A message, and where it came from. */
struct ua_input {
    struct sip_message m;
    struct wire_path path;
    uint32_t server;
};

/* -- sim_ua.c -- */

bool sim_ua_one_in(struct sim_ua *ua, uint64_t n);
/* A random time from `least_ms` to `most_ms` after now. */
struct instant sim_ua_after(struct sim_ua *ua, int64_t least_ms, int64_t most_ms);
void sim_ua_complain(struct sim_ua *ua, const char *what, const struct sip_message *m);
/* Listen on this port instead of the present one, whose streams are reset. */
void sim_ua_listen(struct sim_ua *ua, uint16_t port);
/* Forget the registrations and the call. Streams are abandoned, so the servers see no close. */
void sim_ua_boot(struct sim_ua *ua);

/* -- sim_ua_mishap.c -- */

/* Let a restless phone have its next mishap within `most`, if it has none before. */
void sim_ua_mishap_plan(struct sim_ua *ua, struct duration most);
void sim_ua_mishap_tick(struct sim_ua *ua);
/* One of the ways in which phones say no. */
uint32_t sim_ua_mishap_refusal(struct sim_ua *ua);

/* -- sim_ua_send.c -- */

/* The path to a server. By TCP, this dials if there is no stream. */
struct wire_path sim_ua_path(struct sim_ua *ua, uint32_t server);
void sim_ua_send(struct sim_ua *ua, const struct wire_path *path, struct sip_text text);
/* Begin a request: its first line, Via and Max-Forwards. */
void sim_ua_begin(struct sim_ua *ua, struct sip_writer *w, enum sip_method method, const char *uri,
                  uint64_t branch);
/* Add a Contact, without the end of the line. */
void sim_ua_contact(const struct sim_ua *ua, struct sip_writer *w);
/* Add credentials, if the server has challenged the phone before. */
void sim_ua_authorize(struct sim_ua *ua, struct sip_writer *w, uint32_t server,
                      enum sip_method method, const char *uri);
/* Keep the nonce of a 401 or 407. Returns false for any other response. */
bool sim_ua_challenged(struct sim_ua *ua, const struct ua_input *in);
/* Begin a response, with `tag` for a To that has none. */
void sim_ua_echo(struct sip_writer *w, const struct ua_input *in, uint32_t status, uint64_t tag);
/* Respond once, without a body. */
void sim_ua_reply(struct sim_ua *ua, const struct ua_input *in, uint32_t status, uint64_t tag);

/* Send a message and keep it. `what` has its path, branch, method and `until`. */
void sim_ua_pend(struct sim_ua *ua, struct ua_pending *p, const struct sip_writer *w,
                 struct ua_pending what);
void sim_ua_settle(struct ua_pending *p);
bool sim_ua_answers(const struct ua_pending *p, const struct sip_message *response);
/* Repeat the message if that is due. Returns true, and settles it, if it has timed out. */
bool sim_ua_repeat(struct sim_ua *ua, struct ua_pending *p);
struct instant sim_ua_due(const struct ua_pending *p);

/* -- sim_ua_flow.c -- */

void sim_ua_flow_tick(struct sim_ua *ua, struct ua_flow *f);
void sim_ua_flow_response(struct sim_ua *ua, struct ua_flow *f, const struct ua_input *in);
void sim_ua_flow_closed(struct sim_ua *ua, struct ua_flow *f, uint32_t server);

/* -- sim_ua_media.c -- */

/* Tell the owner where speech goes now. */
void sim_ua_speak(struct sim_ua *ua);
/* Take the other side's address from the description in a message, if it has one. */
void sim_ua_read_sdp(struct sim_ua *ua, const struct sip_message *m);
/* End a message with our Contact and description, which `answers` an offer or is one. */
void sim_ua_end_with_sdp(struct sim_ua *ua, struct sip_writer *w, bool answers);

/* -- sim_ua_call.c -- */

void sim_ua_call_tick(struct sim_ua *ua);
struct instant sim_ua_call_deadline(const struct sim_ua *ua);
void sim_ua_call_request(struct sim_ua *ua, const struct ua_input *in);
void sim_ua_call_response(struct sim_ua *ua, const struct ua_input *in);
void sim_ua_call_closed(struct sim_ua *ua, uint32_t server);
/* End the call without a word, and plan the next one. */
void sim_ua_call_forget(struct sim_ua *ua);
void sim_ua_call_plan(struct sim_ua *ua);

#endif

/* sip_call_fixture: three real CallManagers, each with its real SIP edge, and user agents that a
 * test plays by hand. Phones 1001 to 1004 are SIP phones, the others are in a fleet, and the
 * gateway is a trunk with two channels. Everything is delivered at once and in order. */
#ifndef TESTS_UNIT_NODE_EDGE_SIP_SIP_CALL_FIXTURE_H
#define TESTS_UNIT_NODE_EDGE_SIP_SIP_CALL_FIXTURE_H

#include "node/edge/sip/sip_call.h"
#include "node/edge/sip/sip_call_hooks.h"
#include "tests/unit/support/callmanager_fixture.h"

#define SIP_PHONES   4u
#define AGENT_PHONE  4u  /* 1004 */
#define FLEET_PHONE  11u /* 1011 */
#define FLEET_PHONE2 12u
#define INBOX_MAX    32u
#define TEXT_LEN     2048u
#define NODE_IP(n)   (0x7f000100u + (n))
#define UA_IP(n)     (0x7f000200u + (n))

/* A dialog that a UA has put aside. */
struct ua_dialog {
    char call_id[64], from[128], to[128];
};

/* One SIP device, which acts in one dialog at a time. */
struct ua {
    uint32_t device;
    struct endpoint at;
    uint16_t node;   /* to which it sends */
    uint16_t also;   /* another node whose OPTIONS reach it; 0: none */
    uint32_t stream; /* 0: UDP */
    bool mute;       /* a trunk that answers no OPTIONS */
    bool lapses;     /* a phone that does not refresh its registration */
    uint32_t reg_id; /* of its Contact; 0: none */
    uint32_t options;
    const char *type;  /* of its bodies; NULL: SDP */
    const char *lines; /* more headers for its responses, or NULL */
    const char *tag;   /* for its responses; NULL: "ua" */

    char call_id[64], from[128], to[128]; /* as in its own requests */
    uint32_t cseq, branch;
    uint32_t invite_cseq, invite_branch;
    char authorization[512];

    uint32_t inbox_n, inbox_seen;
    char inbox[INBOX_MAX][TEXT_LEN];
    struct sip_message got; /* the message that the test expected last */
    char invite[TEXT_LEN];  /* the last INVITE that it got */
};

struct site {
    struct cluster *c;
    struct sip_edge edges[FIXTURE_NODES + 1];
    struct sip_call_hooks hooks[FIXTURE_NODES + 1];
    struct ua uas[SIP_PHONES + 2]; /* by device; the last is the trunk */
    bool slow_mesh;                /* site_settle leaves the messages between nodes on their way */
    uint32_t mail_n, changes_n, events_n, dialogs;
    struct letter mail[QUEUE_MAX];
    struct registry_change changes[QUEUE_MAX];
    uint16_t changed[QUEUE_MAX];
    struct event events[LOG_MAX];
};

extern struct site *site;

/* Start the site, with no phone registered. */
void site_open(void);
void site_close(void);
/* Deliver everything that is on its way. */
void site_settle(void);
/* Let time pass. The fleet sends its keepalives, phones refresh, and the trunk answers OPTIONS. */
void site_run(int64_t ms);
void site_crash(uint16_t node);
/* The last event of this kind about the device; NULL if there is none. */
const struct event *site_event(enum event_kind kind, uint32_t device);
/* The device's leg in the CallManager of a node; NULL if it has none. */
const struct party *site_leg(uint16_t node, uint32_t device);

/* Register a SIP phone at a node, by UDP or TCP. */
struct ua *ua_phone(uint32_t device, uint16_t node, bool tcp);
struct ua *ua_trunk(uint16_t node);
/* Register again, from the UA's present port or stream. It keeps its dialog. */
void ua_register(struct ua *u);
/* Send a REGISTER to any node, and answer the challenge. The UA stays with its own node. */
void ua_begin_register(struct ua *u, uint16_t node);
struct ua_dialog ua_dialog(const struct ua *u);
void ua_return_to(struct ua *u, const struct ua_dialog *d);

/* A description of the UA's media at `port`, valid until the next call. */
const char *ua_sdp(const struct ua *u, uint16_t port, const char *direction);
/* Begin a dialog with an INVITE, and answer the challenge. */
void ua_dial(struct ua *u, const char *number, const char *headers, const char *sdp);
/* Send a request in the dialog. ACK and CANCEL belong to the last INVITE. */
void ua_request(struct ua *u, const char *method, const char *headers, const char *sdp);
/* Acknowledge the refusal of the last INVITE. */
void ua_ack_refusal(struct ua *u);
/* Respond to the request that was expected last, or to the last INVITE. */
void ua_respond(struct ua *u, uint32_t status, const char *sdp);
void ua_respond_invite(struct ua *u, uint32_t status, const char *sdp);

/* The next message must begin with this method or status, such as "BYE" or "180". */
const struct sip_message *ua_expect(struct ua *u, const char *what);
void ua_expect_nothing(const struct ua *u);
/* The description in the message that was expected last must have this port and direction,
 * and PCMU first. */
void ua_check_media(const struct ua *u, uint16_t port, const char *direction);
bool ua_got(const struct ua *u, const char *text);

/* `a` calls `b`, which answers. They take media at the ports 4000 and 5000. */
void ua_talk(struct ua *a, struct ua *b);
/* `a` calls a phone of the fleet, which answers. */
struct call_id ua_talk_to_fleet(struct ua *a, uint32_t phone);
/* Send a re-INVITE, and acknowledge its 200. */
void ua_reinvite(struct ua *u, uint16_t port, const char *direction);
/* Expect a re-INVITE with this media, and accept it. */
void ua_follow(struct ua *u, uint16_t port, const char *direction, const char *sdp);
/* Expect a NOTIFY that begins with this status and state, and accept it. */
void ua_expect_notify(struct ua *u, const char *status, const char *subscription);

#endif

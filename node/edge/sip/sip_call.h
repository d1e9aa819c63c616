/* sip_call: one call of a SIP device: a dialog towards the device, joined to a leg in this node's
 * CallManager. Two of them and the CallManager make a back-to-back user agent.
 *
 *   (INVITE of the device) --> CALLING --leg established: 200--+
 *   (station_call RINGING) --> RINGING --200: ANSWER-----------+--> TALKING
 *   any --the leg or the dialog ends--> free; its last transactions finish on their own
 *
 * An input only records what each side wants. sip_call_hooks.c then sends what follows from that,
 * as far as the open transactions allow, so inputs may cross in any order.
 *
 * Modules: sip_call (the table, the leg), sip_call_setup (the first INVITE), sip_call_dial (a
 * call or a consultation), sip_call_media (offers, hold), sip_call_refer (transfer), sip_call_flow
 * (a phone that moves or restarts), sip_call_hooks (inputs), sip_trunk.
 *
 * Source: docs/development/protocol/sip-edge.md. */
#ifndef NODE_EDGE_SIP_SIP_CALL_H
#define NODE_EDGE_SIP_SIP_CALL_H

#include "node/edge/sip/sip_dialog.h"
#include "node/edge/sip/sip_sdp.h"

#define SIP_CALLS_MAX         8192    /* a power of two; further calls get 503 */
#define SIP_CALL_PRESERVED_MS 3600000 /* then a preserved leg is freed, without a BYE */
#define SIP_CALL_DOUBT_MS     10000   /* between two questions to a phone with a lapsed flow */
#define SIP_CALL_PROBE_MS     60000   /* between two OPTIONS in an established dialog */

#define SIP_CALL_ACCEPTED ((struct sip_refusal){0})
#define SIP_CALL_NO_CODEC \
    ((struct sip_refusal){.status = 488, .why = "the two parties share no codec", .code = 305})

enum sip_call_state { SIP_CALL_FREE, SIP_CALL_CALLING, SIP_CALL_RINGING, SIP_CALL_TALKING };

/* For sip_call_media.c. */
struct sip_call_media {
    struct sip_stored layout; /* this and `before`: see struct sip_sdp */
    size_t before;
    struct endpoint own;           /* where the device takes media */
    bool unreported;               /* the CallManager does not know `own` or `own_codecs` yet */
    struct endpoint far;           /* where the other party takes media; none: there is none now */
    struct sip_sdp_stream offered; /* the device's last offer */
    struct sip_sdp_stream told;    /* what we last asked of the device */
    uint32_t version;              /* of our last description */
    uint32_t tries;                /* re-INVITEs in a row that were told to wait */
    bool holds;                    /* the device wants no media */
    bool stale;                    /* the device has not accepted `told` */
    bool answer_due;               /* our 2xx is, or will be, an offer: the ACK has the answer */
    bool answered_early;           /* a provisional response had the answer */
    bool asks;        /* our INVITE has, or will have, no offer: it asks for all codecs */
    uint32_t lessons; /* answers that changed `own_codecs` since the last offer or far end */
    char own_codecs[CODECS_LEN], far_codecs[CODECS_LEN], told_codecs[CODECS_LEN];
};

/* For sip_call_dial.c. */
enum sip_call_dial_step {
    SIP_CALL_DIAL_DONE,
    SIP_CALL_DIAL_WAITS,   /* for the phone's other call to end, or to be on hold */
    SIP_CALL_DIAL_CONSULTS /* TRANSFER was pressed on that call */
};

struct sip_call_dial {
    enum sip_call_dial_step step;
    struct instant until; /* the end of that wait */
    char number[NUMBER_LEN], ani[NUMBER_LEN];
};

/* For sip_call_refer.c. */
enum sip_call_refer_step {
    SIP_CALL_REFER_NONE,
    SIP_CALL_REFER_WANTED, /* the key is yet to be pressed */
    SIP_CALL_REFER_PRESSED,
    SIP_CALL_REFER_DECIDED /* the last NOTIFY is yet to be sent */
};

struct sip_call_refer {
    enum sip_call_refer_step step;
    enum key key; /* TRANSFER_BLIND or TRANSFER_COMPLETE */
    char number[NUMBER_LEN];
    uint32_t id;                      /* the CSeq of the REFER */
    struct sip_refusal result;        /* for the last NOTIFY */
    struct sip_transaction_id notify; /* an unanswered NOTIFY */
};

struct sip_call {
    enum sip_call_state state;
    struct device_id device;
    uint32_t line; /* its slot from 1, and above that a count, so that an old one matches nothing */
    uint32_t next; /* 1 + the next slot in the chain of its call id, or of free slots */

    struct call_id call; /* none until the CallManager has named it */
    enum leg leg;
    enum reason reason;         /* why the leg ended */
    struct sip_refusal refusal; /* for the caller, if the reason does not tell enough */
    struct call_id consult;     /* its last consultation */
    bool incoming, preserved;
    bool hold_refused;      /* the device has sent an offer since the call was preserved */
    bool pressed;           /* a key waits for its result */
    bool refused;           /* HOLD or RETRIEVE was refused: wait for a change before the next */
    struct instant talk_at; /* when the leg was first established; or NEVER */

    struct sip_dialog dialog;
    struct sip_transaction_id theirs; /* the device's INVITE, until our refusal or its ACK */
    struct sip_transaction_id ours;   /* our INVITE, until its final response */
    struct sip_transaction_id doubt;  /* our question whether a phone still has the dialog */
    uint32_t theirs_cseq;
    struct instant wait_until; /* before the next dial, 180 or re-INVITE; 0: no wait */
    struct instant limit;      /* of a leg that waits, is preserved or has ended; or NEVER */
    struct instant doubt_at;   /* a lapsed flow causes no question before this */
    struct instant probe_at;   /* of the next OPTIONS; 0: the call is not established yet */
    struct sip_call_dial dial;
    struct sip_call_media media;
    struct sip_call_refer refer;
};

/* Allocated while the service runs. Slots beyond `touched` are never written. */
struct sip_calls {
    struct sip_edge *edge;
    struct sip_preserved *preserved; /* borrowed */
    uint32_t free, touched, made;
    struct rand_state rand;
    struct alarm alarm; /* by slot */
    void *alarm_memory;
    struct sip_writer writer;
    struct sip_writer body;           /* the description that is being sent */
    uint16_t counts[DEVICES_MAX + 1]; /* calls, by device */
    uint16_t chains[SIP_CALLS_MAX];   /* by the low bits of the call id: 1 + the first slot */
    struct sip_call calls[SIP_CALLS_MAX];
};

struct sip_calls *sip_call_table_new(struct sip_edge *e);
void sip_call_table_free(struct sip_calls *all);

/* Take a slot, with a tag for its dialog. Returns NULL if the table is full. */
struct sip_call *sip_call_new(struct sip_calls *all, struct device_id device,
                              enum sip_call_state state);
/* Forget the call, and send nothing. */
void sip_call_free(struct sip_calls *all, struct sip_call *c);
/* Set the call's alarm from `wait_until`, `limit` and `probe_at`. */
void sip_call_arm(struct sip_calls *all, const struct sip_call *c);

/* The look-ups return NULL if there is no such call. */
struct sip_call *sip_call_of_line(struct sip_calls *all, uint32_t line);
/* Skips a leg that has ended, because its call may ring the same phone again. */
struct sip_call *sip_call_of_leg(struct sip_calls *all, struct device_id device,
                                 struct call_id call);
struct sip_call *sip_call_of_dialog(struct sip_calls *all, struct sip_dialog_id id);
/* The device's next call after `after`, which is NULL at first and may have been freed since. */
struct sip_call *sip_call_of_device(struct sip_calls *all, struct device_id device,
                                    const struct sip_call *after);

/* ---- The leg ---- */

/* Take a leg's new state, and trace it as a fleet's phone does. */
void sip_call_show(struct sip_calls *all, struct sip_call *c, const struct msg_station_call *m);
bool sip_call_is_phone(const struct sip_calls *all, const struct sip_call *c);
bool sip_call_established(const struct sip_call *c);
/* Press a key; it also tells the CallManager where the device takes media. */
void sip_call_press(struct sip_calls *all, struct sip_call *c, enum key key, const char *number);
/* Press TRANSFER on the call `held`, with the number and the media of the new call `c`. */
void sip_call_consult(struct sip_calls *all, struct sip_call *held, const struct sip_call *c);
/* End a leg that has no record here. */
void sip_call_decline(struct sip_calls *all, struct device_id device, struct call_id call);
/* Note that the leg has ended; sip_call_hang_up tells the CallManager too. Both do nothing if it
 * has ended already. */
void sip_call_end(struct sip_calls *all, struct sip_call *c, enum reason reason);
void sip_call_hang_up(struct sip_calls *all, struct sip_call *c, enum reason reason);
/* Hang up, and give a caller who still waits this refusal. */
void sip_call_fail(struct sip_calls *all, struct sip_call *c, enum reason reason,
                   struct sip_refusal refusal);
/* How a device learns that its call or transfer failed for this reason. */
struct sip_refusal sip_call_refusal(enum reason reason);

/* ---- The dialog ---- */

/* Its `ref` is the line, and above that SIP_CALL_ASKED while our INVITE has no offer. */
#define SIP_CALL_ASKED (UINT64_C(1) << 32)
struct sip_owner sip_call_owner(const struct sip_call *c);
/* Send a request in the dialog. Returns none if there is no room. `content` may be NULL. */
struct sip_transaction_id sip_call_request(struct sip_calls *all, struct sip_call *c,
                                           enum sip_method method,
                                           const struct sip_content *content);
/* Acknowledge the 2xx to our INVITE, with `sdp` unless that is empty. */
void sip_call_ack(struct sip_calls *all, struct sip_call *c, const struct sip_message *ok,
                  struct sip_text sdp);
/* Respond with our Contact, and with `sdp` unless that is empty. */
void sip_call_reply(struct sip_calls *all, const struct sip_call *c, struct sip_transaction_id id,
                    uint32_t status, struct sip_text sdp);
/* Begin the transaction of a request in the dialog. Returns none if there was no room, and the
 * request got 503. */
struct sip_transaction_id sip_call_accept(struct sip_calls *all, const struct sip_call *c,
                                          const struct sip_input *in);
/* Begin it, and refuse the request. */
void sip_call_refuse(struct sip_calls *all, const struct sip_call *c, const struct sip_input *in,
                     struct sip_refusal refusal);

#endif

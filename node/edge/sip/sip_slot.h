/* sip_slot: the table of transactions, their alarms, and the message that each may repeat.
 * sip_transaction has the rules. */
#ifndef NODE_EDGE_SIP_SIP_SLOT_H
#define NODE_EDGE_SIP_SIP_SLOT_H

#include "node/edge/sip/sip_edge.h"

#define SIP_SLOT_BUCKETS (2 * SIP_TRANSACTIONS_MAX)

enum sip_slot_state {
    SIP_SLOT_FREE,
    SIP_SLOT_OPEN,           /* server: no final response yet */
    SIP_SLOT_UNACKNOWLEDGED, /* server: an INVITE has its final response */
    SIP_SLOT_CALLING,        /* client: no response yet */
    SIP_SLOT_PROCEEDING,     /* client: a provisional response */
    SIP_SLOT_DONE,
};

struct sip_slot {
    struct sip_transaction_id id; /* its slot in the low 16 bits, the slot's uses above */
    enum sip_slot_state state;
    enum sip_method method;
    bool client;
    bool cancelled;    /* client: a CANCEL was sent, or waits for a provisional response */
    uint32_t status;   /* of the last response */
    uint32_t next;     /* in its bucket, or among the free slots */
    uint64_t key;      /* see server_key and client_key */
    uint64_t branch;   /* server: a hash of it; client: its digits */
    uint64_t answerer; /* client: a hash of the To tag of the last response */
    struct wire_path path;
    struct sip_owner owner;
    char tag[SIP_TAG_LEN];  /* server: for a To that has none */
    struct sip_stored echo; /* server: the headers that every response has */
    struct sip_stored last; /* the message to repeat */
    struct duration pause;  /* before the next repetition; 0: none follows */
    struct instant until;
};

struct sip_transactions {
    uint32_t free;
    uint32_t slots_n; /* high-water mark */
    uint32_t done_n;
    uint32_t hand; /* the slot that was last looked at for reuse */
    struct alarm alarm;
    uint32_t buckets[SIP_SLOT_BUCKETS];
    struct sip_slot slots[SIP_TRANSACTIONS_MAX + 1];
    int64_t alarm_memory[];
};

struct sip_transactions *sip_slot_table_new(void);
/* NULL if the transaction has ended. */
struct sip_slot *sip_slot_find(const struct sip_edge *e, struct sip_transaction_id id);
/* Free the slot and its texts. */
void sip_slot_end(struct sip_edge *e, struct sip_slot *t);
/* Returns NULL if every slot has a transaction that is not done. */
struct sip_slot *sip_slot_begin(struct sip_edge *e, enum sip_slot_state state, uint64_t key);
/* Set the alarm for the next repetition, or for the end of the state. */
void sip_slot_arm(struct sip_edge *e, const struct sip_slot *t);
/* Stay in the present state for `limit_ms`; with `repeats`, repeat the last message. */
void sip_slot_wait(struct sip_edge *e, struct sip_slot *t, int64_t limit_ms, bool repeats);
/* Stay for `linger_ms` to absorb retransmissions; with 0, end at once. */
void sip_slot_finish(struct sip_edge *e, struct sip_slot *t, int64_t linger_ms);
/* Send what is in the edge's writer, and keep it for repetition. Returns false if it overflowed. */
bool sip_slot_send(struct sip_edge *e, struct sip_slot *t);
/* Send the kept message again, if there is one. */
void sip_slot_repeat(struct sip_edge *e, const struct sip_slot *t);

#endif

/* party: one leg of a call as this node knows it: on one of its devices, in one of its calls, or
 * both.
 *
 * The owner of a call decides the state of its parties. The server, the node that serves the
 * device, sends that state to the device and publishes it to the CTI Managers.
 *
 *   owner (party_set) --here, or by sdl_leg--> server (party_show) --> station_call, events
 *
 * Source: docs/development/protocol/calls.md. */
#ifndef NODE_ROLE_CALLMANAGER_PARTY_H
#define NODE_ROLE_CALLMANAGER_PARTY_H

#include "node/base/topology.h"
#include "proto/msg.h"

#define PARTIES_MAX   12288 /* index 0 means no party */
#define PARTY_BUCKETS 4096  /* of the index by call */

struct callmanager;

struct party {
    struct call_id call; /* none: this slot is free */
    struct device_id device;
    uint32_t next_in_bucket;
    struct proc_id server; /* the node that serves the device */
    struct proc_id owner;  /* the node that owns the call */
    uint16_t server_inc;   /* low bits of the incarnation of the server's CallManager */
    bool preserved;        /* the call lost a party or its owner: only HANGUP is allowed */
    bool hung_up;          /* HANGUP was relayed to the call's owner */
    bool dialled;          /* this party made the call */
    bool asked;            /* an sdl_offer to the device's node is still unanswered */
    enum leg state;
    uint32_t line;
    struct device_id peer, peer2; /* its media peers */
    struct endpoint media; /* where this party takes media; known to the owner, of a SIP device */
    struct endpoint peer_at, peer2_at; /* what it is told of its peers (party_media.h) */
    uint32_t codecs;                   /* goes with `media`: a row of party_codecs.h */
    uint32_t peer_codecs;   /* on the owner: a hash of the codecs that it was told of its peers */
    struct device_id other; /* the other party, as events name it */
    struct call_id consult_of; /* in a consultation: the call that is on hold for it */
    struct instant since;      /* when `state` last changed */
    uint32_t next;             /* the device's next leg; in a free slot, the next free slot */
    uint32_t previous;         /* the device's leg before this one; 0: none */
    char own[NUMBER_LEN];      /* the number of this party */
    char number[NUMBER_LEN];   /* the number of the other party */
    char from[NUMBER_LEN], to[NUMBER_LEN];
};

/* What a SIP device says of its media. An empty part says nothing. */
struct party_audio {
    struct endpoint at;
    const char *codecs;
};

#define PARTY_NO_AUDIO ((struct party_audio){.codecs = ""})

/* The new state of a leg. */
struct party_change {
    enum leg state;
    enum reason reason;
    const char *number; /* the other party's number; NULL: unchanged */
    struct device_id peer, peer2, other;
    struct endpoint peer_at, peer2_at; /* from the owner's message; the owner itself finds them */
    const char *codecs, *codecs2;      /* likewise; both may be NULL */
    struct call_id consult_of;         /* the consultation that ended this leg or joined its call */
};

void party_forget_all(struct callmanager *cm);
bool party_has_room(const struct callmanager *cm);
/* Add an IDLE leg to `device`. Returns NULL, and changes nothing, if the table is full. */
struct party *party_add(struct callmanager *cm, struct call_id call, struct device_id device,
                        struct proc_id server, struct proc_id owner);
/* Put the leg into another call. */
void party_move(struct callmanager *cm, struct party *p, struct call_id call);
/* Forget the party without sending any message. */
void party_drop(struct callmanager *cm, struct party *p);
struct party *party_find(struct callmanager *cm, struct call_id call, struct device_id device);
uint32_t party_index(const struct callmanager *cm, const struct party *p);
struct party *party_at(struct callmanager *cm, uint32_t index);

/* Whether the leg is CONNECTED, HOLDING or HELD. */
bool party_established(const struct party *p);
/* Whether the leg is part of an unfinished transfer or conference by its device: it is the
 * consultation, or is on hold for one. */
bool party_consults(struct callmanager *cm, const struct party *p);

/* The owner changes a party's state, whichever node serves it. `moved` is the leg's previous call,
 * or none. An ENDED party stays in the table until party_drop. */
void party_set(struct callmanager *cm, struct party *p, const struct party_change *change,
               struct call_id moved);
/* On the device's node: apply a change, send it to the device and publish the CTI events. */
void party_show(struct callmanager *cm, struct party *p, const struct party_change *change,
                struct call_id moved);
/* Mark the leg as preserved and notify its device. From then on, features are refused. */
void party_preserve(struct callmanager *cm, struct party *p);
/* Publish a CTI event about a leg on one of this node's devices. */
void party_publish(struct callmanager *cm, const struct party *p, enum device_event kind,
                   enum reason reason, struct call_id old_call);

#endif

/* party: one leg of a call as this node knows it: on one of its devices, in one of its calls, or
 * both.
 *
 * The owner of a call decides the state of its parties. The server, the node that serves the
 * device, shows that state to the device and reports it to the watchers.
 *
 *   owner (party_set) --here, or by sdl_leg--> server (party_show) --> station_call, events
 *
 * Source: docs/protocol/calls.md. */
#ifndef NODE_ROLE_CALLMANAGER_PARTY_H
#define NODE_ROLE_CALLMANAGER_PARTY_H

#include "node/base/topology.h"
#include "proto/msg.h"

#define PARTIES_MAX 12288 /* 0 is no party */

struct callmanager;

struct party {
    struct call_id call; /* none: this slot is free */
    struct device_id device;
    struct proc_id server; /* serves the device */
    struct proc_id owner;  /* owns the call */
    uint16_t server_inc;   /* low bits of the incarnation of the server's CallManager */
    bool preserved;        /* its call lost a party or its owner: only HANGUP is left */
    bool hung_up;          /* its device hung up; the owner was told if possible */
    bool dialled;          /* this party made the call */
    bool asked;            /* its server was offered the call and has not answered */
    enum leg state;
    uint32_t line;
    struct device_id peer, peer2; /* its media peers */
    struct device_id other;       /* the other party, as events name it */
    struct call_id consult_of;    /* this leg consults about that call */
    struct instant since;         /* of the state */
    uint32_t next;                /* of the same device; in a free slot: the next free one */
    char own[NUMBER_LEN];         /* the number of this party */
    char number[NUMBER_LEN];      /* of the other one */
    char from[NUMBER_LEN], to[NUMBER_LEN];
};

/* The new state of a leg. */
struct party_change {
    enum leg state;
    enum reason reason;
    const char *number; /* of the other party; NULL: as it was */
    struct device_id peer, peer2, other;
    struct call_id consult_of; /* of an ended or joined leg: the consultation */
};

void party_forget_all(struct callmanager *cm);
bool party_has_room(const struct callmanager *cm);
/* A new party of `device`, IDLE; NULL: the table is full, nothing has changed. */
struct party *party_add(struct callmanager *cm, struct call_id call, struct device_id device,
                        struct proc_id server, struct proc_id owner);
/* Forget the party without sending any message. */
void party_drop(struct callmanager *cm, struct party *p);
struct party *party_find(struct callmanager *cm, struct call_id call, struct device_id device);
uint32_t party_index(const struct callmanager *cm, const struct party *p);
struct party *party_at(struct callmanager *cm, uint32_t index);

/* CONNECTED, HOLDING or HELD. */
bool party_established(const struct party *p);
/* The device has a leg that consults: its calls are in the middle of a transfer. */
bool party_consults(struct callmanager *cm, const struct party *p);

/* The owner changes a party's state, whichever node serves it. `moved` is the leg's previous call,
 * or none. An ENDED party stays in the table until party_drop. */
void party_set(struct callmanager *cm, struct party *p, const struct party_change *change,
               struct call_id moved);
/* The server shows a change to the device and to the watchers. */
void party_show(struct callmanager *cm, struct party *p, const struct party_change *change,
                struct call_id moved);
/* Mark the party's call as preserved: the device is told, and features are refused. */
void party_preserve(struct callmanager *cm, struct party *p);
/* Send the watchers an event about a party of this node. */
void party_tell(struct callmanager *cm, const struct party *p, enum device_event kind,
                enum reason reason, struct call_id old_call);

#endif

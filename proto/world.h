/* world: the effects that a sans-I/O role may request, and the inputs that its driver delivers.
 *
 * A role is a plain struct. The driver hands it an event and the time; it changes its state and
 * asks for effects through `struct world`; no effect calls back into a role before the event has
 * been handled. Two drivers implement this interface: node/runtime (libuv, ZeroMQ, SQLite) and
 * cluster/sim (virtual time).
 *
 * What a driver promises:
 * - a message sent on a link that is up is delivered once and in order, or the link goes down at
 *   both ends; a message sent on a link that is not up is dropped (the role learns of links by
 *   `link_up` and `link_down`);
 * - link_down, then link_up, is a new session: whatever was outstanding is unknown;
 * - messages to one's own process, on LINK_LOCAL or LINK_STATION, are delivered in order and on the
 *   same link, after the present event; they need no `link_up`;
 * - `stored` tickets come in order. */
#ifndef PROTO_WORLD_H
#define PROTO_WORLD_H

#include "node/base/event.h"
#include "node/base/id.h"
#include "node/base/rand.h"
#include "node/base/time.h"
#include "proto/msg.h"
#include "proto/wire.h"

#define MEDIA_PORT 16384 /* of every fleet */

/* An order for a flow that runs already only changes `at` and `pcma`. */
struct media_order {
    struct device_id device;
    struct call_id call;
    struct device_id peer; /* none: stop all media of this device in this call */
    struct endpoint at;    /* where the peer takes media, if it is in no fleet */
    bool pcma;             /* that peer takes PCMA instead of PCMU */
};

/* Media statistics of one (device, call, peer), reported when the flow falls silent and when it is
 * stopped. A flow from a SIP peer repeats `silent` for as long as it is, and then reports
 * `resumed`. */
struct media_report {
    struct device_id device;
    struct call_id call;
    struct device_id peer;
    bool silent;  /* nothing arrived for media_lost_after */
    bool resumed; /* the silence is over; the flow goes on */
    uint64_t received;
    struct duration gap; /* the longest silence so far */
};

/* What the record store of a controller side holds. */
struct world_rows {
    uint64_t tcd, logout, state;
    int64_t last[2]; /* the last RecoveryKey assigned by side A, and by side B; 0: none */
};

struct world {
    void *context;
    /* Send to `peer` on `link`. The message is copied; a link that is not up drops it. */
    void (*send)(void *context, enum link link, struct proc_id peer, const struct msg *msg);
    /* Bind or close the listening socket of a link; closing it takes all its sessions down
     * silently. */
    void (*listen)(void *context, enum link link, bool on);
    /* Keep a connection to the listener of `peer`, redialling as needed, or close it. */
    void (*connect)(void *context, enum link link, struct proc_id peer, bool on);
    /* Whether the host of `peer` acknowledges the TCP segments of the connection that this process
     * dialled. The host of a hung process does; one without power or network does not. */
    bool (*acknowledges)(void *context, enum link link, struct proc_id peer);
    /* Write one event to the spine; the driver adds the process and the time. */
    void (*trace)(void *context, const struct event *event);
    /* Make a message durable (PG outbox, logger). Returns a ticket; `stored` follows with it or a
     * later one. */
    uint64_t (*store)(void *context, const struct msg *msg);
    /* Discard the stored records up to and including this outbox number (PG outbox). */
    void (*trim)(void *context, uint64_t outbox);
    /* Begin or stop media datagrams (fleet). */
    void (*media)(void *context, const struct media_order *order);
    /* How many rows are durable (logger). */
    void (*rows)(void *context, struct world_rows *ret_rows);
    /* Fetch the next durable record that the other logger lacks: the one with the smallest
     * RecoveryKey above `after`, skipping side A's keys up to held[0] and side B's up to held[1].
     * Returns false if there is none (logger of a pair). */
    bool (*row_after)(void *context, int64_t after, const int64_t held[2], struct msg *ret_msg);
    struct wire_effects wire; /* for edges */
};

/* One process as its driver sees it: a table of entry points over `self`. Entries may be NULL where
 * a process has no use for them. `now` never goes back. */
struct process {
    void *self;
    void (*start)(void *self, struct instant now);
    /* The wall clock stepped; it is now `offset_us` ahead of the driver's clock. */
    void (*wall)(void *self, int64_t offset_us);
    /* Replay one message that a previous incarnation stored. Called in order, before `start`. */
    void (*restore)(void *self, const struct msg *msg);
    void (*message)(void *self, struct instant now, enum link link, struct proc_id peer,
                    const struct msg *msg);
    void (*link_up)(void *self, struct instant now, enum link link, struct proc_id peer);
    void (*link_down)(void *self, struct instant now, enum link link, struct proc_id peer,
                      enum reason reason);
    void (*stored)(void *self, struct instant now, uint64_t ticket);
    void (*media)(void *self, struct instant now, const struct media_report *report);
    /* The next moment at which `tick` must be called; INSTANT_NEVER if there is none. */
    struct instant (*deadline)(const void *self);
    void (*tick)(void *self, struct instant now);
    struct wire_entries wire; /* of a process with an edge */
};

static inline void world_send(const struct world *w, enum link link, struct proc_id peer,
                              const struct msg *msg)
{
    w->send(w->context, link, peer, msg);
}

static inline void world_trace(const struct world *w, const struct event *event)
{
    w->trace(w->context, event);
}

#endif

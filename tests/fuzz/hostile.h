/* hostile: runs a process among peers that send arbitrary messages.
 *
 * Every peer of the topology, and an operator, opens links and sends any message that the codec
 * accepts, in any order and at any time. The process may refuse or drop them, but it must not trip
 * an assertion or a sanitizer. */
#ifndef TESTS_FUZZ_HOSTILE_H
#define TESTS_FUZZ_HOSTILE_H

#include "proto/world.h"
#include "tests/fuzz/draw.h"

#define HOSTILE_LINKS_MAX 64
#define HOSTILE_LOCAL_MAX 256
#define HOSTILE_MEDIA_MAX 32
#define HOSTILE_STEPS_MAX 2000
#define HOSTILE_ASKED_MAX 16

struct hostile_link {
    enum link link;
    struct proc_id peer;
    bool up;
};

/* A message that the process sent to a peer. */
struct hostile_asked {
    enum link link;
    struct proc_id peer;
    struct msg *msg; /* NULL: nothing yet */
};

struct hostile {
    struct topology topology;
    struct proc_id self;
    struct process process;
    struct world world;
    struct draw draw;
    struct instant now;
    struct hostile_link links[HOSTILE_LINKS_MAX];
    uint32_t links_n;
    struct msg *local[HOSTILE_LOCAL_MAX]; /* messages that the process sent to itself */
    uint32_t local_n;
    struct media_order media[HOSTILE_MEDIA_MAX]; /* a ring of the latest media orders */
    uint32_t media_n;
    struct hostile_asked asked[HOSTILE_ASKED_MAX]; /* a ring of the latest messages to peers */
    uint32_t asked_n;
    uint64_t tickets, stored;
    struct msg msg;
    /* Called after every input to the process; may be NULL. */
    void (*after)(struct hostile *h);
    void *context;
};

/* Sets up the topology, world and links for the named process. The caller then creates the process
 * with `world`, sets `process`, and calls hostile_run. */
void hostile_init(struct hostile *h, const char *name);
/* Like hostile_init, with a duplexed controller: icma and icmb. */
void hostile_init_paired(struct hostile *h, const char *name);
/* Starts the process, and feeds it the inputs that `data` encodes. */
void hostile_run(struct hostile *h, const uint8_t *data, size_t size);
/* Frees the stored messages. Call it when the process can no longer send any. */
void hostile_deinit(struct hostile *h);

#endif

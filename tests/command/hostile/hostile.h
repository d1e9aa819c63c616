/* hostile: attacks on a running test cluster, with and without its keys.
 *
 * Each attack returns the number of its actions. If it cannot run, it exits with an error, because
 * an attack that did not happen proves nothing. The caller checks that the cluster survived. */
#ifndef TESTS_COMMAND_HOSTILE_HOSTILE_H
#define TESTS_COMMAND_HOSTILE_HOSTILE_H

#include "node/base/rand.h"
#include "node/base/topology.h"
#include "node/runtime/zmq/curve_keys.h"

#include <netinet/in.h>

#define HOSTILE_SOCKETS_MAX 512

struct target {
    struct sockaddr_in address;
    char text[64]; /* "127.7.3.12" */
    uint16_t port;
    struct proc_id proc; /* id 0: the address belongs to no process of the topology */
    bool udp;
};

struct cluster_seen {
    struct topology topology;
    const char *keys_dir;
    const char *block; /* "127.7.3" */
    const char *state; /* the impostor's state folder */
    struct rand_state rand;
    uint32_t n;
    struct target targets[HOSTILE_SOCKETS_MAX]; /* every listening socket in the address block */
};

/* Prints the error and exits with status 1. */
[[noreturn]] void hostile_give_up(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* Fills `targets` from the kernel's socket tables. */
void targets_find(struct cluster_seen *c);

/* Sends invalid input to every socket: nothing, random bytes, HTTP, half a ZMTP greeting, greetings
 * of other security mechanisms, frames of absurd lengths, and random datagrams. */
unsigned raw_attack(struct cluster_seen *c);
/* Opens `each` connections to every TCP socket, and holds half of them open, up to the limit on
 * open files. */
unsigned raw_flood(struct cluster_seen *c, unsigned each);
/* Connects with ZeroMQ without a key, with a password, and with an unknown key. */
unsigned strangers_attack(struct cluster_seen *c);
/* Sends malformed frames with the valid key of `name`, to every link of every process. */
unsigned frames_attack(struct cluster_seen *c, const char *name);
/* Impersonates the process `name` for `ms`: sends every kind of message that it may send, with
 * impossible values. */
unsigned impostor_attack(struct cluster_seen *c, const char *name, int64_t ms);

#endif

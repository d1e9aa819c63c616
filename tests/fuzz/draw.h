/* draw: generates messages that the codec accepts, with boundary values: zero, the first and last
 * valid value, one more, the maximum, and values that the process under test has sent. */
#ifndef TESTS_FUZZ_DRAW_H
#define TESTS_FUZZ_DRAW_H

#include "node/base/topology.h"
#include "proto/msg.h"
#include "tests/fuzz/tape.h"

#define DRAW_SEEN_MAX 64

/* Values that the process under test sent. */
struct draw_seen {
    uint64_t values[DRAW_SEEN_MAX];
    uint32_t n;
};

struct draw {
    struct tape tape;
    const struct topology *topology;
    bool impossible;  /* generate only values that a correct peer would never send */
    const char *self; /* with `impossible`: the name of the sending process */
    struct draw_seen numbers, devices, calls;
};

/* Generates a message of this kind from the tape. The codec accepts every such message. */
void draw_msg(struct draw *d, enum msg_kind kind, struct msg *ret_msg);
/* Remembers the values in a message that the process sent, for use in later messages. */
void draw_remember(struct draw *d, const struct msg *msg);
/* Copies each number and id of `asked` to the field of the same name and type in `reply`, as a
 * correct peer does. Without that, few exchanges would get past their first message. */
void draw_fit(struct msg *reply, struct msg *asked);

#endif

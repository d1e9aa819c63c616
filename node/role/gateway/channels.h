/* channels: finds a channel of a gateway without reading all of them.
 *
 * A gateway has up to thousands of channels, and each message is about one. They are divided into
 * blocks, and a search skips each block whose summary rules it out. */
#ifndef NODE_ROLE_GATEWAY_CHANNELS_H
#define NODE_ROLE_GATEWAY_CHANNELS_H

#include "node/base/id.h"
#include "node/base/time.h"

#define CHANNELS_BLOCKS     48
#define CHANNELS_CALL_WORDS 4

struct gateway;
struct gateway_channel;

struct channels_block {
    struct instant due; /* the earliest timer */
    bool has_free;
    bool has_unnamed;                    /* a leg whose call has no id yet */
    uint64_t calls[CHANNELS_CALL_WORDS]; /* a bit for each call, chosen by the low bits of its id */
};

/* Make all channels free. */
void channels_init(struct gateway *g);
/* This must follow each change of a channel's timers, of its call, or of whether it is free. */
void channels_changed(struct gateway *g, const struct gateway_channel *c);
struct instant channels_deadline(const struct gateway *g);

/* Each search returns the first channel that fits, or NULL. */
struct gateway_channel *channels_find_free(const struct gateway *g);
/* A leg of the call. Unless `line` is NULL, a leg of that line without a call id fits too. */
struct gateway_channel *channels_find_leg(const struct gateway *g, struct call_id call,
                                          const uint32_t *line);
/* A channel from `from` on, with a timer that is due. */
struct gateway_channel *channels_find_due(const struct gateway *g,
                                          const struct gateway_channel *from, struct instant now);

#endif

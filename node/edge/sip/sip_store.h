/* sip_store: keeps texts of any length in chains of small blocks, from a pool of fixed size.
 *
 * Most messages have a tenth of the greatest size, so a buffer for each would waste memory. Freed
 * blocks are used first, and the rest of the pool is never touched. */
#ifndef NODE_EDGE_SIP_SIP_STORE_H
#define NODE_EDGE_SIP_SIP_STORE_H

#include "node/edge/sip/sip_writer.h"

#define SIP_STORE_BLOCKS      262144 /* 16 MiB */
#define SIP_STORE_BLOCK_BYTES 64

/* A zeroed one is the empty text. */
struct sip_stored {
    uint32_t first; /* 1 + the index of its first block */
    uint32_t n;     /* bytes */
};

/* A zeroed store is empty. */
struct sip_store {
    uint32_t free;    /* the chain of freed blocks */
    uint32_t touched; /* blocks that were ever used */
    uint32_t used;
    /* Apart from the blocks, so that a walk along a chain does not miss the cache at each link. */
    uint32_t next[SIP_STORE_BLOCKS];
    char blocks[SIP_STORE_BLOCKS][SIP_STORE_BLOCK_BYTES];
};

/* Replace the text of `stored`. Returns false, and leaves it empty, if the pool is exhausted. */
bool sip_store_put(struct sip_store *s, struct sip_stored *stored, struct sip_text text);
/* Append the text to a writer. */
void sip_store_get(const struct sip_store *s, struct sip_stored stored, struct sip_writer *w);
/* Free its blocks, and leave it empty. */
void sip_store_drop(struct sip_store *s, struct sip_stored *stored);

#endif

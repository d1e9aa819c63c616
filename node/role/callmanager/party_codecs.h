/* party_codecs: the codecs of the SIP parties in this node's calls (proto/audio.h).
 *
 * Phones of one make have the same list, so parties share the rows of a small table. */
#ifndef NODE_ROLE_CALLMANAGER_PARTY_CODECS_H
#define NODE_ROLE_CALLMANAGER_PARTY_CODECS_H

#include "proto/msg.h"

#define PARTY_CODECS_MAX 1024 /* different lists; a party with one more counts as having PCMU */

struct party_codecs_row {
    uint32_t users; /* 0: the row is free */
    uint32_t hash;
    char text[CODECS_LEN];
};

/* The table is empty if `used` is 0; rows beyond it are never read. */
struct party_codecs {
    uint32_t used;
    struct party_codecs_row rows[PARTY_CODECS_MAX];
};

/* Use the row with this list, and return its number from 1. Returns 0 for an empty list, and if the
 * table is full. The other functions accept that 0. */
uint32_t party_codecs_take(struct party_codecs *all, const char *text);
void party_codecs_release(struct party_codecs *all, uint32_t row);
const char *party_codecs_text(const struct party_codecs *all, uint32_t row);

#endif

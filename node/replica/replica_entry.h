/* replica_entry: reads an entry of the log that holds commands.
 *
 * The entry is its format number, the length of the rest (4 bytes each, little endian), a codec
 * batch of PROPOSE messages, and padding. */
#ifndef NODE_REPLICA_REPLICA_ENTRY_H
#define NODE_REPLICA_REPLICA_ENTRY_H

#include "proto/codec.h"

#define REPLICA_ENTRY_FORMAT 1
#define REPLICA_ENTRY_HEAD   8 /* bytes before the messages */

/* Begin to read an entry; `*ret` points into `bytes`.
 * Errors   ERR_CORRUPT  its format or its length is wrong */
MUST_CHECK enum err replica_entry_open(const uint8_t *bytes, size_t len, struct codec_batch *ret);
/* Decode the next PROPOSE.
 * Errors   ERR_UNKNOWN  the entry has ended
 *          ERR_CORRUPT  what follows is no PROPOSE */
MUST_CHECK enum err replica_entry_next(struct codec_batch *entry, struct msg *ret);

#endif

#include "node/replica/replica_entry.h"

static uint32_t get32(const uint8_t *at)
{
    return (uint32_t)at[0] | (uint32_t)at[1] << 8 | (uint32_t)at[2] << 16 | (uint32_t)at[3] << 24;
}

enum err replica_entry_open(const uint8_t *bytes, size_t len, struct codec_batch *ret)
{
    if (len < REPLICA_ENTRY_HEAD || get32(bytes) != REPLICA_ENTRY_FORMAT ||
        get32(bytes + 4) > len - REPLICA_ENTRY_HEAD) {
        return ERR_CORRUPT;
    }

    const uint8_t *first = bytes + REPLICA_ENTRY_HEAD;
    *ret = (struct codec_batch){first, first + get32(bytes + 4)};
    return ERR_OK;
}

enum err replica_entry_next(struct codec_batch *entry, struct msg *ret)
{
    const uint8_t *item = NULL;
    size_t item_len = 0;
    const enum err err = codec_batch_next(entry, &item, &item_len);
    if (err == ERR_UNKNOWN) {
        return err;
    }

    if (err != ERR_OK || codec_unpack_message(item, item_len, ret) != ERR_OK ||
        ret->kind != MSG_PROPOSE) {
        return ERR_CORRUPT;
    }
    return ERR_OK;
}

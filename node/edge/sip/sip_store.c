#include "node/edge/sip/sip_store.h"

#include "node/base/minmax.h"

static uint32_t take_block(struct sip_store *s)
{
    s->used++;
    if (s->free == 0) {
        return ++s->touched;
    }

    const uint32_t block = s->free;
    s->free = s->next[block - 1];
    return block;
}

bool sip_store_put(struct sip_store *s, struct sip_stored *stored, struct sip_text text)
{
    sip_store_drop(s, stored);
    if (text.n > (size_t)(SIP_STORE_BLOCKS - s->used) * SIP_STORE_BLOCK_BYTES) {
        return false;
    }

    uint32_t *link = &stored->first;
    for (size_t at = 0; at < text.n; at += SIP_STORE_BLOCK_BYTES) {
        *link = take_block(s);
        memcpy(s->blocks[*link - 1], text.at + at, min(text.n - at, sizeof s->blocks[0]));
        link = &s->next[*link - 1];
    }

    *link = 0;
    stored->n = (uint32_t)text.n;
    return true;
}

void sip_store_get(const struct sip_store *s, struct sip_stored stored, struct sip_writer *w)
{
    uint32_t block = stored.first;
    for (size_t at = 0; at < stored.n; at += SIP_STORE_BLOCK_BYTES) {
        const size_t n = min(stored.n - at, sizeof s->blocks[0]);
        sip_writer_text(w, (struct sip_text){s->blocks[block - 1], n});
        block = s->next[block - 1];
    }
}

void sip_store_drop(struct sip_store *s, struct sip_stored *stored)
{
    for (uint32_t block = stored->first, next; block != 0; block = next) {
        next = s->next[block - 1];
        s->next[block - 1] = s->free;
        s->free = block;
        s->used--;
    }

    *stored = (struct sip_stored){0};
}

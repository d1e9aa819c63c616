#include "node/role/callmanager/party_codecs.h"

#include "node/base/lookup.h"

#include <string.h>

uint32_t party_codecs_take(struct party_codecs *all, const char *text)
{
    const size_t length = strlen(text);
    ASSERT(length < CODECS_LEN);
    if (length == 0) {
        return 0;
    }

    const uint32_t hash = lookup_hash(text);
    uint32_t spare = all->used;
    for (uint32_t i = 0; i < all->used; i++) {
        struct party_codecs_row *r = &all->rows[i];
        if (r->hash == hash && strcmp(r->text, text) == 0) {
            r->users++;
            return i + 1;
        }
        if (r->users == 0) {
            spare = i;
        }
    }
    if (spare == PARTY_CODECS_MAX) {
        return 0;
    }

    all->used += spare == all->used;
    all->rows[spare].users = 1;
    all->rows[spare].hash = hash;
    memcpy(all->rows[spare].text, text, length + 1);
    return spare + 1;
}

void party_codecs_release(struct party_codecs *all, uint32_t row)
{
    if (row != 0) {
        ASSERT(row <= all->used && all->rows[row - 1].users > 0);
        all->rows[row - 1].users--;
    }
}

const char *party_codecs_text(const struct party_codecs *all, uint32_t row)
{
    return row != 0 ? all->rows[row - 1].text : "";
}

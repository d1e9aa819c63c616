#include "node/role/gateway/channels.h"

#include "node/base/minmax.h"
#include "node/role/gateway/gateway.h"

#define BLOCK_LEN_MIN 8u

static struct gateway_channel *first_of(const struct gateway *g, uint32_t block)
{
    return g->channels + min(block * g->block_len, g->channels_n);
}

static uint32_t block_of(const struct gateway *g, const struct gateway_channel *c)
{
    return (uint32_t)(c - g->channels) / g->block_len;
}

static bool is_free(const struct gateway_channel *c)
{
    return c->leg.state == LEG_IDLE && !c->kept;
}

static struct instant due_at(const struct gateway_channel *c)
{
    return instant_min(c->hangup_at, c->dial_at);
}

static size_t word_of(struct call_id call)
{
    return call.v / 64 % CHANNELS_CALL_WORDS;
}

static uint64_t bit_of(struct call_id call)
{
    return UINT64_C(1) << call.v % 64;
}

static void summarize(struct gateway *g, uint32_t block)
{
    struct channels_block sum = {.due = INSTANT_NEVER};
    for (const struct gateway_channel *c = first_of(g, block); c < first_of(g, block + 1); c++) {
        sum.due = instant_min(sum.due, due_at(c));
        sum.has_free = sum.has_free || is_free(c);
        if (c->leg.state != LEG_IDLE) {
            sum.has_unnamed = sum.has_unnamed || !call_id_some(c->leg.call);
            sum.calls[word_of(c->leg.call)] |= bit_of(c->leg.call);
        }
    }
    g->blocks[block] = sum;
}

void channels_init(struct gateway *g)
{
    for (uint32_t i = 0; i < g->channels_n; i++) {
        g->channels[i] =
            (struct gateway_channel){.hangup_at = INSTANT_NEVER, .dial_at = INSTANT_NEVER};
    }

    g->block_len = max(g->channels_n / CHANNELS_BLOCKS + 1, BLOCK_LEN_MIN);
    g->blocks_n = (g->channels_n + g->block_len - 1) / g->block_len;
    for (uint32_t block = 0; block < g->blocks_n; block++) {
        summarize(g, block);
    }
}

void channels_changed(struct gateway *g, const struct gateway_channel *c)
{
    summarize(g, block_of(g, c));
}

struct instant channels_deadline(const struct gateway *g)
{
    struct instant first = INSTANT_NEVER;
    for (uint32_t block = 0; block < g->blocks_n; block++) {
        first = instant_min(first, g->blocks[block].due);
    }
    return first;
}

struct gateway_channel *channels_find_free(const struct gateway *g)
{
    for (uint32_t block = 0; block < g->blocks_n; block++) {
        if (!g->blocks[block].has_free) {
            continue;
        }

        for (struct gateway_channel *c = first_of(g, block); c < first_of(g, block + 1); c++) {
            if (is_free(c)) {
                return c;
            }
        }
    }
    return NULL;
}

static bool fits(const struct call_leg *leg, struct call_id call, const uint32_t *line)
{
    if (line != NULL && !call_id_some(leg->call)) {
        return leg->line == *line;
    }
    return call_id_eq(leg->call, call);
}

struct gateway_channel *channels_find_leg(const struct gateway *g, struct call_id call,
                                          const uint32_t *line)
{
    for (uint32_t block = 0; block < g->blocks_n; block++) {
        const struct channels_block *sum = &g->blocks[block];
        if ((sum->calls[word_of(call)] & bit_of(call)) == 0 && !sum->has_unnamed) {
            continue;
        }

        for (struct gateway_channel *c = first_of(g, block); c < first_of(g, block + 1); c++) {
            if (c->leg.state != LEG_IDLE && fits(&c->leg, call, line)) {
                return c;
            }
        }
    }
    return NULL;
}

struct gateway_channel *channels_find_due(const struct gateway *g,
                                          const struct gateway_channel *from, struct instant now)
{
    for (uint32_t block = block_of(g, from); block < g->blocks_n; block++) {
        if (!instant_reached(now, g->blocks[block].due)) {
            continue;
        }

        for (struct gateway_channel *c = first_of(g, block); c < first_of(g, block + 1); c++) {
            if (c >= from && instant_reached(now, due_at(c))) {
                return c;
            }
        }
    }
    return NULL;
}

#include "cluster/site/gunzip.h"

#include "node/base/memory.h"

#include <zlib.h>

#define BLOCK_BYTES (64u * 1024)
#define GZIP_FORMAT 16 /* added to the window bits of inflateInit2 */

/* Files that were joined by `cat` make one stream of several members. */
enum state { UNREAD, PLAIN, IN_MEMBER, AFTER_MEMBER };

struct gunzip {
    long (*read)(void *source, char *bytes, size_t room);
    void *source;

    enum state state;
    const char *damage;
    z_stream z;
    unsigned char *in, *out;
};

bool gunzip_begins(const unsigned char bytes[2])
{
    return bytes[0] == 0x1f && bytes[1] == 0x8b;
}

struct gunzip *gunzip_new(long (*read)(void *source, char *bytes, size_t room), void *source)
{
    struct gunzip *g = memory_new(1, sizeof *g);
    g->read = read;
    g->source = source;
    g->in = memory_bytes((size_t)BLOCK_BYTES);
    return g;
}

void gunzip_free(struct gunzip *g)
{
    if (g == NULL) {
        return;
    }

    if (g->out != NULL) {
        (void)inflateEnd(&g->z);
    }
    free(g->in);
    free(g->out);
    free(g);
}

/* Read input if none is left: at least two bytes, unless the source ends. False: it failed. */
static bool fill(struct gunzip *g)
{
    if (g->z.avail_in > 0) {
        return true;
    }

    g->z.next_in = g->in;
    while (g->z.avail_in < 2) {
        const long got =
            g->read(g->source, (char *)g->in + g->z.avail_in, BLOCK_BYTES - g->z.avail_in);
        if (got <= 0) {
            return got == 0;
        }
        g->z.avail_in += (unsigned)got;
    }
    return true;
}

static void begin(struct gunzip *g)
{
    g->state = PLAIN;
    if (g->z.avail_in >= 2 && gunzip_begins(g->in)) {
        memory_need(inflateInit2(&g->z, MAX_WBITS + GZIP_FORMAT) == Z_OK);
        g->out = memory_bytes((size_t)BLOCK_BYTES);
        g->state = IN_MEMBER;
    }
}

static void inflate_some(struct gunzip *g)
{
    /* Some programs pad a file with zeros. */
    if (g->state == AFTER_MEMBER && *g->z.next_in == 0) {
        g->z.next_in++;
        g->z.avail_in--;
        return;
    }

    g->state = IN_MEMBER;
    const int result = inflate(&g->z, Z_NO_FLUSH);
    memory_need(result != Z_MEM_ERROR);
    if (result == Z_STREAM_END) {
        g->state = AFTER_MEMBER;
        (void)inflateReset(&g->z);
    } else if (result != Z_OK) {
        g->damage = g->z.msg != NULL ? g->z.msg : "truncated gzip input";
    }
}

static long unpack(struct gunzip *g)
{
    g->z.next_out = g->out;
    g->z.avail_out = BLOCK_BYTES;

    while (g->damage == NULL && g->z.avail_out == BLOCK_BYTES) {
        if (!fill(g)) {
            return -1;
        }
        if (g->state == AFTER_MEMBER && g->z.avail_in == 0) {
            return 0;
        }
        inflate_some(g);
    }
    return g->damage != NULL ? -1 : (long)(BLOCK_BYTES - g->z.avail_out);
}

long gunzip_next(struct gunzip *g, const void **ret_bytes)
{
    if (!fill(g)) {
        return -1;
    }
    if (g->state == UNREAD) {
        begin(g);
    }

    if (g->state != PLAIN) {
        *ret_bytes = g->out;
        return unpack(g);
    }

    const long n = (long)g->z.avail_in;
    g->z.avail_in = 0;
    *ret_bytes = g->in;
    return n;
}

bool gunzip_finish(struct gunzip *g)
{
    if (g->out == NULL) {
        return true;
    }

    long n = 0;
    do {
        n = unpack(g);
    } while (n > 0);
    return n == 0;
}

const char *gunzip_damage(const struct gunzip *g)
{
    return g->damage;
}

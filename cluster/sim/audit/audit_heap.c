/* The audit of libraft's memory, much of which the replica must free. libraft has one allocator for
 * the whole program, so the count is complete only when the last audited world has been freed. */
#include "cluster/sim/audit/audit_node.h"

static struct raft_heap plain, counting;
static int64_t leaked_raft_blocks;
static uint32_t audits;

static void *count(void *block)
{
    leaked_raft_blocks += block != NULL;
    return block;
}

static void *counted_malloc(void *data, size_t size)
{
    return count(plain.malloc(data, size));
}

static void *counted_calloc(void *data, size_t n, size_t size)
{
    return count(plain.calloc(data, n, size));
}

static void *counted_realloc(void *data, void *block, size_t size)
{
    leaked_raft_blocks -= block != NULL;
    return count(plain.realloc(data, block, size));
}

static void counted_free(void *data, void *block)
{
    leaked_raft_blocks -= block != NULL;
    plain.free(data, block);
}

void audit_heap_begin(void)
{
    if (audits++ > 0) {
        return;
    }

    plain = counting = *raft_heap_get();
    counting.malloc = counted_malloc;
    counting.calloc = counted_calloc;
    counting.realloc = counted_realloc;
    counting.free = counted_free;
    raft_heap_set(&counting);
}

void audit_heap_end(void)
{
    if (--audits == 0) {
        raft_heap_set(&plain);
        ASSERT(leaked_raft_blocks == 0);
    }
}

#include "cluster/sim/sim_pages.h"

#include "node/base/err.h"
#include "node/base/memory.h"

#include <malloc.h>
#include <sys/mman.h>
#include <sys/sysinfo.h>
#include <unistd.h>

#define SPARES_MAX 32 /* further blocks are unmapped */
#define HEAP_KEPT  (16 << 20)

static struct spare {
    void *memory;
    size_t size;
} spares[SPARES_MAX];
static size_t spares_n;
static bool recycles;

void sim_pages_recycle(void)
{
    recycles = true;
    (void)mallopt(M_TRIM_THRESHOLD, HEAP_KEPT);
    (void)mallopt(M_MMAP_THRESHOLD, HEAP_KEPT / 2);
}

static bool is_swap_used(void)
{
    struct sysinfo machine;
    return sysinfo(&machine) != 0 || machine.freeswap != machine.totalswap;
}

/* The end of the pages from `first` on that are all resident, or all not. */
static size_t run_end(const unsigned char *resident, size_t first, size_t n)
{
    static const unsigned char none[64];
    size_t end = first;

    /* Most of a block is never touched. */
    while (end + sizeof none <= n && memcmp(resident + end, none, sizeof none) == 0) {
        end += sizeof none;
    }
    while (end < n && (resident[end] & 1) == (resident[first] & 1)) {
        end++;
    }
    return end;
}

/* Resident pages are cleared. The others are zero, unless they may be swapped out. */
static void clear(char *memory, size_t size)
{
    const size_t page = (size_t)sysconf(_SC_PAGESIZE);
    const size_t n = (size + page - 1) / page;
    unsigned char *resident = memory_bytes(n);
    int failed = mincore(memory, size, resident);
    ASSERT(failed == 0);

    const bool swapped = is_swap_used();
    for (size_t first = 0, end = 0; first < n; first = end) {
        end = run_end(resident, first, n);
        if ((resident[first] & 1) != 0) {
            memset(memory + first * page, 0, (end - first) * page);
        } else if (swapped) {
            failed = madvise(memory + first * page, (end - first) * page, MADV_DONTNEED);
            ASSERT(failed == 0);
        }
    }
    free(resident);
}

void *sim_pages_new(size_t size)
{
    for (size_t i = 0; i < spares_n; i++) {
        if (spares[i].size == size) {
            void *memory = spares[i].memory;
            spares[i] = spares[--spares_n];
            clear(memory, size);
            return memory;
        }
    }

    void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    memory_need(memory != MAP_FAILED);
    return memory;
}

void sim_pages_free(void *memory, size_t size)
{
    if (memory == NULL) {
        return;
    }
    if (recycles && spares_n < SPARES_MAX) {
        spares[spares_n++] = (struct spare){memory, size};
        return;
    }

    const int failed = munmap(memory, size);
    ASSERT(failed == 0);
}

#include "cluster/lab/fault/unsynced.h"
#include "node/base/rand.h"

#include "tests/unit/unit.h"

#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#define SIZE 256

struct file {
    int fd;
    char kept[2 * SIZE];
    ssize_t kept_n;
};

static void write_or_sync(struct unsynced *u, struct file *f, struct rand_state *r)
{
    char bytes[SIZE];
    const off_t at = (off_t)rand_below(r, SIZE);
    const size_t n = 1 + rand_below(r, SIZE);
    memset(bytes, (int)rand_below(r, 256), n);

    assert_int_equal(unsynced_note(u, f->fd, at, n), ERR_OK);
    assert_int_equal(pwrite(f->fd, bytes, n, at), n);

    if (rand_below(r, 4) == 0) {
        unsynced_keep(u, f->fd);
        f->kept_n = pread(f->fd, f->kept, sizeof f->kept, 0);
    }
}

TEST(test_unsynced__a_power_cut_restores_each_file_to_its_last_sync)
{
    for (uint64_t seed = 1; seed <= 200; seed++) {
        struct rand_state r = {seed};
        struct unsynced u = {NULL};
        struct file files[2] = {{.fd = memfd_create("a", 0)}, {.fd = memfd_create("b", 0)}};

        for (int i = 0; i < 12; i++) {
            write_or_sync(&u, &files[rand_below(&r, 2)], &r);
        }
        assert_int_equal(unsynced_lose(&u), ERR_OK);

        for (const struct file *f = files; f < files + 2; f++) {
            char now[2 * SIZE];
            assert_int_equal(pread(f->fd, now, sizeof now, 0), f->kept_n);
            assert_memory_equal(now, f->kept, (size_t)f->kept_n);
            close(f->fd);
        }
    }
}

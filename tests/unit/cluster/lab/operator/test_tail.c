#include "cluster/lab/operator/tail.h"
#include "cluster/terminal/tick.h"
#include "node/runtime/os/loop.h"
#include "node/runtime/spine.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define STEP_US 1000 /* from event to event */

static void put(FILE *out, const struct topology *t, int64_t at_us, uint64_t seq)
{
    char line[SPINE_LINE_MAX];
    struct event e = {.kind = EVENT_LINK_UP,
                      .proc = {1},
                      .incarnation = {1},
                      .seq = seq,
                      .at.us = at_us,
                      .wall_us = at_us + loop_wall_offset_us()};
    size_t length = spine_format(t, &e, line);
    assert_true(fwrite(line, 1, length, out) > 0);
}

/* Write `before` events older than `from_us`, then `wanted` newer ones. The first line is dated a
 * minute later, so it is counted only if the file is read from its start. */
static void make_file(const struct cluster *c, int64_t from_us, uint32_t before, uint32_t wanted)
{
    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, "one", "", path, sizeof path);
    assert_int_equal(workdir_make_folder(path), OUTCOME_DONE);
    workdir_proc_path(c, "one", SPINE_FILE, path, sizeof path);
    FILE *out = fopen(path, "we");
    assert_non_null(out);

    put(out, &c->topology, from_us + 60000000, 1);
    for (uint32_t i = 0; i < before + wanted; i++) {
        put(out, &c->topology, from_us + ((int64_t)i - before) * STEP_US, i + 2);
    }
    assert_int_equal(fclose(out), 0);
}

static void count(void *context, const struct event *, const char *)
{
    ++*(uint32_t *)context;
}

static uint32_t events_from(const struct cluster *c, int64_t from_us)
{
    uint32_t n = 0;
    struct tail *tail = tail_new(c, from_us);
    tail_read(tail, count, &n);
    tail_read(tail, count, &n); /* a second read must add nothing */
    tail_free(&tail);
    return n;
}

TEST(test_tail__recent_events_are_found_without_reading_the_whole_file)
{
    static struct cluster c;
    char folder[] = "/tmp/rehome-test-XXXXXX";
    assert_non_null(mkdtemp(folder));
    snprintf(c.folder, sizeof c.folder, "%s", folder);
    snprintf(c.backend, sizeof c.backend, "local");
    c.topology.procs_n = 1;
    memcpy(c.topology.procs[0].name, "one", sizeof "one");

    int64_t from_us = tick_now_us();
    make_file(&c, from_us, 20000, 10);
    assert_int_equal(events_from(&c, from_us), 10);
    assert_int_equal(events_from(&c, 0), 20011);

    make_file(&c, from_us, 20000, 5000); /* the backward search needs several steps */
    assert_int_equal(events_from(&c, from_us), 5000);

    make_file(&c, from_us, 3, 10); /* a short file is read from its start */
    assert_int_equal(events_from(&c, from_us), 11);

    char command[64];
    snprintf(command, sizeof command, "rm -r '%s'", folder);
    assert_int_equal(system(command), 0);
}

/* The backend with a script in place of ssh, and with a clock that the linker replaces. */
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/machine/machines.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define STEP_US INT64_C(40000000) /* longer than the time limit of a remote script */
#define DAY_US  INT64_C(86400000000)

int64_t fast_clock(void) __asm__("__wrap_tick_now_us");

int64_t fast_clock(void)
{
    static int64_t now_us;
    now_us += STEP_US;
    assert_true(now_us < DAY_US);
    return now_us;
}

static void put_silent_ssh(const char *folder)
{
    static const char script[] = "#!/bin/sh\nwhile read -r line; do :; done\n";
    char path[WORKDIR_PATH_MAX];
    snprintf(path, sizeof path, "%s/ssh", folder);
    assert_int_equal(workdir_write(path, script, strlen(script)), ERR_OK);
    assert_int_equal(chmod(path, 0700), 0);

    snprintf(path, sizeof path, "%s:/usr/bin:/bin", folder);
    assert_int_equal(setenv("PATH", path, 1), 0);
}

TEST(test_backend_ssh__power_on_times_out_if_the_machine_never_answers)
{
    static struct cluster c = {.name = "test",
                               .backend = "ssh",
                               .topology = {.procs_n = 1,
                                            .procs = {{.name = "sub1", .host = 1}},
                                            .networks.visible_block = "127.0.0"}};
    char folder[] = "/tmp/rehome-test-XXXXXX";
    assert_non_null(mkdtemp(folder));
    put_silent_ssh(folder);
    snprintf(c.folder, sizeof c.folder, "%s/cluster", folder);
    assert_int_equal(machines_remember(&c, &(struct backend_place){.power = "/bin/true"}),
                     OUTCOME_DONE);

    assert_int_equal(backend_ssh.power(&c, (struct proc_id){1}, true), OUTCOME_TIMEOUT);
    workdir_remove(folder);
}

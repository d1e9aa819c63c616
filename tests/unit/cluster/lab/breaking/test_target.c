#include "cluster/lab/breaking/target.h"

#include "cluster/terminal/outcome.h"
#include "tests/unit/unit.h"

#include <string.h>

#define SUB1 2
#define SUB2 3
#define PGA  4
#define PGB  5

static const struct topology topology = {
    .procs_n = 5,
    .procs = {{.name = "pub", .kind = PROC_NODE, .publisher = true},
              {.name = "sub1", .kind = PROC_NODE},
              {.name = "sub2", .kind = PROC_NODE},
              {.name = "pga", .kind = PROC_PG, .ctimanager_node = {SUB1}},
              {.name = "pgb", .kind = PROC_PG, .ctimanager_node = {SUB2}}}};

static struct cluster_status cluster_status;

/* All phones on sub1, side A active. */
static void reset_status(void)
{
    memset(&cluster_status, 0, sizeof cluster_status);
    for (uint32_t i = 0; i < topology.procs_n; i++) {
        cluster_status.procs[i].state = CLUSTER_STATUS_UP;
        cluster_status.procs[i].node.ctimanager = topology.procs[i].kind == PROC_NODE;
    }
    cluster_status.procs[SUB1 - 1].node.phones = 20;
    cluster_status.procs[PGA - 1].pg.active = true;
}

static uint16_t find_role(const char *role)
{
    struct proc_id id = {0};
    return target_find(role, &topology, &cluster_status, &id) == OUTCOME_DONE ? id.v : 0;
}

TEST(test_target__pg_ctimanager_is_the_node_of_the_active_pg_side)
{
    reset_status();
    assert_int_equal(find_role("pg:ctimanager"), SUB1);

    cluster_status.procs[PGA - 1].pg.active = false;
    cluster_status.procs[PGB - 1].pg.active = true;
    assert_int_equal(find_role("pg:ctimanager"), SUB2);

    cluster_status.procs[SUB2 - 1].node.ctimanager = false;
    assert_int_equal(find_role("pg:ctimanager"), 0);
}

TEST(test_target__phones_callmanager_is_the_node_with_the_most_phones)
{
    reset_status();
    assert_int_equal(find_role("phones:callmanager"), SUB1);

    cluster_status.procs[SUB2 - 1].node.phones = 20;
    assert_int_equal(find_role("phones:callmanager"), SUB1); /* the first of two equals */

    cluster_status.procs[SUB2 - 1].node.phones = 21;
    assert_int_equal(find_role("phones:callmanager"), SUB2);

    cluster_status.procs[SUB2 - 1].state = CLUSTER_STATUS_DOWN;
    assert_int_equal(find_role("phones:callmanager"), SUB1);
}

TEST(test_target__phones_callmanager_is_not_found_if_no_phone_is_registered)
{
    reset_status();
    cluster_status.procs[SUB1 - 1].node.phones = 0;
    assert_int_equal(find_role("phones:callmanager"), 0);
}

TEST(test_target__an_unknown_role_is_refused)
{
    reset_status();
    assert_int_equal(target_known("pg:ctimanagr", &topology), OUTCOME_USAGE);
}

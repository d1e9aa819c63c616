#include "node/base/whole.h"

#include "node/base/proc_set.h"
#include "tests/unit/unit.h"

#define NODE ((struct proc_id){1})
#define PG   ((struct proc_id){2})
#define ICM  ((struct proc_id){3})

static const struct topology site = {.procs_n = 3,
                                     .procs = {{.kind = PROC_NODE, .ctimanager = true},
                                               {.kind = PROC_PG, .ctimanager_node = {1}},
                                               {.kind = PROC_ICM}}};

static enum whole_need lack(struct proc_id server, bool node_votes, struct whole_facts facts)
{
    const struct members members = {.voters = node_votes ? proc_set_of(NODE) : 0};
    return whole_lack(&site, members, server, &facts);
}

TEST(test_whole__a_node_needs_only_its_own_services_and_a_lease_and_its_log)
{
    struct whole_facts facts = {.abstains = true};
    assert_int_equal(lack(NODE, true, facts), WHOLE_CTIMANAGER);

    facts.ctimanager = true;
    assert_int_equal(lack(NODE, true, facts), WHOLE_LEASE);

    facts.lease = true;
    assert_int_equal(lack(NODE, true, facts), WHOLE_LOG);

    facts.abstains = false;
    assert_int_equal(lack(NODE, true, facts), WHOLE_NEEDS);
}

TEST(test_whole__a_spare_needs_nothing_and_owes_no_provider)
{
    const struct whole_facts side = {.controller = true, .pair_active = true};

    assert_int_equal(lack(NODE, false, (struct whole_facts){0}), WHOLE_NEEDS);
    assert_int_equal(lack(PG, false, side), WHOLE_NEEDS);
    assert_int_equal(lack(PG, true, side), WHOLE_PROVIDER);
}

TEST(test_whole__a_controller_side_is_paired_or_simplex)
{
    assert_int_equal(lack(ICM, true, (struct whole_facts){.mds = MDS_STATE_NONE}), WHOLE_NEEDS);
    assert_int_equal(lack(ICM, true, (struct whole_facts){.mds = MDS_STATE_PAIRED_DISABLED}),
                     WHOLE_NEEDS);
    assert_int_equal(lack(ICM, true, (struct whole_facts){.mds = MDS_STATE_ISOLATED_ENABLED}),
                     WHOLE_PARTNER);
}

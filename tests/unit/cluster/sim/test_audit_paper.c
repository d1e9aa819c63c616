#include "cluster/sim/audit/audit_parts.h"

#include "cluster/sim/sim_topology.h"
#include "cluster/sim/sim_world.h"
#include "tests/unit/unit.h"

#include <string.h>

#define S INT64_C(1000000)

enum { PUB = 1, SUB1, SUB2 };

/* Three nodes that have elected a leader, and have entries of its term. */
static struct sim_world *started(void)
{
    static struct topology topology;
    struct sim_topology_size size;
    sim_topology_default(40, "lab", &size);
    assert_int_equal(sim_topology_make(&size, &topology), ERR_OK);

    struct sim_world *w = sim_world_new(&(struct sim_world_config){.topology = &topology,
                                                                   .seed = 1,
                                                                   .audit = AUDIT_SAFETY,
                                                                   .delay_min = {60},
                                                                   .delay_max = {300}});
    sim_world_start(w);
    sim_world_run(w, 10 * S);
    return w;
}

static void pretend_vote(struct audit_node *n, uint16_t candidate, uint64_t term, bool pre_vote)
{
    const struct raft_request_vote request = {
        .term = term, .candidate_id = candidate, .last_log_term = term, .pre_vote = pre_vote};
    const struct raft_message asked = {.type = RAFT_REQUEST_VOTE, .request_vote = request};
    const struct raft_message granted = {
        .type = RAFT_REQUEST_VOTE_RESULT,
        .server_id = candidate,
        .request_vote_result = {.term = term, .vote_granted = true, .pre_vote = pre_vote}};

    n->raft.in = asked;
    audit_paper_sent(n, candidate == n->c.proc.v ? &asked : &granted);
}

TEST(test_audit_paper__a_second_vote_in_a_term_names_the_voter_and_both_candidates)
{
    struct sim_world *w = started();
    struct audit *a = sim_world_audit(w);
    struct audit_node *n = &a->procs[SUB2].node;

    pretend_vote(n, PUB, 20, false);
    pretend_vote(n, PUB, 20, false);
    pretend_vote(n, SUB1, 20, true);
    pretend_vote(n, SUB1, 21, false);
    assert_string_equal(a->rules.broken, "");

    pretend_vote(n, PUB, 21, false);
    assert_string_equal(a->rules.example.finding, "a server votes twice in a term");
    assert_non_null(
        strstr(a->rules.broken, "sub2 voted twice in term 21: for sub1, and then for pub"));

    a->rules.broken[0] = '\0';
    pretend_vote(n, SUB2, 22, false);
    pretend_vote(n, PUB, 22, false);
    assert_non_null(strstr(a->rules.broken, "in term 22: for sub2, and then for pub"));
    sim_world_free(&w);
}

/* ClickHouse's issue 112101: a crash brings overwritten entries back, behind the new ones. */
TEST(test_audit_paper__a_server_that_starts_with_a_log_whose_terms_fall_fails)
{
    for (unsigned falls = 0; falls < 2; falls++) {
        struct sim_world *w = started();
        const struct proc_id follower = {sim_world_leader(w).v == PUB ? SUB1 : PUB};
        struct sim_proc *p = sim_world_proc(w, follower);
        const uint64_t term =
            replica_term(&sim_world_audit(w)->procs[follower.v].parts.node->member.replica);
        uint64_t nothing = 0;
        const struct raft_entry old = {
            .term = term - falls, .type = RAFT_BARRIER, .buf = {&nothing, sizeof nothing}};

        sim_proc_stop(p);
        sim_disk_append(sim_proc_disk(p), (struct instant){0}, NULL, &old, 1);
        sim_proc_start(p);

        const char *broken = sim_world_audit(w)->rules.broken;
        if (falls == 1) {
            assert_non_null(strstr(broken, "the terms in a log fall: "));
            assert_non_null(strstr(broken, " starts from a disk that has entry "));
        } else {
            assert_string_equal(broken, "");
        }
        sim_world_free(&w);
    }
}

static void ignore_appended(struct raft_io_append *, int)
{
}

/* The entry was judged before, so it is judged again only because it was overwritten. */
TEST(test_audit_paper__an_entry_that_is_overwritten_by_one_of_an_earlier_term_fails)
{
    struct sim_world *w = started();
    struct audit *a = sim_world_audit(w);
    struct audit_node *n = &a->procs[sim_world_leader(w).v == PUB ? SUB1 : PUB].node;
    struct raft_io *io = n->node->config.io;
    uint64_t nothing = 0;
    const struct raft_entry old = {
        .term = 1, .type = RAFT_BARRIER, .buf = {&nothing, sizeof nothing}};
    struct raft_io_append append;

    assert_int_equal(io->truncate(io, replica_last(&n->node->member.replica)), 0);
    assert_int_equal(io->append(io, &append, &old, 1, ignore_appended), 0);
    audit_node_turn(a, n->c.proc, audit_node_now(n));

    assert_string_equal(a->rules.example.finding, "the terms in a log fall");
    assert_non_null(strstr(a->rules.broken, " of term 1 after entry "));
    sim_world_free(&w);
}

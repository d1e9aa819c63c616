/* ReadIndex. A cluster elects its leader; then the test stops the loop and carries each message. */
#include "node/base/memory.h"
#include "node/replica/replica_rejoin.h"
#include "tests/unit/support/raft_cluster.h"
#include "tests/unit/unit.h"

#include <stdlib.h>

#define PATIENCE_MS 50000 /* for an event that must come, however slow the machine is */

static struct cluster *c;
static struct cluster_node *leader, *follower, *other;

static bool is_quiet(struct cluster *cluster)
{
    return cluster_services_up(cluster) && cluster_agrees(cluster) && cluster->mail == NULL;
}

/* With these timers, only a long stall changes the leader. */
static void begin(uint32_t voters)
{
    c = cluster_new(3, 10);
    c->topology.raft.reads = TOPOLOGY_READS_INDEX;
    c->topology.raft.voters = voters;
    c->topology.timers.node_down_after = duration_ms(PATIENCE_MS);
    c->topology.timers.raft_election = duration_ms(3000);
    c->topology.timers.raft_spread = duration_ms(3000);
    c->topology.timers.lease_grant = duration_ms(3000);
    cluster_start_all(c);
    assert_true(cluster_until(c, is_quiet, PATIENCE_MS));

    /* Of two voters, the follower is the second one, and the other node is a standby. */
    const uint32_t at = cluster_leader(c);
    leader = &c->nodes[at];
    follower = &c->nodes[at == 0 ? 1 : 0];
    other = &c->nodes[at == 2 ? 1 : 2];
}

static int end(void **)
{
    cluster_free(c);
    return 0;
}

/* Remove the oldest such message from the mail. NULL if there is none. */
static struct cluster_mail *take(enum msg_kind kind, const struct cluster_node *to)
{
    for (struct cluster_mail **at = &c->mail; *at != NULL; at = &(*at)->next) {
        struct cluster_mail *mail = *at;
        if (mail->msg.kind != kind || !proc_id_eq(mail->to, to->id)) {
            continue;
        }

        *at = mail->next;
        if (*at == NULL) {
            c->mail_end = at;
        }
        return mail;
    }
    return NULL;
}

static void deliver(struct cluster_mail *mail)
{
    assert_non_null(mail);
    struct member *m = c->nodes[mail->to.v - 1].member;
    member_message(m, cluster_now(), mail->from, &mail->msg);
    member_poll(m, cluster_now());
    free(mail);
}

static void carry(enum msg_kind kind, const struct cluster_node *to)
{
    deliver(take(kind, to));
}

static void begin_reads(const struct cluster_node *node, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        assert_int_equal(member_read(node->member, cluster_now(), i), ERR_OK);
    }
    member_poll(node->member, cluster_now());
}

/* The answer of `voter` to its oldest round, not yet delivered. */
static struct cluster_mail *answer_of(const struct cluster_node *voter)
{
    carry(MSG_READ_ROUND, voter);
    return take(MSG_READ_ROUND_ANSWER, leader);
}

TEST_WITH(test_member_confirm__one_round_serves_all_waiting_reads_and_writes_nothing, NULL, end)
{
    begin(3);
    const uint64_t last = replica_last(member_replica(leader->member));

    begin_reads(leader, MEMBER_READS_MAX);
    assert_int_equal(member_read(leader->member, cluster_now(), 0), ERR_FULL);
    assert_int_equal(leader->reads_n, 0);

    deliver(answer_of(follower));
    assert_int_equal(leader->reads_n, MEMBER_READS_MAX);
    assert_int_equal(leader->read_reason, REASON_NONE);
    assert_int_equal(leader->read_index, last);
    assert_int_equal(replica_last(member_replica(leader->member)), last);
    assert_null(take(MSG_READ_ROUND, follower));
}

TEST_WITH(test_member_confirm__a_follower_asks_the_leader_for_each_read_at_once, NULL, end)
{
    begin(3);
    begin_reads(follower, 1);
    begin_reads(follower, 1);
    carry(MSG_READ_INDEX, leader);
    carry(MSG_READ_INDEX, leader);
    assert_null(take(MSG_READ_INDEX_ANSWER, follower));

    for (uint32_t done = 1; done <= 2; done++) {
        deliver(answer_of(other));
        carry(MSG_READ_INDEX_ANSWER, follower);
        assert_int_equal(follower->reads_n, done);
    }
}

TEST_WITH(test_member_confirm__a_request_that_was_overtaken_begins_no_round, NULL, end)
{
    begin(3);
    begin_reads(follower, 1);
    struct cluster_mail *late = take(MSG_READ_INDEX, leader);
    begin_reads(follower, 1);
    carry(MSG_READ_INDEX, leader);
    struct cluster_mail *confirmation = answer_of(other);

    deliver(late);
    assert_null(take(MSG_READ_ROUND, other));

    deliver(confirmation);
    carry(MSG_READ_INDEX_ANSWER, follower);
    assert_int_equal(follower->reads_n, 2);
}

TEST_WITH(test_member_confirm__a_round_from_before_a_read_does_not_confirm_it, NULL, end)
{
    begin(3);
    begin_reads(leader, 1);
    struct cluster_mail *early = answer_of(follower);
    struct cluster_mail *early_too = answer_of(other);

    begin_reads(leader, 1);
    deliver(early);
    deliver(early_too);
    assert_int_equal(leader->reads_n, 1);

    deliver(answer_of(follower));
    assert_int_equal(leader->reads_n, 2);
}

TEST_WITH(test_member_confirm__an_answer_from_another_term_confirms_nothing, NULL, end)
{
    begin(3);
    begin_reads(leader, 1);

    struct cluster_mail *answer = answer_of(follower);
    answer->msg.read_round_answer.term--;
    deliver(answer);
    assert_int_equal(leader->reads_n, 0);
}

TEST_WITH(test_member_confirm__a_voter_in_a_later_term_is_silent, NULL, end)
{
    begin(3);
    begin_reads(leader, 1);

    struct cluster_mail *round = take(MSG_READ_ROUND, follower);
    round->msg.read_round.term--;
    deliver(round);
    assert_null(take(MSG_READ_ROUND_ANSWER, leader));
}

TEST_WITH(test_member_confirm__the_answer_of_a_standby_does_not_count, NULL, end)
{
    begin(2);
    begin_reads(leader, 1);
    assert_null(take(MSG_READ_ROUND, other));

    struct cluster_mail *answer = answer_of(follower);
    struct cluster_mail *copy = memory_new(1, sizeof *copy);
    *copy = *answer;
    copy->from = other->id;

    deliver(copy);
    assert_int_equal(leader->reads_n, 0);
    deliver(answer);
    assert_int_equal(leader->reads_n, 1);
}

TEST_WITH(test_member_confirm__a_node_that_abstains_confirms_nothing_and_asks_for_an_entry, NULL,
          end)
{
    begin(3);
    replica_rejoin_begin(&follower->member->replica, "it has lost its disk");

    begin_reads(leader, 1);
    assert_null(answer_of(follower));

    begin_reads(follower, 1);
    struct cluster_mail *request = take(MSG_READ_INDEX, leader);
    assert_false(request->msg.read_index.by_round);
    free(request);
}

TEST_WITH(test_member_confirm__a_full_table_whose_rounds_were_lost_empties_again, NULL, end)
{
    begin(3);
    for (uint32_t i = 0; i < MEMBER_REQUESTS_MAX; i++) {
        begin_reads(leader, 1);
        free(take(MSG_READ_ROUND, follower));
        free(take(MSG_READ_ROUND, other));
    }

    begin_reads(leader, 1);
    deliver(answer_of(follower));
    assert_int_equal(leader->reads_n, MEMBER_REQUESTS_MAX);

    member_poll(leader->member, leader->member->read_retry_at);
    deliver(answer_of(follower));
    assert_int_equal(leader->reads_n, MEMBER_REQUESTS_MAX + 1);
    assert_int_equal(leader->read_reason, REASON_NONE);
}

/* Put the leader back to before, or forward to after, the first commit of its term. */
static void set_serving(bool serving)
{
    struct replica *r = &leader->member->replica;
    r->serving_term = serving ? replica_term(r) : 0;
    member_poll(leader->member, cluster_now());
}

TEST_WITH(test_member_confirm__a_new_leader_holds_a_request_until_its_first_commit, NULL, end)
{
    begin(3);
    set_serving(false);
    begin_reads(follower, 1);
    carry(MSG_READ_INDEX, leader);
    assert_null(take(MSG_READ_INDEX_ANSWER, follower));
    assert_null(take(MSG_READ_ROUND, other));

    set_serving(true);
    deliver(answer_of(other));
    carry(MSG_READ_INDEX_ANSWER, follower);
    assert_int_equal(follower->reads_n, 1);
    assert_int_equal(follower->read_reason, REASON_NONE);
}

static bool follower_has_read(struct cluster *)
{
    return follower->reads_n == 1;
}

TEST_WITH(test_member_confirm__a_read_goes_to_the_next_leader_without_a_timeout, NULL, end)
{
    begin(3);
    begin_reads(follower, 1);
    free(take(MSG_READ_INDEX, leader));
    follower->member->read_retry_at = INSTANT_NEVER;

    assert_int_equal(member_transfer(leader->member, other->id), ERR_OK);
    assert_true(cluster_until(c, follower_has_read, PATIENCE_MS));
    assert_int_equal(follower->read_reason, REASON_NONE);
}

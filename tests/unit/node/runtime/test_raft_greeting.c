#include "node/runtime/raft/raft_greeting.h"
#include "tests/unit/support/raft_keys.h"
#include "tests/unit/unit.h"

#define DIALLER  1
#define LISTENER 2
#define OUTSIDER 3

struct ends {
    struct raft_greeting_peers at_dialler, at_listener;
    struct raft_greeting dialler, listener;
    uint8_t hello[RAFT_GREETING_HELLO_LEN], answer[RAFT_GREETING_ANSWER_LEN],
        proof[RAFT_GREETING_PROOF_LEN];
};

static void begin_handshake(struct ends *e)
{
    *e = (struct ends){0};
    raft_keys_know(&e->at_dialler, DIALLER, DIALLER, "127.0.0.1:1");
    raft_keys_know(&e->at_dialler, DIALLER, LISTENER, "127.0.0.2:1");
    raft_keys_know(&e->at_listener, LISTENER, DIALLER, "127.0.0.1:1");
    raft_keys_know(&e->at_listener, LISTENER, LISTENER, "127.0.0.2:1");
    raft_greeting_hello(&e->dialler, &e->at_dialler, raft_greeting_peer(&e->at_dialler, LISTENER),
                        e->hello);
}

static enum err answer(struct ends *e)
{
    return raft_greeting_answer(&e->listener, &e->at_listener, e->hello, e->answer);
}

static enum err prove(struct ends *e)
{
    return raft_greeting_prove(&e->dialler, e->answer, e->proof);
}

static enum err admit(const struct ends *e)
{
    return raft_greeting_admit(&e->listener, e->proof);
}

TEST(test_raft_greeting__two_nodes_of_one_cluster_authenticate_each_other)
{
    struct ends e;
    begin_handshake(&e);

    assert_int_equal(answer(&e), ERR_OK);
    assert_int_equal(prove(&e), ERR_OK);
    assert_int_equal(admit(&e), ERR_OK);

    assert_int_equal(e.listener.peer->id.v, DIALLER);
    assert_string_equal(e.listener.peer->address, "127.0.0.1:1");
}

TEST(test_raft_greeting__every_flipped_bit_is_refused)
{
    struct ends e;
    unsigned refused = 0;

    for (unsigned bit = 0; bit < 8 * sizeof e.hello; bit++, refused++) {
        begin_handshake(&e);
        e.hello[bit / 8] ^= (uint8_t)(1u << bit % 8);
        assert_true(answer(&e) != ERR_OK || prove(&e) != ERR_OK);
    }

    for (unsigned bit = 0; bit < 8 * sizeof e.answer; bit++, refused++) {
        begin_handshake(&e);
        assert_int_equal(answer(&e), ERR_OK);
        e.answer[bit / 8] ^= (uint8_t)(1u << bit % 8);
        assert_int_not_equal(prove(&e), ERR_OK);
    }

    for (unsigned bit = 0; bit < 8 * sizeof e.proof; bit++, refused++) {
        begin_handshake(&e);
        assert_int_equal(answer(&e), ERR_OK);
        assert_int_equal(prove(&e), ERR_OK);
        e.proof[bit / 8] ^= (uint8_t)(1u << bit % 8);
        assert_int_equal(admit(&e), ERR_PERMISSION);
    }

    assert_int_equal(refused, 8 * (48 + 72 + 32));
}

TEST(test_raft_greeting__a_node_id_with_the_wrong_key_is_refused)
{
    struct ends e;
    begin_handshake(&e);

    /* The outsider claims the dialler's id, but has a different key. */
    struct raft_greeting_peers own = {0};
    raft_keys_know(&own, OUTSIDER, LISTENER, "127.0.0.2:1");
    own.self.v = DIALLER;
    raft_greeting_hello(&e.dialler, &own, raft_greeting_peer(&own, LISTENER), e.hello);

    assert_int_equal(answer(&e), ERR_OK);
    assert_int_equal(prove(&e), ERR_PERMISSION); /* its key cannot verify the listener either */
    assert_int_equal(admit(&e), ERR_PERMISSION);
}

TEST(test_raft_greeting__an_answer_cannot_be_replayed_as_a_proof)
{
    struct ends e;
    begin_handshake(&e);
    assert_int_equal(answer(&e), ERR_OK);

    memcpy(e.proof, e.answer + sizeof e.answer - sizeof e.proof, sizeof e.proof);
    assert_int_equal(admit(&e), ERR_PERMISSION);
}

TEST(test_raft_greeting__a_proof_is_valid_for_one_handshake_only)
{
    struct ends e;
    begin_handshake(&e);
    assert_int_equal(answer(&e), ERR_OK);
    assert_int_equal(prove(&e), ERR_OK);

    assert_int_equal(answer(&e), ERR_OK); /* a replayed HELLO gets a new nonce */
    assert_int_equal(admit(&e), ERR_PERMISSION);
}

TEST(test_raft_greeting__unknown_ids_and_the_listeners_own_id_are_refused)
{
    struct ends e;
    static const uint64_t ids[] = {0, LISTENER, OUTSIDER, 0x10001, UINT64_MAX};
    for (unsigned i = 0; i < sizeof ids / sizeof ids[0]; i++) {
        begin_handshake(&e);
        for (unsigned byte = 0; byte < 8; byte++) {
            e.hello[8 + byte] = (uint8_t)(ids[i] >> (8 * byte));
        }
        assert_int_equal(answer(&e), ERR_PERMISSION);
    }
}

TEST(test_raft_greeting__another_version_and_garbage_give_different_errors)
{
    struct ends e;
    begin_handshake(&e);

    e.hello[7] = '2';
    assert_int_equal(answer(&e), ERR_VERSION);

    memset(e.hello, 0xff, sizeof e.hello);
    assert_int_equal(answer(&e), ERR_INVALID);
}

TEST(test_raft_greeting__an_invalid_public_key_is_refused)
{
    struct raft_greeting_peers book = {.self = {DIALLER}};
    uint8_t zeros[RAFT_GREETING_KEY_LEN] = {0};
    struct raft_keys own = raft_keys_of(DIALLER);

    assert_int_equal(raft_greeting_add_peer(&book, (struct proc_id){2}, "x:1", own.secret, zeros),
                     ERR_INVALID);
    assert_int_equal(book.n, 0);
}

/* Such a node has random bytes in place of the tag, and signs them. */
TEST(test_raft_greeting__a_dialler_of_a_release_before_1_5_is_refused)
{
    struct ends e;
    begin_handshake(&e);
    randombytes_buf(e.dialler.nonces, RAFT_GREETING_NONCE_LEN);
    memcpy(e.hello + sizeof e.hello - RAFT_GREETING_NONCE_LEN, e.dialler.nonces,
           RAFT_GREETING_NONCE_LEN);

    assert_int_equal(answer(&e), ERR_OK);
    assert_int_equal(prove(&e), ERR_OK);
    assert_int_equal(admit(&e), ERR_VERSION);
}

TEST(test_raft_greeting__both_ends_learn_of_another_cluster_if_both_know_theirs)
{
    static const struct {
        uint64_t dialler, listener;
        bool differ;
    } rows[] = {{7, 7, false}, {7, 0, false}, {0, 7, false}, {0, 0, false}, {7, 8, true}};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct ends e;
        begin_handshake(&e);
        e.at_dialler.cluster = rows[i].dialler;
        e.at_listener.cluster = rows[i].listener;
        raft_greeting_hello(&e.dialler, &e.at_dialler, e.dialler.peer, e.hello);

        assert_int_equal(answer(&e), ERR_OK);
        assert_int_equal(prove(&e), ERR_OK);
        assert_int_equal(admit(&e), ERR_OK);
        assert_int_equal(raft_greeting_other_cluster(&e.dialler),
                         rows[i].differ ? rows[i].listener : 0);
        assert_int_equal(raft_greeting_other_cluster(&e.listener),
                         rows[i].differ ? rows[i].dialler : 0);
    }
}

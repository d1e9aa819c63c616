#include "node/hub/mailbox.h"

#include "proto/codec.h"
#include "tests/unit/support/sample.h"
#include "tests/unit/unit.h"

static enum link taken_on;
static struct msg msg, back;

static void put(struct mailbox *m, uint64_t number)
{
    sample_msg(MSG_SDL_SUBSCRIBE, &msg);
    msg.correlation = number;
    mailbox_put(m, LINK_LOCAL, &msg);
}

/* Puts more messages than the initial buffer holds, and puts further ones while taking. */
TEST(test_mailbox__messages_are_taken_once_and_in_order_while_it_grows)
{
    struct mailbox m = {0};
    uint64_t sent = 0;
    uint64_t taken = 0;
    assert_true(mailbox_empty(&m));
    assert_false(mailbox_take(&m, &taken_on, &back));

    while (sent < 20000) {
        put(&m, ++sent);
    }
    assert_true(m.used > 2 * (size_t)CODEC_ITEM_MAX);

    while (mailbox_take(&m, &taken_on, &back)) {
        assert_int_equal(back.kind, MSG_SDL_SUBSCRIBE);
        assert_true(back.correlation == ++taken);
        if (taken % 3 == 0 && sent < 25000) {
            put(&m, ++sent);
        }
    }
    assert_int_equal(taken, 25000);
    assert_true(mailbox_empty(&m));

    size_t cap = m.cap;
    put(&m, ++sent);
    assert_int_equal(m.cap, cap); /* the buffer is reused */

    mailbox_clear(&m);
    assert_false(mailbox_take(&m, &taken_on, &back));
    mailbox_free(&m);
}

TEST(test_mailbox__every_local_message_kind_fits)
{
    struct mailbox m = {0};
    uint32_t kinds = 0;

    for (enum msg_kind kind = MSG_NONE + 1; kind < MSG_COUNT; kind++) {
        if (!msg_allowed(kind, LINK_LOCAL)) {
            continue;
        }

        sample_msg(kind, &msg);
        mailbox_put(&m, LINK_LOCAL, &msg);
        assert_true(mailbox_take(&m, &taken_on, &back));
        assert_int_equal(back.kind, kind);
        kinds++;
    }

    assert_true(kinds > 5);
    mailbox_free(&m);
}

TEST(test_mailbox__a_message_keeps_its_link)
{
    struct mailbox m = {0};
    sample_msg(MSG_STATION_DIAL, &msg);
    mailbox_put(&m, LINK_STATION, &msg);
    put(&m, 1);

    assert_true(mailbox_take(&m, &taken_on, &back));
    assert_int_equal(taken_on, LINK_STATION);
    assert_int_equal(back.kind, MSG_STATION_DIAL);
    assert_true(mailbox_take(&m, &taken_on, &back));
    assert_int_equal(taken_on, LINK_LOCAL);
    mailbox_free(&m);
}

#include "node/role/pg/outbox.h"

#include "tests/unit/unit.h"

#define BURST 3

static uint64_t last_sent, last_trimmed;

static uint64_t on_store(void *, const struct msg *msg)
{
    return msg->record_tcd.outbox;
}

static void on_send(void *, enum link, struct proc_id, const struct msg *msg)
{
    assert_int_equal(msg->record_tcd.outbox, ++last_sent);
}

static void on_trim(void *, uint64_t number)
{
    last_trimmed = number;
}

TEST(test_outbox__one_that_keeps_up_stays_in_its_first_slots)
{
    static const struct world world = {.send = on_send, .store = on_store, .trim = on_trim};
    static struct outbox outbox;
    static struct msg record = {.kind = MSG_RECORD_TCD};
    outbox_init(&outbox, &world);
    outbox_controller(&outbox, (struct proc_id){1});

    for (uint64_t last = BURST; last < 100; last += BURST) {
        for (unsigned i = 0; i < BURST; i++) {
            outbox_add(&outbox, &record);
        }
        outbox_stored(&outbox, last);
        assert_int_equal(last_sent, last);

        outbox_ack(&outbox, last - 1);
        assert_int_equal(outbox_waiting(&outbox), 1);
        outbox_ack(&outbox, last);
        assert_int_equal(last_trimmed, last);
    }
    assert_int_equal(outbox.entries[BURST].number, 0);
}

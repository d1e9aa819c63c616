/* How an order that fails is reported. tests/command/doubt.bats has the real link. */
#include "cluster/lab/operator/operator.h"
#include "node/base/doubt.h"
#include "tests/unit/unit.h"

#include <string.h>

#define ORDER_MS 100

/* What becomes of the first try of an order, and of all later ones. */
struct fate {
    enum err first, later;
    enum reason reason;
    bool tried;
};

static void meet_fate(void *context, struct operator_ask *asks, uint32_t n, uint32_t)
{
    struct fate *fate = context;
    assert_int_equal(n, 1);

    asks->err = fate->tried ? fate->later : fate->first;
    asks->answer = (struct msg){.kind = MSG_OP_DONE, .op_done.reason = fate->reason};
    fate->tried = true;
}

TEST(test_operator__only_an_order_that_may_have_taken_effect_is_in_doubt)
{
    static const struct topology site = {.procs_n = 1, .procs = {{.kind = PROC_NODE, .name = "a"}}};
    static const struct msg order = {.kind = MSG_OP_COMMAND};
    static const struct {
        struct fate fate;
        int code;
        bool in_doubt;
    } rows[] = {
        {{.first = ERR_UNKNOWN}, OUTCOME_UNREACHABLE, false},
        {{.first = ERR_TIMEOUT, .later = ERR_TIMEOUT}, OUTCOME_TIMEOUT, true},
        {{.first = ERR_TIMEOUT, .later = ERR_UNKNOWN}, OUTCOME_UNREACHABLE, true},
        {{.reason = REASON_TIMEOUT}, OUTCOME_TIMEOUT, true},
        {{.reason = REASON_ROLLED_BACK}, OUTCOME_UNREACHABLE, true},
        {{.reason = REASON_NO_QUORUM}, OUTCOME_UNREACHABLE, false},
        {{.reason = REASON_BUSY}, OUTCOME_NO, false},
    };

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fate fate = rows[i].fate;
        struct operator_client *client = operator_open_over(&site, meet_fate, &fate);
        char said[256] = "";

        outcome_capture(said, sizeof said);
        const int code = operator_order_retrying(client, (struct proc_id){1}, &order, ORDER_MS);
        outcome_capture(NULL, 0);

        assert_int_equal(code, rows[i].code);
        assert_int_equal(strstr(said, DOUBT_WORDS) != NULL, rows[i].in_doubt);
        operator_close(&client);
    }
}

#include "cluster/command/pg_switch.h"

#include "cluster/lab/breaking/target.h"
#include "cluster/lab/operator/status_poll.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/tick.h"
#include "node/base/design.h"
#include "node/base/doubt.h"

#include <stdio.h>
#include <stdlib.h>

#define ORDER_MS 10000
#define POLL_MS  20

void pg_switch_check(const struct options *o)
{
    if (o->args_n > 0) {
        (void)options_choice("action", o->args[0], "switch");
    }
    if (o->args_n > 0 && o->run != NULL) {
        exit(outcome_error(OUTCOME_USAGE, "rehome pg switch", "a recorded run cannot be switched"));
    }
    if (o->args_n == 0 && o->no_wait) {
        exit(outcome_error(OUTCOME_USAGE, "rehome pg", "--no-wait goes only with `switch`"));
    }
}

static int wait_until_active(const struct view *s, struct proc_id side)
{
    const struct topology *t = &s->cluster.topology;
    const int64_t until_us = tick_now_us() + t->timers.live_bound.us;
    const struct msg question = {.kind = MSG_OP_STATUS};

    while (tick_now_us() < until_us && !tick_interrupted()) {
        const struct operator_ask *ask = operator_ask_one(s->client, side, &question, ORDER_MS);
        if (ask->err != ERR_OK) {
            return outcome_error(OUTCOME_UNREACHABLE, "rehome pg",
                                 "%s no longer answers; " DOUBT_WORDS, topology_name(t, side));
        }
        if (ask->answer.op_pg_status.active) {
            return OUTCOME_DONE;
        }
        tick_sleep_ms(POLL_MS);
    }

    return outcome_error(tick_interrupted() ? OUTCOME_INTERRUPTED : OUTCOME_TIMEOUT, "rehome pg",
                         "%s is not active yet; " DOUBT_WORDS, topology_name(t, side));
}

int pg_switch_run(const struct options *o, const struct view *s)
{
    const struct topology *t = &s->cluster.topology;
    struct proc_id from = {0};
    TRY(target_find(o->args_n > 1 ? o->args[1] : "pg:active", t, &s->cluster_status, &from));
    if (topology_proc_of(t, from)->kind != PROC_PG) {
        return outcome_error(OUTCOME_USAGE, "rehome pg", "%s is not a PG side",
                             topology_name(t, from));
    }

    const struct msg order = {.kind = MSG_OP_COMMAND, .op_command.verb = OP_VERB_HAND_OVER};
    const struct proc_id to = proc_set_first(design_sides(t, from) & ~proc_set_of(from));
    TRY(operator_order(s->client, from, &order, ORDER_MS, NULL));
    if (!o->no_wait) {
        TRY(wait_until_active(s, to));
    }

    if (o->json) {
        table_json(json_pack("{s:i, s:s, s:s}", "schema", 1, "active", topology_name(t, to),
                             "before", topology_name(t, from)));
    } else if (!o->quiet) {
        char undo[NAME_LEN + sizeof "rehome pg switch "];
        snprintf(undo, sizeof undo, "rehome pg switch %s", topology_name(t, to));
        outcome_done(undo, "%s %s.", topology_name(t, to),
                     o->no_wait ? "is asked to take over" : "is active");
    }
    return OUTCOME_DONE;
}

/* traffic: stop or resume the calls that the fleets generate. */
#include "cluster/command/command.h"
#include "cluster/lab/operator/call_traffic.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/tick.h"

#define SURVEY_MS 500
#define POLL_MS   100
#define OVER_MS   60000

/* Wait until all calls have ended and their records are delivered. */
static int wait_until_over(struct view *s)
{
    char why[CLUSTER_STATUS_WHY_LEN] = "";
    int64_t until = tick_now_us() + (int64_t)OVER_MS * 1000;

    for (;;) {
        status_poll_run(s->client, &s->cluster, SURVEY_MS, &s->cluster_status);
        if (call_traffic_left(s->client, &s->cluster, &s->cluster_status, why) ==
            CALL_TRAFFIC_NOTHING) {
            return OUTCOME_DONE;
        }
        if (tick_interrupted()) {
            return OUTCOME_INTERRUPTED;
        }
        if (tick_now_us() >= until) {
            return outcome_error(OUTCOME_TIMEOUT, "rehome calls", "new calls have stopped, but %s",
                                 why);
        }
        tick_sleep_ms(POLL_MS);
    }
}

static bool on;

static void read_way(const struct options *o)
{
    on = options_choice("way of traffic", o->args[0], "on|off") == 0;
    tick_catch_interrupts();
}

const struct options_spec command_traffic_spec = {
    .examples = "rehome traffic off\nrehome traffic on",
    .args_doc = "on|off",
    .doc = "Lets the fleets make calls at the topology's rates, or none; off waits until all "
           "calls are over and all records delivered.",
    .args_min = 1,
    .args_max = 1,
    .check = read_way};

int command_traffic(const struct options *o, struct view *s)
{
    const char *undo = on ? "rehome traffic off" : "rehome traffic on";
    outcome_need(call_traffic_set(s->client, &s->cluster, on));
    if (!on && !o->no_wait) {
        outcome_need(wait_until_over(s));
    }

    if (o->json) {
        char aimed[ADVICE_MAX];
        table_json(json_pack("{s:i, s:b, s:s, s:s}", "schema", 1, "done", 1, "what",
                             on ? "traffic on" : "traffic off", "undo", advice_aimed(undo, aimed)));
    } else if (!o->quiet && on) {
        outcome_done(undo, "%s", "calls begin again.");
    } else if (!o->quiet) {
        outcome_done(undo, "%s",
                     o->no_wait ? "new calls have stopped."
                                : "all calls are over, all records delivered.");
    }
    return OUTCOME_DONE;
}

/* wait: poll the status until a condition holds. */
#include "cluster/command/command.h"
#include "cluster/command/condition.h"
#include "cluster/command/status_json.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/breaking/break.h"
#include "cluster/lab/host/process/slowdown.h"
#include "cluster/lab/query/following.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/tick.h"

#include <stdlib.h>

#define POLL_MS   50
#define SURVEY_MS 500

static const char *timeout = "30s";
static uint32_t timeout_ms;
static struct condition condition;

static void check_options(const struct options *o)
{
    outcome_need(condition_read(o->args[0], &condition));
    timeout_ms = options_duration_ms("--timeout", timeout);
}

const struct options_spec command_wait_spec = {
    .examples = "rehome wait healthy\nrehome wait 'devices.registered == 1004' --timeout "
                "30s\nrehome wait 'nodes.sub2.phones >= 500'",
    .lacks = OPTIONS_NO_WAIT,
    .args_doc = "'FIELD [== != < <= > >= VALUE]'",
    .doc =
        "Returns when a field of `rehome status --json` has a value (exit 0), or when the time is "
        "over (75). In a list, an entry is found by its name or its place, and `length` counts "
        "them.",
    .rows = {{"timeout", 0, "TIME", "the time limit (default: 30s)", NULL, &timeout}},
    .args_min = 1,
    .args_max = 1,
    .check = check_options};

/* Test the condition against the status. Nodes without devices are added to `by_node`, which
 * omits them, so that one can wait for a count of 0. */
static int ask(struct view *s, json_t **ret_found)
{
    const struct topology *t = &s->cluster.topology;
    struct cluster_status_homes homes = {0};
    char why[CLUSTER_STATUS_WHY_LEN];

    cluster_view_homes(s, &homes);
    bool healthy = cluster_status_healthy(&s->cluster_status, t, &homes, why);
    json_t *status = status_json_all(s, &homes, healthy, why);

    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_NODE) {
            json_object_set_new(json_object_get(json_object_get(status, "devices"), "by_node"),
                                t->procs[i].name, json_integer(homes.by_node[i]));
        }
    }

    int code = condition_test(&condition, status, ret_found);
    json_decref(status);
    return code;
}

int command_wait(const struct options *o, struct view *s)
{
    const int64_t began_us = tick_now_us();
    json_t *found = NULL;
    if (!s->cluster.up) {
        return outcome_error(OUTCOME_UNREACHABLE, s->cluster.again, "cluster '%s' is down",
                             s->cluster.name);
    }

    struct following following;
    following_init(&following, &s->cluster);

    int code = ask(s, &found);
    while (code == OUTCOME_NO && tick_now_us() - began_us < (int64_t)timeout_ms * 1000) {
        json_decref(found);
        tick_sleep_ms(POLL_MS * slowdown_of(&s->cluster.topology));
        outcome_need(following_check_life(&following));
        break_catch_up(&s->cluster);
        if (tick_interrupted()) {
            exit(outcome_error(OUTCOME_INTERRUPTED, NULL, "interrupted"));
        }

        status_poll_run(s->client, &s->cluster, SURVEY_MS, &s->cluster_status);
        code = ask(s, &found);
    }
    following_deinit(&following);

    const int64_t waited_ms = (tick_now_us() - began_us) / 1000;
    char *is = json_dumps(found, JSON_ENCODE_ANY | JSON_COMPACT);
    if (o->json && code != OUTCOME_USAGE) {
        table_json(json_pack("{s:i, s:o, s:O, s:b, s:I}", "schema", 1, "key",
                             json_text_of(condition.key), "value", found, "holds",
                             code == OUTCOME_DONE, "waited_ms", (json_int_t)waited_ms));
    } else if (code == OUTCOME_DONE && !o->quiet) {
        outcome_progress("%s is %s after %.1f s", condition.key, is, (double)waited_ms / 1000);
    }

    if (code == OUTCOME_NO) {
        code = outcome_error(OUTCOME_TIMEOUT, "rehome status", "not '%s' within %s: it is %s",
                             o->args[0], timeout, is);
    }

    free(is);
    json_decref(found);
    return code;
}

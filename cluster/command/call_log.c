#include "cluster/command/call_log.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/lab/query/recorded_run.h"
#include "cluster/terminal/spreadsheet.h"
#include "cluster/terminal/tick.h"
#include "node/base/stamp.h"
#include "node/edge/ged188/ged188_calls.h"

#include <inttypes.h>

static json_t *call_json(struct call_id call)
{
    return call_id_some(call) ? json_sprintf("%016" PRIx64, call.v) : json_null();
}

/* null for a time that is 0, or lies after the moment of the view. */
static json_t *time_json(const struct view *s, int64_t at_us)
{
    char stamp[STAMP_LEN];
    if (at_us == 0 || at_us > s->cluster_status.at_us) {
        return json_null();
    }
    return json_string(
        stamp_text(at_us + wall_offset(&s->past->outline->wall, at_us), STAMP_MS, stamp));
}

static json_t *leg_json(const struct view *s, const struct history_leg *leg)
{
    const struct device_info device = cluster_view_device(&s->cluster.topology, leg->device, "");
    json_t *row = json_pack("{s:o, s:o, s:o, s:s, s:o, s:o, s:o, s:o}", "call",
                            call_json(leg->call), "device", json_text_of(device.name), "number",
                            json_text_of(leg->number), "direction", leg->incoming ? "in" : "out",
                            "from", json_text_of(leg->from), "to", json_text_of(leg->to), "begin",
                            time_json(s, leg->begin_us), "answer", time_json(s, leg->answer_us));
    if (agent_id_some(leg->agent)) {
        json_object_set_new(row, "agent", json_integer(leg->agent.v));
    }
    json_object_set_new(row, "cti_call", json_integer(ged188_calls_number(leg->call)));
    json_object_set_new(row, "moved_from", call_json(leg->moved_from));

    /* The phone logs the remaining facts without their times, so they hold only at the end. */
    if (!leg->open && leg->end_us <= s->cluster_status.at_us) {
        json_object_update_new(
            row, json_pack("{s:o, s:I, s:s, s:b, s:b, s:o}", "end", time_json(s, leg->end_us),
                           "held_ms", (json_int_t)(leg->held_us / 1000), "reason",
                           reason_text(leg->reason), "preserved", leg->preserved, "transferred",
                           leg->transferred, "wrapup", json_text_of(leg->wrapup)));
    }
    return row;
}

void call_log_print(const struct view *s)
{
    /* A leg that was still up at the end is known only from the event of its beginning. */
    static const enum event_kind begins[] = {EVENT_CALL_BEGIN, EVENT_NONE};
    struct load load;
    outcome_need(recorded_run_choose(s->past, &(struct event_choice){.kinds = begins}, &load));

    const struct history *h = &load.history;
    json_t *columns =
        json_pack("[sssssssssssssssss]", "call", "cti_call", "device", "number", "agent",
                  "direction", "from", "to", "begin", "answer", "end", "held_ms", "reason",
                  "preserved", "transferred", "moved_from", "wrapup");
    spreadsheet_head(stdout, columns);

    for (const struct history_leg *leg = h->legs; leg < h->legs + h->legs_n; leg++) {
        if (leg->begin_us <= s->cluster_status.at_us) {
            json_t *row = leg_json(s, leg);
            spreadsheet_row(stdout, columns, row);
            json_decref(row);
        }
    }
    json_decref(columns);
    load_free(&load);
}

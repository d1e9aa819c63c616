#include "cluster/control/scenario/scenario_live.h"

#include "cluster/control/place/backend.h"
#include "cluster/control/terminal/tick.h"

#define SURVEY_MS 500

static int64_t now_us(void *context)
{
    (void)context;
    return tick_now_us();
}

static void pass_ms(void *context, uint32_t ms)
{
    (void)context;
    tick_sleep_ms(ms);
}

static bool interrupted(void *context)
{
    (void)context;
    return tick_interrupted();
}

static void survey(void *context, struct scene *ret)
{
    const struct scenario_live *live = context;
    survey_take(live->desk, live->cluster, SURVEY_MS, ret);
}

static int make(void *context, struct scenario_fault *f, int64_t *ret_t0_us)
{
    const struct scenario_live *live = context;
    bool process = proc_id_some(f->target);
    struct fault fault = process ? break_process(live->cluster, f->target, f->service, f->how)
                                 : break_network(&f->cut);
    fault.kind = f->how == FAULT_SLOW ? FAULT_SLOW : fault.kind;
    fault.dose = f->dose;
    int code = process ? break_possible(live->cluster, f->service, f->how)
                       : backend_cuts(live->cluster, "a scenario that cuts networks");
    code = code == OUTCOME_DONE ? break_make(live->desk, live->cluster, &fault) : code;
    f->id = fault.id;
    *ret_t0_us = fault.at_us;
    return code;
}

static int undo(void *context, const struct scenario_fault *f)
{
    const struct scenario_live *live = context;
    return break_undo(live->desk, live->cluster, f->id);
}

static void hear(void *context, tail_event *each, void *each_context)
{
    struct scenario_live *live = context;
    if (live->tail == NULL) {
        live->tail = tail_new(live->cluster, live->cluster->began_us);
    }
    tail_read(live->tail, each, each_context);
}

struct scenario_step_ways scenario_live(struct scenario_live *live)
{
    return (struct scenario_step_ways){.context = live,
                                       .now_us = now_us,
                                       .pass_ms = pass_ms,
                                       .interrupted = interrupted,
                                       .survey = survey,
                                       .make = make,
                                       .undo = undo,
                                       .hear = hear,
                                       .writes = true};
}

#include "cluster/control/scenario/fault_lines.h"

#include <stdio.h>
#include <stdlib.h>

static void take(void *context, const struct event *e, const char *line)
{
    (void)line;
    enum err err = effects_take(context, e);
    ASSERT(err == ERR_OK);
}

/* Where the devices are before the first fault. */
static void take_homes(struct fault_lines *t)
{
    struct msg_op_device *rows = NULL;
    uint32_t n = 0;
    uint64_t index = 0;
    enum reason reason = REASON_NONE;
    const struct proc_id node = scene_node(t->stage->scene, t->effects.topology);
    if (proc_id_some(node)) {
        err_ignore(survey_devices(t->stage->desk, node, false, &rows, &n, &index, &reason),
                   "they are known from their next move on");
    }
    for (uint32_t i = 0; i < n; i++) {
        take(&t->effects,
             &(struct event){
                 .kind = EVENT_REGISTERED, .device = rows[i].device, .peer = rows[i].node},
             "");
    }
    free(rows);
}

void fault_lines_init(struct fault_lines *t, const struct scenario_step_stage *stage)
{
    const struct topology *topology = &stage->cluster->topology;
    *t = (struct fault_lines){.stage = stage};
    enum err err = effects_init(&t->effects, topology);
    ASSERT(err == ERR_OK);
    take(&t->effects, &(struct event){.kind = EVENT_RAFT_SERVING, .proc = stage->scene->leader},
         "");
    for (uint16_t v = 1; v <= topology->procs_n; v++) {
        if (stage->scene->procs[v - 1].pg.active) {
            take(&t->effects, &(struct event){.kind = EVENT_PG_ACTIVE, .proc = {v}}, "");
        }
    }
    take_homes(t);
    if (!stage->quiet) {
        fputs("    AT FAULT          TARGET          FOR NOTICED ELECTED REHOMED SWITCH OUT CUT\n",
              stderr);
    }
    fault_lines_tell(t, 0);
}

static void put_seconds(int width, int decimals, int64_t us)
{
    if (us == TIMINGS_NONE) {
        fprintf(stderr, "%*s", width, "-");
    } else {
        fprintf(stderr, "%*.*fs", width - 1, decimals, (double)us / 1e6);
    }
}

static void put_line(const struct effects *all, const struct effect *e)
{
    const struct timings *t = &e->timings;
    char whom[EFFECTS_WHOM_LEN];
    put_seconds(6, 0, t->fault_at - all->at[0].timings.fault_at);
    fprintf(stderr, " %-14s %-13s", fault_word(e->kind),
            effects_whom(all->topology, e->parts, whom));
    put_seconds(6, 1, e->until != HISTORY_FOREVER ? e->until - t->fault_at : TIMINGS_NONE);
    put_seconds(8, 2, t->detect);
    put_seconds(8, 2, t->elect);
    put_seconds(8, 2, t->last_rehome);
    put_seconds(7, 2, t->pg_active);
    fprintf(stderr, " %3u %3u\n", e->agents_out, e->records_cut);
}

void fault_lines_tell(struct fault_lines *t, int64_t now_us)
{
    const struct effects *all = &t->effects;
    if (t->stage->quiet) {
        return;
    }
    t->stage->ways->hear(t->stage->ways->context, take, &t->effects);
    while (t->told < all->n &&
           (now_us == INT64_MAX || effects_is_over(all, &all->at[t->told], now_us))) {
        put_line(all, &all->at[t->told++]);
    }
}

void fault_lines_end(struct fault_lines *t)
{
    fault_lines_tell(t, INT64_MAX);
    effects_deinit(&t->effects);
}

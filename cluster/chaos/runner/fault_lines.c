#include "cluster/chaos/runner/fault_lines.h"

#include "cluster/judge/figures/fault_words.h"

#include <stdio.h>
#include <string.h>

#define AT_WIDTH     6
#define FAULT_WIDTH  14
#define TARGET_WIDTH 12

void fault_lines_take(struct fault_lines *t, const struct event *e)
{
    if (!t->state->quiet) {
        effects_take(&t->effects, e);
    }
}

void fault_lines_init(struct fault_lines *t, const struct scenario_step_state *state)
{
    *t = (struct fault_lines){.state = state};
    effects_init(&t->effects, &state->cluster->topology, state->ops->now_us(state->ops->context));

    if (!state->quiet) {
        fputs("    AT FAULT          TARGET         FOR NOTICED ELECTED REHOMED SWITCH OUT PART\n",
              stderr);
    }
}

static void put_seconds(int width, int decimals, int64_t us)
{
    if (us == TIMINGS_NONE) {
        fprintf(stderr, "%*s", width, "-");
    } else {
        fprintf(stderr, "%*.*fs", width - 1, decimals, (double)us / 1e6);
    }
}

/* A long target, such as that of a cut, first takes the room that the fault's word leaves. If that
 * is not enough, the figures go on the next line, so that they stay in their columns. */
static void put_fault(const char *word, const char *whom)
{
    const int room = FAULT_WIDTH + TARGET_WIDTH - (int)strlen(word);
    const int length = (int)strlen(whom);

    if (length <= TARGET_WIDTH) {
        fprintf(stderr, " %-*s %-*s", FAULT_WIDTH, word, TARGET_WIDTH, whom);
    } else if (length <= room) {
        fprintf(stderr, " %s %*s", word, room, whom);
    } else {
        fprintf(stderr, " %-*s %s\n", FAULT_WIDTH, word, whom);
        fprintf(stderr, "%*s %*s %*s", AT_WIDTH, "", FAULT_WIDTH, "", TARGET_WIDTH, "");
    }
}

static void put_line(const struct effects *all, const struct effect *e)
{
    const struct timings *t = &e->timings;
    char whom[FAULT_WORDS_TARGET_LEN];
    put_seconds(AT_WIDTH, 0, t->fault_at - all->at[0].timings.fault_at);
    put_fault(fault_word(e->fault.kind),
              fault_words_target(all->state.topology, e->fault.parts, whom));
    put_seconds(6, 1,
                e->fault.until_us != SITE_NEVER ? e->fault.until_us - t->fault_at : TIMINGS_NONE);
    put_seconds(8, 2, t->detect);
    put_seconds(8, 2, t->elect);
    put_seconds(8, 2, t->last_rehome);
    put_seconds(7, 2, t->pg_active);
    fprintf(stderr, " %3u %4u\n", e->logged_out, e->records_cut);
}

void fault_lines_print(struct fault_lines *t, int64_t now_us)
{
    const struct effects *all = &t->effects;
    while (t->printed < all->n &&
           (now_us == INT64_MAX || effects_is_over(all, &all->at[t->printed], now_us))) {
        put_line(all, &all->at[t->printed++]);
    }
}

void fault_lines_end(struct fault_lines *t)
{
    fault_lines_print(t, INT64_MAX);
    effects_deinit(&t->effects);
}

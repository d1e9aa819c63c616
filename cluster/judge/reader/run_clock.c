#include "cluster/judge/reader/run_clock.h"

#include "node/base/minmax.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define PATH_LEN 4096
#define KEY_LEN  32
#define HERE     "clock"
#define AWAY     "away"
#define BOOT     "clock"
#define MARGIN   "margin"
#define JUMP     "jump"

static const char *key_of(const char *what, uint32_t nth, char ret[KEY_LEN])
{
    snprintf(ret, KEY_LEN, "%s.%u", what, nth);
    return ret;
}

const char *run_clock_margin_text(const struct margin *m, char ret[RUNFILE_META_LEN])
{
    int used = snprintf(ret, RUNFILE_META_LEN, "%" PRId64, m->from_us);
    int64_t from_us = m->from_us;

    for (uint32_t i = 0; i < m->n && used < RUNFILE_META_LEN; i++) {
        const struct margin_step *s = &m->steps[i];
        used += snprintf(ret + used, (size_t)(RUNFILE_META_LEN - used), " %" PRId64 ":%" PRId64,
                         s->until_us - from_us, s->error_us);
        from_us = s->until_us;
    }
    return ret;
}

void run_clock_margin_parse(const char *text, struct margin *ret)
{
    int used = 0;
    memset(ret, 0, sizeof *ret);
    if (sscanf(text, "%17" SCNd64 "%n", &ret->from_us, &used) != 1) {
        return;
    }

    /* With 17 digits, the sum of all lengths cannot overflow. */
    for (int64_t until_us = ret->from_us; ret->n < MARGIN_STEPS_MAX;) {
        int64_t length_us = 0;
        int64_t error_us = 0;
        text += used;
        if (sscanf(text, "%17" SCNd64 ":%17" SCNd64 "%n", &length_us, &error_us, &used) != 2 ||
            length_us < 0 || error_us < 0) {
            return;
        }

        until_us += length_us;
        ret->steps[ret->n++] = (struct margin_step){until_us, error_us};
    }
}

const char *run_clock_jump_text(const struct run_clock_jump *jump, char ret[RUNFILE_META_LEN])
{
    snprintf(ret, RUNFILE_META_LEN, "%" PRId64 " %" PRId64 " %" PRId64 " %d", jump->from_us,
             jump->until_us, jump->lost_us, jump->went_back);
    return ret;
}

struct run_clock_jump run_clock_jump_parse(const char *text)
{
    struct run_clock_jump jump = {0};
    int went_back = 0;
    if (sscanf(text, "%17" SCNd64 " %17" SCNd64 " %17" SCNd64 " %1d", &jump.from_us, &jump.until_us,
               &jump.lost_us, &went_back) != 4) {
        return (struct run_clock_jump){0};
    }

    jump.went_back = went_back != 0;
    return jump;
}

enum err run_clock_keep(struct runfile *r, const struct run_clocks *clocks)
{
    char text[RUNFILE_META_LEN], key[KEY_LEN];
    enum err err = ERR_OK;

    if (clocks->here.offset_us != 0) {
        snprintf(text, sizeof text, "%" PRId64 " %" PRId64, clocks->here.number,
                 clocks->here.offset_us);
        err = runfile_meta_set(r, HERE, text);
    }
    if (err == ERR_OK && clocks->away != 0) {
        snprintf(text, sizeof text, "%" PRIx64, clocks->away);
        err = runfile_meta_set(r, AWAY, text);
    }

    for (uint32_t i = 0; i < clocks->n && err == ERR_OK; i++) {
        const struct run_clock *c = &clocks->at[i];
        snprintf(text, sizeof text, "%s %" PRId64 " %" PRId64 " %" PRId64 " %u", c->name,
                 c->shift_us, c->wall_shift_us, c->known_to_us, c->samples);
        err = runfile_meta_set(r, key_of(BOOT, i, key), text);
    }

    for (uint32_t v = 1; v <= PROCS_MAX && err == ERR_OK; v++) {
        const struct margin *m = &clocks->margins[v];
        if (m->n > 0) {
            err = runfile_meta_set(r, key_of(MARGIN, v, key), run_clock_margin_text(m, text));
        }

        const struct run_clock_jump *jump = &clocks->jumps[v];
        if (err == ERR_OK && (jump->lost_us != 0 || jump->went_back)) {
            err = runfile_meta_set(r, key_of(JUMP, v, key), run_clock_jump_text(jump, text));
        }
    }
    return err;
}

enum err run_clock_store(const char *run_dir, const struct topology *topology,
                         const struct run_clocks *clocks)
{
    char path[PATH_LEN];
    struct runfile *r = NULL;
    if (snprintf(path, sizeof path, "%s/" RUNFILE_NAME, run_dir) >= PATH_LEN) {
        return ERR_IO;
    }
    TRY(runfile_open(path, topology, &r));

    const enum err err = run_clock_keep(r, clocks);
    runfile_free(&r);
    return err;
}

void run_clock_read(struct runfile *runfile, struct run_clocks *ret)
{
    char text[RUNFILE_META_LEN], key[KEY_LEN];
    memset(ret, 0, sizeof *ret);
    if (sscanf(runfile_meta(runfile, HERE, text), "%" SCNd64 " %" SCNd64, &ret->here.number,
               &ret->here.offset_us) != 2) {
        ret->here =
            (struct life_clocks_clock){.number = 0}; /* recorded before clocks had numbers */
    }
    if (sscanf(runfile_meta(runfile, AWAY, text), "%" SCNx64, &ret->away) != 1) {
        ret->away = 0;
    }

    for (uint32_t i = 0; i < RUN_CLOCKS_MAX; i++) {
        struct run_clock c = {.samples = 0};
        static_assert(NAME_LEN == 64, "the width below");
        if (sscanf(runfile_meta(runfile, key_of(BOOT, i, key), text),
                   "%63s %" SCNd64 " %" SCNd64 " %" SCNd64 " %u", c.name, &c.shift_us,
                   &c.wall_shift_us, &c.known_to_us, &c.samples) != 5) {
            break;
        }
        ret->at[ret->n++] = c;
    }

    for (uint32_t v = 1; v <= PROCS_MAX && ret->n > 0; v++) {
        run_clock_margin_parse(runfile_meta(runfile, key_of(MARGIN, v, key), text),
                               &ret->margins[v]);
        ret->jumps[v] = run_clock_jump_parse(runfile_meta(runfile, key_of(JUMP, v, key), text));
    }
}

int64_t run_clock_wall_shift(const struct run_clocks *clocks, const char *name)
{
    int64_t shift_us = 0;
    for (uint32_t i = 0; i < clocks->n; i++) {
        if (strcmp(clocks->at[i].name, name) == 0) {
            shift_us = clocks->at[i].wall_shift_us;
        }
    }
    return shift_us;
}

int64_t run_clock_error(const struct run_clocks *clocks, const char *name)
{
    int64_t error_us = 0;
    for (uint32_t i = 0; i < clocks->n; i++) {
        /* An offset below its uncertainty is not applied, which doubles the possible error. */
        const int64_t doubled_us = 2 * clocks->at[i].known_to_us;
        if (strcmp(clocks->at[i].name, name) == 0) {
            error_us = max(error_us, doubled_us);
        }
    }
    return error_us;
}

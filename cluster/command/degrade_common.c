#include "cluster/command/degrade_common.h"

#include "cluster/command/fault_progress.h"
#include "cluster/lab/breaking/break.h"
#include "cluster/lab/fault/delay_line.h"

#include <stdlib.h>

uint32_t degrade_common_params(const char *const words[FAULT_PARAMS_PARTS],
                               struct fault_params *ret)
{
    uint32_t n = 0;
    for (enum fault_params_part p = 0; p < FAULT_PARAMS_PARTS; p++) {
        if (words[p] != NULL && !fault_params_set(ret, p, words[p])) {
            exit(outcome_error(OUTCOME_USAGE, NULL, "'%s' is not a valid %s: it takes %s", words[p],
                               fault_params_word(p), fault_params_takes(p)));
        }
        n += words[p] != NULL;
    }
    return n;
}

int degrade_common_inject(const struct options *o, struct view *s, struct fault *f,
                          const char *time_or_null)
{
    char parts[FAULTS_TEXT_LEN], how[FAULTS_TEXT_LEN], undo[FAULTS_TEXT_LEN];
    uint32_t for_ms = time_or_null != NULL ? options_duration_ms("--for", time_or_null) : 0;

    outcome_need(break_possible(&s->cluster, SERVICE_NONE, f->kind));
    outcome_need(break_make(s->client, &s->cluster, f));

    cut_text(&f->cut, &s->cluster.topology, parts, sizeof parts);
    faults_how(f, how);
    faults_undo(f, undo);
    if (!o->quiet) {
        outcome_done(undo, "%s: %s: %s.", faults_has_parts(f) ? parts : f->target, how,
                     fault_row(f->kind)->meaning);
    }
    if (!o->quiet && fault_params_value(&f->params, FAULT_PARAMS_JITTER) > DELAY_LINE_JITTER_US) {
        outcome_progress("the jitter is limited to 2.147 s, the most that netem can do");
    }
    if (!o->quiet && f->kind == FAULT_ROT) {
        snprintf(undo, sizeof undo, "rehome start %s", f->target);
        outcome_progress("%s refused to start with the damaged file", f->target);
        outcome_advice("see why:", undo);
    }

    return fault_progress_follow(s, o, f, for_ms);
}

#include "cluster/control/scenario/nemesis.h"

#include "cluster/control/cluster/cut_parts.h"
#include "cluster/control/cluster/target.h"
#include "cluster/control/scenario/fault_lines.h"
#include "cluster/control/scenario/scenario_entries.h"
#include "cluster/control/scenario/scenario_write.h"
#include "cluster/control/terminal/memory.h"
#include "cluster/figures/fault_words.h"

#include <string.h>

#define POLL_MS  20
#define AGAIN_US 250000 /* so often a fault that waits is tried, and a write is made */

struct nemesis {
    struct scenario_step_stage *st;
    struct fault_lines ticker;
    int64_t began_us, patience_us;
    int64_t *next_us;        /* when each fault is tried next; INT64_MAX: it is made or left out */
    uint32_t first;          /* that is neither */
    char why[SCENE_WHY_LEN]; /* of the last error */
};

static int64_t now_us(const struct nemesis *n)
{
    return n->st->ways->now_us(n->st->ways->context);
}

/* -- Whether a fault may come now. -- */

static uint64_t core_of(const struct scenario_fault *f)
{
    return proc_id_some(f->target) ? UINT64_C(1) << f->target.v
                                   : fault_words_core(f->cut.from, f->cut.to);
}

/* The voters that cannot be counted on while it lasts. */
static uint64_t silenced_by(const struct scenario_fault *f, uint64_t voters)
{
    if (proc_id_some(f->target)) {
        return f->service != SERVICE_NONE || f->how == FAULT_CLOCK ? 0 : core_of(f) & voters;
    }
    return f->cut.net == CUT_PRIVATE || (f->cut.to & voters) == 0
               ? 0
               : fault_words_core(f->cut.from & voters, f->cut.to & voters);
}

/* A node that is back counts when it has a lease again. */
static bool keeps_quorum(const struct scenario_step_stage *st, const struct scenario_fault *f)
{
    const struct topology *t = &st->cluster->topology;
    const uint64_t voters = st->scene->members.voters;
    uint64_t well = 0;
    for (uint16_t v = 1; v <= t->procs_n; v++) {
        well |= (uint64_t)st->scene->procs[v - 1].node.lease << v;
    }
    for (uint32_t i = 0; i < st->faults_n; i++) {
        well &= ~silenced_by(&st->faults[i], voters);
    }
    const uint64_t lost = silenced_by(f, voters);
    return lost == 0 || members_majority(st->scene->members, well & ~lost);
}

/* NULL: nothing. */
static const char *hindrance(const struct scenario_step_stage *st, const struct scenario_fault *f)
{
    for (uint32_t i = 0; i < st->faults_n; i++) {
        if ((core_of(&st->faults[i]) & core_of(f)) != 0) {
            return "has another fault";
        }
    }
    if (fault_row(f->how)->meets == FAULT_MEETS_MEMBERS &&
        (scene_spare(st->scene, &st->cluster->topology, f->target) ||
         members_lack(&st->cluster->topology,
                      members_with(st->scene->members, f->target, MEMBERSHIP_SPARE)) != NULL)) {
        return "is not a member that the site can do without";
    }
    return st->faults_n == SCENARIO_FAULTS_MAX ? "would be one fault too many at a time"
           : !st->scenario->lose_quorum && !keeps_quorum(st, f) ? "is needed for the quorum"
                                                                : NULL;
}

/* Whom it would meet now; OUTCOME_NO: it has to wait; OUTCOME_CONFIG: it never can. */
static int aim(const struct scenario_step_stage *st, const struct scenario_entry *e,
               struct scenario_fault *ret)
{
    const struct topology *t = &st->cluster->topology;
    const bool has_parts = fault_has_parts(e->fault);
    *ret = (struct scenario_fault){.whom = has_parts ? e->sides : e->target,
                                   .how = e->fault,
                                   .service = e->service,
                                   .dose = e->dose,
                                   .cut = {.net = e->fault == FAULT_PRIVATE ? CUT_PRIVATE : e->net,
                                           .one_way = e->fault == FAULT_ONE_WAY,
                                           .reject = e->reject}};
    st->ways->survey(st->ways->context, st->scene);
    if ((has_parts ? cut_parts_find(e->sides, t, st->scene, &ret->cut.from, &ret->cut.to)
                   : target_find(e->target, t, st->scene, &ret->target)) != OUTCOME_DONE) {
        return OUTCOME_NO;
    }
    const char *lack =
        has_parts ? NULL : break_lacks(topology_proc_of(t, ret->target), e->service, e->fault);
    if (lack != NULL) {
        return outcome_error(OUTCOME_CONFIG, NULL, "%s at %s: %s %s", fault_word(e->fault), e->at,
                             e->target, lack);
    }
    const char *why = hindrance(st, ret);
    return why == NULL ? OUTCOME_DONE : outcome_error(OUTCOME_NO, NULL, "%s %s", ret->whom, why);
}

/* -- Making and undoing. -- */

/* The cluster did not do as it should; the first time is told, and the faults go on. */
static void blame(struct nemesis *n)
{
    if (n->st->why[0] == '\0') {
        memcpy(n->st->why, n->why, sizeof n->why);
    }
}

static void note_played(struct nemesis *n, const struct scenario_entry *e,
                        const struct scenario_fault *f, int64_t at_us)
{
    const struct topology *t = &n->st->cluster->topology;
    struct scenario_entry *played = &n->st->played[n->st->played_n++];
    char parts[FAULT_WORDS_TARGET_LEN];
    *played = *e;
    scenario_entries_time(at_us > n->began_us ? at_us - n->began_us : 0, played->at);
    if (proc_id_some(f->target)) {
        snprintf(played->target, sizeof played->target, "%s", topology_name(t, f->target));
    } else if (strlen(fault_words_target(t, (const uint64_t[]){f->cut.from, f->cut.to}, parts)) <
               sizeof played->sides) {
        memcpy(played->sides, parts, strlen(parts) + 1);
    }
}

static int try_one(struct nemesis *n, uint32_t i)
{
    struct scenario_step_stage *st = n->st;
    const struct scenario_entry *e = &st->scenario->faults[i];
    struct scenario_fault f;
    int64_t at_us = 0;
    int code = aim(st, e, &f);
    f.until_us = now_us(n) + scenario_entries_us(e->lasts);
    code = code == OUTCOME_DONE ? st->ways->make(st->ways->context, &f, &at_us) : code;
    n->next_us[i] = INT64_MAX;
    if (code == OUTCOME_NO || code == OUTCOME_EXISTS || code == OUTCOME_UNREACHABLE) {
        if (now_us(n) < n->began_us + scenario_entries_us(e->at) + n->patience_us) {
            n->next_us[i] = now_us(n) + AGAIN_US;
        } else if (!st->quiet) {
            outcome_progress("left out: %s at %s: %s", fault_word(e->fault), e->at, n->why);
        }
        /* An order without an answer may have been obeyed. */
        return f.id != 0 ? st->ways->undo(st->ways->context, &f) : OUTCOME_DONE;
    }
    if (code == OUTCOME_DONE || f.id != 0) {
        f.until_us = now_us(n) + scenario_entries_us(e->lasts);
        st->faults[st->faults_n++] = f;
        note_played(n, e, &f, at_us);
    }
    if (code == OUTCOME_TIMEOUT) {
        blame(n);
    }
    return code == OUTCOME_TIMEOUT ? OUTCOME_DONE : code;
}

static void undo_due(struct nemesis *n)
{
    struct scenario_step_stage *st = n->st;
    uint32_t left = 0;
    for (uint32_t i = 0; i < st->faults_n; i++) {
        const struct scenario_fault f = st->faults[i];
        if (f.until_us == 0 || f.until_us > now_us(n)) {
            st->faults[left++] = f;
        } else if (st->ways->undo(st->ways->context, &f) != OUTCOME_DONE) {
            blame(n);
        }
    }
    st->faults_n = left;
}

/* One at most, so that no end has to wait for many. */
static int make_due(struct nemesis *n)
{
    const uint32_t count = n->st->scenario->faults_count;
    while (n->first < count && n->next_us[n->first] == INT64_MAX) {
        n->first++;
    }
    uint32_t next = n->first;
    for (uint32_t i = n->first; i < count; i++) {
        next = n->next_us[i] < n->next_us[next] ? i : next;
    }
    return next < count && n->next_us[next] <= now_us(n) ? try_one(n, next) : OUTCOME_DONE;
}

static int play(struct nemesis *n)
{
    const struct scenario_step_stage *st = n->st;
    const uint32_t others = st->faults_n; /* of earlier steps */
    int64_t write_us = 0, end_us = INT64_MAX;
    int code = OUTCOME_DONE;
    for (uint32_t writes = 0; code == OUTCOME_DONE && now_us(n) < end_us;) {
        undo_due(n);
        code = make_due(n);
        if (now_us(n) >= write_us) {
            scenario_write_one(st->desk, &st->cluster->topology, writes++);
            fault_lines_tell(&n->ticker, now_us(n));
            write_us = now_us(n) + AGAIN_US;
        }
        /* What follows from the last one is told, too. */
        if (end_us == INT64_MAX && n->first == st->scenario->faults_count &&
            st->faults_n == others) {
            end_us = now_us(n) + 2 * st->cluster->topology.timers.phone_keepalive.us;
        }
        st->ways->pass_ms(st->ways->context, POLL_MS);
        code = st->ways->interrupted(st->ways->context) ? OUTCOME_INTERRUPTED : code;
    }
    return code;
}

int nemesis_play(struct scenario_step_stage *st, struct duration patience)
{
    const struct scenario *s = st->scenario;
    struct nemesis n = {.st = st,
                        .patience_us = patience.us,
                        .next_us = memory_new(s->faults_count + 1, sizeof(int64_t))};
    st->ways->survey(st->ways->context, st->scene);
    fault_lines_init(&n.ticker, st);
    n.began_us = now_us(&n);
    st->played = memory_more(st->played, s->faults_count + 1, sizeof *st->played);
    for (uint32_t i = 0; i < s->faults_count; i++) {
        n.next_us[i] = n.began_us + scenario_entries_us(s->faults[i].at);
    }
    outcome_keep(n.why, sizeof n.why);
    int code = play(&n);
    outcome_keep(NULL, 0);
    fault_lines_end(&n.ticker);
    free(n.next_us);
    snprintf(st->said, sizeof st->said, "%u of %u", st->played_n, s->faults_count);
    if (code != OUTCOME_DONE) {
        memcpy(st->why, n.why, sizeof n.why);
    }
    if (code == OUTCOME_DONE && st->why[0] == '\0' && 2 * st->played_n < s->faults_count) {
        snprintf(st->why, sizeof st->why, "only %u of %u faults found a target: %.100s",
                 st->played_n, s->faults_count, n.why);
        return OUTCOME_NO;
    }
    return code == OUTCOME_DONE && st->why[0] != '\0' ? OUTCOME_TIMEOUT : code;
}

#include "cluster/chaos/runner/scenario_step.h"

#include "cluster/chaos/runner/nemesis.h"
#include "cluster/chaos/runner/scenario_break.h"
#include "cluster/chaos/runner/scenario_order.h"
#include "cluster/chaos/runner/scenario_overtime.h"
#include "cluster/chaos/runner/scenario_pace.h"
#include "cluster/chaos/runner/scenario_timed.h"
#include "cluster/chaos/runner/scenario_traffic.h"
#include "cluster/chaos/runner/scenario_write.h"
#include "cluster/lab/host/process/slowdown.h"
#include "cluster/lab/operator/call_traffic.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/number.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"
#include "node/base/raft_timers.h"
#include "node/base/rand.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define POLL_MS    50   /* each poll queries every process, so do not poll more often */
#define SETTLED_MS 1500 /* longer than a node waits before it logs its state hash */
/* PHONES_HOME waits an extra 1/20 of its time, for a phone that hung up just at the deadline. The
 * checks judge whether an idle phone was late. */
#define HANG_UP_PART 20

static int64_t now_us(const struct scenario_step_state *st)
{
    return st->ops->now_us(st->ops->context);
}

/* Record what the step still waits for. Returns false. */
__attribute__((format(printf, 2, 3))) static bool missing(struct scenario_step_state *st,
                                                          const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(st->why, sizeof st->why, format, args);
    va_end(args);
    return false;
}

static bool is_member(const struct scenario_step_state *st, uint32_t i)
{
    return members_of(st->cluster_status->members, (struct proc_id){(uint16_t)(i + 1)}) !=
           MEMBERSHIP_SPARE;
}

static bool homes_of(struct scenario_step_state *st, struct cluster_status_homes *ret)
{
    enum err err = status_poll_homes(st->client, st->cluster, st->cluster_status, ret);
    return err == ERR_OK || missing(st, "no node reports where the devices are");
}

/* Whether a fleet plays the agent, and neither a real phone nor a CTI client has a part in it. */
static bool is_played(const struct topology *t, const struct msg_op_agent *row)
{
    struct device_info phone;
    return topology_device_place(t, row->device, &phone) && !phone.sip &&
           !topology_driven(t, row->agent);
}

/* The fleets' agents who are logged out, although their phone and their desktop work. */
static uint32_t agents_who_could_log_in(struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    uint32_t could = 0;
    for (struct proc_id id = {1}; id.v <= t->procs_n; id.v++) {
        struct msg_op_agent *rows = NULL;
        uint32_t n = 0;
        if (t->procs[id.v - 1].kind != PROC_FLEET ||
            status_poll_agents(st->client, id, &rows, &n) != ERR_OK) {
            continue;
        }

        for (uint32_t i = 0; i < n; i++) {
            could += rows[i].state == AGENT_STATE_LOGGED_OFF && rows[i].in_service &&
                     is_played(t, &rows[i]);
        }
        free(rows);
    }
    return could;
}

/* A scenario logs no agent in. So the step does not wait for what the policy `login` leaves to
 * people. */
static bool is_healthy(struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    struct cluster_status_homes homes;
    if (!homes_of(st, &homes)) {
        return false;
    }

    struct cluster_status *status = memory_bytes(sizeof *status);
    *status = *st->cluster_status;
    if (t->policies.login != LOGIN_AUTO) {
        status->agents_logged_in += agents_who_could_log_in(st);
    }

    const bool healthy = cluster_status_healthy(status, t, &homes, st->why);
    free(status);
    return healthy;
}

/* Whether every device has moved to its best available node, except those that are in a call. */
static bool is_rehomed(struct scenario_step_state *st)
{
    struct cluster_status_homes h;
    if (!homes_of(st, &h)) {
        return false;
    }
    uint32_t left = cluster_status_on_the_way(st->cluster_status, &h);
    return left == 0 || missing(st, "%u of %u devices have not moved", left, h.total - h.sip);
}

/* Whether every member node with a CallManager serves, except those that the scenario broke. */
static bool nodes_serve(struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    for (uint16_t v = 1; v <= t->procs_n; v++) {
        const struct topology_proc *p = &t->procs[v - 1];
        struct proc_id id = {v};
        if (p->kind == PROC_NODE && p->callmanager && is_member(st, v - 1u) &&
            !scenario_break_met(st, id) && !cluster_status_serves(st->cluster_status, t, id)) {
            return missing(st, "%s does not serve yet", p->name);
        }
    }
    return true;
}

static bool is_home(struct scenario_step_state *st)
{
    struct cluster_status_homes h;
    return nodes_serve(st) && homes_of(st, &h) &&
           (cluster_status_away(&h) == 0 ||
            missing(st, "%u of %u devices are at home", h.at_home, h.total - h.sip));
}

/* Whether the phones are back on their home nodes. Gateways that still drain their calls need not
 * be; once `time_is_up`, neither need phones that are in a call. */
static bool phones_are_home(struct scenario_step_state *st, bool time_is_up)
{
    struct cluster_status_homes h;
    if (!nodes_serve(st) || !homes_of(st, &h)) {
        return false;
    }
    uint32_t may_follow = h.gateways_away + (time_is_up ? h.phones_away_busy : 0);
    return cluster_status_away(&h) <= may_follow ||
           missing(st, "%u of %u devices are at home", h.at_home, h.total - h.sip);
}

/* Whether a side of the affected PG pair is active and has all its monitors. With `other`, the side
 * that was active before the fault does not count. */
static bool pg_is_active(struct scenario_step_state *st, bool other)
{
    const struct topology *t = &st->cluster->topology;
    const struct topology_proc *before = topology_proc_of(t, st->active);
    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct msg_op_pg_status *g = &st->cluster_status->procs[i].pg;
        if (t->procs[i].kind != PROC_PG || !g->active ||
            (before != NULL && before->pair != t->procs[i].pair) ||
            (other && st->active.v == i + 1)) {
            continue;
        }
        return g->monitors >= g->monitors_wanted ||
               missing(st, "%s has %u of %u monitors", t->procs[i].name, g->monitors,
                       g->monitors_wanted);
    }
    return missing(st, "%s PG side is active", other ? "the other" : "no");
}

/* Whether both sides of the affected PG pair are broken or have lost their CTI Manager. Until a
 * fault is healed, neither side can be active, and no call is routed. */
static bool pg_is_stuck(struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    const struct topology_proc *before = topology_proc_of(t, st->active);
    for (uint16_t v = 1; v <= t->procs_n && before != NULL; v++) {
        const struct topology_proc *p = &t->procs[v - 1];
        if (p->kind == PROC_PG && p->pair == before->pair &&
            !scenario_break_met(st, (struct proc_id){v}) &&
            !scenario_break_met(st, p->ctimanager_node)) {
            return false;
        }
    }

    if (before == NULL || st->faults_n == 0) {
        return false;
    }
    snprintf(st->detail, sizeof st->detail,
             "neither PG side can take over until something returns");
    return true;
}

/* Whether the expected PG side is active: the other side if a fault hit the active one, else
 * either. Records which side it is, and why. */
static bool pg_is_due(struct scenario_step_state *st)
{
    if (pg_is_stuck(st)) {
        return true;
    }

    const struct topology *t = &st->cluster->topology;
    const struct topology_proc *before = topology_proc_of(t, st->active);
    if (!pg_is_active(st, st->pg_lost)) {
        return false;
    }

    for (uint32_t i = 0; i < t->procs_n && before != NULL; i++) {
        if (!st->cluster_status->procs[i].pg.active || t->procs[i].kind != PROC_PG) {
            continue;
        }
        if (st->active.v == i + 1) {
            snprintf(st->detail, sizeof st->detail, "%s stays active, its CTI Manager is on %s",
                     before->name, topology_name(t, before->ctimanager_node));
        } else {
            snprintf(st->detail, sizeof st->detail, "%s took over from %s", t->procs[i].name,
                     before->name);
        }
    }
    return true;
}

static bool is_paired(struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct msg_op_pg_status *g = &st->cluster_status->procs[i].pg;
        const char *name = t->procs[i].name;
        if (t->procs[i].kind != PROC_PG) {
            continue;
        }

        const struct proc_id id = {(uint16_t)(i + 1)};
        const bool has_peer = design_sides(t, id) != proc_set_of(id);
        if (st->cluster_status->procs[i].state != CLUSTER_STATUS_UP || !g->controller_up ||
            (has_peer && !g->peer_up)) {
            return missing(st, "%s does not see its peer or the controller", name);
        }
        if (!g->provider_up) {
            return missing(st, "%s has no provider", name);
        }
    }
    return true;
}

static bool is_resting(struct scenario_step_state *st, const struct scenario_step *step)
{
    st->resting = call_traffic_rest(st->client, st->cluster, step->count, st->resting);

    uint32_t n = 0;
    for (uint32_t i = 0; i < CALL_TRAFFIC_RESTERS_MAX; i++) {
        n += (st->resting >> i & 1) != 0;
    }
    st->rested = max(st->rested, n);
    return n >= step->count ||
           missing(st, "%u of %u agents could be told to be not ready", n, step->count);
}

/* The number of routed calls. Both routers of a pair count the same calls, so take the maximum. */
static uint64_t routed_by(const struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    uint64_t n = 0;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_ICM) {
            n = max(n, st->cluster_status->procs[i].icm.routed);
        }
    }
    return n;
}

/* Whether a call was routed since the step began. The count restarts if both routers restart. */
static bool has_routed(struct scenario_step_state *st)
{
    uint64_t routed = routed_by(st);
    if (!st->counted || routed < st->before) {
        st->counted = true;
        st->before = routed;
    }
    return routed > st->before || missing(st, "no call was routed since");
}

static bool nothing_preserved(struct scenario_step_state *st)
{
    struct cluster_status_homes h;
    return homes_of(st, &h) &&
           ((st->cluster_status->preserved == 0 && h.in_call == 0) ||
            missing(st, "%u %s preserved, %u %s", st->cluster_status->preserved,
                    plural_of(st->cluster_status->preserved, "call is", "calls are"), h.in_call,
                    plural_of(h.in_call, "device waits", "devices wait")));
}

/* Whether all members have had the same state hash for SETTLED_MS. The applied index is not
 * compared: an entry that only confirms a leader advances it without changing the state. */
static bool is_settled(struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    const char *first = NULL;
    uint64_t hash = 0;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct msg_op_node_status *n = &st->cluster_status->procs[i].node;
        if (!is_member(st, i)) {
            continue;
        }
        if (n->applied == 0 || (first != NULL && n->hash != hash)) {
            st->hash_since_us = 0;
            return missing(st, "%s does not hold the state of %s (applied: %llu)", t->procs[i].name,
                           first != NULL ? first : "the others", (unsigned long long)n->applied);
        }
        first = t->procs[i].name;
        hash = n->hash;
    }

    if (hash != st->hash || st->hash_since_us == 0) {
        st->hash = hash;
        st->hash_since_us = now_us(st);
    }
    return now_us(st) - st->hash_since_us > (int64_t)SETTLED_MS * 1000 ||
           missing(st, "the registry still changes");
}

static bool pg_is_passive(struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_PG && st->cluster_status->procs[i].pg.active) {
            return missing(st, "%s is active", t->procs[i].name);
        }
    }
    return true;
}

/* With `quorate`: whether there is a leader and every running member holds a lease. Without:
 * whether there is no leader and no lease. */
static bool is_quorate(struct scenario_step_state *st, bool quorate)
{
    const struct topology *t = &st->cluster->topology;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct cluster_status_proc *p = &st->cluster_status->procs[i];
        if (is_member(st, i) && p->state == CLUSTER_STATUS_UP && p->node.lease != quorate) {
            char voters[MEMBERS_NAMES_LEN];
            return missing(st, "%s has %s lease; the voters are %s", t->procs[i].name,
                           quorate ? "no" : "a",
                           members_names(t, st->cluster_status->members.voters, voters));
        }
    }
    return proc_id_some(st->cluster_status->leader) == quorate ||
           missing(st, "there is %s leader", quorate ? "no" : "a");
}

/* For ENTRIES and SNAPSHOT, which count from the commit index at the start of the step. */
static bool log_is_ready(struct scenario_step_state *st, const struct scenario_step *step)
{
    if (!proc_id_some(st->cluster_status->leader)) {
        return missing(st, "there is no leader");
    }

    if (!st->counted) {
        st->before = st->cluster_status->commit;
        st->counted = true;
    }

    if (step->step == SCENARIO_ENTRIES) {
        return scenario_write_until(st->client, &st->forward, st->cluster_status,
                                    st->before + step->count) ||
               missing(st, "the log is not long enough yet");
    }
    return scenario_write_snapshots(st->client, st->cluster_status, st->before) ||
           missing(st, "a node has no snapshot yet");
}

void scenario_step_survey(struct scenario_step_state *st)
{
    st->ops->survey(st->ops->context, st->cluster_status);
    for (uint32_t i = 0; i < st->faults_n; i++) {
        const struct scenario_fault *f = &st->faults[i];
        const struct topology_proc *p = topology_proc_of(&st->cluster->topology, f->target);
        if (p != NULL && p->kind == PROC_NODE && fault_row(f->how)->life == FAULT_LIFE_ALONE) {
            cluster_status_mark_down(&st->cluster->topology, st->cluster_status, f->target);
        }
    }
}

static bool write_is_answered(struct scenario_step_state *st, const struct scenario_step *step)
{
    return scenario_write_is(st->client, &st->cluster->topology, &st->forward, st->cluster_status,
                             step->write, step->step == SCENARIO_ACCEPTED, st->why);
}

/* Whether the condition that the step waits for holds. */
static bool condition_holds(struct scenario_step_state *st, const struct scenario_step *step)
{
    switch (step->step) {
    case SCENARIO_HEALTHY:
        return is_healthy(st);
    case SCENARIO_TRAFFIC:
        return scenario_traffic_is_up(st, step, st->overtime.us > 0);
    case SCENARIO_REHOMED:
        return is_rehomed(st);
    case SCENARIO_PG_MOVED:
    case SCENARIO_PG_BACK:
        return pg_is_active(st, step->step == SCENARIO_PG_MOVED);
    case SCENARIO_PG_DUE:
        return pg_is_due(st);
    case SCENARIO_PG_NONE:
        return pg_is_passive(st);
    case SCENARIO_QUORUM:
    case SCENARIO_NO_QUORUM:
        return is_quorate(st, step->step == SCENARIO_QUORUM);
    case SCENARIO_ACCEPTED:
    case SCENARIO_REFUSED:
        return write_is_answered(st, step);
    case SCENARIO_ENTRIES:
    case SCENARIO_SNAPSHOT:
        return log_is_ready(st, step);
    case SCENARIO_PAIRED:
        return is_paired(st);
    case SCENARIO_REST:
        return is_resting(st, step);
    case SCENARIO_LOOK_ON:
        return false;
    case SCENARIO_ROUTED:
        return pg_is_stuck(st) || has_routed(st);
    case SCENARIO_PRESERVED_OVER:
        return nothing_preserved(st);
    case SCENARIO_PHONES_HOME:
    case SCENARIO_HOME:
        return step->step == SCENARIO_HOME ? is_home(st) : phones_are_home(st, false);
    case SCENARIO_QUIET:
        return call_traffic_is_over(st->client, st->cluster, st->cluster_status, st->why);
    case SCENARIO_SETTLED:
        return is_settled(st);
    case SCENARIO_BREAK:
    case SCENARIO_CUT:
    case SCENARIO_FLAP:
    case SCENARIO_FAULTS:
    case SCENARIO_RESTART:
    case SCENARIO_HEAL:
    case SCENARIO_LEAD:
    case SCENARIO_TRAFFIC_OFF:
    case SCENARIO_TIME_OUT:
    case SCENARIO_WRITE:
    case SCENARIO_READ:
    case SCENARIO_REGISTER:
    case SCENARIO_ADD:
    case SCENARIO_REMOVE:
    case SCENARIO_RECOVER:
    case SCENARIO_PROMOTE:
    case SCENARIO_DROP:
    case SCENARIO_DELAY:
    case SCENARIO_DUPLICATE:
    case SCENARIO_UNTIL:
    case SCENARIO_SAY:
    case SCENARIO_ASK:
    case SCENARIO_CHOOSE:
    case SCENARIO_CLAIM:
    case SCENARIO_END:
    case SCENARIO_STEPS:
        break;
    }
    UNREACHABLE("orders are done before");
}

/* Whether a fault should wait, at most for its step's time, until a call is being set up. Only the
 * first fault does, and only if the site has agent calls. */
static bool in_traffic(const struct scenario_step_state *st)
{
    return st->faults_n == 0 && st->cluster->topology.traffic.agent_calls_mps > 0;
}

struct duration scenario_step_within(const struct scenario_step *step, const struct topology *t)
{
    struct duration within = {0};
    struct topology_timers lab = {0};
    bool known = (step->within[0] == '\0' || number_read_duration(step->within, &within)) &&
                 topology_profile("lab", &lab) == ERR_OK;
    ASSERT(known); /* both were validated when the file was loaded */

    if (step->step != SCENARIO_LOOK_ON && t->timers.fallback_watch.us > lab.fallback_watch.us) {
        within.us = within.us / 1000 * (t->timers.fallback_watch.us / 1000) /
                    (lab.fallback_watch.us / 1000) * 1000;
    }
    if (step->step != SCENARIO_LOOK_ON && within.us > 0) {
        within.us += raft_timers_slack(&t->timers).us;
    }

    /* The simulator draws from the seed itself, so its numbers are not these. */
    struct duration more = {0};
    if (step->step == SCENARIO_LOOK_ON && number_read_duration(step->by, &more)) {
        struct rand_state rand = {t->traffic.seed ^ (uint64_t)more.us << 32};
        within.us += rand_between(&rand, 0, more.us);
    }
    return within;
}

/* No step can stop real phones from calling and registering, so a cluster that has some need not
 * come to rest. */
static bool has_sip_phones(struct scenario_step_state *st)
{
    struct cluster_status_homes h;
    if (st->cluster->topology.sip_n == 0 ||
        status_poll_homes(st->client, st->cluster, st->cluster_status, &h) != ERR_OK ||
        h.sip_registered == 0) {
        return false;
    }

    snprintf(st->detail, sizeof st->detail, "not quite, with SIP phones in use: %.80s", st->why);
    return true;
}

/* A foreign CTI client that never hangs up or ends a wrap-up must not fail the run. So its agents
 * are dismissed in the second half of the step; a client that dials again at once still wins. */
static bool has_driven_agents(struct scenario_step_state *st)
{
    if (call_traffic_dismiss(st->client, st->cluster, st->cluster_status) == 0) {
        return false;
    }

    snprintf(st->detail, sizeof st->detail, "not quite, with CTI clients at work: %.80s", st->why);
    return true;
}

/* Whether a step that has reached its deadline counts as done all the same. */
static bool is_good_enough(struct scenario_step_state *st, const struct scenario_step *step)
{
    const bool rests = step->step == SCENARIO_QUIET || step->step == SCENARIO_SETTLED;
    return step->step == SCENARIO_LOOK_ON ||
           (rests && (has_sip_phones(st) || has_driven_agents(st))) ||
           (step->step == SCENARIO_PHONES_HOME && phones_are_home(st, true)) ||
           (step->step == SCENARIO_TRAFFIC && scenario_traffic_is_up(st, step, true));
}

/* Poll the cluster until the step's condition holds or its time is up. */
static int wait_for(struct scenario_step_state *st, const struct scenario_step *step,
                    struct duration within, int64_t until)
{
    for (;;) {
        scenario_step_survey(st);
        bool holds = condition_holds(st, step);

        /* The narration can take seconds, and an old survey is no reason to give up. */
        const int64_t seen_us = now_us(st);
        if (st->narrate != NULL) {
            narrate_step(st->narrate);
        }
        if (holds) {
            if (st->narrate != NULL) {
                narrate_flush(st->narrate, step->step == SCENARIO_REHOMED);
            }
            return OUTCOME_DONE;
        }

        if (st->ops->interrupted(st->ops->context)) {
            return OUTCOME_INTERRUPTED;
        }
        if (step->step == SCENARIO_QUIET && now_us(st) > until - within.us / 2 &&
            now_us(st) <= until) {
            (void)call_traffic_dismiss(st->client, st->cluster, st->cluster_status);
        }
        if (seen_us > until) {
            if (is_good_enough(st, step)) {
                return OUTCOME_DONE;
            }
            if (step->step != SCENARIO_PHONES_HOME || seen_us > until + within.us / HANG_UP_PART) {
                return OUTCOME_TIMEOUT;
            }
        }

        st->ops->pass_ms(st->ops->context, POLL_MS * slowdown_of(&st->cluster->topology));
    }
}

/* The overtime comes second, so that it does not delay a step that is good enough. */
static int wait_patiently(struct scenario_step_state *st, const struct scenario_step *step,
                          struct duration within, int64_t until)
{
    int code = wait_for(st, step, within, until);
    if (code == OUTCOME_TIMEOUT) {
        st->overtime = scenario_overtime_grant(st, step, within);
    }
    if (st->overtime.us > 0) {
        code = wait_for(st, step, st->overtime, until + st->overtime.us);
    }

    if (code == OUTCOME_TIMEOUT && scenario_traffic_is_unanswered(st)) {
        return OUTCOME_DONE;
    }
    if (code == OUTCOME_TIMEOUT && step->step == SCENARIO_ROUTED && st->here &&
        call_traffic_all_rest(st->client, st->cluster_status)) {
        snprintf(st->why, sizeof st->why, "every agent has asked to be not ready");
        return OUTCOME_NO;
    }
    return code;
}

static int wait_for_sentence(struct scenario_step_state *st, const struct scenario_step *step,
                             int64_t until)
{
    while (!scenario_lesson_saw(&st->lesson, st->ops->world, step->text)) {
        if (st->ops->interrupted(st->ops->context)) {
            return OUTCOME_INTERRUPTED;
        }
        if (now_us(st) >= until) {
            /* Not OUTCOME_TIMEOUT: the lesson must end here, because its later texts would be
             * false. */
            return outcome_error(OUTCOME_NO, NULL, "no sentence of the Raft view said so within %s",
                                 step->within);
        }
        st->ops->pass_step(st->ops->context, until);
    }
    return OUTCOME_DONE;
}

/* The text is shown at this moment, so the next step must happen after it. */
static int say(struct scenario_step_state *st, const struct scenario_step *step)
{
    if (st->ops->world == NULL) {
        return OUTCOME_DONE; /* real processes cannot pause; the step's line shows the text */
    }

    st->ops->pass_ms(st->ops->context, 0); /* finish what is due at this moment */
    if (st->ops->interrupted(st->ops->context)) {
        return OUTCOME_INTERRUPTED;
    }

    scenario_lesson_say(&st->lesson, st->ops->world, step);
    st->ops->pass_step(st->ops->context, now_us(st) + 1);
    return OUTCOME_DONE;
}

static int64_t starved_us(const struct scenario_step_state *st)
{
    return st->ops->world == NULL ? tick_starved_us() : 0;
}

bool scenario_step_is_watched(const struct scenario_step_state *st,
                              const struct scenario_step *step)
{
    return st->setup.is_watched || step->at[0] != '\0';
}

void scenario_step_wait_begin(struct scenario_step_state *st)
{
    if (st->wait.until_us == 0) {
        st->wait = (struct scenario_step_wait){.from_us = now_us(st), .starved_us = starved_us(st)};
    }
}

void scenario_step_wait_end(struct scenario_step_state *st)
{
    if (st->wait.until_us == 0) {
        st->wait.until_us = now_us(st);
        st->wait.starved_us =
            min(starved_us(st) - st->wait.starved_us, st->wait.until_us - st->wait.from_us);
    }
}

int scenario_step_run(struct scenario_step_state *st, const struct scenario_step *step)
{
    if (st->forward.unknown) {
        scenario_step_survey(st);
        scenario_write_find(st->client, st->cluster_status, &st->forward);
    }

    struct duration within = scenario_step_within(step, &st->cluster->topology);
    int64_t until = now_us(st) + within.us;
    st->why[0] = '\0';
    st->detail[0] = '\0';
    st->mark = SCENARIO_STEP_OK;
    st->counted = false;
    st->saw_leg = false;
    st->resting = 0;
    st->overtime.us = 0;
    st->wait.until_us = 0;
    scenario_step_wait_begin(st);

    if (step->step == SCENARIO_BREAK || step->step == SCENARIO_CUT || step->step == SCENARIO_FLAP) {
        while (now_us(st) < until && in_traffic(st) && !scenario_traffic_has_setup(st)) {
            st->ops->pass_ms(st->ops->context, 1);
        }
        if (step->step == SCENARIO_FLAP) {
            return scenario_break_flap(st, step, within);
        }
        return scenario_break_make(st, step);
    }

    if (step->step == SCENARIO_FAULTS) {
        return nemesis_play(st, step);
    }
    if (step->step == SCENARIO_LOOK_ON && st->scenario->exact) {
        st->ops->pass_until(st->ops->context, until);
        return st->ops->interrupted(st->ops->context) ? OUTCOME_INTERRUPTED : OUTCOME_DONE;
    }
    if (step->step == SCENARIO_HEAL) {
        return scenario_break_undo(st, step);
    }
    if (step->step == SCENARIO_END) {
        return OUTCOME_DONE;
    }

    if (scenario_is_action(step)) {
        return scenario_order_give(st, step);
    }
    if (step->step == SCENARIO_UNTIL) {
        return wait_for_sentence(st, step, until);
    }
    if (scenario_is_caption(step)) {
        return say(st, step);
    }
    if (step->step == SCENARIO_SETTLED && st->setup.is_timed) {
        return scenario_timed_settle(st, until);
    }
    if (step->step == SCENARIO_SETTLED && st->pace.is_on) {
        return scenario_pace_settle(st, until);
    }
    if (step->step == SCENARIO_LEAD) {
        return scenario_order_lead(st, step, until);
    }
    if (step->step == SCENARIO_TRAFFIC_OFF) {
        st->traffic_off = true;
        return call_traffic_set(st->client, st->cluster, false);
    }
    return wait_patiently(st, step, within, until);
}

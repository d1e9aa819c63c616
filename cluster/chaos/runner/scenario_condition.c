#include "cluster/chaos/runner/scenario_condition.h"

#include "cluster/chaos/runner/scenario_await.h"
#include "cluster/chaos/runner/scenario_break.h"
#include "cluster/lab/operator/call_traffic.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#define SETTLED_MS 1500 /* longer than a node waits before it logs its state hash */
/* `phones_home` waits an extra 1/20 of its time, for a phone that hung up just at the deadline. The
 * checks judge whether an idle phone was late. */
#define HANG_UP_PART 20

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

    /* A preserved call keeps its agent logged out. While new calls begin, some are always up. */
    if (st->traffic_off && st->cluster_status->calls + st->cluster_status->preserved > 0) {
        scenario_overtime_note_calls(st);
    }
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
    if (!nodes_serve(st) || !homes_of(st, &h)) {
        return false;
    }

    if (h.away_busy > 0 && st->cluster_status->fallback != FALLBACK_MANUAL) {
        scenario_overtime_note_calls(st);
    }
    return cluster_status_away(&h) == 0 ||
           missing(st, "%u of %u devices are at home", h.at_home, h.total - h.sip);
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

static bool is_resting(struct scenario_step_state *st)
{
    const struct scenario_step *step = st->step;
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
    if (!homes_of(st, &h)) {
        return false;
    }

    const uint32_t preserved = st->cluster_status->preserved;
    if (preserved == 0 && h.in_call == 0) {
        return true;
    }

    scenario_overtime_note_calls(st);
    return missing(st, "%u %s preserved, %u %s", preserved,
                   plural_of(preserved, "call is", "calls are"), h.in_call,
                   plural_of(h.in_call, "device waits", "devices wait"));
}

/* Whether all members have had the same state hash for SETTLED_MS. The applied index is not
 * compared: an entry that only confirms a leader advances it without changing the state. */
static bool hold_one_state(struct scenario_step_state *st)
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
        st->hash_since_us = scenario_step_now_us(st);
    }
    return scenario_step_now_us(st) - st->hash_since_us > (int64_t)SETTLED_MS * 1000 ||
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

static bool has_quorum(struct scenario_step_state *st)
{
    return is_quorate(st, true);
}

static bool lacks_quorum(struct scenario_step_state *st)
{
    return is_quorate(st, false);
}

static bool other_pg_is_active(struct scenario_step_state *st)
{
    return pg_is_active(st, true);
}

static bool either_pg_is_active(struct scenario_step_state *st)
{
    return pg_is_active(st, false);
}

static bool all_phones_are_home(struct scenario_step_state *st)
{
    return phones_are_home(st, false);
}

static bool idle_phones_are_home(struct scenario_step_state *st)
{
    return phones_are_home(st, true);
}

static bool routes_if_it_can(struct scenario_step_state *st)
{
    return pg_is_stuck(st) || has_routed(st);
}

static bool write_is_accepted(struct scenario_step_state *st)
{
    return scenario_write_is(st->client, &st->cluster->topology, &st->forward, st->cluster_status,
                             st->step->write, true, st->why);
}

static bool write_is_refused(struct scenario_step_state *st)
{
    return scenario_write_is(st->client, &st->cluster->topology, &st->forward, st->cluster_status,
                             st->step->write, false, st->why);
}

/* `entries` and `snapshot` count from the commit index of the first leader that they see. */
static bool count_from_commit(struct scenario_step_state *st)
{
    if (!proc_id_some(st->cluster_status->leader)) {
        return missing(st, "there is no leader");
    }

    if (!st->counted) {
        st->before = st->cluster_status->commit;
        st->counted = true;
    }
    return true;
}

static bool log_is_long_enough(struct scenario_step_state *st)
{
    return count_from_commit(st) &&
           (scenario_write_until(st->client, &st->forward, st->cluster_status,
                                 st->before + st->step->count) ||
            missing(st, "the log is not long enough yet"));
}

static bool have_snapshots(struct scenario_step_state *st)
{
    return count_from_commit(st) &&
           (scenario_write_snapshots(st->client, st->cluster_status, st->before) ||
            missing(st, "a node has no snapshot yet"));
}

static bool is_quiet(struct scenario_step_state *st)
{
    const enum call_traffic_left left =
        call_traffic_left(st->client, st->cluster, st->cluster_status, st->why);
    if (left == CALL_TRAFFIC_CALLS && st->traffic_off) {
        scenario_overtime_note_calls(st);
    }

    st->is_delivered = left == CALL_TRAFFIC_NOTHING;
    return st->is_delivered;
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

static bool cannot_rest(struct scenario_step_state *st)
{
    return has_sip_phones(st) || has_driven_agents(st);
}

static void dismiss_late(struct scenario_step_state *st, struct duration within, int64_t until_us)
{
    const int64_t now_us = scenario_step_now_us(st);
    if (now_us > until_us - within.us / 2 && now_us <= until_us) {
        (void)call_traffic_dismiss(st->client, st->cluster, st->cluster_status);
    }
}

/* -- The steps. -- */

int scenario_condition_healthy(struct scenario_step_state *st)
{
    /* A scenario undoes only its own faults, so it would wait in vain. */
    if (st->is_preparing && st->unhealed[0] != '\0') {
        scenario_step_survey(st);
        if (!is_healthy(st)) {
            (void)missing(st, "a fault from before the run is in place (%s)", st->unhealed);
            return OUTCOME_NO;
        }
    }

    return scenario_await(
        st, (struct scenario_await){.holds = is_healthy, .calls = SCENARIO_OVERTIME_LAST_CALL});
}

int scenario_condition_rehomed(struct scenario_step_state *st)
{
    return scenario_await(st, (struct scenario_await){.holds = is_rehomed, .ends_rehoming = true});
}

int scenario_condition_pg_moved(struct scenario_step_state *st)
{
    return scenario_await(st, (struct scenario_await){.holds = other_pg_is_active});
}

int scenario_condition_pg_back(struct scenario_step_state *st)
{
    return scenario_await(st, (struct scenario_await){.holds = either_pg_is_active});
}

int scenario_condition_pg_due(struct scenario_step_state *st)
{
    return scenario_await(st, (struct scenario_await){.holds = pg_is_due});
}

int scenario_condition_pg_none(struct scenario_step_state *st)
{
    return scenario_await(st, (struct scenario_await){.holds = pg_is_passive});
}

int scenario_condition_paired(struct scenario_step_state *st)
{
    return scenario_await(st, (struct scenario_await){.holds = is_paired});
}

int scenario_condition_rest(struct scenario_step_state *st)
{
    return scenario_await(st, (struct scenario_await){.holds = is_resting});
}

int scenario_condition_preserved_over(struct scenario_step_state *st)
{
    return scenario_await(st, (struct scenario_await){.holds = nothing_preserved,
                                                      .calls = SCENARIO_OVERTIME_LAST_CALL});
}

int scenario_condition_quorum(struct scenario_step_state *st)
{
    return scenario_await(st, (struct scenario_await){.holds = has_quorum});
}

int scenario_condition_no_quorum(struct scenario_step_state *st)
{
    return scenario_await(st, (struct scenario_await){.holds = lacks_quorum});
}

int scenario_condition_accepted(struct scenario_step_state *st)
{
    return scenario_await(st, (struct scenario_await){.holds = write_is_accepted});
}

int scenario_condition_refused(struct scenario_step_state *st)
{
    return scenario_await(st, (struct scenario_await){.holds = write_is_refused});
}

int scenario_condition_snapshots(struct scenario_step_state *st)
{
    return scenario_await(st, (struct scenario_await){.holds = have_snapshots});
}

int scenario_condition_phones_home(struct scenario_step_state *st)
{
    return scenario_await(st,
                          (struct scenario_await){.holds = all_phones_are_home,
                                                  .suffices = idle_phones_are_home,
                                                  .grace = {st->step->limit.us / HANG_UP_PART}});
}

int scenario_condition_home(struct scenario_step_state *st)
{
    return scenario_await(
        st, (struct scenario_await){.holds = is_home, .calls = SCENARIO_OVERTIME_LAST_CALL});
}

int scenario_condition_quiet(struct scenario_step_state *st)
{
    return scenario_await(st, (struct scenario_await){.holds = is_quiet,
                                                      .suffices = cannot_rest,
                                                      .meanwhile = dismiss_late,
                                                      .calls = SCENARIO_OVERTIME_LAST_CALL});
}

int scenario_condition_same_state(struct scenario_step_state *st)
{
    return scenario_await(
        st, (struct scenario_await){.holds = hold_one_state, .suffices = cannot_rest});
}

int scenario_condition_entries(struct scenario_step_state *st)
{
    TRY(scenario_await(st, (struct scenario_await){.holds = log_is_long_enough}));

    const uint64_t n = st->cluster_status->commit - st->before;
    scenario_step_result(st, "%llu more %s committed", (unsigned long long)n,
                         plural_of(n, "entry is", "entries are"));
    return OUTCOME_DONE;
}

int scenario_condition_routed(struct scenario_step_state *st)
{
    const int code = scenario_await(
        st, (struct scenario_await){.holds = routes_if_it_can, .calls = SCENARIO_OVERTIME_ROUTED});

    if (code == OUTCOME_TIMEOUT && st->here &&
        call_traffic_all_rest(st->client, st->cluster_status)) {
        snprintf(st->why, sizeof st->why, "every agent has asked to be not ready");
        return OUTCOME_NO;
    }
    return code;
}

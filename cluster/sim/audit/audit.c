#include "cluster/sim/audit/audit.h"

#include "cluster/sim/audit/audit_parts.h"
#include "cluster/sim/audit/audit_voice.h"
#include "cluster/sim/sim_pages.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"
#include "node/base/timeouts.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LOOK_US            211000  /* no timer has this period, so the looks meet all its phases */
#define LOOKS_IN_KEEPALIVE 41      /* at most: slow profiles have long runs */
#define NOTICE_US          1500000 /* for an election, and for the registry to record a death */

/* Calls, devices and desktops have no safety rules here, so other scopes save their cost. */
static bool is_full(const struct audit *a)
{
    return a->rules.scope == AUDIT_ALL;
}

struct audit *audit_new(const struct sim_shared *shared, struct sim_proc *const *procs,
                        enum audit_scope scope)
{
    if (scope == AUDIT_NONE) {
        return NULL;
    }

    struct audit *a = sim_pages_new(sizeof *a);
    a->shared = shared;
    a->topology = shared->topology;
    a->sim_procs = procs;
    a->procs = memory_new(a->topology->procs_n + 1, sizeof *a->procs);
    a->copy = memory_bytes(sizeof *a->copy);
    a->rules.topology = a->topology;
    a->rules.now_us = &shared->heap.now_us;
    a->rules.scope = scope;

    if (is_full(a)) {
        audit_heap_begin();
        a->voice = audit_voice_new(a->topology);
    }
    return a;
}

void audit_free(struct audit **audit)
{
    struct audit *a = *audit;
    if (a == NULL) {
        return;
    }

    if (is_full(a)) {
        audit_voice_free(a->voice);
        audit_heap_end();
    }

    free(a->records);
    free(a->copy);
    free(a->spare);
    free(a->opc);
    free(a->procs);
    sim_pages_free(a, sizeof *a);
    *audit = NULL;
}

/* -- How calm the cluster is. -- */

static void disturb(struct audit *a)
{
    a->changed_us = a->shared->heap.now_us;
    a->broken_us = a->changed_us;
    audit_rule_disturb(&a->rules);
}

static bool is_noticed_at_once(enum fault_kind kind)
{
    return kind == FAULT_CRASH || kind == FAULT_STOP || kind == FAULT_SERVICE_CRASH ||
           kind == FAULT_SERVICE_STOP || kind == FAULT_CLOCK;
}

void audit_faults(struct audit *a, const struct sim_fault_ids *active)
{
    if (a == NULL) {
        return;
    }

    const struct sim_fault *first = &active->active[0].fault;
    const bool beheads = a->rules.calm >= AUDIT_HEALED && active->n == 1 &&
                         first->kind == FAULT_CRASH && proc_id_eq(first->target, a->leader) &&
                         a->procs[a->leader.v].parts.node->member.serving;
    a->leaderless_us = beheads ? a->shared->heap.now_us : 0;

    disturb(a);
    if (a->silent) {
        a->silent_us = a->changed_us;
    }

    a->changes++;
    a->faulty = active->n > 0;
    a->silent = false;
    a->bad_disks = 0;
    for (uint32_t i = 0; i < active->n; i++) {
        const struct sim_fault *f = &active->active[i].fault;
        a->silent = a->silent || !is_noticed_at_once(f->kind);
        if (f->kind == FAULT_DISK_FULL || f->kind == FAULT_DISK_ERROR) {
            a->bad_disks |= proc_set_of(f->target);
        }
    }
    a->had_bad_disks |= a->bad_disks;
}

static enum audit_calm calm_of(const struct audit *a, bool all_run)
{
    const struct topology_timers *t = &a->topology->timers;
    const int64_t now_us = a->shared->heap.now_us;
    const int64_t silence_us = timeouts_phone_expiry_us(t);

    if (a->silent || (a->silent_us > 0 && now_us < a->silent_us + silence_us) ||
        now_us < a->changed_us + NOTICE_US || !proc_id_some(a->leader)) {
        return AUDIT_ROUGH;
    }
    if (a->faulty || !all_run) {
        return AUDIT_CLEAR;
    }
    if (a->changes == 0) {
        return now_us < a->changed_us + t->live_bound.us / 2 ? AUDIT_WHOLE : AUDIT_UNHURT;
    }
    return now_us < a->changed_us + t->live_bound.us ? AUDIT_WHOLE : AUDIT_HEALED;
}

/* -- A look. -- */

int64_t audit_deadline_us(const struct audit *a)
{
    return a != NULL ? a->look_us : INT64_MAX;
}

/* Read the clocks, and find the leader. Returns whether all processes run. */
static bool gather(struct audit *a)
{
    bool all_run = true;
    a->leader.v = 0;

    for (uint16_t v = 1; v <= a->topology->procs_n; v++) {
        struct sim_proc *sim = a->sim_procs[v];
        struct audit_proc *p = &a->procs[v];
        if (sim == NULL || !sim_proc_alive(sim)) {
            all_run = all_run && sim == NULL;
            continue;
        }

        p->now = sim_proc_clock_at(sim, a->shared->heap.now_us);
        if (p->parts.node != NULL && p->parts.node->member.serving) {
            a->leader.v = v;
        }
    }
    return all_run;
}

static void look_beyond_safety(struct audit *a, struct proc_id id)
{
    const struct sim_life_parts *p = &a->procs[id.v].parts;
    if (p->node != NULL) {
        audit_voice_look(a, p->node);
    } else if (p->pg != NULL) {
        audit_pg_look(a, &p->pg->pg);
    } else if (p->fleet != NULL) {
        audit_fleet_look(a, p->fleet);
    }

    audit_store_look(a, id);
    audit_log_look(a, id);
}

void audit_look(struct audit *a)
{
    a->look_us += max(a->topology->timers.phone_keepalive.us / LOOKS_IN_KEEPALIVE, LOOK_US);
    const bool all_run = gather(a);
    if (a->rules.calm < AUDIT_WHOLE) {
        a->broken_us = a->shared->heap.now_us;
    }
    audit_rule_look(&a->rules, is_full(a) ? calm_of(a, all_run) : AUDIT_ROUGH);

    for (struct proc_id id = {1}; id.v <= a->topology->procs_n; id.v++) {
        const struct sim_life_parts *p = &a->procs[id.v].parts;
        if (p->node != NULL) {
            audit_replica_look(a, p->node);
        } else if (p->icm != NULL) {
            audit_icm_look(a, &p->icm->mds);
        }
        if (is_full(a)) {
            look_beyond_safety(a, id);
        }
    }
    audit_replica_compare(a);
}

/* -- What the processes do. -- */

void audit_traced(struct audit *a, const struct event *e)
{
    if (a == NULL) {
        return;
    }

    if (e->kind == EVENT_PROCESS_START) {
        memset(&a->procs[e->proc.v], 0, sizeof a->procs[0]);
        a->procs[e->proc.v].parts = sim_life_parts(sim_proc_life(a->sim_procs[e->proc.v]));
        audit_fence_set(a, e->proc, is_full(a));
    }
    if (e->kind == EVENT_PROCESS_START || e->kind == EVENT_PROCESS_STOP) {
        disturb(a);
    }

    audit_node_traced(a, e);
    audit_controller_traced(a, e);
    audit_log_traced(a, e);
    audit_records_traced(a, e);
    if (is_full(a)) {
        audit_voice_traced(a, e);
    }
    audit_side_traced(a, e);
}

void audit_sent(struct audit *a, struct proc_id from, struct proc_id to, const struct msg *msg)
{
    if (a == NULL) {
        return;
    }

    audit_messages_sent(a, from, to, msg);
    if (is_full(a)) {
        audit_voice_sent(a, from, to, msg);
    }
    audit_side_sent(a, from, msg);
    audit_node_sent(a, from, to, msg);
    audit_controller_sent(a, from, to, msg);
}

void audit_received(struct audit *a, const struct audit_input *in, struct instant now)
{
    if (a == NULL) {
        return;
    }

    a->input = in;
    a->procs[in->at.v].now = now;
    if (is_full(a)) {
        audit_voice_received(a, in);
    }
    audit_side_received(a, in);
    audit_node_received(a, in);
    audit_controller_received(a, in);
}

void audit_handled(struct audit *a, const struct audit_input *in)
{
    if (a == NULL) {
        return;
    }

    ASSERT(a->input == in);
    audit_side_step(a, in->at, in);
    if (is_full(a)) {
        audit_voice_handled(a, in);
    }
    audit_node_handled(a, in);
    audit_controller_handled(a, in);
    a->input = NULL;
}

void audit_turn(struct audit *a, struct proc_id proc, struct instant now)
{
    if (a == NULL) {
        return;
    }

    a->procs[proc.v].now = now;
    if (is_full(a)) {
        audit_voice_turn(a, proc);
    }
    audit_side_step(a, proc, NULL);
    audit_node_turn(a, proc, now);
    audit_controller_turn(a, proc, now);
}

void audit_ended(struct audit *a, struct proc_id proc)
{
    if (a != NULL) {
        audit_fence_set(a, proc, false);
        a->procs[proc.v].parts = (struct sim_life_parts){0};
    }
}

void audit_wiped(struct audit *a, struct proc_id proc)
{
    if (a != NULL) {
        audit_commit_lose(a, proc);
    }
}

void audit_stored(struct audit *a, struct proc_id by, const struct msg *msg)
{
    if (a != NULL) {
        audit_records_stored(a, by, msg);
        audit_side_stored(a, by, msg);
        audit_controller_stored(a, by, msg);
    }
}

bool audit_is_broken(const struct audit *a)
{
    return a != NULL && a->rules.broken[0] != '\0';
}

void audit_judge(struct audit *a, struct check_result *ret)
{
    audit_records_judge(a);
    audit_replica_compare(a);

    const struct audit_rules *r = &a->rules;
    *ret = (struct check_result){.id = AUDIT_CHECK,
                                 .title = "The simulated processes agree, answer and leak nothing"};
    if (!is_full(a)) {
        snprintf(ret->title, sizeof ret->title, "The simulated processes keep the safety rules");
    }

    const char *looks = plural_of(r->looks, "look", "looks");
    if (r->broken[0] != '\0') {
        check_report(ret, check_verdict(ret, r->judged - 1, 1), "%s", r->broken);
        ret->example = r->example;
        ret->of_raft = r->of_raft;
    } else if (!is_full(a)) {
        check_report(ret, check_verdict(ret, r->judged, 0),
                     "no safety rule was broken in %" PRIu64
                     " %s; the audit's rules on calls, leaks "
                     "and timing were not applied",
                     r->looks, looks);
    } else {
        check_report(ret, check_verdict(ret, r->judged, 0), "no rule was broken in %" PRIu64 " %s",
                     r->looks, looks);
    }
}

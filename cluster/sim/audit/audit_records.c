/* The audit of the records. TCD-1 counts call records; this compares their content with the fleet's
 * call log, and follows the records of agents, which no judge reads.
 *
 * Source: docs/reference/protocol/call-records.md. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/base/memory.h"
#include "node/role/pg/tcd.h"

#include <stdlib.h>
#include <string.h>

#define SLACK_US    50000 /* for messages between the phone and the PG, and for drifting clocks */
#define RECORDS_MAX 2048  /* the first ones of a run are compared */

static const char state_stored[] = "a change of an agent's state reaches no logger";
static const char logout_stored[] = "a logout reaches no logger";

/* Any logger may pay, so these debts are those of the pair's first side. */
static struct audit_case about_agent(struct audit *a, uint32_t pair, uint64_t agent)
{
    struct proc_id side = {1};
    while (side.v < a->topology->procs_n && a->topology->procs[side.v - 1].pair != pair) {
        side.v++;
    }
    return audit_case_of(a, side, agent);
}

void audit_records_traced(struct audit *a, const struct event *e)
{
    if (e->kind == EVENT_AGENT_STATE || e->kind == EVENT_AGENT_LOGOUT) {
        const uint32_t pair = topology_proc_of(a->topology, e->proc)->pair;
        audit_rule_owe(about_agent(a, pair, (uint64_t)e->value),
                       e->kind == EVENT_AGENT_STATE ? state_stored : logout_stored);
    }
}

static void read_row(struct audit *a, struct proc_id side, const struct msg_record_tcd *row)
{
    const struct audit_case c = audit_case_of(a, side, row->call.v);
    const int64_t now_us = a->shared->heap.now_us;
    const bool abandoned =
        row->disposition == TCD_ABANDONED_IN_QUEUE || row->disposition == TCD_ABANDONED_RING;

    audit_rule_always(c, row->digits[0] != '\0' && row->ani[0] != '\0', "a record lacks a number");
    audit_rule_always(c, !agent_id_some(row->agent) || row->skill != 0,
                      "an agent's record lacks the skill group");
    audit_rule_always(
        c, row->disposition != TCD_HANDLED || (row->key != 0 && row->call_type == TCD_TYPE_ROUTED),
        "a handled call lacks its RouterCallKey");
    audit_rule_always(c,
                      abandoned
                          ? row->abandon_ms == row->ring_ms || row->abandon_ms == row->queue_ms
                          : row->abandon_ms == 0,
                      "a record has a wrong time to abandon");
    audit_rule_always(c, !row->partial || row->wrapup[0] == '\0', "a cut record has wrap-up data");

    if (a->rules.calm >= AUDIT_WHOLE && now_us - row->duration_ms * INT64_C(1000) > a->broken_us &&
        !row->partial && row->segment == 0 && a->records_n < RECORDS_MAX) {
        if (a->records == NULL) {
            a->records = memory_new(RECORDS_MAX, sizeof *a->records);
        }
        a->records[a->records_n++] = (struct audit_record){side, now_us, *row};
    }
}

void audit_records_stored(struct audit *a, struct proc_id by, const struct msg *msg)
{
    const bool logger = topology_proc_of(a->topology, by)->kind == PROC_ICM;
    if (msg->kind == MSG_RECORD_TCD && !logger) {
        read_row(a, by, &msg->record_tcd);
    } else if (msg->kind == MSG_RECORD_LOGOUT && logger) {
        audit_rule_pay(about_agent(a, msg->record_logout.peripheral, msg->record_logout.agent.v),
                       logout_stored);
    } else if (msg->kind == MSG_RECORD_STATE && logger) {
        const struct msg_record_state *m = &msg->record_state;
        const struct audit_case c = about_agent(a, m->peripheral, m->agent.v);
        const bool idle = m->state == AGENT_STATE_LOGGED_OFF || m->state == AGENT_STATE_READY ||
                          m->state == AGENT_STATE_NOT_READY;
        audit_rule_pay(c, state_stored);
        audit_rule_always(c, m->skill != 0 && idle == (m->icr_call_key == 0),
                          "the record of a state has a wrong call or skill group");
    }
}

/* -- Against the call log. -- */

static bool is_near(uint32_t ms, int64_t us, int64_t slack_us)
{
    return llabs(ms * INT64_C(1000) - us) < slack_us;
}

static bool fits_times(const struct audit_record *r, const struct history_leg *leg, int64_t late_us)
{
    const struct msg_record_tcd *row = &r->row;
    const int64_t answer_us = leg->answer_us != 0 ? leg->answer_us : leg->end_us;
    const uint32_t waited_ms = leg->incoming ? row->ring_ms : row->delay_ms;

    return is_near(waited_ms, answer_us - leg->begin_us, SLACK_US + late_us) &&
           is_near(row->hold_ms, leg->held_us, SLACK_US) &&
           is_near(row->talk_ms, leg->end_us - answer_us - leg->held_us, SLACK_US) &&
           is_near(row->work_ms, r->at_us - leg->end_us, SLACK_US);
}

/* How long after the leg's begin the side's node applied the phone's registration. A follower may
 * hear of a commit only with the next heartbeat, and its CTI Manager holds the phone's events until
 * then. */
static int64_t held_back_us(const struct audit *a, const struct audit_record *r,
                            const struct history_leg *leg)
{
    const struct sim_history *log = &a->shared->history;
    const struct proc_id node = topology_proc_of(a->topology, r->side)->ctimanager_node;
    const int64_t until_us = leg->begin_us + a->topology->timers.raft_heartbeat.us + SLACK_US;

    for (size_t i = 0; i < log->events_n && log->events[i].at.us <= until_us; i++) {
        const struct event *e = &log->events[i];
        if (e->kind == EVENT_OWNER_CHANGED && e->at.us > leg->begin_us &&
            proc_id_eq(e->proc, node) && device_id_eq(e->device, leg->device)) {
            return e->at.us - leg->begin_us;
        }
    }
    return 0;
}

static bool fits_disposition(const struct msg_record_tcd *row, const struct history_leg *leg)
{
    const uint32_t d = row->disposition;
    if (leg->reason == REASON_TRANSFERRED) {
        return d == TCD_BLIND_TRANSFER || d == TCD_ANNOUNCED_TRANSFER;
    }
    if (leg->reason == REASON_CONFERENCED) {
        return d == TCD_CONFERENCED;
    }
    if (leg->answer_us != 0) {
        return d == TCD_CONFERENCED ||
               d == (row->call_type == TCD_TYPE_ROUTED ? TCD_HANDLED : TCD_HANDLED_OTHER);
    }

    /* The answer may have crossed the hang-up. */
    if (d == TCD_HANDLED || d == TCD_HANDLED_OTHER) {
        return row->talk_ms + row->hold_ms < 2;
    }
    if (!leg->incoming) {
        return d == TCD_DROP_NO_ANSWER;
    }
    return d == (leg->reason == REASON_NO_ANSWER ? TCD_RING_NO_ANSWER : TCD_ABANDONED_RING);
}

static bool fits_type(const struct topology *t, const struct msg_record_tcd *row,
                      const struct history_leg *leg)
{
    struct agent_info other;
    const bool inside = topology_agent_by_device(
                            t, topology_number(t, leg->incoming ? leg->from : leg->to), &other) &&
                        other.pair == row->peripheral;

    switch (row->call_type) {
    case TCD_TYPE_OTHER_IN:
        return leg->incoming && !inside;
    case TCD_TYPE_OUT:
        return !leg->incoming && !inside && leg->reason != REASON_CONFERENCED;
    case TCD_TYPE_INSIDE:
        return (inside || !leg->incoming) && leg->reason != REASON_CONFERENCED &&
               !call_id_some(leg->moved_from);
    case TCD_TYPE_CONSULT:
    case TCD_TYPE_CONSULT_CONFERENCE:
        return !leg->incoming && row->icr_call_key_parent != 0 &&
               (row->call_type == TCD_TYPE_CONSULT) == (leg->reason != REASON_CONFERENCED);
    default:
        return leg->incoming;
    }
}

static void compare_leg(struct audit *a, const struct audit_record *r,
                        const struct history_leg *leg)
{
    const struct msg_record_tcd *row = &r->row;
    const struct audit_case c = audit_case_of(a, r->side, row->call.v);

    audit_rule_always(c, fits_times(r, leg, 0) || fits_times(r, leg, held_back_us(a, r, leg)),
                      "a record has wrong times");
    audit_rule_always(
        c, strcmp(row->ani, leg->from) == 0 && (leg->incoming || strcmp(row->digits, leg->to) == 0),
        "a record has wrong numbers");
    audit_rule_always(c, fits_disposition(row, leg), "a record has a wrong disposition");
    audit_rule_always(c, fits_type(a->topology, row, leg), "a record has a wrong call type");
}

void audit_records_judge(struct audit *a)
{
    const struct sim_history *log = &a->shared->history;
    for (size_t i = 0; i < a->records_n; i++) {
        const struct audit_record *r = &a->records[i];
        const struct history_leg *leg = NULL;
        uint32_t found = 0;
        for (size_t k = 0; k < log->legs_n; k++) {
            if (call_id_eq(log->legs[k].call, r->row.call) &&
                device_id_eq(log->legs[k].device, r->row.device)) {
                leg = &log->legs[k];
                found++;
            }
        }

        /* Route points and SIP phones log no legs. A call may also come back to a phone. */
        if (found == 1 && !leg->preserved) {
            compare_leg(a, r, leg);
        }
    }
}

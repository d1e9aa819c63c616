#include "cluster/chaos/runner/scenario_request.h"

#include "cluster/chaos/runner/scenario_order.h"
#include "cluster/chaos/runner/scenario_pace.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/host/process/slowdown.h"

#include <stdio.h>
#include <string.h>

#define OUTSIDE_NUMBER 20
#define NUMBERS_REUSED 50   /* after so many writes, so that the registry does not fill up */
#define ANSWER_MS      5000 /* longer than a node takes to refuse */
#define NO_FORWARD     "off"
#define REFUSED        "refused"

/* A node logs only the requests that it gets and serves. The answer of an exercise has a row for
 * each step, so the steps keep their requests too. Returns whether the node is down. */
static bool note_request(struct scenario_step_state *st, struct proc_id node,
                         const struct msg_op_command *c)
{
    const struct topology *t = &st->cluster->topology;
    const enum cluster_status_state state = st->cluster_status->procs[node.v - 1].state;
    const bool is_down = st->pace.is_on && state == CLUSTER_STATUS_DOWN;
    if (st->requests == NULL) {
        return is_down;
    }

    json_array_append_new(st->requests,
                          json_pack("{s:I, s:s, s:b, s:b, s:o, s:o, s:b, s:b}", "at_us",
                                    (json_int_t)st->ops->now_us(st->ops->context), "node",
                                    topology_name(t, node), "writes", c->verb == OP_VERB_FORWARD,
                                    "local", c->local, "number", json_text_of(c->number), "value",
                                    json_text_of(c->to), "down", is_down, "runs",
                                    state == CLUSTER_STATUS_UP));
    return is_down;
}

/* A spare refuses a request without logging it. */
static void note_refusal(const struct scenario_step_state *st, enum reason reason)
{
    if (st->pace.is_on && reason == REASON_NOT_MEMBER) {
        json_t *last = json_array_get(st->requests, json_array_size(st->requests) - 1);
        json_object_set_new(last, "spare", json_true());
    }
}

/* Send a request without waiting. In an exercise, the refusal of a spare is its answer. */
static int send_request(struct scenario_step_state *st, struct proc_id node,
                        const struct msg *order)
{
    const int code = scenario_order_send(st, node, order);
    const bool is_answer =
        st->setup.is_timed || (st->setup.takes_refusals && !scenario_step_is_watched(st, st->step));
    if (code == OUTCOME_DONE || !is_answer || st->reason != REASON_NOT_MEMBER) {
        return code;
    }

    note_refusal(st, st->reason);
    st->mark = SCENARIO_STEP_WARN;
    return OUTCOME_DONE;
}

/* The answer in the words of the field `value`, or else "no answer". */
static const char *ask(struct scenario_step_state *st, const struct scenario_step *step,
                       struct proc_id node, const struct msg *order, enum reason *ret_reason)
{
    const struct topology *t = &st->cluster->topology;
    uint32_t ms = ANSWER_MS;
    if (step->limit.us > 0) {
        ms = (uint32_t)duration_to_ms(step->limit);
    } else if (st->ops->world != NULL) {
        ms *= slowdown_of(t); /* the link to real processes does that itself */
    }

    const struct operator_ask *asked = operator_ask_one(st->client, node, order, ms);
    const struct msg_op_done *done = &asked->answer.op_done;
    *ret_reason = asked->err == ERR_OK ? (enum reason)done->reason : REASON_TIMEOUT;
    note_refusal(st, *ret_reason);

    if (asked->err != ERR_OK) {
        return "no answer";
    }
    if (*ret_reason != REASON_NONE) {
        return REFUSED;
    }
    return done->text[0] != '\0' ? done->text : NO_FORWARD;
}

/* Without a number or a value, each write forwards another phone, so that its entry can be told
 * from the others. A site with one phone forwards it to another number each time. */
static void choose_forward(struct scenario_step_state *st, struct msg_op_command *c)
{
    const struct topology *t = &st->cluster->topology;
    if (t->phones_n == 0) {
        snprintf(c->number, sizeof c->number, "%s",
                 st->written[0] != '\0' ? st->written : scenario_write_number(t));
        snprintf(c->to, sizeof c->to, "%u", OUTSIDE_NUMBER + ++st->writes);
        return;
    }

    const struct device_id phone = {t->phones_n - st->writes++ % NUMBERS_REUSED % t->phones_n};
    const struct device_id to = {1};

    snprintf(c->number, sizeof c->number, "%s", topology_device_number(t, phone));
    if (t->phones_n == 1) {
        snprintf(c->to, sizeof c->to, "%u", OUTSIDE_NUMBER + st->writes);
    } else if (!device_id_eq(to, phone)) {
        snprintf(c->to, sizeof c->to, "%s", topology_device_number(t, to));
    }
}

static const char *number_of(const struct scenario_step_state *st, const struct scenario_step *step)
{
    const struct topology *t = &st->cluster->topology;
    if (step->number[0] != '\0') {
        return step->number;
    }
    if (st->written[0] != '\0') {
        return st->written;
    }
    return scenario_write_number(t);
}

/* By the time of the answer, an exercise would have no message left to drop. A write without a
 * value waits only while that costs nothing, because the timers are held. */
static bool awaits_answer(const struct scenario_step_state *st, const struct scenario_step *step)
{
    const enum scenario_effect next = scenario_pace_next_effect(st);
    if (scenario_step_is_watched(st, step) || next == SCENARIO_EFFECT_MESSAGES) {
        return false;
    }
    return step->value[0] != '\0' || (st->pace.timers_held && next != SCENARIO_EFFECT_TIME);
}

int scenario_request_write(struct scenario_step_state *st)
{
    TRY(scenario_order_aim(st));

    const struct scenario_step *step = st->step;
    const struct proc_id node = st->subject;
    struct msg order = {.kind = MSG_OP_COMMAND, .op_command.verb = OP_VERB_FORWARD};
    struct msg_op_command *c = &order.op_command;
    if (step->value[0] == '\0') {
        choose_forward(st, c);
    } else {
        snprintf(c->number, sizeof c->number, "%s", number_of(st, step));
        snprintf(c->to, sizeof c->to, "%s",
                 strcmp(step->value, NO_FORWARD) != 0 ? step->value : "");
    }
    memcpy(st->written, c->number, sizeof st->written);

    if (note_request(st, node, c)) {
        snprintf(st->detail, sizeof st->detail, "%s is down",
                 topology_name(&st->cluster->topology, node));
        st->mark = SCENARIO_STEP_WARN;
        return OUTCOME_DONE;
    }

    if (!awaits_answer(st, step)) {
        return send_request(st, node, &order);
    }

    enum reason reason = REASON_NONE;
    (void)ask(st, step, node, &order, &reason);
    snprintf(st->detail, sizeof st->detail, "%s: %s", topology_name(&st->cluster->topology, node),
             reason == REASON_NONE ? "acknowledged" : reason_meaning(reason));

    if (reason != REASON_NONE) {
        st->mark = SCENARIO_STEP_WARN;
    }
    return OUTCOME_DONE;
}

int scenario_request_read(struct scenario_step_state *st)
{
    TRY(scenario_order_aim(st));

    const struct scenario_step *step = st->step;
    const struct proc_id node = st->subject;
    struct msg order = {.kind = MSG_OP_COMMAND,
                        .op_command = {.verb = OP_VERB_READ, .local = step->is_local}};
    snprintf(order.op_command.number, sizeof order.op_command.number, "%s", number_of(st, step));

    const bool is_down = note_request(st, node, &order.op_command);
    if (step->value[0] == '\0' && scenario_step_is_watched(st, step) && !is_down) {
        return send_request(st, node, &order);
    }

    enum reason reason = REASON_TIMEOUT;
    const char *found = is_down ? REFUSED : ask(st, step, node, &order, &reason);
    const char *name = topology_name(&st->cluster->topology, node);
    if (step->value[0] != '\0' && strcmp(found, step->value) != 0) {
        snprintf(st->why, sizeof st->why, "the read of %s at %s gave `%.24s`, and not `%s`",
                 order.op_command.number, name, found, step->value);
        st->got_other_answer = true;
        return OUTCOME_TIMEOUT;
    }

    snprintf(st->detail, sizeof st->detail, "%s at %s: %.24s", order.op_command.number, name,
             found);

    if (reason != REASON_NONE && step->value[0] == '\0') {
        st->mark = SCENARIO_STEP_WARN;
    }
    return OUTCOME_DONE;
}

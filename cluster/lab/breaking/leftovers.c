#include "cluster/lab/breaking/leftovers.h"

#include "cluster/lab/breaking/degrade.h"
#include "cluster/lab/breaking/former_members.h"
#include "cluster/lab/host/process/slowdown.h"
#include "cluster/lab/host/workdir/retry_note.h"
#include "cluster/lab/operator/call_traffic.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "node/base/design.h"
#include "node/base/proc_set.h"
#include "node/process/workload_request.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <unistd.h>

#define ASK_MS    1000
#define POLL_MS   50
#define DELETE_MS 5000

int leftovers_expect(const struct cluster *c)
{
    return retry_note_write(c, RETRY_NOTE_RUN, (uint64_t)c->began_us, "begun");
}

void leftovers_forget(const struct cluster *c)
{
    retry_note_remove(c, RETRY_NOTE_RUN);
}

/* -- The keys. -- */

static void read_key(struct operator_ask *ask, struct proc_id node, uint32_t key)
{
    struct msg_op_command *read = &ask->question.op_command;
    ask->to = node;
    ask->question.kind = MSG_OP_COMMAND;
    read->verb = OP_VERB_READ;

    char name[NUMBER_LEN];
    workload_request_name(key, name);
    if (workload_request_is_forward(key)) {
        snprintf(read->number, sizeof read->number, "%s", name);
    } else {
        snprintf(read->text, sizeof read->text, "%s", name);
    }
}

/* Turn the read of a key into its deletion. */
static void delete_key(struct operator_ask *ask, const struct topology *t)
{
    struct msg_op_command *order = &ask->question.op_command;
    if (order->number[0] != '\0') {
        order->verb = OP_VERB_FORWARD;
        return;
    }

    ask->to = topology_publisher(t);
    order->verb = OP_VERB_CONFIG_SET;
    text_add(order->text, sizeof order->text, "=");
}

struct keys {
    bool all_read; /* false without a quorum */
    bool stuck;    /* a setting is left, which only the publisher could delete; it is no member */
    uint32_t n;
    struct operator_ask found[WORKLOAD_KEYS]; /* the reads of the keys that can be deleted */
    struct cluster_status status;
};

static void find_keys(struct operator_client *o, const struct cluster *c, struct keys *ret)
{
    status_poll_run(o, c, ASK_MS, &ret->status);
    ret->n = 0;
    ret->stuck = false;
    ret->all_read = proc_id_some(ret->status.leader);
    if (!ret->all_read) {
        return;
    }

    for (uint32_t key = 0; key < WORKLOAD_KEYS; key++) {
        ret->found[key] = (struct operator_ask){0};
        read_key(&ret->found[key], ret->status.leader, key);
    }
    operator_ask(o, ret->found, WORKLOAD_KEYS, ASK_MS);

    const bool has_publisher =
        members_of(ret->status.members, topology_publisher(&c->topology)) != MEMBERSHIP_SPARE;
    for (uint32_t key = 0; key < WORKLOAD_KEYS; key++) {
        const struct operator_ask *ask = &ret->found[key];
        if (ask->err != ERR_OK || ask->answer.op_done.reason != REASON_NONE) {
            ret->all_read = false;
        } else if (ask->answer.op_done.text[0] == '\0') {
            continue;
        } else if (workload_request_is_forward(key) || has_publisher) {
            ret->found[ret->n++] = *ask;
        } else {
            ret->stuck = true;
        }
    }
}

static bool has_keys(struct operator_client *o, const struct cluster *c)
{
    struct keys *keys = memory_new(1, sizeof *keys);
    find_keys(o, c, keys);

    const bool some = keys->n > 0 || keys->stuck;
    free(keys);
    return some;
}

int leftovers_delete_keys(struct operator_client *o, const struct cluster *c)
{
    const int64_t until_us = tick_now_us() + (int64_t)DELETE_MS * 1000 * slowdown_of(&c->topology);
    struct keys *keys = memory_new(1, sizeof *keys);
    bool left = false;

    do {
        find_keys(o, c, keys);
        left = keys->n > 0 || (left && !keys->all_read);
        if (keys->all_read && !left) {
            break;
        }

        for (uint32_t i = 0; i < keys->n; i++) {
            delete_key(&keys->found[i], &c->topology);
        }
        operator_ask(o, keys->found, keys->n, ASK_MS);
        tick_sleep_ms(POLL_MS);
    } while (tick_now_us() < until_us && !tick_interrupted());
    const bool stuck = keys->stuck;
    free(keys);

    if (left) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome status; then rehome heal",
                             "cannot delete the test keys of an earlier run: that needs a quorum "
                             "and the publisher");
    }

    /* They do no harm: lists and backups leave them out. */
    if (stuck) {
        char next[ADVICE_MAX] = "rehome raft add";
        (void)advice_add(next, sizeof next,
                         topology_name(&c->topology, topology_publisher(&c->topology)));
        text_add(next, sizeof next, " && rehome heal");
        outcome_progress(
            "the test settings of an earlier run stay while the publisher is no member");
        outcome_advice("to delete them:", next);
    }
    return OUTCOME_DONE;
}

/* -- The run. -- */

/* Give every recorder an order. Returns whether one answers with a value. */
static bool order_recorders(struct operator_client *o, enum op_verb verb, uint32_t value)
{
    const struct msg m = {.kind = MSG_OP_COMMAND, .op_command = {.verb = verb, .value = value}};
    bool some = false;
    PROC_SET_EACH (id, design_kind(operator_topology(o), PROC_RECORDER)) {
        const struct operator_ask *ask = operator_ask_one(o, id, &m, ASK_MS);
        some = some || (ask->err == ERR_OK && ask->answer.op_done.value != 0);
    }
    return some;
}

/* The recorder deletes the keys that it knows of, because REG-3 would take a deletion by another
 * client for a lost write. It needs the links of the lookups for that. */
static void end_workload(struct operator_client *o)
{
    (void)order_recorders(o, OP_VERB_LOOKUPS, 1);
    while (order_recorders(o, OP_VERB_WORKLOAD, 0) && !tick_interrupted()) {
        tick_sleep_ms(POLL_MS);
    }
    (void)order_recorders(o, OP_VERB_LOOKUPS, 0);
}

static int undo_run(struct operator_client *o, const struct cluster *c)
{
    char note[NAME_LEN];
    TRY(retry_note_read(c, RETRY_NOTE_RUN, (uint64_t)c->began_us, note, sizeof note));
    const bool killed = note[0] != '\0';

    /* A run that ended without a quorum leaves keys, but no note. */
    if (killed || order_recorders(o, OP_VERB_WORKLOAD, 0) || has_keys(o, c)) {
        end_workload(o);
        if (tick_interrupted()) {
            return outcome_error(OUTCOME_INTERRUPTED, "rehome heal", "interrupted");
        }
        TRY(leftovers_delete_keys(o, c));
    }
    if (!killed) {
        return OUTCOME_DONE;
    }

    leftovers_forget(c);
    return call_traffic_set(o, c, true);
}

static int undo_all(struct operator_client *o, const struct cluster *c)
{
    TRY(degrade_undo_delay(c));

    const int members = former_members_restore(o, c, proc_set_all(&c->topology));
    TRY(undo_run(o, c));
    return members;
}

int leftovers_undo(struct operator_client *o, const struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, LEFTOVERS_RUN_LOCK);
    const int lock = open(path, O_RDONLY | O_CLOEXEC);
    if (lock < 0) {
        return undo_all(o, c);
    }

    int code = OUTCOME_DONE;
    if (flock(lock, LOCK_EX | LOCK_NB) == 0) {
        code = undo_all(o, c);
    }
    close(lock);
    return code;
}

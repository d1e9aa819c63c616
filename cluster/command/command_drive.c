/* phone, agent, config, forward: send one command to a process, and print how to undo it. The last
 * two also read (registry_read.h). */
#include "cluster/command/command.h"
#include "cluster/command/phone_account.h"
#include "cluster/command/registry_read.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/breaking/faults.h"
#include "cluster/lab/query/label.h"
#include "cluster/lab/state/stored_logs.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "node/base/config.h"
#include "node/base/design.h"
#include "node/base/nearest.h"
#include "node/base/raft_only.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ORDER_MS      8000   /* longer than any process waits for an effect */
#define NOTICE_MS     200    /* with --no-wait, how long to wait for a refusal */
#define AFTER_CALL_MS 120000 /* the wait for a request that is deferred until the call ends */
#define POLL_MS       100
#define APPLY_MS      2000 /* a follower learns of a commit with the next heartbeat */
#define APPLY_POLL_MS 10
#define NO_WAIT       1 /* op_command.value: reply at once, not when it has taken effect */
#define DEFERRED      1 /* op_done.value: the request is deferred until the call ends */

struct word {
    const char *word;
    uint32_t value;
    bool argument; /* takes a number */
    const char *undo;
};

static const struct word keys[] = {{"dial", KEY_DIAL, true, "hangup"},
                                   {"answer", KEY_ANSWER, false, "hangup"},
                                   {"hold", KEY_HOLD, false, "retrieve"},
                                   {"retrieve", KEY_RETRIEVE, false, "hold"},
                                   {"transfer", KEY_TRANSFER, true, "hangup"},
                                   {"complete", KEY_TRANSFER_COMPLETE, false, NULL},
                                   {"blind", KEY_TRANSFER_BLIND, true, NULL},
                                   {"conference", KEY_CONFERENCE, true, "hangup"},
                                   {"join", KEY_CONFERENCE_COMPLETE, false, "hangup"},
                                   {"hangup", KEY_HANGUP, false, NULL},
                                   {"register", KEY_NONE, false, NULL},
                                   {"account", KEY_NONE, false, NULL}};
static const struct word requests[] = {{"login", AGENT_REQUEST_LOGIN, false, "logout"},
                                       {"logout", AGENT_REQUEST_LOGOUT, false, "login"},
                                       {"ready", AGENT_REQUEST_READY, false, "notready"},
                                       {"notready", AGENT_REQUEST_NOT_READY, false, "ready"},
                                       {"wrapup", AGENT_REQUEST_WRAPUP_DONE, false, NULL}};

static const struct word *word_named(const struct word *words, size_t n, const char *text,
                                     const char *kind)
{
    char choices[128] = "";
    for (size_t i = 0; i < n; i++) {
        text_add(choices, sizeof choices, "%s%s", i > 0 ? "|" : "", words[i].word);
    }
    return &words[options_choice(kind, text, choices)];
}

/* `command` with two arguments, which may be any text. */
static const char *command_with(const char *command, const char *first, const char *second,
                                char ret[FAULTS_TEXT_LEN])
{
    snprintf(ret, FAULTS_TEXT_LEN, "%s%s", command, second[0] == '-' ? " --" : "");
    (void)advice_add(ret, FAULTS_TEXT_LEN, first);
    (void)advice_add(ret, FAULTS_TEXT_LEN, second);
    return ret;
}

static int done(const struct options *o, const char *what, const char *undo)
{
    if (o->json) {
        char aimed[ADVICE_MAX];
        table_json(json_pack("{s:i, s:b, s:o, s:o}", "schema", 1, "done", 1, "what",
                             json_text_of(what), "undo", json_text_of(advice_aimed(undo, aimed))));
    } else if (!o->quiet) {
        outcome_done(undo, "%s.", what);
    }
    return OUTCOME_DONE;
}

/* Send a command, and exit if it fails. Without `wait`, wait only briefly, for a refusal. */
static void send_command(const struct view *s, struct proc_id to,
                         const struct msg_op_command *command, bool wait,
                         struct msg_op_done *ret_done)
{
    const struct msg m = {.kind = MSG_OP_COMMAND, .op_command = *command};
    if (wait) {
        outcome_need(operator_order(s->client, to, &m, ORDER_MS, ret_done));
    } else {
        outcome_need(operator_send(s->client, to, &m, NOTICE_MS, ret_done));
    }
}

/* A running member that has not applied the Raft entry `index`; none if all have. */
static struct proc_id lagging_node(const struct cluster_status *cluster_status,
                                   const struct topology *t, uint64_t index)
{
    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct cluster_status_proc *p = &cluster_status->procs[i];
        const struct proc_id id = {(uint16_t)(i + 1)};
        if (t->procs[i].kind == PROC_NODE && !cluster_status_spare(cluster_status, t, id) &&
            p->state == CLUSTER_STATUS_UP && p->node.applied < index) {
            return id;
        }
    }
    return (struct proc_id){0};
}

/* Wait until every running member has applied the Raft entry `index`. The node that replied has;
 * the others learn of the commit a little later. A node that stays behind is reported. */
static void wait_for_nodes(struct view *s, uint64_t index)
{
    const struct topology *t = &s->cluster.topology;
    int64_t until = tick_now_us() + APPLY_MS * 1000LL;
    struct proc_id late;

    for (;;) {
        status_poll_run(s->client, &s->cluster, APPLY_MS, &s->cluster_status);
        late = lagging_node(&s->cluster_status, t, index);
        if (!proc_id_some(late) || tick_now_us() >= until) {
            break;
        }
        tick_sleep_ms(APPLY_POLL_MS);
    }

    if (proc_id_some(late)) {
        outcome_progress("%s has not heard of it after %d s and goes on as before",
                         topology_name(t, late), APPLY_MS / 1000);
    }
}

/* Write to the registry through node `to`; with `wait`, until all nodes have applied the write.
 * The reply's `text` is the previous value. Its `id` is 0 if no reply has arrived. */
static struct msg_op_done write_at(struct view *s, struct proc_id to,
                                   const struct msg_op_command *command, bool wait)
{
    struct msg_op_done was = {.id = 0};
    (void)stored_logs_warn_of_old_era(&s->cluster, &s->cluster_status);
    send_command(s, to, command, wait, &was);
    if (wait) {
        wait_for_nodes(s, was.value);
    }
    return was;
}

/* The fleet process that simulates this phone. */
static struct proc_id fleet_of(const struct topology *t, struct device_id device)
{
    struct device_info info;
    return topology_device(t, device, &info) ? info.fleet : (struct proc_id){0};
}

static const char *first_number(const struct topology *t)
{
    return t->phones_n > 0 ? topology_device_number(t, (struct device_id){1}) : "0";
}

static int no_such_number(const char *what, const char *text, const struct topology *t)
{
    struct nearest near = nearest_to(text);
    nearest_offer(&near, first_number(t));
    for (struct device_id id = {2}; id.v <= t->phones_n; id.v++) {
        nearest_offer(&near, topology_device_number(t, id));
    }
    return outcome_error(OUTCOME_USAGE, "rehome registrations",
                         "there is no %s '%s'; the nearest name is '%s'", what, text, near.best);
}

/* A target need not exist, but an order must have room for it. */
static void check_number(const char *text)
{
    if (strlen(text) >= NUMBER_LEN) {
        exit(outcome_error(OUTCOME_USAGE, NULL,
                           "'%s' is too long for a number, which has at most %d digits", text,
                           NUMBER_LEN - 1));
    }
}

static const struct word *key;
static struct phone_account_options account;
static bool stay;

static bool wants_account(void)
{
    return strcmp(key->word, "account") == 0;
}

static void read_key(const struct options *o)
{
    const bool number = o->args_n == 3;
    key = word_named(keys, sizeof keys / sizeof keys[0], o->args[1], "button of a phone");

    if (key->argument != number) {
        exit(outcome_error(OUTCOME_USAGE, NULL, "%s %s", key->word,
                           key->argument ? "needs a number" : "takes no number"));
    }
    if (number) {
        check_number(o->args[2]);
    }
    if (stay && key->value != KEY_DIAL) {
        exit(outcome_error(OUTCOME_USAGE, "rehome phone 1200 dial 1201 --stay",
                           "--stay goes with `dial`"));
    }
    phone_account_check(o, &account, wants_account());
}

const struct options_spec command_phone_spec = {
    .examples = "rehome phone 1200 dial 1201\nrehome phone 1201 answer\nrehome phone 1200 hangup\n"
                "rehome phone 1200 dial 80001 --stay\n"
                "rehome phone 7101 account\nrehome phone 7101 account --baresip phone-7101",
    .args_doc = "NUMBER BUTTON [NUMBER]",
    .doc = "Presses a button of a phone: dial NUMBER, answer, hold, retrieve, transfer NUMBER, "
           "complete (the transfer), blind NUMBER, conference NUMBER, join, hangup. `register` "
           "makes an idle phone register again. `account` prints the settings of a real SIP phone, "
           "with its secret; `hangup` frees such a phone's line.",
    .rows = {{"stay", 0, NULL,
              "with `dial`: whoever answers neither hangs up nor presses another button, so the "
              "call lasts until you end it",
              &stay, NULL},
             {"baresip", 0, "DIR",
              "with `account`: write the files of the softphone baresip instead; - prints them as "
              "a tar archive",
              NULL, &account.baresip},
             {"tone", 0, "HZ",
              "with --baresip: use no sound card; send this tone, answer every call and record it "
              "until a hold",
              NULL, &account.tone}},
    .args_min = 2,
    .args_max = 3,
    .check = read_key};

/* Every node is asked, because the registry may be behind, or have no quorum. */
static int hang_up_sip(const struct view *s, const struct msg_op_command *command)
{
    const struct topology *t = &s->cluster.topology;
    uint64_t calls = 0;
    for (struct proc_id id = {1}; id.v <= t->procs_n; id.v++) {
        const struct topology_proc *p = topology_proc_of(t, id);
        if (p->kind == PROC_NODE && p->callmanager &&
            !cluster_status_spare(&s->cluster_status, t, id) &&
            s->cluster_status.procs[id.v - 1].state == CLUSTER_STATUS_UP) {
            struct msg_op_done answer = {.value = 0};
            send_command(s, id, command, true, &answer);
            calls += answer.value;
        }
    }

    if (calls == 0) {
        return outcome_error(OUTCOME_NO, "rehome calls", "no running node has a call of %s",
                             command->number);
    }
    return OUTCOME_DONE;
}

/* Every fleet is told, because a phone of any of them may get the call. */
static void let_stay(const struct view *s, struct call_id call)
{
    struct msg_op_command command = {.verb = OP_VERB_PHONE};
    snprintf(command.text, sizeof command.text, "%" PRIu64, call.v);

    PROC_SET_EACH (fleet, design_kind(&s->cluster.topology, PROC_FLEET)) {
        if (s->cluster_status.procs[fleet.v - 1].state == CLUSTER_STATUS_UP) {
            send_command(s, fleet, &command, true, NULL);
        }
    }
}

int command_phone(const struct options *o, struct view *s)
{
    const struct topology *t = &s->cluster.topology;
    const char *number = o->args[0];
    const char *to = key->argument ? o->args[2] : "";
    const struct device_id phone = topology_number(t, number);
    struct proc_id fleet = fleet_of(t, phone);
    const bool wait = stay || !o->no_wait; /* only the effect tells the id of the call */
    struct msg_op_command command = {.verb =
                                         key->value != KEY_NONE ? OP_VERB_PHONE : OP_VERB_REGISTER,
                                     .key = key->value,
                                     .value = wait ? 0 : NO_WAIT};
    struct msg_op_done answer = {.value = 0};
    char what[128];
    char undo[FAULTS_TEXT_LEN] = "";

    if (!device_id_some(phone) || phone.v > t->phones_n) {
        return no_such_number("phone", number, t);
    }
    if (wants_account()) {
        return phone_account_run(o, &account, &s->cluster, phone);
    }
    if (!proc_id_some(fleet) && key->value != KEY_HANGUP) {
        char next[FAULTS_TEXT_LEN];
        return outcome_error(OUTCOME_USAGE, command_with("rehome phone", number, "account", next),
                             "%s is a SIP phone: press the button on the phone itself", number);
    }

    snprintf(command.number, sizeof command.number, "%s", number);
    snprintf(command.to, sizeof command.to, "%s", to);
    if (proc_id_some(fleet)) {
        send_command(s, fleet, &command, true, &answer);
    } else {
        TRY(hang_up_sip(s, &command));
    }
    if (stay) {
        let_stay(s, (struct call_id){answer.value});
    }

    snprintf(what, sizeof what, "%s: %s%s%s", number, key->word, key->argument ? " " : "", to);
    if (key->undo != NULL) {
        (void)command_with("rehome phone", number, key->undo, undo);
    }
    TRY(done(o, what, undo));

    if (key->value == KEY_DIAL && !stay && !o->json && !o->quiet) {
        outcome_progress(
            "Whoever answers may hang up. With --stay, the call lasts until you end it.");
    }
    return OUTCOME_DONE;
}

/* The agent's state as its desktop shows it; UNKNOWN if the fleet does not reply. */
static enum agent_state agent_state(const struct view *s, struct proc_id fleet, uint32_t id)
{
    const struct msg list = {.kind = MSG_OP_LIST,
                             .op_list = {.what = OP_LIST_AGENTS, .after = id - 1}};
    const struct operator_ask *ask = operator_ask_one(s->client, fleet, &list, ORDER_MS);
    const struct msg_op_agents *m = &ask->answer.op_agents;

    const bool found = ask->err == ERR_OK && ask->answer.kind == MSG_OP_AGENTS && m->rows_n > 0 &&
                       m->rows[0].agent.v == id;
    return found ? (enum agent_state)m->rows[0].state : AGENT_STATE_UNKNOWN;
}

/* Wait until a READY or NOT_READY request that was deferred during a call takes effect. A ready
 * agent may get the next call between two polls, so the end of wrap-up also counts as ready. */
static int wait_for_end(const struct view *s, struct proc_id fleet, uint32_t id, uint32_t wanted)
{
    int64_t until = tick_now_us() + AFTER_CALL_MS * 1000LL;
    bool wrapped = false;

    tick_catch_interrupts();
    for (;;) {
        enum agent_state state = agent_state(s, fleet, id);
        bool wraps = state == AGENT_STATE_WORK_READY || state == AGENT_STATE_WORK_NOT_READY;
        bool ready =
            state == AGENT_STATE_READY || (wrapped && !wraps && state != AGENT_STATE_UNKNOWN);
        bool reached = wanted == AGENT_REQUEST_READY ? ready : state == AGENT_STATE_NOT_READY;
        if (reached) {
            return OUTCOME_DONE;
        }
        wrapped = wrapped || wraps;

        if (tick_interrupted()) {
            return OUTCOME_INTERRUPTED;
        }
        if (tick_now_us() >= until) {
            return outcome_error(OUTCOME_TIMEOUT, "rehome agents",
                                 "agent %u is still %s after %d s; it stays noted", id,
                                 agent_state_text(state), AFTER_CALL_MS / 1000);
        }
        tick_sleep_ms(POLL_MS);
    }
}

static const struct word *request;
static uint32_t agent_id;

static void read_request(const struct options *o)
{
    request = word_named(requests, sizeof requests / sizeof requests[0], o->args[1],
                         "request of an agent");
    agent_id = options_number("agent", o->args[0], 1, UINT32_MAX);
}

const struct options_spec command_agent_spec = {
    .examples = "rehome agent 5001 login\nrehome agent 5001 ready",
    .args_doc = "ID login|logout|ready|notready|wrapup",
    .doc = "Sends an agent's request to the PG. During a call, ready and notready take effect when "
           "the call ends.",
    .args_min = 2,
    .args_max = 2,
    .check = read_request};

int command_agent(const struct options *o, struct view *s)
{
    const struct topology *t = &s->cluster.topology;
    struct agent_info agent;
    struct msg_op_command command = {.verb = OP_VERB_AGENT,
                                     .agent = {agent_id},
                                     .request = request->value,
                                     .value = o->no_wait ? NO_WAIT : 0};
    struct msg_op_done answer = {.value = 0};
    char what[128];
    char undo[128] = "";

    if (!topology_agent_by_id(t, command.agent, &agent)) {
        return outcome_error(OUTCOME_USAGE, "rehome agents",
                             "there is no agent '%u'; the nearest name is '%u'", agent_id,
                             t->agents_n > 0 ? t->agents[0].id.v : 0);
    }
    if (topology_driven(t, agent.id)) {
        return outcome_error(OUTCOME_USAGE, "rehome agents",
                             "agent %u is in `cti_server.drives`, so only a CTI client controls it",
                             agent_id);
    }

    send_command(s, topology_desktop(t, agent.device), &command, true, &answer);
    if (answer.value == DEFERRED) {
        outcome_progress("%s; waiting (^C leaves it noted)", answer.text);
        outcome_need(wait_for_end(s, topology_desktop(t, agent.device), agent_id, request->value));
    }

    snprintf(what, sizeof what, "agent %u: %s", agent_id, request->word);
    if (request->undo != NULL) {
        snprintf(undo, sizeof undo, "rehome agent %u %s", agent_id, request->undo);
    }
    return done(o, what, undo);
}

/* Check that NAME=VALUE is a valid setting; if not, print an error with the nearest valid one. */
static int config_known(const struct topology *t, const char *text)
{
    static char known[DIALLED_MAX + FALLBACK_COUNT][NAME_LEN];
    const char *complaint = config_problem(t, text);
    if (complaint == NULL) {
        return OUTCOME_DONE;
    }

    struct nearest near = nearest_to(text);
    uint32_t n = 0;
    for (enum fallback f = 0; f < FALLBACK_COUNT; f++) {
        snprintf(known[n], sizeof known[0], "fallback=%s", fallback_text(f));
        nearest_offer(&near, known[n++]);
    }
    for (uint32_t i = 0; i < t->dialled_n; i++) {
        snprintf(known[n], sizeof known[0], "recovery.%s=%s", t->dialled[i].number,
                 first_number(t));
        nearest_offer(&near, known[n++]);
    }

    return outcome_error(OUTCOME_USAGE, "rehome config --help", "'%s': %s; the nearest is '%s'",
                         text, complaint, near.best);
}

static struct msg_op_command setting = {.verb = OP_VERB_CONFIG_SET};

static struct registry_read_options reading;

/* A read changes nothing, and a write has no kind. */
static void check_reading(const struct options *o, bool reads, const char *example)
{
    if (reading.kind != NULL && !reads) {
        exit(outcome_error(OUTCOME_USAGE, example, "--read goes with a read, and this is a write"));
    }
    if (o->no_wait && reads) {
        exit(outcome_error(OUTCOME_USAGE, example, "a read has to wait for its answer"));
    }
    if (reading.kind != NULL) {
        (void)options_choice("kind of read", reading.kind, REGISTRY_READ_KINDS);
    }
}

static bool gets_setting(const struct options *o)
{
    return strcmp(o->args[0], "get") == 0;
}

static void read_setting(const struct options *o)
{
    (void)options_choice("action", o->args[0], "set|get");
    check_reading(o, gets_setting(o), "rehome config get --node sub2 --read local");
    if (gets_setting(o) && o->args_n == 3) {
        exit(outcome_error(OUTCOME_USAGE, "rehome config get", "`get` takes one name, or none"));
    }
    if (gets_setting(o)) {
        return;
    }
    if (o->args_n == 1 || reading.node != NULL) {
        exit(outcome_error(OUTCOME_USAGE, "rehome config set recovery.80001=1005",
                           "`set` takes NAME=VALUE, and always writes at the publisher"));
    }

    int n = 0;
    if (o->args_n == 3) {
        n = snprintf(setting.text, sizeof setting.text, "%s=%s", o->args[1], o->args[2]);
    } else {
        n = snprintf(setting.text, sizeof setting.text, "%s", o->args[1]);
    }

    if (strchr(setting.text, '=') == NULL || n >= (int)sizeof setting.text) {
        exit(outcome_error(OUTCOME_USAGE, "rehome config set recovery.80001=1005",
                           "'%s' is not NAME=VALUE, or too long", o->args[1]));
    }
}

const struct options_spec command_config_spec = {
    .examples = "rehome config set recovery.80001=1005\nrehome config set fallback=graceful\n"
                "rehome config get\nrehome config get fallback --node sub2 --read local",
    .args_doc = "set NAME=VALUE | get [NAME]",
    .doc =
        "Writes configuration on the publisher: fallback (how devices go home), recovery.NUMBER "
        "(where calls to a dialled number go that no node serves), or note.NAME, which nothing "
        "reads. An empty value clears the setting. The other policies are chosen in the topology "
        "file (docs/reference/policies.md). `get` reads the settings that were written, at any "
        "node.",
    .rows = {{"node", 0, "N", "with `get`: as this node answers (default: the leader)", NULL,
              &reading.node},
             {"read", 0, REGISTRY_READ_KINDS,
              "with `get`: the kind of read (default: linearizable)", NULL, &reading.kind}},
    .args_min = 1,
    .args_max = 3,
    .check = read_setting};

static int get_setting(const struct options *o, const struct view *s)
{
    const char *name = o->args_n > 1 ? o->args[1] : NULL;
    if (name != NULL) {
        char cleared[sizeof setting.text];
        snprintf(cleared, sizeof cleared, "%s=", name);

        const char *complaint = strchr(name, '=') != NULL
                                    ? "that is no name; `set` writes a value"
                                    : config_problem(&s->cluster.topology, cleared);
        if (complaint != NULL) {
            return outcome_error(OUTCOME_USAGE, "rehome config get", "'%s': %s", name, complaint);
        }
    }
    return registry_read_texts(s, reading, OP_LIST_SETTINGS, name, o->json);
}

int command_config(const struct options *o, struct view *s)
{
    if (gets_setting(o)) {
        return get_setting(o, s);
    }

    const struct topology *t = &s->cluster.topology;
    struct proc_id publisher = topology_publisher(t);
    char undo[FAULTS_TEXT_LEN] = ""; /* stays empty if the old value is the same or unknown */

    outcome_need(config_known(t, setting.text));
    if (s->cluster_status.procs[publisher.v - 1].state == CLUSTER_STATUS_DOWN) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome start publisher",
                             "%s is down, and configuration is written at the publisher only",
                             topology_name(t, publisher));
    }

    struct msg_op_done was = write_at(s, publisher, &setting, !o->no_wait);
    const size_t length = strcspn(setting.text, "=");
    if (was.id != 0 && strcmp(setting.text + length + 1, was.text) != 0) {
        char old[sizeof setting.text + sizeof was.text];
        snprintf(old, sizeof old, "%.*s=%s", (int)length, setting.text, was.text);
        (void)command_with("rehome config", "set", old, undo);
    }
    return done(o, setting.text, undo);
}

static void check_forward(const struct options *o)
{
    check_reading(o, o->args_n < 2, "rehome forward 1005 --node sub2 --read local");
    if (o->args_n == 2) {
        check_number(o->args[1]);
    }
}

const struct options_spec command_forward_spec = {
    .examples = "rehome forward 1005 1006\nrehome forward 1005 off\nrehome forward\n"
                "rehome forward 1005 --node sub2 --read local",
    .args_doc = "[NUMBER [TO|off]]",
    .doc = "Sends the calls of a number to another, except those that the contact centre routes to "
           "the agent at that number. Any node accepts this write, because it is "
           "user data. Without TO, it reads the forward of that number, or all. That read is never "
           "out of date, but needs a quorum. A local read needs none, and may be out of date.",
    .rows = {{"node", 0, "N", "write or read at this node (default: the leader)", NULL,
              &reading.node},
             {"read", 0, REGISTRY_READ_KINDS, "the kind of read (default: linearizable)", NULL,
              &reading.kind}},
    .args_max = 2,
    .check = check_forward};

static int write_forward(const struct options *o, struct view *s)
{
    const char *number = o->args[0];
    const char *to = strcmp(o->args[1], "off") != 0 ? o->args[1] : "";
    struct msg_op_command command = {.verb = OP_VERB_FORWARD};
    struct proc_id where = {0};
    char what[128];
    char undo[FAULTS_TEXT_LEN] = "";

    outcome_need(cluster_view_node(s, reading.node, &where));
    snprintf(command.number, sizeof command.number, "%s", number);
    snprintf(command.to, sizeof command.to, "%s", to);
    struct msg_op_done was = write_at(s, where, &command, !o->no_wait);

    snprintf(what, sizeof what, "%scalls to %s go to %s",
             was.id == 0 ? "asked, and not confirmed yet: " : "", number,
             label_filled_or(to, "it again"));
    if (was.id != 0 && strcmp(to, was.text) != 0) {
        (void)command_with("rehome forward", number, label_filled_or(was.text, "off"), undo);
    }
    return done(o, what, undo);
}

int command_forward(const struct options *o, struct view *s)
{
    const struct topology *t = &s->cluster.topology;
    const char *number = o->args_n > 0 ? o->args[0] : NULL;
    if (number != NULL && raft_only(t) && strchr(number, '=') == NULL) {
        check_number(number);
    } else if (number != NULL && !device_id_some(topology_number(t, number))) {
        return no_such_number("number", number, t);
    }

    if (o->args_n == 2) {
        return write_forward(o, s);
    }
    return registry_read_texts(s, reading, OP_LIST_FORWARDS, number, o->json);
}

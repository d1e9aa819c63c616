/* probe_calls: makes the command try, in every simulation, what a user would try. Each phone
 * without an agent dials a number that nobody has, and each agent asks to be logged in. The
 * results, the faults and the fleet's call log go to the file $REHOME_PROBE_LOG, from which
 * tests/sim/truth/naive.py counts the figures without reading any event.
 *
 * The linker routes the command's calls of sim_world_X to __wrap_sim_world_X. Each line is
 *
 *   phone|agent NUMBER SENT_US ANSWERED_US REASON
 *   fault|heal AT_US KIND TARGET
 *   leg CALL DEVICE_KIND NUMBER AGENT INCOMING BEGIN_US ANSWER_US END_US PRESERVED REASON */
#include "cluster/sim/sim_world.h"
#include "node/base/minmax.h"

#include <stdio.h>
#include <stdlib.h>

#define PERIOD_US   100000
#define PHONE_TURNS 4  /* a phone dials in one period of so many: it goes home only if it is idle */
#define USERS_MAX   60 /* a fleet follows 64 orders at a time */
#define FIRST_ORDER (UINT64_C(1) << 56)
#define NOBODY      "999"

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker's names */
#define WRAPPED(name) extern __typeof__(name) __real_##name, __wrap_##name
WRAPPED(sim_world_new);
WRAPPED(sim_world_run);
WRAPPED(sim_world_reach);
WRAPPED(sim_world_inject);
WRAPPED(sim_world_heal);
WRAPPED(sim_world_history);

struct user {
    struct device_info phone;
    struct agent_id agent; /* none: the phone itself is probed */
    bool waits;
    int64_t sent_us;
};

static struct {
    FILE *log;
    struct sim_world *world;
    struct sim_world_config config; /* as the command gave it */
    struct user users[USERS_MAX];
    uint32_t users_n;
    int64_t next_us;
    uint32_t turn;
    bool started; /* with the first fault, so that the cluster warms up undisturbed */
} probes;

static void log_probe(const struct user *u, const char *result)
{
    fprintf(probes.log, "%s %s %lld %lld %s\n", agent_id_some(u->agent) ? "agent" : "phone",
            u->phone.number, (long long)u->sent_us, (long long)sim_world_now(probes.world), result);
}

static void on_answer(void *, struct proc_id from, const struct msg *msg)
{
    if (msg->kind == MSG_OP_DONE && msg->op_done.id - FIRST_ORDER < USERS_MAX) {
        struct user *u = &probes.users[msg->op_done.id - FIRST_ORDER];
        u->waits = false;
        log_probe(u, reason_text((enum reason)msg->op_done.reason));
    } else if (probes.config.answer != NULL) {
        probes.config.answer(probes.config.context, from, msg);
    }
}

static void probe(struct user *u)
{
    struct msg_op_command order = {.id = FIRST_ORDER + (uint64_t)(u - probes.users)};
    if (agent_id_some(u->agent)) {
        order.verb = OP_VERB_AGENT;
        order.agent = u->agent;
        order.request = AGENT_REQUEST_LOGIN;
    } else {
        order.verb = OP_VERB_PHONE;
        order.key = KEY_DIAL;
        snprintf(order.number, sizeof order.number, "%s", u->phone.number);
        snprintf(order.to, sizeof order.to, NOBODY);
    }

    u->waits = true;
    u->sent_us = sim_world_now(probes.world);
    sim_proc_order(sim_world_proc(probes.world, u->phone.fleet), &order);
}

static void find_users(const struct topology *t)
{
    struct user u = {0};
    for (struct device_id id = {1}; topology_device(t, id, &u.phone); id.v++) {
        if (u.phone.kind != DEVICE_KIND_PHONE) {
            continue;
        }

        struct agent_info agent;
        u.agent.v = topology_agent_by_device(t, id, &agent) ? agent.id.v : 0;
        ASSERT(probes.users_n < USERS_MAX);
        probes.users[probes.users_n++] = u;
    }
}

struct sim_world *__wrap_sim_world_new(const struct sim_world_config *config)
{
    ASSERT(probes.log == NULL); /* one simulation for each log */
    const char *path = getenv("REHOME_PROBE_LOG");
    ASSERT(path != NULL);
    probes.log = fopen(path, "we");
    ASSERT(probes.log != NULL);
    probes.config = *config;
    find_users(config->topology);

    struct sim_world_config own = *config;
    own.answer = on_answer;
    probes.world = __real_sim_world_new(&own);
    return probes.world;
}

static void probe_before(struct sim_world *w, int64_t until_us)
{
    while (probes.started && probes.next_us < until_us) {
        __real_sim_world_run(w, max(probes.next_us, sim_world_now(w)));
        probes.next_us = sim_world_now(w) + PERIOD_US;

        for (uint32_t i = 0; i < probes.users_n; i++) {
            struct user *u = &probes.users[i];
            if (!u->waits && (agent_id_some(u->agent) || (i + probes.turn) % PHONE_TURNS == 0)) {
                probe(u);
            }
        }
        probes.turn++;
    }
}

void __wrap_sim_world_run(struct sim_world *w, int64_t until_us)
{
    probe_before(w, until_us);
    __real_sim_world_run(w, until_us);
}

void __wrap_sim_world_reach(struct sim_world *w, int64_t at_us)
{
    probe_before(w, at_us);
    __real_sim_world_reach(w, at_us);
}

static void log_fault(const char *word, const struct sim_fault *f)
{
    fprintf(probes.log, "%s %lld %s %s\n", word, (long long)sim_world_now(probes.world),
            fault_word(f->kind), topology_name(probes.config.topology, f->target));
}

bool __wrap_sim_world_inject(struct sim_world *w, const struct sim_fault *f)
{
    const bool made = __real_sim_world_inject(w, f);
    if (made) {
        log_fault("fault", f);
        probes.started = true;
    }
    return made;
}

void __wrap_sim_world_heal(struct sim_world *w, const struct sim_fault *f)
{
    __real_sim_world_heal(w, f);
    log_fault("heal", f);
}

static void log_leg(const struct history_leg *leg)
{
    struct device_info device;
    ASSERT(topology_device(probes.config.topology, leg->device, &device));

    fprintf(probes.log, "leg %llx %s %s %u %d %lld %lld %lld %d %s\n",
            (unsigned long long)leg->call.v, device_kind_text(device.kind),
            device.kind == DEVICE_KIND_PHONE ? device.number : device.name, leg->agent.v,
            leg->incoming, (long long)leg->begin_us, (long long)leg->answer_us,
            (long long)leg->end_us, leg->preserved, reason_text(leg->reason));
}

void __wrap_sim_world_history(struct sim_world *w, struct history *ret_history,
                              struct history_row **ret_rows)
{
    __real_sim_world_history(w, ret_history, ret_rows);

    for (size_t i = 0; i < ret_history->legs_n; i++) {
        log_leg(&ret_history->legs[i]);
    }
    for (uint32_t i = 0; i < probes.users_n; i++) {
        if (probes.users[i].waits) {
            log_probe(&probes.users[i], "timeout");
        }
    }
    ASSERT(fflush(probes.log) == 0);
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */

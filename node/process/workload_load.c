#include "node/process/workload_load.h"

#include "node/base/minmax.h"
#include "node/base/workload_key.h"

#include <inttypes.h>
#include <stdio.h>

#define US_PER_S 1000000
#define REST_MS  20

/* The top bits of an id tell the load. The workload's own requests have 1 there. */
#define ID_SHIFT  60
#define ID_WRITES 2
#define ID_READS  3

/* A node takes 4,096 writes and 2,048 reads at once. The rest is for other clients. */
#define WRITES_AT_NODE 3840
#define READS_AT_NODE  1792
/* A write through a follower is under way for two round trips, and may wait for a third. With fewer
 * writes than that at each node, the leader would stand idle. */
#define ROUNDS 3

/* With one command in an entry and one entry in flight, 3,840 writes at a node would keep the
 * registration of a phone waiting for as many round trips. */
static uint32_t window_of(const struct workload_load_config *c)
{
    const struct topology_raft *raft = &c->topology->raft;
    if (c->meter.reads) {
        return READS_AT_NODE;
    }
    if (raft->commands_per_entry == 0) {
        return WRITES_AT_NODE;
    }

    const uint64_t in_round = (uint64_t)raft->commands_per_entry * topology_entries_in_flight(raft);
    return (uint32_t)min(ROUNDS * in_round, (uint64_t)WRITES_AT_NODE);
}

static void send(void *context, struct instant now, struct proc_id node, struct generator_request r)
{
    struct workload_load *l = context;
    const struct workload_load_config *c = &l->config;
    const uint64_t id = l->id_bits << ID_SHIFT | (r.number * WORKLOAD_LOAD_SLOTS + r.slot);
    if (instant_reached(now, l->sample_at) && c->sample(c->context, now, node, id)) {
        l->sample_at.us = now.us + US_PER_S / WORKLOAD_LOAD_SAMPLE;
        return;
    }

    struct msg_op_command command = {
        .id = id, .verb = OP_VERB_READ, .number = WORKLOAD_KEY_LOAD, .local = c->local};
    if (!c->meter.reads) {
        command.verb = OP_VERB_FORWARD;
        snprintf(command.to, sizeof command.to, "%" PRIu64, r.number);
    }
    c->send(c->context, node, &command);
}

static void gave_up(void *context, struct duration waited, uint64_t n)
{
    struct workload_load *l = context;
    load_meter_give_up(&l->meter, waited, n);
}

void workload_load_begin(struct workload_load *l, const struct workload_load_config *config)
{
    const uint32_t clients = config->clients > 0 ? config->clients : WORKLOAD_LOAD_SLOTS;
    l->config = *config;
    l->id_bits = config->meter.reads ? ID_READS : ID_WRITES;
    load_meter_begin(&l->meter, &config->meter);
    generator_begin(&l->generator, &(struct generator_config){.slots = l->slots,
                                                              .slots_n = clients,
                                                              .clients = clients,
                                                              .rate = config->rate,
                                                              .first = config->meter.first,
                                                              .window = window_of(config),
                                                              .timeout = config->timeout,
                                                              .rest = duration_ms(REST_MS),
                                                              .seed = config->seed,
                                                              .context = l,
                                                              .send = send,
                                                              .gave_up = gave_up});
}

void workload_load_stop(struct workload_load *l, struct instant now)
{
    generator_stop(&l->generator, now);
    load_meter_stop(&l->meter, now);
}

void workload_load_abandon(struct workload_load *l, struct instant now)
{
    generator_abandon(&l->generator, now);
    load_meter_end(&l->meter, now);
}

void workload_load_tick(struct workload_load *l, struct instant now, uint64_t nodes)
{
    load_meter_tick(&l->meter, now, generator_tick(&l->generator, now, nodes));
}

struct instant workload_load_deadline(const struct workload_load *l)
{
    return instant_min(generator_deadline(&l->generator), load_meter_deadline(&l->meter));
}

bool workload_load_answer(struct workload_load *l, struct instant now, struct proc_id node,
                          const struct msg_op_done *m)
{
    if (m->id >> ID_SHIFT != l->id_bits) {
        return false;
    }

    const uint64_t both = m->id & ((UINT64_C(1) << ID_SHIFT) - 1);
    const struct generator_request r = {both % WORKLOAD_LOAD_SLOTS, both / WORKLOAD_LOAD_SLOTS};
    struct duration waited;
    if (m->reason != REASON_NONE) {
        generator_fail(&l->generator, now, node, r);
    } else if (generator_succeed(&l->generator, now, node, r, &waited)) {
        load_meter_succeed(&l->meter, waited, m->value);
    }
    return true;
}

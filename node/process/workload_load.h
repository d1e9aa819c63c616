/* workload_load: the workload's writes, or its reads, if they are too many to log each one.
 *
 * A generator sends them, and a meter counts them all. Most are of one key that no check looks at.
 * Up to WORKLOAD_LOAD_SAMPLE a second are the sample: the workload gives those its usual keys, and
 * logs them for REG-3. They are part of the load, so they do not add to it. */
#ifndef NODE_PROCESS_WORKLOAD_LOAD_H
#define NODE_PROCESS_WORKLOAD_LOAD_H

#include "node/process/generator.h"
#include "node/process/load_meter.h"

#define WORKLOAD_LOAD_SAMPLE 50
#define WORKLOAD_LOAD_SLOTS  32768

struct workload_load_config {
    const struct topology *topology;
    struct load_meter_config meter;
    uint32_t rate, clients; /* one of them is 0 */
    bool local;             /* of reads */
    struct duration timeout;
    uint64_t seed;

    void *context;
    /* Send a request of the sample with this id. Returns false if there is no room for it. */
    bool (*sample)(void *context, struct instant now, struct proc_id node, uint64_t id);
    void (*send)(void *context, struct proc_id node, const struct msg_op_command *command);
};

/* Begins as all zero. Apart from `generator`, the fields are private. */
struct workload_load {
    struct workload_load_config config;
    struct generator generator;
    struct load_meter meter;
    uint64_t id_bits; /* at the top of the ids of its requests */
    struct instant sample_at;
    struct generator_operation slots[WORKLOAD_LOAD_SLOTS];
};

void workload_load_begin(struct workload_load *l, const struct workload_load_config *config);
/* As generator_stop and generator_abandon. */
void workload_load_stop(struct workload_load *l, struct instant now);
void workload_load_abandon(struct workload_load *l, struct instant now);

void workload_load_tick(struct workload_load *l, struct instant now, uint64_t nodes);
struct instant workload_load_deadline(const struct workload_load *l);
/* Returns false if the answer is not to a request of this load. */
bool workload_load_answer(struct workload_load *l, struct instant now, struct proc_id node,
                          const struct msg_op_done *m);

#endif

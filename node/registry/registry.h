/* registry: the nodes' agreed state, as a pure state machine: which node owns which device, which
 * services live, forwards, configuration, and which batches were already applied.
 *
 * Every node applies the same committed batches, in the order of the Raft log; no clock, no I/O.
 * The epoch of a device is the only truth about ownership: every change of owner raises it.
 *
 *                 REGISTER, ROUTE_POINT_OPEN: epoch + 1
 *   UNREGISTERED ------------------------------------------> REGISTERED --+ new counter: epoch + 1
 *     |      ^   <------------------------------------------     ^      <-+
 *     |      |    UNREGISTER, RELEASE, owner's service or node   |
 *     |      |    down or restarted: epoch + 1, no owner         |
 *     +------|--> IN_CALL ---------------------------------------+
 *     IN_CALL (same epoch)         REGISTER: epoch + 1
 *
 * Commands (struct msg_command) and the fields that they use; `origin` is the batch's:
 *   REGISTER          device, node (= origin), incarnation (its CallManager's), counter (phone's)
 *   RESTORE           as REGISTER, but a device without an owner may keep its counter
 *   UNREGISTER        device, epoch; origin is the owner
 *   RELEASE           device, epoch; origin is the owner
 *   IN_CALL           device, epoch (the one that the phone knows, at most one behind)
 *   SERVICE_UP        node (= origin), service, incarnation
 *   SERVICE_DOWN      node (= origin), service, incarnation
 *   NODE_DOWN         node, incarnation (of the process, as registry_node() has it)
 *   ROUTE_POINT_OPEN  device, node (the new owner), incarnation (of that node's CallManager)
 *   FORWARD           number, text (the target; empty: none)
 *   CONFIG            text: key=value (empty value: none); origin is the publisher
 * The first batch of a new incarnation of a process takes all services of the older one down. */
#ifndef NODE_REGISTRY_REGISTRY_H
#define NODE_REGISTRY_REGISTRY_H

#include "node/base/config.h"
#include "node/base/topology.h"
#include "proto/msg.h"

#define REGISTRY_FORWARDS_MAX 1024
#define REGISTRY_CONFIG_MAX   128
#define REGISTRY_TEXT_LEN     64

struct registry_device {
    struct proc_id owner;
    enum device_kind kind; /* constant; from the topology */
    enum device_state state;
    uint32_t epoch;                 /* 0: never had an owner */
    struct incarnation incarnation; /* of the owning CallManager */
    uint64_t counter;               /* the phone's counter in the last accepted REGISTER */
    uint64_t since;                 /* Raft index of the last change */
};

struct registry_node {
    bool up;
    struct incarnation incarnation; /* of the process */
    bool service_up[SERVICE_COUNT];
    struct incarnation service[SERVICE_COUNT];
};

enum registry_change_kind {
    REGISTRY_CHANGE_DEVICE,  /* device, node (owner now), was, incarnation, epoch, state */
    REGISTRY_CHANGE_SERVICE, /* node, service, incarnation, up */
    REGISTRY_CHANGE_NODE,    /* node, incarnation, up */
    REGISTRY_CHANGE_FORWARD, /* device (if the number has one); read registry_forward() */
    REGISTRY_CHANGE_CONFIG,  /* read registry_config() */
    REGISTRY_CHANGE_ALL,     /* a snapshot was loaded, or changes were lost: reread everything */
};

struct registry_change {
    enum registry_change_kind kind;
    uint64_t index;
    struct device_id device;
    struct proc_id node, was;
    enum service service;
    struct incarnation incarnation;
    bool up;
    uint32_t epoch;
    enum device_state state;
    enum reason reason; /* only in a view (registry_view.h): why the device lost its owner */
};

/* Called for every change while it is applied. The callback must not modify the registry. */
struct registry_watch {
    void *context;
    void (*changed)(void *context, const struct registry_change *change);
};

struct registry_forward {
    char number[NUMBER_LEN], to[NUMBER_LEN];
};

struct registry_setting {
    char key[CONFIG_KEY_LEN], value[REGISTRY_TEXT_LEN];
};

/* The last batch applied for one origin node, with its results. */
struct registry_batch {
    struct incarnation incarnation;
    uint64_t seq, index;
    uint32_t results_n;
    struct msg_command_result results[MAX_command_result];
};

/* The caller provides the storage. Only the functions here touch the fields. */
struct registry {
    const struct topology *topology;
    struct registry_watch watch;
    uint64_t applied, hash;
    uint32_t devices_n, forwards_n, settings_n;
    struct registry_node nodes[PROCS_MAX];
    struct registry_batch batches[PROCS_MAX];
    struct registry_forward forwards[REGISTRY_FORWARDS_MAX]; /* sorted by number */
    struct registry_setting settings[REGISTRY_CONFIG_MAX];   /* sorted by key */
    struct registry_device devices[DEVICES_MAX];
};

/* An empty registry over a topology, which is borrowed for its whole life. */
void registry_init(struct registry *r, const struct topology *topology,
                   struct registry_watch watch);

/* Apply one committed batch. `index` is that of its log entry and never decreases; an entry may
 * hold several batches. A batch that was applied before gets its old answer and changes nothing;
 * one that is older than the origin's last answers STALE_LINK for each command.
 *
 * ret_proposed  one result for each command, in their order
 * Upholds  REG-1, REG-2: epochs never fall, and rise with every change of owner */
void registry_apply(struct registry *r, uint64_t index, const struct msg_propose *propose,
                    struct msg_proposed *ret_proposed);

/* Whether this exact batch was already applied. If so, its answer is in *ret_proposed. */
bool registry_answered(const struct registry *r, const struct msg_propose *propose,
                       struct msg_proposed *ret_proposed);

/* Index of the last applied batch; 0: none. */
uint64_t registry_applied(const struct registry *r);

/* A hash of all state, the same on every node that applied the same index, whatever its history.
 * Upholds REG-4. */
uint64_t registry_hash(const struct registry *r);

/* Look-ups. They return NULL, a zero id or false if nothing is found. Device ids start at 1. */
uint32_t registry_devices(const struct registry *r);
const struct registry_device *registry_device(const struct registry *r, struct device_id device);
/* The owner, if the device is REGISTERED; none otherwise. */
struct proc_id registry_owner(const struct registry *r, struct device_id device);

/* Whether this CallManager owns the device under this epoch. It is checked before any action. */
bool registry_owns(const struct registry *r, struct device_id device, struct proc_id node,
                   struct incarnation callmanager, uint32_t epoch);

const struct registry_node *registry_node(const struct registry *r, struct proc_id node);
bool registry_service_up(const struct registry *r, struct proc_id node, enum service service);
/* The first member of a group whose CallManager is up; none if there is no such member. */
struct proc_id registry_first_living(const struct registry *r, uint32_t group);

/* The number to which calls for `number` are forwarded; NULL if there is no forward. */
const char *registry_forward(const struct registry *r, const char *number);
const char *registry_config(const struct registry *r, const char *key);
/* Fill in the rows of a page, and `last`: the forwards (COMMAND_FORWARD) or settings that follow
 * the key `after`, in the order of their keys. */
void registry_texts(const struct registry *r, enum command table, const char *after,
                    struct msg_op_texts *ret_page);

#endif

/* The audit of an island (docs/development/protocol/islands.md): the view shows the claims that
 * count, the services and the other nodes hear of every change, and the registry is brought in
 * line. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/base/proc_set.h"
#include "node/role/island/restore.h"

#include <string.h>

static const char opening[] = "a route point that another node is to open stays closed";

static const struct claim *claim_at(const struct island *is, struct device_id device,
                                    struct proc_id node)
{
    static const struct claim none;
    const struct island_device *d = &is->devices[device.v];
    const uint32_t rank = topology_rank(is->topology, d->group, node);
    return rank < GROUP_MEMBERS_MAX ? &d->claims[rank] : &none;
}

static bool is_point(const struct island *is, struct device_id device)
{
    return is->view.devices[device.v - 1].kind == DEVICE_KIND_ROUTE_POINT;
}

static uint64_t term_of(struct device_id device, struct proc_id owner)
{
    return (uint64_t)device.v * device.v * owner.v;
}

static bool has_quorum(const struct audit_node *n)
{
    const struct island *is = &n->node->island;
    const struct registry_node *self = &n->node->registry.nodes[is->self.v - 1];
    return member_has_lease(&n->node->member, is->now) && self->service_up[SERVICE_CALLMANAGER] &&
           incarnation_eq(self->service[SERVICE_CALLMANAGER], is->incarnation);
}

static bool is_last(const struct audit_node *n, enum event_kind kind, struct device_id device)
{
    return n->last[kind].at.us == n->audit->shared->heap.now_us &&
           device_id_eq(n->last[kind].device, device);
}

/* -- The hooks. -- */

static enum err on_propose(void *context, const struct msg_command *m, uint64_t tag)
{
    struct audit_node *n = context;
    const struct island *is = &n->node->island;
    const struct audit_case c = audit_case_of(n->audit, is->self, m->device.v);
    const struct registry_device *row = &n->node->registry.devices[m->device.v - 1];
    const bool claimed = claim_at(is, m->device, is->self)->epoch != 0;

    bool useful = m->counter > is->view.devices[m->device.v - 1].counter;
    if (m->kind == COMMAND_RESTORE) {
        useful = claimed && m->counter >= row->counter + proc_id_some(row->owner);
        audit_rule_always(c, is_last(n, EVENT_RESTORE_SENT, m->device), "a restore is not logged");
    } else if (m->kind == COMMAND_ROUTE_POINT_OPEN) {
        useful = claimed && !proc_id_some(row->owner);
    } else if (m->kind == COMMAND_RELEASE) {
        useful = !claimed && proc_id_eq(row->owner, is->self);
    } else if (m->kind == COMMAND_IN_CALL) {
        useful = !claimed && row->state == DEVICE_STATE_UNREGISTERED;
    }
    audit_rule_always(c, useful && has_quorum(n), "the island proposes what cannot succeed");

    return n->island.hooks.propose(n->island.hooks.context, m, tag);
}

static bool on_lease(void *context, struct instant now)
{
    const struct audit_node *n = context;
    return n->island.hooks.lease(n->island.hooks.context, now);
}

static void judge_result(struct audit_node *n, const struct island_request *r, enum reason reason)
{
    const struct island *is = &n->node->island;
    const struct msg_command *m = &r->command;
    const struct audit_case c = audit_case_of(n->audit, is->self, m->device.v);
    const struct registry_device *seen = &is->view.devices[m->device.v - 1];
    const struct claim *own = claim_at(is, m->device, is->self);

    if (!is->serving || reason == REASON_SERVICE_LOST) {
        audit_rule_always(c, !is->serving && reason == REASON_SERVICE_LOST,
                          "the island is wrong about serving a request");
    } else if (m->kind == COMMAND_REGISTER && reason == REASON_NONE) {
        audit_rule_always(c,
                          own->counter == m->counter && proc_id_eq(seen->owner, is->self) &&
                              is_last(n, EVENT_CLAIMED, m->device),
                          "an accepted registration is not claimed, shown and logged");
        audit_rule_when(c, AUDIT_HEALED, n->last[EVENT_CLAIMED].value2 == 0,
                        "a registration is provisional although all is well");
    } else if (m->kind == COMMAND_REGISTER) {
        audit_rule_always(c, m->counter <= seen->counter, "the island refuses a new counter");
    } else if (m->kind == COMMAND_IN_CALL) {
        audit_rule_always(
            c, is->devices[m->device.v].in_call && is->devices[m->device.v].dirty_next != 0,
            "the island forgets a preserved call");
    } else if (m->kind != COMMAND_ROUTE_POINT_OPEN) {
        audit_rule_always(c, own->epoch == 0 || own->epoch != m->epoch,
                          "a released device stays claimed");
    } else {
        audit_rule_always(c,
                          proc_id_eq(m->node, is->self) ? proc_id_some(seen->owner)
                                                        : device_id_eq(n->island.opened, m->device),
                          opening);
    }
}

static void on_result(void *context, uint64_t tag, const struct msg_command_result *result)
{
    struct audit_node *n = context;
    const struct island *is = &n->node->island;

    /* Requests that share a tag are answered as they are begun. */
    for (uint64_t at = is->taken; at > is->head; at--) {
        const struct island_request *r = &is->queue[(at - 1) % ISLAND_QUEUE_MAX];
        if (r->tag == tag && !r->waits) {
            judge_result(n, r, (enum reason)result->reason);
            break;
        }
    }

    n->island.results++;
    n->island.hooks.result(n->island.hooks.context, tag, result);
}

static void on_changed(void *context, const struct registry_change *change)
{
    struct audit_node *n = context;
    struct audit_island *s = &n->island;
    const struct island *is = &n->node->island;

    if (change->kind == REGISTRY_CHANGE_DEVICE) {
        const struct device_id device = change->device;
        audit_rule_safety(n->c, proc_id_some(change->node) != proc_id_some(change->was),
                          "a device changes its owner without a time between");
        audit_rule_always(n->c,
                          !proc_id_eq(change->was, is->self) ||
                              is_last(n, EVENT_CLAIM_ENDED, device) ||
                              is_last(n, EVENT_CLAIMED, device),
                          "the end of a claim is not logged");
        s->owners += term_of(device, change->node) - term_of(device, change->was);
    } else {
        audit_rule_always(n->c, proc_set_has(s->services, change->node) != change->up,
                          "the services hear the same of a CallManager twice");
        s->services ^= proc_set_of(change->node);
    }

    if (change->kind == REGISTRY_CHANGE_SERVICE && proc_id_eq(change->node, is->self)) {
        audit_rule_always(n->c, has_quorum(n) || is->now.us >= is->alone_at.us,
                          "an island begins without waiting for a quorum");
    }
    s->hooks.changed(s->hooks.context, change);
}

void audit_island_start(struct audit_node *n)
{
    n->island.hooks = n->node->island.hooks;
    n->node->island.hooks = (struct island_hooks){n, on_propose, on_lease, on_result, on_changed};
}

/* -- Events and messages. -- */

void audit_island_traced(struct audit_node *n, const struct event *e)
{
    const struct island *is = &n->node->island;
    struct audit_island *s = &n->island;
    const bool ends = e->kind == EVENT_SERVICE_STOP || e->kind == EVENT_SERVICE_CRASH;
    const bool of_link = e->kind == EVENT_LINK_UP || e->kind == EVENT_LINK_DOWN;

    if (ends && strcmp(e->text, service_text(SERVICE_CALLMANAGER)) == 0) {
        *s = (struct audit_island){.hooks = s->hooks};
    } else if (e->kind == EVENT_SERVICE_START && !incarnation_some(is->incarnation)) {
        s->results = is->taken;
    } else if (of_link && strcmp(e->text, msg_link_name(LINK_SDL)) == 0) {
        s->tables &= ~proc_set_of(e->peer);
        s->sessions &= ~proc_set_of(e->peer);
        if (e->kind == EVENT_LINK_UP && incarnation_some(is->incarnation)) {
            s->sessions |= proc_set_of(e->peer);
        }
    } else if (e->kind == EVENT_DUPLICATE) {
        s->duplicates--;
    } else if (e->kind == EVENT_CLAIM_ENDED && e->reason == REASON_OLD_COUNTER) {
        audit_rule_safety(n->c,
                          claim_at(is, e->device, is->self)->counter <
                              n->node->registry.devices[e->device.v - 1].counter,
                          "a claim is given up for a registration that is not later");
    }
}

void audit_island_sent(struct audit_node *n, struct proc_id to, const struct msg *msg)
{
    audit_rule_always(n->c, n->node->island.serving && !proc_id_eq(to, n->c.proc),
                      "an island sends before it serves, or to itself");
    if (msg->kind == MSG_SDL_OPEN_POINT) {
        n->island.opened = msg->sdl_open_point.device;
        return;
    }

    const struct msg_sdl_claims *m = &msg->sdl_claims;
    if (m->table) {
        n->island.tables |= proc_set_of(to);
        return;
    }

    audit_rule_always(n->c, m->claims_n > 0 && proc_set_has(n->island.tables, to),
                      "news of claims is empty, or comes before the table");
    for (uint32_t i = 0; i + 1 < m->claims_n; i++) {
        audit_rule_always(n->c, !is_point(&n->node->island, m->claims[i].device),
                          "the claim to a route point is held back");
    }
}

void audit_island_received(struct audit_node *n, const struct audit_input *in)
{
    const struct island *is = &n->node->island;
    const struct msg_sdl_claims *m = &in->msg->sdl_claims;
    for (uint32_t i = 0; m->table && i < m->claims_n; i++) {
        const struct claim *own = claim_at(is, m->claims[i].device, is->self);
        n->island.duplicates += own->epoch != 0 && own->serial <= is->met_at[in->from.v] &&
                                !is_point(is, m->claims[i].device);
    }
}

void audit_island_handled(struct audit_node *n, const struct audit_input *in)
{
    const struct island *is = &n->node->island;
    audit_rule_always(n->c, n->island.duplicates == 0,
                      "the logged duplicates are not those of the two tables");
    audit_rule_always(n->c, is->rejected == 0, "an island rejects a sound message");

    const struct event *duplicate = &n->last[EVENT_DUPLICATE];
    if (duplicate->at.us == n->audit->shared->heap.now_us) {
        audit_rule_always(n->c, n->last[EVENT_CLAIM_ENDED].seq > duplicate->seq,
                          "a duplicate stays claimed");
    }
    if (in->msg->kind == MSG_SDL_OPEN_POINT && is->serving) {
        audit_rule_always(
            n->c, proc_id_some(registry_owner(&is->view, in->msg->sdl_open_point.device)), opening);
    }
}

/* -- State. -- */

void audit_island_turn(struct audit_node *n, struct instant now)
{
    const struct island *is = &n->node->island;
    audit_rule_always(n->c, is->taken == is->tail && is->news.sdl_claims.claims_n == 0,
                      "the island leaves a request or its news for later");
    if (!incarnation_some(is->incarnation)) {
        return;
    }

    if (!is->serving) {
        const bool alone = !member_has_lease(&n->node->member, is->now);
        audit_rule_always(
            n->c,
            !has_quorum(n) && is->alone_at.us != INSTANT_NEVER.us &&
                (!alone || (now.us < is->alone_at.us && island_deadline(is).us == is->alone_at.us)),
            "an island does not begin to serve, or has no timer for it");
    } else if (is->head < is->taken) {
        const struct island_request *oldest = &is->queue[is->head % ISLAND_QUEUE_MAX];
        audit_rule_always(n->c,
                          oldest->waits && has_quorum(n) &&
                              island_deadline(is).us == oldest->waits_until.us,
                          "a registration waits for Raft without a quorum or a timer");
    } else {
        audit_rule_always(n->c, n->island.results == is->taken, "a request has no result, or two");
    }
}

static void look_at_claims(struct audit_node *n, struct audit_case c, struct device_id device)
{
    const struct island *is = &n->node->island;
    const struct island_device *d = &is->devices[device.v];
    const struct topology_group *group = &is->topology->groups[d->group];
    const struct registry_device *seen = &is->view.devices[device.v - 1];
    const struct claim *shown = claim_at(is, device, seen->owner);
    bool right = proc_id_some(seen->owner) ? shown->epoch == seen->epoch
                                           : seen->state != DEVICE_STATE_REGISTERED;
    bool agreed = true;

    for (uint32_t rank = 0; rank < group->members_n; rank++) {
        const struct proc_id id = group->members[rank];
        const struct claim *claim = &d->claims[rank];
        if (claim->epoch != 0) {
            const bool beaten = shown->epoch != 0 && !proc_id_eq(id, is->self) &&
                                (claim->counter < shown->counter ||
                                 (claim->counter == shown->counter && shown < claim));
            right = right && proc_set_has(n->island.services, id) && (claim == shown || beaten);
        }

        const struct node *other = n->audit->procs[id.v].parts.node;
        if (other != NULL && proc_set_has(is->sessions, id)) {
            const struct claim *theirs = &other->island.devices[device.v].claims[rank];
            agreed = agreed && theirs->epoch == claim->epoch && theirs->counter == claim->counter;
        }
    }

    audit_rule_always(c, right, "the view does not show the claim that counts");
    audit_rule_soon(c, AUDIT_CLEAR, agreed, "two nodes of an island differ about a claim");
}

/* Whether the registry says all that this node has to say about the device. */
static bool is_recorded(const struct island *is, struct device_id device)
{
    const struct registry_device *row = &is->replica->devices[device.v - 1];
    const struct claim *own = claim_at(is, device, is->self);
    const bool ours = proc_id_eq(row->owner, is->self);

    if (own->epoch == 0) {
        return !ours && !(is->devices[device.v].in_call &&
                          row->state == DEVICE_STATE_UNREGISTERED && row->epoch != 0);
    }
    if (is_point(is, device)) {
        return proc_id_some(row->owner);
    }
    return ours ? row->counter == own->counter
                : proc_id_some(row->owner) && row->counter >= own->counter;
}

static void look_at_device(struct audit_node *n, struct device_id device, bool quorum)
{
    const struct island *is = &n->node->island;
    const struct audit_case c = audit_case_of(n->audit, is->self, device.v);
    const struct island_device *d = &is->devices[device.v];
    const struct registry_device *seen = &is->view.devices[device.v - 1];
    const struct registry_device *row = &is->replica->devices[device.v - 1];

    look_at_claims(n, c, device);
    audit_rule_safety(c, seen->counter >= row->counter,
                      "the view has an older counter than the registry");
    if (quorum && d->in_flight == 0 && is->in_flight < RESTORE_IN_FLIGHT_MAX) {
        audit_rule_always(c, d->dirty_next == 0 && is_recorded(is, device),
                          "the registry differs from a claim, and nothing is proposed");
    }
    if (!proc_id_eq(seen->owner, row->owner)) {
        audit_rule_always(c, island_is_provisional(is, device) == proc_id_some(seen->owner),
                          "the island is wrong about what is provisional");
    }
}

void audit_island_look(struct audit_node *n)
{
    const struct island *is = &n->node->island;
    const struct registry *view = &is->view;
    const struct registry *replica = is->replica;
    const bool quorum = has_quorum(n) && !n->node->again;

    uint64_t owners = 0;
    for (struct device_id id = {1}; id.v <= view->devices_n; id.v++) {
        look_at_device(n, id, quorum);
        owners += term_of(id, view->devices[id.v - 1].owner);
    }

    uint64_t services = 0;
    for (uint32_t i = 0; i < n->node->config.peers_n; i++) {
        const struct proc_id id = n->node->config.peers[i].id;
        services |= view->nodes[id.v - 1].service_up[SERVICE_CALLMANAGER] ? proc_set_of(id) : 0;
    }

    audit_rule_always(n->c, owners == n->island.owners && services == n->island.services,
                      "the services were told something else than the view shows");
    audit_rule_always(n->c,
                      is->sessions == n->island.sessions &&
                          (services & ~is->sessions) == (is->serving ? proc_set_of(is->self) : 0) &&
                          n->island.tables == (is->serving ? is->sessions : 0),
                      "the island is not made of the node's sessions");
    audit_rule_always(n->c,
                      view->forwards_n == replica->forwards_n &&
                          view->settings_n == replica->settings_n &&
                          memcmp(view->forwards, replica->forwards,
                                 view->forwards_n * sizeof view->forwards[0]) == 0 &&
                          memcmp(view->settings, replica->settings,
                                 view->settings_n * sizeof view->settings[0]) == 0,
                      "the view lacks a forward or a setting");
}

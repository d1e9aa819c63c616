/* The libraft messages in flight. Only a person asks for them, so a search of the heap is fast
 * enough. */
#include "cluster/sim/sim_net_parts.h"

/* NULL: the item is not a libraft message that will arrive. */
static struct sim_packet *message_of(const struct sim_net *net, const struct sim_item *item)
{
    if (item->self != net || item->call != sim_net_on_packet) {
        return NULL;
    }

    struct sim_packet *p = item->data;
    return p->number != 0 && p->due_us != 0 ? p : NULL;
}

static const struct sim_item *item_of(const struct sim_net *net, uint32_t number)
{
    const struct sim_heap *heap = net->config.heap;
    for (size_t i = 0; i < heap->n; i++) {
        const struct sim_packet *p = message_of(net, &heap->items[i]);
        if (p != NULL && p->number == number) {
            return &heap->items[i];
        }
    }
    UNREACHABLE("the caller has found the message with sim_net_flight_next");
}

static struct sim_net_flight flight_of(const struct sim_packet *p)
{
    const struct conn *c = p->conn;
    return (struct sim_net_flight){p->number, c->ends[DIALLER], c->ends[LISTENER], p->due_us};
}

struct sim_net_flight sim_net_flight_last(const struct sim_net *net)
{
    return net->last_flight;
}

bool sim_net_flight_next(const struct sim_net *net, uint32_t after, struct sim_net_flight *ret)
{
    const struct sim_heap *heap = net->config.heap;
    bool found = false;
    for (size_t i = 0; i < heap->n; i++) {
        const struct sim_packet *p = message_of(net, &heap->items[i]);
        if (p != NULL && p->number > after && (!found || p->number < ret->number)) {
            *ret = flight_of(p);
            found = true;
        }
    }
    return found;
}

void sim_net_flight_drop(struct sim_net *net, uint32_t number)
{
    struct sim_packet *p = item_of(net, number)->data;
    p->due_us = 0;
}

struct sim_net_flight sim_net_flight_delay(struct sim_net *net, uint32_t number, int64_t by_us)
{
    struct sim_packet *p = item_of(net, number)->data;
    p->due_us += by_us;
    return flight_of(p);
}

struct sim_net_flight sim_net_flight_duplicate(struct sim_net *net, uint32_t number, int64_t by_us)
{
    const struct sim_item *item = item_of(net, number);
    const struct sim_packet *original = item->data;

    struct sim_packet *copy = sim_net_packet_new(net, &original->frame);
    copy->conn = original->conn;
    copy->number = ++net->numbered;
    copy->due_us = original->due_us + by_us;

    sim_heap_push(net->config.heap, copy->due_us, sim_net_on_packet, net, copy, item->number);
    return flight_of(copy);
}

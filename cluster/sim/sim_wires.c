#include "cluster/sim/sim_wires.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"

#define FIRST_IP       (10u << 24)
#define FIRST_DEVICE   256 /* the addresses below are those of processes */
#define HOSTS_MAX      (FIRST_DEVICE + DEVICES_MAX + 1)
#define PORTS_MAX      4
#define FIRST_PORT     32768 /* of dialled streams */
#define RETRANSMIT_US  200000
#define RETRANSMIT_MAX 120000000
#define WAITING_MAX    8192 /* arrivals at a paused host, beyond which datagrams are dropped */
#define CUT_ONE_IN     3
#define TWICE_ONE_IN   100

enum packet_kind { PACKET_SYN, PACKET_ACCEPT, PACKET_DATA, PACKET_END, PACKET_DATAGRAM };

struct packet {
    struct packet *next;
    enum packet_kind kind;
    int64_t due_us;
    struct end *to;        /* of a stream */
    struct wire_path path; /* of a datagram, as its receiver sees it */
    size_t length;
    uint8_t bytes[];
};

struct queue {
    struct packet *first, *last;
    size_t n;
};

/* One end of a stream. It is kept until sim_wires_forget, because the heap may refer to it. */
struct end {
    struct end *other;
    struct end *next;            /* of all dialling ends, to free them */
    struct sim_wires_host *host; /* NULL: nobody has the address that was dialled */
    struct wire_path path;       /* `stream` is 0 while the process does not know it */
    bool open;                   /* in the host's kernel */
    struct queue unsent;         /* sent by this end, and not yet arrived */
    bool scheduled;
    int64_t backoff_us;
};

struct slot {
    struct end *end; /* NULL: free */
    uint16_t uses;
};

struct port {
    uint16_t number;
    bool datagrams;
};

struct sim_wires_host {
    struct sim_wires *wires;
    uint32_t ip;
    struct proc_id stands_at;
    sim_wires_deliver *deliver;
    void *context;
    bool powered, paused;
    struct port ports[PORTS_MAX];
    uint16_t dials;
    struct slot *slots; /* slot n is slots[n - 1] */
    uint32_t slots_n;
    struct queue waiting; /* arrived, and not yet delivered */
};

struct sim_wires {
    struct sim_heap *heap;
    struct sim_net *net;
    struct rand_state rand;
    struct end *ends;
    struct sim_wires_host **hosts; /* by address */
    size_t hosts_n;
};

/* -- Packets. -- */

static struct packet *packet_new(enum packet_kind kind, const void *bytes, size_t length)
{
    struct packet *p = memory_bytes(sizeof *p + length);
    *p = (struct packet){.kind = kind, .length = length};
    if (length > 0) {
        memcpy(p->bytes, bytes, length);
    }
    return p;
}

static void queue_put(struct queue *q, struct packet *p)
{
    p->next = NULL;
    *(q->first == NULL ? &q->first : &q->last->next) = p;
    q->last = p;
    q->n++;
}

static struct packet *queue_take(struct queue *q)
{
    struct packet *p = q->first;
    q->first = p->next;
    q->n--;
    return p;
}

static void queue_clear(struct queue *q)
{
    while (q->first != NULL) {
        free(queue_take(q));
    }
}

static struct sim_wires_host *host_at(const struct sim_wires *w, uint32_t ip)
{
    return ip - FIRST_IP < w->hosts_n ? w->hosts[ip - FIRST_IP] : NULL;
}

static struct port *port_of(struct sim_wires_host *h, uint16_t number)
{
    for (size_t i = 0; i < PORTS_MAX; i++) {
        if (h->ports[i].number == number) {
            return &h->ports[i];
        }
    }
    return NULL;
}

static bool reaches(const struct sim_wires_host *from, const struct sim_wires_host *to)
{
    return to->powered &&
           sim_net_open(to->wires->net, SIM_WIRE_VISIBLE, from->stands_at, to->stands_at);
}

/* -- Streams, as the kernels see them. -- */

static sim_call on_due;

static void transmit(struct end *from, struct packet *p)
{
    if (from->other->host == NULL) {
        free(p);
        return;
    }

    struct sim_wires *w = from->host->wires;
    p->to = from->other;
    p->due_us = w->heap->now_us +
                sim_net_draw_delay(w->net, &w->rand, from->host->stands_at, p->to->host->stands_at);
    queue_put(&from->unsent, p);

    if (!from->scheduled) {
        from->scheduled = true;
        sim_heap_push(w->heap, p->due_us, on_due, w, from, 0);
    }
}

/* The process loses its id of the stream, and the kernel its state. */
static void forget(struct end *e)
{
    if (e->path.stream != 0) {
        e->host->slots[wire_slot(e->path.stream) - 1].end = NULL;
    }
    e->path.stream = 0;
    e->open = false;
}

static void reset(struct end *e)
{
    forget(e);
    queue_clear(&e->unsent);
    transmit(e, packet_new(PACKET_END, NULL, 0));
}

static bool give_id(struct end *e)
{
    struct sim_wires_host *h = e->host;
    uint32_t i = 0;
    while (i < h->slots_n && h->slots[i].end != NULL) {
        i++;
    }
    if (i == WIRE_STREAMS_MAX) {
        return false;
    }
    if (i == h->slots_n) {
        h->slots = memory_append(h->slots, &h->slots_n, &(struct slot){0}, 1, sizeof h->slots[0]);
    }

    h->slots[i].end = e;
    e->path.stream = (uint32_t)++h->slots[i].uses << 16 | (i + 1);
    return true;
}

/* -- Delivery to the process. -- */

static void deliver_packet(struct sim_wires_host *h, const struct packet *p)
{
    struct sim_wires_event event = {SIM_WIRES_BYTES, p->path, p->bytes, p->length};
    if (p->kind == PACKET_DATAGRAM) {
        if (port_of(h, p->path.port) != NULL) {
            h->deliver(h->context, &event);
        }
        return;
    }

    struct end *e = p->to;
    if (p->kind == PACKET_SYN && (port_of(h, e->path.port) == NULL || !give_id(e))) {
        reset(e);
    }
    if (e->path.stream == 0) {
        return;
    }

    event.path = e->path;
    if (p->kind == PACKET_END) {
        event.kind = SIM_WIRES_CLOSED;
        forget(e);
    } else if (p->kind != PACKET_DATA) {
        event.kind = SIM_WIRES_OPENED;
    }
    h->deliver(h->context, &event);
}

static void deliver_waiting(void *, void *data, uint64_t)
{
    struct sim_wires_host *h = data;

    while (h->waiting.first != NULL && !h->paused) {
        struct packet *p = queue_take(&h->waiting);
        deliver_packet(h, p);
        free(p);
    }
}

static void receive(struct sim_wires_host *h, struct packet *p)
{
    queue_put(&h->waiting, p);
    deliver_waiting(NULL, h, 0);
}

static void arrive(struct packet *p)
{
    struct end *e = p->to;
    if (p->kind == PACKET_SYN && port_of(e->host, e->path.port) != NULL) {
        e->open = true;
        transmit(e, packet_new(PACKET_ACCEPT, NULL, 0));
    }

    if (e->open) {
        receive(e->host, p);
        return;
    }

    if (p->kind != PACKET_END && e->unsent.first == NULL) {
        reset(e);
    }
    free(p);
}

/* The sender's own kernel rejects the packet. */
static void reject(struct end *from)
{
    queue_clear(&from->unsent);
    if (from->open) {
        struct packet *p = packet_new(PACKET_END, NULL, 0);
        p->to = from;
        receive(from->host, p);
    }
}

/* Whether a packet gets through now. A handshake needs the way back, too. */
static bool passes(const struct end *from, const struct packet *p)
{
    const struct sim_wires_host *a = from->host, *b = from->other->host;
    return reaches(a, b) && (p->kind != PACKET_SYN || reaches(b, a));
}

static void on_due(void *self, void *data, uint64_t)
{
    struct sim_wires *w = self;
    struct end *from = data;
    const int64_t now_us = w->heap->now_us;

    /* The bytes that are due together travel in one segment. */
    const bool lost =
        sim_net_draw_loss(w->net, &w->rand, from->host->stands_at, from->other->host->stands_at);
    while (from->unsent.first != NULL && from->unsent.first->due_us <= now_us) {
        struct packet *p = from->unsent.first;
        if (sim_net_refuses(w->net, from->host->stands_at, p->to->host->stands_at)) {
            reject(from);
        } else if (!lost && passes(from, p)) {
            from->backoff_us = 0;
            arrive(queue_take(&from->unsent));
        } else {
            from->backoff_us = min(max(2 * from->backoff_us, RETRANSMIT_US), RETRANSMIT_MAX);
            p->due_us = now_us + from->backoff_us;
        }
    }

    from->scheduled = from->unsent.first != NULL;
    if (from->scheduled) {
        sim_heap_push(w->heap, from->unsent.first->due_us, on_due, w, from, 0);
    }
}

/* -- Datagrams. -- */

static void on_datagram(void *self, void *data, uint64_t ip)
{
    struct packet *p = data;
    struct sim_wires_host *h = host_at(self, (uint32_t)ip);
    const struct port *port = port_of(h, p->path.port);

    if (port != NULL && port->datagrams && h->waiting.n < WAITING_MAX) {
        receive(h, p);
    } else {
        free(p);
    }
}

static void send_datagram(struct sim_wires_host *h, const struct wire_path *path, const void *bytes,
                          size_t length)
{
    struct sim_wires *w = h->wires;
    const struct sim_wires_host *to = host_at(w, path->peer.ip);
    const struct port *port = port_of(h, path->port);
    if (port == NULL || !port->datagrams || to == NULL || !reaches(h, to)) {
        return;
    }

    const int32_t loss_ppm = sim_net_loss(w->net, SIM_WIRE_VISIBLE, h->stands_at, to->stands_at);
    if (rand_between(&w->rand, 0, 999999) < loss_ppm) {
        return;
    }

    for (int copies = rand_below(&w->rand, TWICE_ONE_IN) == 0 ? 2 : 1; copies > 0; copies--) {
        const int64_t us = sim_net_draw_delay(w->net, &w->rand, h->stands_at, to->stands_at);
        struct packet *p = packet_new(PACKET_DATAGRAM, bytes, length);
        p->path = (struct wire_path){.port = path->peer.port, .peer = {h->ip, path->port}};
        sim_heap_push(w->heap, w->heap->now_us + us, on_datagram, w, p, to->ip);
    }
}

/* -- The effects. -- */

static struct end *end_of(const struct sim_wires_host *h, uint32_t stream)
{
    const uint32_t slot = wire_slot(stream);
    struct end *e = slot >= 1 && slot <= h->slots_n ? h->slots[slot - 1].end : NULL;
    return e != NULL && e->path.stream == stream ? e : NULL;
}

static void wire_listen(void *context, uint16_t number, bool datagrams, bool on)
{
    struct sim_wires_host *h = context;
    struct port *port = port_of(h, number);
    if (on && port == NULL) {
        port = port_of(h, 0);
        ASSERT(port != NULL);
        *port = (struct port){number, datagrams};
    }
    if (on || port == NULL) {
        return;
    }

    *port = (struct port){0};
    for (uint32_t i = 0; i < h->slots_n; i++) {
        if (h->slots[i].end != NULL && h->slots[i].end->path.port == number) {
            reset(h->slots[i].end);
        }
    }
}

static uint32_t wire_dial(void *context, uint16_t port, struct endpoint to)
{
    struct sim_wires_host *h = context;
    struct sim_wires *w = h->wires;
    if (port == 0 || port_of(h, port) == NULL) {
        return 0;
    }

    struct end *e = memory_new(2, sizeof *e);
    const struct endpoint source = {h->ip, (uint16_t)(FIRST_PORT + h->dials++ % FIRST_PORT)};
    e[0] = (struct end){.other = &e[1], .next = w->ends, .host = h, .path = {0, port, to}};
    e[1] = (struct end){.other = &e[0], .host = host_at(w, to.ip), .path = {0, to.port, source}};
    w->ends = e;

    if (give_id(e)) {
        e->open = true;
        transmit(e, packet_new(PACKET_SYN, NULL, 0));
    }
    return e->path.stream;
}

static void wire_send(void *context, const struct wire_path *path, const void *bytes, size_t length)
{
    struct sim_wires_host *h = context;
    if (path->stream == 0) {
        send_datagram(h, path, bytes, length);
        return;
    }

    struct end *e = end_of(h, path->stream);
    struct rand_state *rand = &h->wires->rand;
    for (size_t at = 0; e != NULL && at < length;) {
        size_t n = length - at;
        if (rand_below(rand, CUT_ONE_IN) == 0) {
            n = 1 + rand_below(rand, n);
        }

        transmit(e, packet_new(PACKET_DATA, (const uint8_t *)bytes + at, n));
        at += n;
    }
}

static void wire_close(void *context, uint32_t stream)
{
    struct end *e = end_of(context, stream);
    if (e == NULL) {
        return;
    }

    if (e->unsent.first != NULL && e->unsent.first->kind == PACKET_SYN) {
        queue_clear(&e->unsent); /* the peer never hears of it */
    } else {
        transmit(e, packet_new(PACKET_END, NULL, 0));
    }
    forget(e);
}

static uint32_t wire_address_of(void *, struct proc_id proc)
{
    return sim_wires_proc_ip(proc);
}

static uint32_t wire_address(void *context)
{
    const struct sim_wires_host *h = context;
    return h->ip;
}

struct wire_effects sim_wires_effects(void)
{
    return (struct wire_effects){.listen = wire_listen,
                                 .dial = wire_dial,
                                 .send = wire_send,
                                 .close = wire_close,
                                 .address = wire_address,
                                 .address_of = wire_address_of};
}

void sim_wires_enter(const struct sim_wires_event *event, const struct wire_entries *entries,
                     void *self, struct instant now)
{
    switch (event->kind) {
    case SIM_WIRES_OPENED:
        entries->opened(self, now, &event->path);
        return;
    case SIM_WIRES_BYTES:
        entries->bytes(self, now, &event->path, event->bytes, event->length);
        return;
    case SIM_WIRES_CLOSED:
        entries->closed(self, now, &event->path);
        return;
    }
    UNREACHABLE("every kind of news is listed");
}

/* -- Hosts. -- */

uint32_t sim_wires_proc_ip(struct proc_id proc)
{
    return FIRST_IP + proc.v;
}

uint32_t sim_wires_device_ip(struct device_id device)
{
    return FIRST_IP + FIRST_DEVICE + device.v;
}

struct sim_wires_host *sim_wires_host(struct sim_wires *w, uint32_t ip, struct proc_id stands_at,
                                      sim_wires_deliver *deliver, void *context)
{
    ASSERT(ip - FIRST_IP < HOSTS_MAX && host_at(w, ip) == NULL);
    struct sim_wires_host *h = memory_new(1, sizeof *h);
    *h = (struct sim_wires_host){
        .wires = w, .ip = ip, .stands_at = stands_at, .deliver = deliver, .context = context};

    const size_t at = ip - FIRST_IP;
    if (at >= w->hosts_n) {
        const size_t n = 2 * at + 1;
        w->hosts = memory_more(w->hosts, n, sizeof *w->hosts);
        memset(w->hosts + w->hosts_n, 0, (n - w->hosts_n) * sizeof *w->hosts);
        w->hosts_n = n;
    }
    w->hosts[at] = h;
    return h;
}

void sim_wires_start(struct sim_wires_host *h)
{
    h->powered = true;
}

void sim_wires_end(struct sim_wires_host *h, enum sim_end how)
{
    for (struct end *pair = h->wires->ends; pair != NULL; pair = pair->next) {
        for (struct end *e = pair; e < pair + 2; e++) {
            if (e->host == h && how == SIM_END_SILENT) {
                forget(e);
                queue_clear(&e->unsent);
            } else if (e->host == h && e->open) {
                reset(e);
            }
        }
    }

    queue_clear(&h->waiting);
    memset(h->ports, 0, sizeof h->ports);
    h->powered = how == SIM_END_CLOSED;
    h->paused = false;
}

void sim_wires_pause(struct sim_wires_host *h, bool on)
{
    struct sim_heap *heap = h->wires->heap;
    h->paused = on;
    if (!on && h->waiting.first != NULL) {
        sim_heap_push(heap, heap->now_us, deliver_waiting, h->wires, h, 0);
    }
}

struct sim_wires *sim_wires_new(struct sim_heap *heap, struct sim_net *net, uint64_t seed)
{
    struct sim_wires *w = memory_new(1, sizeof *w);
    w->heap = heap;
    w->net = net;
    w->rand.v = seed;
    return w;
}

static bool is_over(const struct end *e)
{
    return !e->open && !e->scheduled && e->unsent.first == NULL &&
           (e->host == NULL || e->host->waiting.first == NULL);
}

void sim_wires_forget(struct sim_wires *w)
{
    for (struct end **link = &w->ends; *link != NULL;) {
        struct end *pair = *link;
        if (is_over(&pair[0]) && is_over(&pair[1])) {
            *link = pair->next;
            free(pair);
        } else {
            link = &pair->next;
        }
    }
}

void sim_wires_free(struct sim_wires **wires)
{
    struct sim_wires *w = *wires;
    for (size_t i = 0; i < w->heap->n; i++) {
        if (w->heap->items[i].call == on_datagram) {
            free(w->heap->items[i].data);
        }
    }

    while (w->ends != NULL) {
        struct end *pair = w->ends;
        w->ends = pair->next;
        queue_clear(&pair[0].unsent);
        queue_clear(&pair[1].unsent);
        free(pair);
    }

    for (size_t i = 0; i < w->hosts_n; i++) {
        if (w->hosts[i] != NULL) {
            queue_clear(&w->hosts[i]->waiting);
            free(w->hosts[i]->slots);
            free(w->hosts[i]);
        }
    }

    free(w->hosts);
    free(w);
    *wires = NULL;
}

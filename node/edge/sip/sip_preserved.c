#include "node/edge/sip/sip_preserved.h"

#include "node/base/memory.h"
#include "node/base/proc_set.h"

#include <stdio.h>

#define SILENCE_MS 4000  /* then a question is asked anew, perhaps over a new flow */
#define CSEQ_ROOM  10000 /* for the requests of one node; the next begins above them */
#define REF_MARK   (UINT64_C(1) << 62)

struct talk {
    struct msg_sdl_dialog *dialog; /* NULL: a free slot */
    bool own;                      /* this node has the call itself */
    bool bars;                     /* the phone counts as being in it */
    uint32_t cseq, asked;          /* of our next request; and how many went before it */
    struct instant since;          /* when it was copied, or first asked about */
};

struct sip_preserved {
    struct sip_edge *edge;
    uint64_t nodes; /* with an SDL session */
    struct alarm alarm;
    void *alarm_memory;
    uint32_t talks_n;
    struct talk talks[]; /* SIP_PRESERVED_DIALOGS for each agent */
};

struct sip_preserved *sip_preserved_new(struct sip_edge *e)
{
    const uint32_t n = e->config.topology->agents_n * SIP_PRESERVED_DIALOGS;
    struct sip_preserved *p = memory_new(1, sizeof *p + n * sizeof p->talks[0]);
    p->edge = e;
    p->talks_n = n;
    p->alarm_memory = memory_bytes(alarm_size(n + 1));
    alarm_init(&p->alarm, n + 1, p->alarm_memory);
    return p;
}

void sip_preserved_free(struct sip_preserved *p)
{
    if (p == NULL) {
        return;
    }

    for (uint32_t i = 0; i < p->talks_n; i++) {
        free(p->talks[i].dialog);
    }
    free(p->alarm_memory);
    free(p);
}

/* ---- The table ---- */

/* The phone's first slot; NULL if it is no agent's SIP phone. */
static struct talk *talks_of(struct sip_preserved *p, struct device_id phone)
{
    const struct topology *t = p->edge->config.topology;
    if (topology_sip_user(t, phone)[0] == '\0' || t->phones[phone.v - 1].agent == 0) {
        return NULL;
    }
    return &p->talks[(size_t)(t->phones[phone.v - 1].agent - 1) * SIP_PRESERVED_DIALOGS];
}

static struct talk *find(struct talk *talks, uint64_t identity)
{
    for (size_t i = 0; talks != NULL && i < SIP_PRESERVED_DIALOGS; i++) {
        if (talks[i].dialog != NULL && talks[i].dialog->identity == identity) {
            return &talks[i];
        }
    }
    return NULL;
}

static bool is_served(const struct sip_preserved *p, const struct talk *t)
{
    return sip_binding_epoch(p->edge, t->dialog->device) != 0;
}

static void ask_in(struct sip_preserved *p, const struct talk *t, int64_t ms)
{
    alarm_set(&p->alarm, (uint32_t)(t - p->talks), instant_add(p->edge->now, duration_ms(ms)));
}

static void trace(const struct sip_preserved *p, const struct talk *t, enum event_kind kind,
                  enum reason reason)
{
    const struct msg_sdl_dialog *d = t->dialog;
    world_trace(p->edge->config.world,
                &(struct event){.kind = kind,
                                .device = d->device,
                                .call = d->call,
                                .epoch = t->bars ? sip_binding_epoch(p->edge, d->device) : 0,
                                .reason = reason,
                                .value = (int64_t)(uint32_t)d->identity});
}

static void tell_nodes(struct sip_preserved *p, uint64_t nodes, const struct msg_sdl_dialog *d)
{
    PROC_SET_EACH (node, nodes) {
        struct msg *m = sip_edge_out(p->edge, MSG_SDL_DIALOG, d->call.v);
        m->sdl_dialog = *d;
        world_send(p->edge->config.world, LINK_SDL, node, m);
    }
}

/* The CallManager knows before the phone registers, so no call can slip in between. */
static void set_bars(struct sip_preserved *p, struct talk *t, bool bars)
{
    const struct device_id phone = t->dialog->device;
    const struct talk *talks = talks_of(p, phone);
    ASSERT(talks != NULL);
    if (t->bars == bars) {
        return;
    }

    t->bars = bars;
    struct msg *m = sip_edge_out(p->edge, MSG_STATION_PRESERVED, phone.v);
    m->station_preserved = (struct msg_station_preserved){.device = phone};
    for (size_t i = 0; i < SIP_PRESERVED_DIALOGS; i++) {
        if (talks[i].bars) {
            m->station_preserved.call = talks[i].dialog->call;
        }
    }
    sip_edge_station(p->edge, m);
}

static void drop(struct sip_preserved *p, struct talk *t, enum reason reason)
{
    trace(p, t, EVENT_TALK_OVER, reason);
    set_bars(p, t, false);

    alarm_set(&p->alarm, (uint32_t)(t - p->talks), INSTANT_NEVER);
    free(t->dialog);
    *t = (struct talk){0};
}

static void finish(struct sip_preserved *p, struct talk *t, enum reason reason)
{
    const struct msg_sdl_dialog over = {.device = t->dialog->device,
                                        .call = t->dialog->call,
                                        .identity = t->dialog->identity,
                                        .over = true};
    tell_nodes(p, p->nodes, &over);
    drop(p, t, reason);
}

static struct talk *add(struct sip_preserved *p, struct talk *talks, const struct msg_sdl_dialog *d)
{
    struct talk *t = talks;
    for (size_t i = 1; i < SIP_PRESERVED_DIALOGS; i++) {
        if (t->own || (!talks[i].own && talks[i].since.us < t->since.us)) {
            t = &talks[i];
        }
    }
    if (t->dialog != NULL) {
        drop(p, t, REASON_FULL);
    }

    *t = (struct talk){.dialog = memory_new(1, sizeof *d), .since = p->edge->now};
    *t->dialog = *d;
    return t;
}

/* ---- This node's calls ---- */

/* A message takes only clean text, but a phone may send any bytes as its name. Route lines become
 * one line. Returns false if the text is too long. */
static bool fetch(struct sip_edge *e, struct sip_stored stored, char *ret, size_t size)
{
    static const char next_route[] = "\r\nRoute:";
    sip_writer_reset(&e->writer);
    sip_store_get(e->store, stored, &e->writer);
    if (!sip_text_copy(sip_writer_all(&e->writer), ret, size)) {
        return false;
    }

    for (char *c = ret; *c != '\0'; c++) {
        if (strncmp(c, next_route, strlen(next_route)) == 0) {
            memset(c, ' ', strlen(next_route));
            *c = ',';
        } else if ((unsigned char)*c < ' ' || (unsigned char)*c > '~') {
            *c = ' ';
        }
    }
    return true;
}

void sip_preserved_share(struct sip_preserved *p, const struct sip_call *c)
{
    const struct sip_dialog *from = &c->dialog;
    struct talk *talks = talks_of(p, c->device);
    if (talks == NULL || find(talks, from->identity) != NULL) {
        return;
    }

    struct msg_sdl_dialog d = {.device = c->device,
                               .call = c->call,
                               .identity = from->identity,
                               .cseq = from->cseq + CSEQ_ROOM};
    if (!fetch(p->edge, from->call_id, d.call_id, sizeof d.call_id) ||
        !fetch(p->edge, from->from, d.from, sizeof d.from) ||
        !fetch(p->edge, from->to, d.to, sizeof d.to) ||
        !fetch(p->edge, from->routes, d.routes, sizeof d.routes)) {
        return;
    }

    struct talk *t = add(p, talks, &d);
    t->own = true;
    trace(p, t, EVENT_TALK_SHARED, REASON_NONE);
    tell_nodes(p, p->nodes, &d);
}

void sip_preserved_end(struct sip_preserved *p, const struct sip_call *c)
{
    struct talk *t = find(talks_of(p, c->device), c->dialog.identity);
    if (t != NULL && t->own) {
        finish(p, t, c->reason);
    }
}

static void await(struct sip_preserved *p, struct talk *t)
{
    set_bars(p, t, true);
    if (is_served(p, t)) {
        trace(p, t, EVENT_TALK_AWAITED, REASON_NONE);
    }
}

void sip_preserved_moved(struct sip_preserved *p, struct device_id phone)
{
    struct talk *talks = talks_of(p, phone);
    for (size_t i = 0; talks != NULL && i < SIP_PRESERVED_DIALOGS; i++) {
        struct talk *t = &talks[i];
        if (t->dialog != NULL) {
            t->own = false;
            t->asked = 0;
            await(p, t);
            ask_in(p, t, 0);
        }
    }
}

/* ---- Other nodes ---- */

/* Copies are passed on too, since the node that made one may be the one that has restarted. */
void sip_preserved_link(struct sip_preserved *p, struct proc_id node, bool up)
{
    if (p == NULL) {
        return;
    }
    if (!up) {
        p->nodes &= ~proc_set_of(node);
        return;
    }

    p->nodes |= proc_set_of(node);
    for (const struct talk *t = p->talks; t < p->talks + p->talks_n; t++) {
        if (t->dialog != NULL) {
            tell_nodes(p, proc_set_of(node), t->dialog);
        }
    }
}

void sip_preserved_take(struct sip_preserved *p, struct instant now, const struct msg_sdl_dialog *m)
{
    struct talk *talks = p != NULL ? talks_of(p, m->device) : NULL;
    if (talks == NULL) {
        return;
    }

    struct talk *t = find(talks, m->identity);
    p->edge->now = now;
    if (m->over) {
        if (t != NULL && !t->own) {
            drop(p, t, REASON_NONE);
        }
    } else if (t == NULL) {
        /* A late copy may be stale, and must not log an agent out before the phone confirms it. */
        t = add(p, talks, m);
        set_bars(p, t, !is_served(p, t));
        ask_in(p, t, 0);
    } else if (m->cseq > t->dialog->cseq) {
        t->dialog->cseq = m->cseq;
    }
}

/* ---- The phone ---- */

static void request(struct sip_preserved *p, struct talk *t, enum sip_method method)
{
    struct msg_sdl_dialog *d = t->dialog;
    struct wire_path path;
    char uri[SIP_URI_MAX + 1];
    if (!sip_binding_reach(p->edge, d->device, &path, uri)) {
        return;
    }

    if (t->asked++ == 0) {
        t->since = p->edge->now;
        t->cseq = d->cseq;
        d->cseq += CSEQ_ROOM;
        tell_nodes(p, p->nodes, d);
    }

    char routes[sizeof d->routes + 2] = "";
    if (d->routes[0] != '\0') {
        snprintf(routes, sizeof routes, "%s\r\n", d->routes);
    }

    const struct sip_request r = {.method = method,
                                  .path = path,
                                  .uri = sip_text_of(uri),
                                  .from = sip_text_of(d->from),
                                  .to = sip_text_of(d->to),
                                  .call_id = sip_text_of(d->call_id),
                                  .cseq = t->cseq++,
                                  .content.headers = sip_text_of(routes)};
    const struct sip_owner owner = {.ref = REF_MARK | (uint64_t)(t - p->talks)};
    (void)sip_transaction_request(p->edge, &r, owner); /* without room, it is as if it was lost */
}

bool sip_preserved_hang_up(struct sip_preserved *p, struct device_id phone)
{
    struct talk *talks = talks_of(p, phone);
    bool any = false;

    for (size_t i = 0; talks != NULL && i < SIP_PRESERVED_DIALOGS; i++) {
        if (talks[i].bars && is_served(p, &talks[i])) {
            request(p, &talks[i], SIP_METHOD_BYE);
            finish(p, &talks[i], REASON_HUNG_UP);
            any = true;
        }
    }
    return any;
}

bool sip_preserved_owns(struct sip_owner owner)
{
    return (owner.ref & REF_MARK) != 0;
}

static bool is_about(const struct talk *t, const struct sip_message *m)
{
    return t->dialog != NULL && !t->own && sip_text_is(m->call_id, t->dialog->call_id);
}

void sip_preserved_response(struct sip_preserved *p, struct sip_owner owner,
                            const struct sip_message *m)
{
    struct talk *t = &p->talks[owner.ref & ~REF_MARK];
    if (!is_about(t, m) || m->status < 200) {
        return;
    }
    if (m->status == 481) {
        finish(p, t, REASON_NO_CALL);
        return;
    }

    if (!t->bars && m->method == SIP_METHOD_INFO) {
        await(p, t);
    }
    ask_in(p, t, SIP_PRESERVED_ASK_MS);
}

void sip_preserved_bye(struct sip_preserved *p, const struct sip_message *m)
{
    char tag[SIP_TAG_LEN];
    if (m->to.tag.n != sizeof tag - 1 || !sip_text_copy(m->to.tag, tag, sizeof tag)) {
        return;
    }

    for (struct talk *t = p->talks; t < p->talks + p->talks_n; t++) {
        if (is_about(t, m) && strstr(t->dialog->from, tag) != NULL) {
            finish(p, t, REASON_HUNG_UP);
        }
    }
}

struct instant sip_preserved_deadline(const struct sip_preserved *p)
{
    return alarm_next(&p->alarm);
}

void sip_preserved_tick(struct sip_preserved *p)
{
    const struct instant now = p->edge->now;
    uint32_t slot = 0;

    while (alarm_due(&p->alarm, now, &slot)) {
        struct talk *t = &p->talks[slot];
        if (!is_served(p, t)) {
            alarm_set(&p->alarm, slot, INSTANT_NEVER);
        } else if (t->asked > 0 &&
                   duration_to_ms(instant_since(now, t->since)) >= SIP_CALL_PRESERVED_MS) {
            finish(p, t, REASON_TIMEOUT);
        } else {
            /* Some phones answer any OPTIONS with 200, and some know no INFO. */
            request(p, t, t->asked % 2 == 0 ? SIP_METHOD_INFO : SIP_METHOD_OPTIONS);
            ask_in(p, t, SILENCE_MS);
        }
    }
}

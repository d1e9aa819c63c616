#include "tests/unit/node/role/icm/icm_pair.h"

#include "node/base/directory.h"
#include "node/base/minmax.h"
#include "proto/codec.h"
#include "proto/record.h"

struct pair_side *pair_of(struct pair *p, struct proc_id side)
{
    ASSERT(side.v == PAIR_ICMA.v || side.v == PAIR_ICMB.v);
    return &p->sides[side.v - PAIR_ICMA.v];
}

static struct proc_id id_of(const struct pair *p, const struct pair_side *s)
{
    return s == &p->sides[0] ? PAIR_ICMA : PAIR_ICMB;
}

static struct pair *the_pair; /* for on_send, whose context is only a side */

static struct pair_packed pack(const struct msg *msg)
{
    struct pair_packed p = {.kind = msg->kind};
    enum err err = codec_pack_message(msg, p.bytes, sizeof p.bytes, &p.len);
    ASSERT(err == ERR_OK);
    return p;
}

/* Valid until the next call. */
static const struct msg *unpack(const struct pair_packed *p)
{
    static struct msg msg;
    enum err err = codec_unpack_message(p->bytes, p->len, &msg);
    ASSERT(err == ERR_OK);
    return &msg;
}

static int64_t key_of(const struct pair_packed *p)
{
    return record_recovery_key(unpack(p));
}

static uint32_t call_key_of(const struct pair_packed *p)
{
    return (uint32_t)unpack(p)->record_tcd.icr_call_key;
}

static bool is_pg(struct proc_id proc)
{
    return proc.v == PAIR_PGA.v || proc.v == PAIR_PGB.v;
}

static void pg_receives(struct pair *p, struct proc_id from, struct proc_id to,
                        const struct msg *msg)
{
    struct pair_received received = {.from = from, .to = to, .kind = msg->kind};
    if (msg->kind == MSG_ROUTE_ANSWER) {
        received.answer = msg->route_answer;
    } else if (msg->kind == MSG_PG_GRANT) {
        received.grant = msg->pg_grant;
    } else if (msg->kind == MSG_PG_PATH) {
        received.open = msg->pg_path.open;
    } else if (msg->kind == MSG_RECORD_ACK) {
        received.acked = msg->record_ack.outbox;
    }

    ASSERT(p->received_n < PAIR_RECEIVED_MAX);
    p->received[p->received_n++] = received;
}

static void on_send(void *context, enum link link, struct proc_id to, const struct msg *msg)
{
    struct pair *p = the_pair;
    struct pair_side *s = context;

    if (is_pg(to)) {
        if (s->mds.linked[to.v] || !proc_id_some(s->mds.peer)) {
            pg_receives(p, id_of(p, s), to, msg);
        }
        return;
    }

    if (!(link == LINK_PRIVATE ? p->private_up : p->visible_up) || !pair_of(p, to)->alive) {
        return;
    }

    ASSERT(p->mail_n < PAIR_MAIL_MAX);
    p->mail[p->mail_n++] =
        (struct pair_mail){.link = link, .from = id_of(p, s), .to = to, .msg = pack(msg)};
}

static void on_trace(void *, const struct event *)
{
}

static uint64_t on_store(void *context, const struct msg *msg)
{
    struct pair_side *s = context;
    ASSERT(s->stored_n < PAIR_STORED_MAX);
    s->stored[s->stored_n++] = pack(msg);
    return s->stored_n;
}

static bool is_row(const struct pair_side *s, uint32_t i)
{
    if (s->stored[i].kind != MSG_RECORD_TCD) {
        return false;
    }

    uint32_t key = call_key_of(&s->stored[i]);
    for (uint32_t k = 0; k < i; k++) { /* only the first row with a given key counts */
        if (s->stored[k].kind == MSG_RECORD_TCD && call_key_of(&s->stored[k]) == key) {
            return false;
        }
    }
    return true;
}

static void on_rows(void *context, struct world_rows *ret_rows)
{
    struct pair_side *s = context;
    *ret_rows = (struct world_rows){0};
    for (uint32_t i = 0; i < s->durable_n; i++) {
        if (is_row(s, i)) {
            int64_t key = key_of(&s->stored[i]);
            int64_t *last = &ret_rows->last[key & 1];
            *last = max(*last, key);
            ret_rows->tcd++;
        }
    }
}

static bool on_row_after(void *context, int64_t after, const int64_t held[2], struct msg *ret_msg)
{
    struct pair_side *s = context;
    int64_t best = INT64_MAX;
    for (uint32_t i = 0; i < s->durable_n; i++) {
        int64_t key = is_row(s, i) ? key_of(&s->stored[i]) : 0;
        if (key > after && key > held[key & 1] && key < best) {
            best = key;
            *ret_msg = *unpack(&s->stored[i]);
        }
    }

    s->served += best != INT64_MAX;
    return best != INT64_MAX;
}

void pair_make(struct pair *p)
{
    topology_deinit(&p->topology);
    memset(p, 0, sizeof *p);
    the_pair = p;
    p->now.us = 1000000;

    struct topology *t = &p->topology;
    enum err err = topology_profile("lab", &t->timers);
    ASSERT(err == ERR_OK);

    t->procs_n = 5;
    t->procs[0] =
        (struct topology_proc){.name = "pga", .kind = PROC_PG, .side = SIDE_A, .pair = 5000};
    t->procs[1] =
        (struct topology_proc){.name = "pgb", .kind = PROC_PG, .side = SIDE_B, .pair = 5000};
    t->procs[2] = (struct topology_proc){.name = "icma", .kind = PROC_ICM, .side = SIDE_A};
    t->procs[3] = (struct topology_proc){.name = "icmb", .kind = PROC_ICM, .side = SIDE_B};
    t->procs[4] = (struct topology_proc){.name = "sub1", .kind = PROC_NODE};

    directory_add_phones(t, "2001", 4, (struct topology_phone){0});
    directory_add_skill(t, (struct topology_skill){.name = "sales", .number = 7001});
    directory_add_dialled(t,
                          (struct topology_dialled){.number = "80001", .skill = 0, .pair = 5000});
    directory_add_agents(t, (struct topology_agent){.id = {5001}, .phone = {1}, .pair = 5000}, 4,
                         false);
}

/* -- Time and links. -- */

static bool can_commit(const struct pair_side *s)
{
    return s->alive && !s->holds_disk && s->durable_n < s->stored_n;
}

static void commit(struct pair *p, struct pair_side *s)
{
    if (can_commit(s)) {
        s->durable_n = s->stored_n;
        mds_stored(&s->mds, p->now, s->durable_n);
    }
}

static bool deliver(struct pair *p)
{
    if (p->mail_n == 0) {
        return false;
    }

    static struct pair_mail mail;
    mail = p->mail[0];
    p->mail_n--;
    memmove(&p->mail[0], &p->mail[1], p->mail_n * sizeof p->mail[0]);

    struct pair_side *to = pair_of(p, mail.to);
    if (to->alive) {
        static struct msg msg;
        msg = *unpack(&mail.msg);
        if (msg.kind == MSG_MDS_END && p->wrong_sums > 0) {
            p->wrong_sums--;
            msg.mds_end.sum++;
        }
        mds_message(&to->mds, p->now, mail.link, mail.from, &msg);
    }
    return true;
}

void pair_settle(struct pair *p)
{
    bool more = true;
    while (more) {
        while (deliver(p)) {
        }
        commit(p, &p->sides[0]);
        commit(p, &p->sides[1]);
        more = p->mail_n > 0 || can_commit(&p->sides[0]) || can_commit(&p->sides[1]);
    }
}

void pair_pass(struct pair *p, uint32_t ms, struct proc_id asleep)
{
    for (uint32_t t = 0; t < ms; t += 50) {
        p->now = instant_add(p->now, duration_ms(50));
        for (unsigned i = 0; i < 2; i++) {
            struct pair_side *s = &p->sides[i];
            if (s->alive && id_of(p, s).v != asleep.v &&
                instant_reached(p->now, mds_deadline(&s->mds))) {
                mds_tick(&s->mds, p->now);
            }
        }
        if (!proc_id_some(asleep)) {
            pair_settle(p);
        }
    }
}

static void both_links(struct pair *p, enum link link, bool up)
{
    p->mail_n = 0;
    for (unsigned i = 0; i < 2; i++) {
        struct pair_side *s = &p->sides[i];
        struct proc_id other = i == 0 ? PAIR_ICMB : PAIR_ICMA;
        if (s->alive && up) {
            mds_link_up(&s->mds, p->now, link, other);
        } else if (s->alive) {
            mds_link_down(&s->mds, p->now, link, other);
        }
    }
    pair_settle(p);
}

void pair_private(struct pair *p, bool up)
{
    p->private_up = up;
    both_links(p, LINK_PRIVATE, up);
}

void pair_visible(struct pair *p, bool up)
{
    p->visible_up = up;
    both_links(p, LINK_CONTROLLER, up);
}

void pair_link(struct pair *p, struct proc_id pg, struct proc_id side, bool up)
{
    struct pair_side *s = pair_of(p, side);
    if (up) {
        mds_link_up(&s->mds, p->now, LINK_CONTROLLER, pg);
    } else {
        mds_link_down(&s->mds, p->now, LINK_CONTROLLER, pg);
    }
    pair_settle(p);
}

void pair_start_side(struct pair *p, struct proc_id side)
{
    struct pair_side *s = pair_of(p, side);
    ASSERT(!s->alive);

    s->world = (struct world){.context = s,
                              .send = on_send,
                              .trace = on_trace,
                              .store = on_store,
                              .rows = on_rows,
                              .row_after = on_row_after};
    s->alive = true;
    s->stored_n = s->durable_n;
    mds_init(&s->mds, &p->topology, side, &s->world, PAIR_WALL_US + s->skew_us);

    /* Restore the last durable message of each kind. */
    enum msg_kind kinds[] = {MSG_PG_GRANT, MSG_ROUTE_ANSWER, MSG_RECOVERY_HELD, MSG_RECOVERY_END};
    for (unsigned k = 0; k < 4; k++) {
        for (uint32_t i = s->durable_n; i > 0; i--) {
            if (s->stored[i - 1].kind == kinds[k]) {
                mds_restore(&s->mds, unpack(&s->stored[i - 1]));
                break;
            }
        }
    }

    s->starts++;
    if (s->wiped) {
        mds_lose_disk(&s->mds, (struct incarnation){s->starts}, "a test took its disk");
        s->wiped = false;
    }

    mds_start(&s->mds, p->now);
    pair_settle(p);
}

void pair_start(struct pair *p)
{
    pair_make(p);
    pair_start_side(p, PAIR_ICMA);
    pair_start_side(p, PAIR_ICMB);

    pair_visible(p, true);
    pair_private(p, true);

    for (unsigned i = 0; i < 2; i++) {
        pair_link(p, PAIR_PGA, i == 0 ? PAIR_ICMA : PAIR_ICMB, true);
        pair_link(p, PAIR_PGB, i == 0 ? PAIR_ICMA : PAIR_ICMB, true);
    }
}

void pair_kill(struct pair *p, struct proc_id side)
{
    pair_of(p, side)->alive = false;
    p->visible_up = false;
    both_links(p, LINK_CONTROLLER, false);
    p->private_up = false;
    both_links(p, LINK_PRIVATE, false);
}

/* -- Messages from and to PG sides. -- */

void pair_send(struct pair *p, struct proc_id pg, struct proc_id side, const struct msg *msg)
{
    mds_message(&pair_of(p, side)->mds, p->now, LINK_CONTROLLER, pg, msg);
    pair_settle(p);
}

void pair_hello(struct pair *p, struct proc_id pg, struct proc_id side, uint32_t epoch, bool wants)
{
    struct msg msg = {.kind = MSG_PG_HELLO};
    msg.pg_hello = (struct msg_pg_hello){.side = pg.v == PAIR_PGA.v ? SIDE_A : SIDE_B,
                                         .pair = 5000,
                                         .epoch = epoch,
                                         .wants_active = wants};
    pair_send(p, pg, side, &msg);
}

void pair_agent(struct pair *p, struct proc_id pg, struct proc_id side, uint32_t agent,
                enum agent_state state)
{
    struct msg msg = {.kind = MSG_AGENT_UPDATE};
    msg.agent_update =
        (struct msg_agent_update){.epoch = PAIR_EPOCH, .agent = {agent}, .state = state};
    pair_send(p, pg, side, &msg);
}

void pair_route(struct pair *p, struct proc_id pg, struct proc_id side, uint64_t call)
{
    struct msg msg = {.kind = MSG_ROUTE_REQUEST};
    msg.route_request =
        (struct msg_route_request){.epoch = PAIR_EPOCH, .request = call, .call = {call}};
    snprintf(msg.route_request.dialled, sizeof msg.route_request.dialled, "80001");
    pair_send(p, pg, side, &msg);
}

void pair_record(struct pair *p, struct proc_id pg, struct proc_id side, uint32_t key,
                 uint64_t outbox)
{
    struct msg msg = {.kind = MSG_RECORD_TCD};
    msg.record_tcd = (struct msg_record_tcd){.outbox = outbox,
                                             .peripheral = 5000,
                                             .icr_call_key = key,
                                             .leg = 1,
                                             .wall_us = PAIR_WALL_US,
                                             .call = {UINT64_C(5) << 56 | key},
                                             .disposition = 13,
                                             .agent = {5001},
                                             .device = {1}};
    pair_send(p, pg, side, &msg);
}

const struct pair_received *pair_last(const struct pair *p, struct proc_id to, enum msg_kind kind)
{
    for (uint32_t i = p->received_n; i > 0; i--) {
        if (p->received[i - 1].to.v == to.v && p->received[i - 1].kind == kind) {
            return &p->received[i - 1];
        }
    }
    return NULL;
}

uint32_t pair_rows(const struct pair *p, struct proc_id side, uint64_t *ret_sum)
{
    const struct pair_side *s = &p->sides[side.v - PAIR_ICMA.v];
    uint32_t n = 0;
    *ret_sum = 0;
    for (uint32_t i = 0; i < s->durable_n; i++) {
        if (is_row(s, i)) {
            n++;
            *ret_sum += (uint64_t)key_of(&s->stored[i]) * (call_key_of(&s->stored[i]) * 2 + 1);
        }
    }
    return n;
}

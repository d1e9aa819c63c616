/* The audit of a PG side's steps: its links, its provider, its outbox and its part as a standby.
 * These rules are about one process, so they hold during every fault.
 *
 * Source: docs/development/protocol/jtapi.md, docs/development/protocol/private.md. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/role/pg/opc_data.h"

#include <string.h>

#define TAKEOVER_EVERY 17 /* inputs between two trials; a look would miss the short states */

/* -- Notes. -- */

static void note_link(struct audit_side *s, const struct event *e)
{
    for (enum link link = 0; link < LINK_COUNT && e->peer.v <= PROCS_MAX; link++) {
        if (strcmp(e->text, msg_link_name(link)) != 0) {
            continue;
        }

        s->links[link] &= ~proc_set_of(e->peer);
        if (e->kind == EVENT_LINK_UP) {
            s->links[link] |= proc_set_of(e->peer);
        } else if (link == LINK_DESKTOP) {
            s->desktops = 0;
        }
    }
}

void audit_side_traced(struct audit *a, const struct event *e)
{
    struct audit_proc *p = &a->procs[e->proc.v];
    if (p->parts.pg == NULL) {
        return;
    }

    const struct audit_case c = audit_case_of(a, e->proc, e->seq);
    struct audit_side *s = &p->side;
    s->did.traced[e->kind]++;

    if (e->kind == EVENT_LINK_UP || e->kind == EVENT_LINK_DOWN) {
        note_link(s, e);
    } else if (e->kind == EVENT_PROVIDER_DOWN) {
        audit_rule_always(c, s->was.duplex.provider_up, "a side loses a provider that it had not");
        s->recovers = true;
    } else if (e->kind == EVENT_PROVIDER_UP && s->recovers) {
        s->recovers = false;
        s->recovered_us = e->at.us;
    } else if (e->kind == EVENT_PROCESS_STOP) {
        audit_rule_always(c, !duplex_acts(&p->parts.pg->pg.duplex),
                          "a side that is stopped does not give up first");
        audit_rule_always(
            c, p->parts.pg->pg.now.us == sim_proc_clock_at(a->sim_procs[e->proc.v], e->at.us).us,
            "a side stops with an old time");
    } else if (e->kind == EVENT_MESSAGE_REJECTED) {
        audit_rule_always(c, e->reason != REASON_BAD_REQUEST && e->reason != REASON_FULL,
                          "a side rejects a sound message");
    } else if (e->kind == EVENT_TCD_WRITTEN) {
        audit_rule_always(c, s->did.row.partial == (strcmp(e->text, "partial") == 0),
                          "a record is not logged as it is stored");
    }
}

void audit_side_sent(struct audit *a, struct proc_id from, const struct msg *msg)
{
    struct audit_proc *p = &a->procs[from.v];
    if (p->parts.pg == NULL) {
        return;
    }

    const struct audit_case c = audit_case_of(a, from, msg->correlation);
    const struct pg *pg = &p->parts.pg->pg;
    struct audit_side *s = &p->side;
    s->did.sent[msg->kind]++;

    if (msg->kind == MSG_PG_HELLO) {
        s->claims = msg->pg_hello.wants_active;
    } else if (msg->kind == MSG_CTI_REQUEST) {
        s->did.request = msg->cti_request;
    } else if (msg->kind == MSG_DESKTOP_RESULT) {
        s->did.result = (enum reason)msg->desktop_result.reason;
    } else if (msg->kind == MSG_DESKTOP_CLOSED && s->desktops > 0) {
        s->desktops--;
    } else if (msg->kind == MSG_ROUTE_REQUEST) {
        audit_rule_always(c,
                          msg->route_request.ani[0] != '\0' && pg->duplex.state == DUPLEX_ACTIVE &&
                              s->did.traced[EVENT_ROUTE_REQUESTED] >= s->did.sent[msg->kind],
                          "a request for a route is early, incomplete or not logged");
    } else if (msg->kind == MSG_AGENT_UPDATE) {
        audit_rule_always(c, opc_place(&pg->opc, msg->agent_update.agent) != 0,
                          "a side reports an agent who is not its own");
    }
}

void audit_side_stored(struct audit *a, struct proc_id by, const struct msg *msg)
{
    if (a->procs[by.v].parts.pg != NULL && msg->kind == MSG_RECORD_TCD) {
        a->procs[by.v].side.did.row = msg->record_tcd;
        a->procs[by.v].side.did.rows++;
    }
}

void audit_side_received(struct audit *a, const struct audit_input *in)
{
    struct audit_proc *p = &a->procs[in->at.v];
    if (p->parts.pg == NULL) {
        return;
    }

    /* A link may have changed earlier in this turn. */
    if (p->side.did.traced[EVENT_LINK_UP] + p->side.did.traced[EVENT_LINK_DOWN] > 0 ||
        p->side.was.seq != p->parts.pg->pg.opc.seq) {
        audit_side_step(a, in->at, NULL);
    }

    if (in->msg->kind == MSG_PG_GRANT && proc_id_eq(in->from, p->parts.pg->pg.controller)) {
        p->side.claims = in->msg->pg_grant.active;
    }
    audit_opc_input_before(&p->side, &p->parts.pg->pg, in->msg);
}

/* -- Rules. -- */

static void check_links(struct audit_case c, const struct audit_side *s, const struct pg *pg)
{
    uint64_t paths = 0;
    for (struct proc_id id = {1}; id.v <= pg->topology->procs_n; id.v++) {
        paths |= pg->controllers[id.v] ? proc_set_of(id) : 0;
    }

    const struct proc_id before = s->was.duplex.controller;
    audit_rule_always(c,
                      pg->duplex.peer_up == (s->links[LINK_PRIVATE] != 0) &&
                          pg->pim.linked == (s->links[LINK_JTAPI] != 0) &&
                          (paths & ~s->links[LINK_CONTROLLER]) == 0,
                      "a side is wrong about its links");
    audit_rule_always(c,
                      (paths != 0) == proc_id_some(pg->controller) &&
                          (paths == 0 || pg->controllers[pg->controller.v]),
                      "a side uses no open path");
    audit_rule_always(c,
                      proc_id_eq(pg->duplex.controller, pg->controller) &&
                          proc_id_eq(pg->outbox.controller, pg->controller),
                      "the parts of a side use different controllers");
    audit_rule_always(c, proc_id_eq(before, pg->controller) || !pg->duplex.answered,
                      "a side trusts a controller that has not answered");
}

static bool fits_link(const struct pim *p)
{
    const bool waits = p->resume_until.us != INSTANT_NEVER.us;
    switch (p->state) {
    case PIM_DOWN:
        return !p->linked && p->feed.provider == 0 && !waits;
    case PIM_RESUMING:
        return !p->linked && p->feed.provider != 0 && waits;
    case PIM_OPENING:
        return p->linked && p->opens > 0;
    case PIM_OPEN:
        return p->linked && p->opens == 0 && !waits;
    }
    UNREACHABLE("every state is listed");
}

static void check_provider(struct audit_case c, const struct audit_side *s, const struct pg *pg)
{
    const struct pim *p = &pg->pim;
    const struct feed *f = &p->feed;
    const bool left = s->was.duplex.provider_up && !p->in_service;
    const bool asks = p->requests[p->requests_made % PIM_REQUESTS_MAX].id != 0;

    audit_rule_always(c, fits_link(p), "the state of a provider does not fit its link");
    audit_rule_always(c,
                      pg->duplex.provider_up == p->in_service &&
                          (!p->in_service || (f->provider != 0 && pg->duplex.weight == p->reach)),
                      "the parts of a side differ about the provider");
    audit_rule_always(
        c, !left || s->did.traced[EVENT_PROVIDER_DOWN] + s->did.traced[EVENT_PG_STANDBY] > 0,
        "the loss of a provider is not logged");
    audit_rule_always(c, !left || f->provider == 0, "a lost provider is not closed");
    audit_rule_always(c, duplex_acts(&pg->duplex) || (!p->monitoring && p->confirmed == 0 && !asks),
                      "a standby keeps monitors or requests");
    audit_rule_always(c,
                      f->applied == f->acked ||
                          (f->applied - f->acked < FEED_ACK_EVENTS &&
                           f->ack_at.us <= pg->now.us + duration_ms(FEED_ACK_MS).us),
                      "CTI events are acknowledged too late");
    audit_rule_always(c, s->did.sent[MSG_MONITOR] == 0 || s->did.traced[EVENT_MONITORS] > 0,
                      "a request for monitors is not logged");
}

static void check_opened(struct audit_case c, const struct audit_side *s, const struct pim *p,
                         const struct msg_provider_opened *m)
{
    if (s->was.opens != 1 || s->did.traced[EVENT_PG_STANDBY] > 0) {
        return;
    }

    const bool resumed = m->resumed && m->provider == s->was.feed.provider;
    audit_rule_always(c,
                      p->in_service == (m->in_service && (resumed || !s->was.duplex.provider_up)),
                      "a side misreads the answer about its provider");
    if (resumed && p->in_service) {
        audit_rule_always(c,
                          p->feed.acked == s->was.feed.applied &&
                              (s->did.sent[MSG_MONITOR] > 0) ==
                                  (p->monitoring && p->confirmed != p->monitors_n),
                          "a resumed provider does not go on where it was");
    }
}

static void check_outbox(struct audit_case c, const struct pg_process *p, const struct msg *msg)
{
    const struct outbox *box = &p->pg.outbox;
    audit_rule_safety(c, box->first <= box->stored && box->stored <= box->head,
                      "the marks of the outbox are out of order");
    audit_rule_safety(c, box->last >> 32 == p->incarnation.v,
                      "the outbox may repeat a number of an earlier start");
    audit_rule_always(c,
                      !proc_id_some(box->controller) ||
                          box->sent == min(box->stored, box->first + OUTBOX_WINDOW),
                      "the outbox does not send what it may");

    if (msg != NULL && msg->kind == MSG_RECORD_ACK && box->first != box->stored) {
        audit_rule_always(c, box->entries[box->first % OUTBOX_MAX].number > msg->record_ack.outbox,
                          "an acknowledged record stays in the outbox");
    }
}

static void check_standby(struct audit_case c, const struct audit_side *s, const struct pg *pg,
                          const struct msg *msg)
{
    const struct duplex *d = &pg->duplex;
    const bool follows = s->was.sync == PG_SYNC_DONE && pg->sync == PG_SYNC_DONE;
    const uint32_t written = s->did.traced[EVENT_TCD_WRITTEN];

    audit_rule_always(c, pg->sync == PG_SYNC_NONE || d->peer_up || (follows && d->peer_lost),
                      "a side keeps a copy that nobody updates");
    audit_rule_always(
        c, s->was.sync != PG_SYNC_TAKING || pg->sync >= PG_SYNC_TAKING || pg->opc.calls_n == 0,
        "a side keeps half a copy");
    audit_rule_always(c, d->peer_up || (pg->late.n == 0 && written >= s->was.late_n),
                      "a side does not write the last records of its lost peer");
    if (s->was.sync == PG_SYNC_DONE && s->was.duplex.peer_lost && !s->was.duplex.peer_up) {
        audit_rule_always(c, follows || written >= s->was.legs_n,
                          "a side does not write the records of its lost peer");
    }
    if (!follows || msg == NULL) {
        return;
    }

    if (msg->kind == MSG_PRIVATE_INPUT && msg->private_input.kind == OPC_INPUT_VARIABLE) {
        const struct msg_private_input *m = &msg->private_input;
        const struct call_data *data = opc_data_of(&pg->opc, m->event.call);
        audit_rule_always(
            c, data != NULL && m->value[0] != '\0' && strstr(data->text, m->value) != NULL,
            "a call variable does not reach the standby");
    }

    if (msg->kind == MSG_PRIVATE_INPUT && msg->private_input.kind == OPC_INPUT_PROVIDER_LOST) {
        audit_rule_always(c, written >= s->was.legs_n, "the standby does not write cut records");
    } else if (msg->kind == MSG_PRIVATE_INPUT) {
        const bool wrapped =
            msg->private_input.kind == OPC_INPUT_AGENT_REQUEST && pg->opc.legs_n < s->was.legs_n;
        const bool kept = written == 0 && (!wrapped || pg->late.n == s->was.late_n + 1);
        audit_rule_always(c, kept || pg->late.n == STANDBY_ROWS_ROWS,
                          "the standby does not just keep its peer's record");
    } else if (pg->late.n != s->was.late_n) {
        audit_rule_always(
            c, pg->late.n < s->was.late_n && pg->now.us - s->was.oldest_late.us >= STANDBY_ROWS_US,
            "the standby drops a record too soon");
    }
}

static void remember(struct audit_side *s, const struct pg *pg)
{
    s->was = (struct audit_side_was){.duplex = pg->duplex,
                                     .feed = pg->pim.feed,
                                     .now = pg->now,
                                     .sync = pg->sync,
                                     .seq = pg->opc.seq,
                                     .held_n = pg->held_n,
                                     .legs_n = pg->opc.legs_n,
                                     .late_n = pg->late.n,
                                     .opens = pg->pim.opens,
                                     .oldest_late = pg->late.rows[pg->late.first].at};
    memset(&s->did, 0, sizeof s->did);
}

void audit_side_step(struct audit *a, struct proc_id proc, const struct audit_input *in)
{
    struct audit_proc *p = &a->procs[proc.v];
    if (p->parts.pg == NULL || p->parts.pg->ended) {
        return;
    }

    const struct pg *pg = &p->parts.pg->pg;
    struct audit_side *s = &p->side;
    if (in != NULL && (in->link == LINK_OPERATOR ||
                       (in->link == LINK_CONTROLLER && !proc_id_eq(in->from, pg->controller)))) {
        in = NULL;
    }

    const struct msg *msg = in != NULL ? in->msg : NULL;
    const struct audit_case c = audit_case_of(a, proc, msg != NULL ? msg->kind : MSG_NONE);
    const uint32_t links = s->did.traced[EVENT_LINK_UP] + s->did.traced[EVENT_LINK_DOWN];
    audit_rule_always(c, (msg == NULL && links == 0) || pg->now.us == p->now.us,
                      "a side works with an old time");
    audit_rule_always(c, s->did.rows == s->did.traced[EVENT_TCD_WRITTEN],
                      "a side logs other records than it stores");

    check_links(c, s, pg);
    check_provider(c, s, pg);
    check_outbox(c, p->parts.pg, msg);
    check_standby(c, s, pg, msg);
    audit_duplex_step(a, pg, in);

    if (msg != NULL && msg->kind == MSG_PROVIDER_OPENED) {
        check_opened(c, s, &pg->pim, &msg->provider_opened);
    } else if (msg != NULL) {
        audit_opc_input_after(a, pg, in);
    }

    const bool due = pg->opc.seq != s->was.seq && pg->opc.seq % TAKEOVER_EVERY == 0;
    if (due && pg->pim.monitoring && a->rules.scope == AUDIT_ALL) {
        audit_opc_try_takeover(a, pg);
    }
    remember(s, pg);
}

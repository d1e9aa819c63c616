#include "cluster/judge/judgement/run_details.h"

#include "node/base/memory.h"

void run_details_init(struct run_details *d, const struct topology *topology, int64_t from_us)
{
    memset(d, 0, sizeof *d);
    d->from_us = from_us;
    d->devices_n = topology_devices(topology);
    if (topology->sip_n > 0) {
        d->sip = memory_new((size_t)d->devices_n + 1, sizeof d->sip[0]);
    }
}

void run_details_deinit(struct run_details *d)
{
    free(d->answers.at);
    free(d->hang_ups.at);
    free(d->sip);
    memset(d, 0, sizeof *d);
}

static bool is_key_moment(const struct event *e)
{
    switch ((int)e->kind) {
    case EVENT_FAULT:
    case EVENT_HEAL:
    case EVENT_SERVICE_CRASH:
    case EVENT_SERVICE_STOP:
    case EVENT_PROCESS_STOP:
    case EVENT_NODE_DOWN:
    case EVENT_RAFT_SERVING:
    case EVENT_LEASE_LOST:
    case EVENT_PROVIDER_UP:
    case EVENT_PROVIDER_DOWN:
    case EVENT_PG_ACTIVE:
    case EVENT_PG_STANDBY:
    case EVENT_PG_GRANTED:
    case EVENT_PG_REFUSED:
    case EVENT_CTI_GAP:
        return true;
    default:
        return false;
    }
}

static void take_sip(struct run_details_sip *s, const struct event *e)
{
    s->calls += e->kind == EVENT_CALL_BEGIN;
    s->messages += e->kind == EVENT_SIP_RECEIVED || e->kind == EVENT_SIP_SENT;
    if (e->kind == EVENT_SIP_RECEIVED) {
        s->last = *e;
    }

    if (e->kind == EVENT_REGISTER_ACKED && !proc_id_eq(s->last_owner, e->proc)) {
        if (s->owners_n < RUN_DETAILS_OWNERS_MAX) {
            s->owners[s->owners_n] = e->proc;
        }
        s->owners_n++;
        s->last_owner = e->proc;
    }
}

void run_details_take(struct run_details *d, const struct event *e)
{
    const bool is_news = !node_deaths_is_echo(&d->deaths, e) && e->at.us >= d->from_us;
    if (is_key_moment(e) && is_news && d->moments_n++ < RUN_DETAILS_MOMENTS_MAX) {
        d->moments[d->moments_n - 1] = *e;
    }
    if (d->sip != NULL && e->device.v <= d->devices_n) {
        take_sip(&d->sip[e->device.v], e);
    }
}

void run_details_take_leg(struct run_details *d, const struct history_leg *leg, bool touched)
{
    if (touched && d->touched_n++ < RUN_DETAILS_TOUCHED_MAX) {
        d->touched[d->touched_n - 1] = *leg;
    }

    if (leg->answer_us != 0) {
        sorted_keys_add(&d->answers, leg->answer_us);
    }
    if (leg->answer_us != 0 && !leg->open) {
        sorted_keys_add(&d->hang_ups, leg->end_us);
    }
}

void run_details_finish(struct run_details *d)
{
    sorted_keys_sort(&d->answers);
    sorted_keys_sort(&d->hang_ups);
}

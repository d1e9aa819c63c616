#include "cluster/sim/sim_ua_parts.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdio.h>

#define EXPIRES_MIN_S 10
#define EXPIRES_MAX_S 120 /* what Unified CM grants */

bool sim_ua_one_in(struct sim_ua *ua, uint64_t n)
{
    return rand_below(&ua->rand, n) == 0;
}

struct instant sim_ua_after(struct sim_ua *ua, int64_t least_ms, int64_t most_ms)
{
    return (struct instant){ua->now.us + rand_between(&ua->rand, least_ms * 1000, most_ms * 1000)};
}

void sim_ua_complain(struct sim_ua *ua, const char *what, const struct sip_message *m)
{
    if (ua->fault[0] != '\0' || ua->config.make.vice != SIM_UA_GOOD) {
        return;
    }

    const int n = snprintf(ua->fault, sizeof ua->fault, "%s", what);
    if (m != NULL) {
        snprintf(ua->fault + n, sizeof ua->fault - (size_t)n, " (%s, status %u)",
                 sip_message_method(m->method), m->status);
    }
}

/* -- Input. -- */

static void receive(struct sim_ua *ua, const struct wire_path *path, uint32_t server,
                    struct sip_text bytes)
{
    struct ua_input in;
    in.path = *path;
    in.server = server;

    if (ua->config.make.vice == SIM_UA_DROPS && sim_ua_one_in(ua, 3)) {
        return;
    }
    if (sip_message_parse(bytes, &in.m) != SIP_PARSED_GOOD) {
        sim_ua_complain(ua, "got a malformed message", NULL);
        return;
    }
    if (in.m.status == 400) {
        sim_ua_complain(ua, "was told that a good request is bad", &in.m);
    }

    if (in.m.status == 0) {
        sim_ua_call_request(ua, &in);
    } else if (in.m.method != SIP_METHOD_REGISTER) {
        sim_ua_call_response(ua, &in);
    } else {
        for (uint32_t i = 0; i < ua->config.make.flows; i++) {
            sim_ua_flow_response(ua, &ua->flows[i], &in);
        }
    }
}

/* Returns servers_n for a stranger. */
static uint32_t server_of(const struct sim_ua *ua, const struct wire_path *path)
{
    uint32_t i = 0;
    while (i < ua->servers_n && (!endpoint_eq(path->peer, ua->config.servers[i]) ||
                                 path->stream != ua->servers[i].stream)) {
        i++;
    }
    return i;
}

static void on_opened(void *self, struct instant, const struct wire_path *path)
{
    struct sim_ua *ua = self;
    if (server_of(ua, path) == ua->servers_n) {
        ua->config.wire.close(ua->config.wire_context, path->stream);
    }
}

static void on_bytes(void *self, struct instant now, const struct wire_path *path,
                     const void *bytes, size_t length)
{
    struct sim_ua *ua = self;
    const uint32_t server = server_of(ua, path);
    ua->now = now;
    if (server == ua->servers_n) {
        return;
    }
    if (path->stream == 0) {
        receive(ua, path, server, (struct sip_text){bytes, length});
        return;
    }

    /* A message may make the phone close this stream, which empties `partial`. */
    struct ua_server *s = &ua->servers[server];
    s->partial = memory_append(s->partial, &s->partial_n, bytes, (uint32_t)length, 1);
    while (s->partial_n > 0) {
        size_t n = 0;
        const enum sip_framed framed =
            sip_message_frame((struct sip_text){s->partial, s->partial_n}, &n);
        if (framed == SIP_FRAMED_BROKEN) {
            sim_ua_complain(ua, "got a stream that is not SIP", NULL);
            s->partial_n = 0;
        }
        if (framed != SIP_FRAMED_WHOLE) {
            return;
        }

        receive(ua, path, server, (struct sip_text){s->partial, n});
        s->partial_n -= min((uint32_t)n, s->partial_n);
        memmove(s->partial, s->partial + n, s->partial_n);
    }
}

static void on_closed(void *self, struct instant now, const struct wire_path *path)
{
    struct sim_ua *ua = self;
    const uint32_t server = server_of(ua, path);
    ua->now = now;
    if (server == ua->servers_n) {
        return;
    }

    ua->servers[server].stream = 0;
    ua->servers[server].partial_n = 0;
    sim_ua_call_closed(ua, server);
    for (uint32_t i = 0; i < ua->config.make.flows; i++) {
        sim_ua_flow_closed(ua, &ua->flows[i], server);
    }
}

const struct wire_entries *sim_ua_entries(void)
{
    static const struct wire_entries entries = {on_opened, on_bytes, on_closed};
    return &entries;
}

/* -- Time. -- */

void sim_ua_listen(struct sim_ua *ua, uint16_t port)
{
    const struct sim_ua_config *c = &ua->config;
    if (ua->port != 0) {
        c->wire.listen(c->wire_context, ua->port, !c->make.tcp, false);
    }

    ua->port = port;
    endpoint_text((struct endpoint){ua->ip, port}, ua->self);
    c->wire.listen(c->wire_context, port, !c->make.tcp, true);
}

void sim_ua_boot(struct sim_ua *ua)
{
    const enum sim_ua_vice vice = ua->config.make.vice;
    ua->boot = rand_next(&ua->rand);
    ua->reboot_at = vice == SIM_UA_REBOOTS ? sim_ua_after(ua, 2000, 20000) : INSTANT_NEVER;
    sim_ua_call_forget(ua);

    for (uint32_t i = 0; i < ua->servers_n; i++) {
        free(ua->servers[i].partial);
        ua->servers[i] = (struct ua_server){0};
    }

    const struct instant at = vice == SIM_UA_ABSENT ? INSTANT_NEVER : sim_ua_after(ua, 0, 1000);
    for (uint32_t i = 0; i < ua->config.make.flows; i++) {
        sim_ua_settle(&ua->flows[i].request);
        ua->flows[i] = (struct ua_flow){.ask_at = at};
    }
}

struct instant sim_ua_deadline(const struct sim_ua *ua)
{
    struct instant at =
        instant_min(instant_min(ua->reboot_at, ua->mishap_at), sim_ua_call_deadline(ua));
    for (uint32_t i = 0; i < ua->config.make.flows; i++) {
        at = instant_min(at, instant_min(ua->flows[i].ask_at, sim_ua_due(&ua->flows[i].request)));
    }
    return at;
}

void sim_ua_tick(struct sim_ua *ua, struct instant now)
{
    ua->now = now;
    if (instant_reached(now, ua->reboot_at)) {
        sim_ua_boot(ua);
    }
    sim_ua_mishap_tick(ua);

    for (uint32_t i = 0; i < ua->config.make.flows; i++) {
        sim_ua_flow_tick(ua, &ua->flows[i]);
    }
    sim_ua_call_tick(ua);
}

void sim_ua_traffic(struct sim_ua *ua, struct instant now, uint32_t agents_mps, uint32_t phones_mps)
{
    ua->now = now;
    ua->agents_mps = agents_mps;
    ua->phones_mps = phones_mps;
    sim_ua_call_plan(ua);
}

/* -- Start and end. -- */

struct sim_ua_make sim_ua_draw(const struct topology *t, uint64_t seed, bool vices)
{
    struct rand_state rand = {seed};
    const int64_t expires_s = 4 * t->timers.phone_keepalive.us / 1000000;
    struct sim_ua_make make = {.expires_s =
                                   (uint32_t)min(max(expires_s, EXPIRES_MIN_S), EXPIRES_MAX_S)};

    make.tcp = rand_below(&rand, 2) == 0;
    make.flows = rand_below(&rand, 3) == 0 ? 2 : 1;
    /* Desk phones give up after three tries; a softphone waits for timer F. */
    make.timeout = duration_ms(rand_below(&rand, 8) == 0 ? UA_TIMEOUT_MS : 4000);
    if (vices && rand_below(&rand, 6) == 0) {
        make.vice = (enum sim_ua_vice)rand_between(&rand, SIM_UA_GOOD + 1, SIM_UA_VICES - 1);
    }
    make.restless = vices && make.vice == SIM_UA_GOOD && rand_below(&rand, 3) == 0;
    return make;
}

struct sim_ua *sim_ua_new(const struct sim_ua_config *config, struct instant now)
{
    const struct topology *t = config->topology;
    struct sim_ua *ua = memory_new(1, sizeof *ua);
    ua->config = *config;
    ua->rand.v = config->seed;
    ua->now = now;
    ua->user = topology_sip_user(t, config->device);
    ua->number = topology_device_number(t, config->device);
    ua->servers_n = t->groups[t->phones[config->device.v - 1].group].members_n;
    ua->agents_mps = t->traffic.agent_calls_mps;
    ua->phones_mps = t->traffic.phone_calls_mps;

    ua->ip = config->wire.address(config->wire_context);
    sim_ua_listen(ua, config->port);
    ua->mishap_at = INSTANT_NEVER;
    sim_ua_mishap_plan(ua, duration_ms(UA_MISHAP_MS));

    sim_ua_boot(ua);
    return ua;
}

void sim_ua_free(struct sim_ua **ret_ua)
{
    struct sim_ua *ua = *ret_ua;
    ua->config.speak = NULL;
    sim_ua_boot(ua); /* releases all that it holds */
    free(ua);
    *ret_ua = NULL;
}

bool sim_ua_registered(const struct sim_ua *ua, struct instant now, uint32_t rank)
{
    for (uint32_t i = 0; i < ua->config.make.flows; i++) {
        if (ua->flows[i].registrar == rank && !instant_reached(now, ua->flows[i].expires)) {
            return true;
        }
    }
    return false;
}

struct instant sim_ua_idle_since(const struct sim_ua *ua)
{
    return ua->call.state == UA_IDLE ? ua->idle_since : INSTANT_NEVER;
}

struct instant sim_ua_steady_since(const struct sim_ua *ua)
{
    return ua->steady_since;
}

void sim_ua_count(const struct sim_ua *ua, struct sim_ua_counts *sum)
{
    sum->registered += ua->counts.registered;
    sum->dialled += ua->counts.dialled;
    sum->rang += ua->counts.rang;
    sum->talked += ua->counts.talked;
    sum->held += ua->counts.held;
    sum->referred += ua->counts.referred;
    sum->mishaps += ua->counts.mishaps;
}

const char *sim_ua_fault(const struct sim_ua *ua)
{
    return ua->fault;
}

/* What happens to phones that behave: they restart, reconnect, change their port, and are put on
 * "do not disturb". */
#include "cluster/sim/sim_ua_parts.h"

#define PORTS     8
#define PORT_STEP 1000

void sim_ua_mishap_plan(struct sim_ua *ua, struct duration most)
{
    if (ua->config.make.restless) {
        ua->mishap_at = instant_min(ua->mishap_at, sim_ua_after(ua, 1, 1 + duration_to_ms(most)));
    }
}

uint32_t sim_ua_mishap_refusal(struct sim_ua *ua)
{
    static const uint32_t statuses[] = {403, 404, 408, 480, 486, 488, 500, 503, 600, 603};
    return statuses[rand_below(&ua->rand, sizeof statuses / sizeof statuses[0])];
}

static void take_next_port(struct sim_ua *ua)
{
    const int above = (ua->port - ua->config.port + PORT_STEP) % (PORTS * PORT_STEP);
    sim_ua_listen(ua, (uint16_t)(ua->config.port + above));
}

/* A softphone comes back on another port. A desk phone loses its power, and closes nothing. */
static void restart(struct sim_ua *ua)
{
    if (sim_ua_one_in(ua, 2)) {
        take_next_port(ua);
    }
    sim_ua_boot(ua);
}

/* The phone gives up its streams, or its port, and registers again. An established call goes on. */
static void reconnect(struct sim_ua *ua)
{
    for (uint32_t i = 0; i < ua->config.make.flows; i++) {
        sim_ua_settle(&ua->flows[i].request);
        ua->flows[i].expires = (struct instant){0};
        ua->flows[i].challenges = 0;
        ua->flows[i].ask_at = sim_ua_after(ua, 0, 500);
    }

    for (uint32_t i = 0; i < ua->servers_n; i++) {
        struct ua_server *s = &ua->servers[i];
        if (s->stream != 0) {
            ua->config.wire.close(ua->config.wire_context, s->stream);
        }
        s->stream = s->partial_n = 0;
        sim_ua_call_closed(ua, i);
    }

    if (!ua->config.make.tcp || sim_ua_one_in(ua, 2)) {
        take_next_port(ua);
    }
}

void sim_ua_mishap_tick(struct sim_ua *ua)
{
    if (!instant_reached(ua->now, ua->mishap_at)) {
        return;
    }

    ua->mishap_at = sim_ua_after(ua, 1, UA_MISHAP_MS);
    if (ua->agents_mps + ua->phones_mps == 0) {
        return; /* the run is settling for its verdict */
    }

    ua->counts.mishaps++;
    if (sim_ua_one_in(ua, 3)) {
        ua->refuses_until = sim_ua_after(ua, 0, UA_MISHAP_MS);
        return;
    }

    ua->steady_since = ua->now;
    if (sim_ua_one_in(ua, 2)) {
        restart(ua);
    } else {
        reconnect(ua);
    }
}

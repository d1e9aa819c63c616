#include "cluster/study/impact/assumptions.h"

#include "cluster/judge/figures/routing_pause.h"
#include "node/base/ingress.h"
#include "node/base/members.h"

#include <string.h>

static struct phrase heartbeats(struct duration every, uint32_t misses)
{
    return phrase_of("%u × %s", misses, phrase_time(duration_to_ms(every)).text);
}

static struct phrase rate(uint32_t per_s)
{
    return phrase_of("%s/s", phrase_number(per_s).text);
}

static struct phrase lasting(struct duration time)
{
    return phrase_time(duration_to_ms(time));
}

/* X(timer, name, value, source, reference, key) */
#define TIMERS_MAP(X)                                                                              \
    X(KEEPALIVE, "phone keepalive", heartbeats(t->phone_keepalive, t->phone_misses),               \
      "Cisco default",                                                                             \
      "Station Keepalive of Unified CM. Only a hung CallManager takes all the misses to notice.",  \
      "srnd_timers: phone_keepalive, phone_misses")                                                \
    X(REGISTRATIONS, "registrations", rate(t->registrations_per_s), "design guide",                \
      "Cisco IP Telephony SRND, for one CallManager. The model lets a first burst through at "     \
      "once.",                                                                                     \
      "srnd_timers: registrations_per_s")                                                          \
    X(JTAPI, "JTAPI heartbeat", heartbeats(t->jtapi_heartbeat, t->cti_misses), "Cisco default",    \
      "DesiredServerHeartbeatInterval in the JTAPI Developers Guide. The misses are our choice.",  \
      "srnd_timers: jtapi_heartbeat, cti_misses")                                                  \
    X(POINT_MONITORS, "route point monitors", rate(t->point_monitors_per_s), "design guide",       \
      "Unified CCE 7.5 SRND, page 3-26.", "monitors: route_points_per_s")                          \
    X(PHONE_MONITORS, "phone monitors", rate(t->phone_monitors_per_s), "assumed",                  \
      "Chosen to fit Finesse 12.0, which recovers 2,000 agents in 120 to 150 s.",                  \
      "monitors: phones_per_s")                                                                    \
    X(PRIVATE, "private heartbeat", heartbeats(t->private_heartbeat, t->private_misses),           \
      "design guide", "Unified CCE 7.5 SRND, page 12-6.",                                          \
      "srnd_timers: private_heartbeat, private_misses")                                            \
    X(VISIBLE, "visible heartbeat", heartbeats(t->mesh_heartbeat, t->mesh_misses), "design guide", \
      "Unified CCE 7.5 SRND, page 12-6, between PG and router.",                                   \
      "srnd_timers: visible_heartbeat, visible_misses")                                            \
    X(DESKTOP, "desktop heartbeat", heartbeats(t->desktop_heartbeat, t->cti_misses),               \
      "Cisco default",                                                                             \
      "Finesse Administration Guide, towards the PG. The model's desktops use it, too.",           \
      "srnd_timers: desktop_heartbeat, cti_misses")                                                \
    X(FALLBACK, "fall-back watch", lasting(t->fallback_watch), "assumed",                          \
      "Borrowed from the Connection Monitor Duration of Unified CM.",                              \
      "srnd_timers: fallback_watch")                                                               \
    X(HOLD_DOWN, "PG hold-down", lasting(t->pg_hold_down), "assumed",                              \
      "A side that lost its CTI Manager waits so long before it is active again; this prevents "   \
      "flapping.",                                                                                 \
      "srnd_timers: pg_hold_down")                                                                 \
    X(TCP_RETRIES, "TCP retries", lasting(t->tcp_retries), "text book",                            \
      "A phone gives up a host that is gone 20 to 25 s after its next keepalive. The SRST 3.4 "    \
      "guide says three keepalives instead.",                                                      \
      "srnd_timers: tcp_retries")                                                                  \
    X(SIP, "SIP keepalive",                                                                        \
      phrase_of("%s + %s", lasting(t->sip_keepalive).text, lasting(t->sip_timeout).text),          \
      "Cisco default",                                                                             \
      "The SIP profile's keepalive, and for a hung CallManager Timer F of RFC 3261.",              \
      "srnd_timers: sip_keepalive, sip_timeout")                                                   \
    X(NODE_DOWN, "silent node", lasting(t->node_down_after), "assumed",                            \
      "The nodes then move its dialled numbers. Unified CM may take about 10 s.",                  \
      "srnd_timers: node_down_after")                                                              \
    X(DESKTOP_RECOVERY, "desktop server recovery", lasting(t->desktop_recovery), "design guide",   \
      "The Finesse Administration Guide gives 35 to 75 s once a PG side is active.",               \
      "srnd_timers: desktop_recovery")                                                             \
    X(SIGN_INS, "sign-ins", rate(t->sign_ins_per_s), "design guide",                               \
      "For one desktop server. Finesse moves 2,000 desktops in 50 to 110 s.",                      \
      "srnd_timers: sign_ins_per_s")                                                               \
    X(LOGIN_RETRY, "login retries", heartbeats(t->login_retry, t->login_tries), "Cisco default",   \
      "Finesse's automatic login retries, for the policy login: retry.",                           \
      "srnd_timers: login_retry, login_tries")                                                     \
    X(SRST_DELAY, "longest SRST delay", lasting(srst.delay), "design guide",                       \
      "The SRST 3.4 guide gives 10 to 20 s until a router accepts a phone.",                       \
      "branches: srst_delay")                                                                      \
    X(SRST_MONITOR, "longest connection monitor", lasting(srst.monitor), "Cisco default",          \
      "Connection Monitor Duration of Unified CM. A phone in SRST watches a node so long.",        \
      "branches: connection_monitor")

#define TIMER_CASE(timer, ...) \
    case ASSUMPTIONS_##timer:  \
        return (struct assumptions){__VA_ARGS__};

static struct assumptions in_profile(const struct topology_timers *t,
                                     struct topology_srst_times srst, enum assumptions_timer timer)
{
    switch (timer) {
        TIMERS_MAP(TIMER_CASE)
    case ASSUMPTIONS_TIMERS:
        break;
    }
    UNREACHABLE("every timer is listed");
}

struct assumptions assumptions_of(const struct topology *t, enum assumptions_timer timer)
{
    struct topology_timers field;
    err_ignore(topology_profile("srnd", &field), "it is built in");

    struct topology_srst_times srst = topology_srst_longest(t);
    if (srst.delay.us == 0) {
        srst = topology_srst_defaults(&t->timers);
    }

    const struct assumptions published = in_profile(&field, topology_srst_defaults(&field), timer);
    struct assumptions assumption = in_profile(&t->timers, srst, timer);
    if (strcmp(assumption.value.text, published.value.text) != 0) {
        assumption.source = "set here";
        assumption.reference =
            "This value comes from the profile or the site's file, not from the field.";
    }
    return assumption;
}

static void assume(json_t *all, bool matters, const char *sentence)
{
    if (matters) {
        json_array_append_new(all, json_string(sentence));
    }
}

static const char *const hows[] = {
    [LOSS_BY_POWER] = "A lost server loses its power, so only silence reveals it. A lost service "
                      "crashes, which the others notice at once.",
    [LOSS_BY_CRASH] = "A lost server or service crashes: its connections close, so the others "
                      "notice at once. A power cut takes longer to notice.",
    [LOSS_BY_HANG] =
        "A lost server hangs: its host still answers, so only missed heartbeats reveal "
        "it. A lost service crashes, which the others notice at once."};

static const char *const logins[] = {
    [LOGIN_AUTO] = "Desktops log in again as soon as their phone is back. Finesse does that only "
                   "if it is set up for it, and then once a minute (login: retry).",
    [LOGIN_MANUAL] = "Agents log in again by hand, and the model does not guess how soon.",
    [LOGIN_RETRY] = "Desktops try to log in again a few times. After that, agents do it by hand, "
                    "and the model does not guess how soon."};

static bool has_real_devices(const struct topology *t)
{
    struct device_info device;
    for (struct device_id id = {1}; topology_device_place(t, id, &device); id.v++) {
        if (device.sip) {
            return true;
        }
    }
    return false;
}

static void assume_left_out(json_t *all, const struct topology *t)
{
    const bool routes = design_routes(t);
    assume(all, true,
           "Switches and the carrier never fail here. Recovery numbers are not modelled.");
    assume(
        all, has_real_devices(t),
        "Real SIP trunks are not simulated. Real SIP phones have stand-ins, which never count as "
        "stranded, so a loss that strands only such devices shows no effect.");
    assume(all, routes,
           "The carrier knows at once which gateways work. Gateways and CVP servers that are alike "
           "are lost only once, and at most 8 unlike ones of each. IVR servers are not modelled.");
    assume(all, routes && ingress_has_cvp(t),
           "A caller whom CVP keeps goes to the end of the queue here, and may leave a record that "
           "is cut short. A real CVP keeps the caller's place.");
    assume(all, routes && design_kind(t, PROC_DESKTOP) == 0,
           "The file names no desktop servers. With Finesse, agents need 35 to 75 s longer after "
           "an unplanned PG switch.");
}

json_t *assumptions_list(const struct study *s)
{
    const struct topology *t = &s->site;
    const struct topology_traffic *r = &t->traffic;
    const bool routes = design_routes(t);
    bool places = t->places_n > 0;
    bool capacities = false;
    PROC_SET_EACH (id, design_servers(t)) {
        capacities = capacities || topology_proc_of(t, id)->capacity > 0;
    }

    json_t *all = json_array();
    assume(all, true,
           "The figures come from a model of Unified CM and Unified CCE that follows Cisco's "
           "design guides. They were not measured on your servers.");
    assume(all, true, hows[s->how]);
    assume(all, true,
           "Nothing restarts by itself. The repair comes when the site has settled; a real node "
           "manager restarts a crashed service sooner.");

    assume(all, routes,
           phrase_of("%s %s times an hour and talk for %s on average. Routing pauses below %s can "
                     "hide in this traffic.",
                     study_calls_are_guessed(s)
                         ? "The real traffic is not known, so we assume that customers call"
                         : "Customers call",
                     phrase_number((int64_t)r->agent_calls_mps * 18 / 5).text,
                     phrase_time(duration_to_ms(r->talk_mean)).text,
                     phrase_time(routing_pause_usual_us(t) / 1000).text)
               .text);

    assume(all, routes,
           "Side A of each PG is active before the loss. With side B active, the two sides and "
           "their CTI Managers swap roles.");
    assume(all, routes, logins[t->policies.login]);

    assume(all, places,
           "A lost place takes its phones and gateways with it. The link to a place is all "
           "that joins it to the others, on both networks. Devices without a place are outside of "
           "every place.");
    assume(all, t->links_n > 0,
           "Traffic takes the way with the fewest links, and only places with servers forward it. "
           "Another way of the same length is a backup; a longer one is not.");
    assume(all, topology_srst_longest(t).delay.us > 0,
           "An SRST router has a free line for every phone, and takes no customer calls.");
    assume(all, s->places_left_out > 0, phrase_left_out(s).text);
    assume(all, !places,
           "The file names no places, so the loss of a building or of its link is not computed.");
    assume(all, true,
           capacities ? "The load of a node is compared with its capacity, but the model's nodes "
                        "accept every phone."
                      : "The file names no capacities, so every node is taken to carry any load.");

    assume(all, true,
           "The time that a phone or an agent loses counts from the end of the call that it had at "
           "the loss.");
    assume(all, routes && members_count(design_kind(t, PROC_ICM)) > 1,
           "A PG side changes to the other controller side when the visible heartbeat fails. "
           "Callers wait that long, even where the table shows no effect.");
    assume(all, routes && s->how != LOSS_BY_CRASH,
           phrase_of("The nodes notice a silent node after %s and move its dialled numbers. "
                     "Unified CM may take longer.",
                     phrase_time(duration_to_ms(t->timers.node_down_after)).text)
               .text);
    assume(all, true,
           "Calls in progress include those between two phones. Dropped calls are those of the "
           "moment of the loss, not the callers who fail to get through afterwards, "
           "nor those who give up even without the loss.");
    assume_left_out(all, t);
    return all;
}

#include "node/base/topology.h"

#include "node/base/directory.h"
#include "node/base/minmax.h"
#include "node/base/number.h"
#include "node/base/raft_timers.h"
#include "node/base/timeouts.h"

#include <string.h>

/* A device waits for a registration for this many election timeouts, but at least this long. */
#define REGISTER_ELECTIONS 4
#define REGISTER_WAIT_MS   1000

/* A draining gateway takes no calls, so only a small share of them may drain at once. */
#define GATEWAYS_PER_MOVE 64

/* A router serves a phone after this part of a keepalive period: 10 s in srnd. */
#define SRST_DELAY_DIVISOR 3

#define MACHINE_PER_S 20000u /* registrations a second that a small machine can handle */

#define MS(n) {.us = (n) * 1000LL}

static const struct topology_timers profiles[] = {
    {
        .profile = "lab",
        .phone_keepalive = MS(1000),
        .standby_keepalive = MS(2000),
        .pg_hold_down = MS(1000),
        .desktop_recovery = MS(300),
        .sign_ins_per_s = 1000000,
        .login_retry = MS(2000),
        .login_tries = 3,
        .phone_misses = 3,
        .jtapi_heartbeat = MS(1000),
        .desktop_heartbeat = MS(1000),
        .cti_misses = 3,
        .private_heartbeat = MS(100),
        .private_misses = 5,
        .mesh_heartbeat = MS(200),
        .mesh_misses = 5,
        .fallback_watch = MS(3000),
        .fallback_queue = 50,
        .registrations_per_s = 1000000, /* as fast as the machine can */
        .point_monitors_per_s = 500,
        .phone_monitors_per_s = 500,
        .raft_election = MS(150),
        .raft_spread = MS(150),
        .raft_heartbeat = MS(30),
        .lease_renew = MS(50),
        .lease_grant = MS(400),
        .node_down_after = MS(600),
        .media_interval = MS(50),
        .media_lost_after = MS(2000),
        .ring_timeout = MS(12000),
        .route_timeout = MS(5000),
        .reserve_timeout = MS(7000),
        .home_bound = MS(5000),
        .live_bound = MS(10000),
    },
    {
        .profile = "srnd",
        .phone_keepalive = MS(30000),
        .standby_keepalive = MS(60000),
        .tcp_retries = MS(25000),
        .sip_keepalive = MS(120000),
        .sip_timeout = MS(32000),
        .pg_hold_down = MS(30000),
        .desktop_recovery = MS(35000),
        .sign_ins_per_s = 40,
        .login_retry = MS(60000),
        .login_tries = 3,
        .phone_misses = 3,
        .jtapi_heartbeat = MS(30000),
        .desktop_heartbeat = MS(5000),
        .cti_misses = 3,
        .private_heartbeat = MS(100),
        .private_misses = 5,
        .mesh_heartbeat = MS(400),
        .mesh_misses = 5,
        .fallback_watch = MS(120000),
        .fallback_queue = 10,
        .registrations_per_s = 100,
        .point_monitors_per_s = 5,
        .phone_monitors_per_s = 25,
        .raft_election = MS(150),
        .raft_spread = MS(150),
        .raft_heartbeat = MS(30),
        .lease_renew = MS(50),
        .lease_grant = MS(400),
        .node_down_after = MS(600),
        .media_interval = MS(50),
        .media_lost_after = MS(10000),
        .ring_timeout = MS(12000),
        .route_timeout = MS(5000),
        .reserve_timeout = MS(7000),
        .home_bound = MS(180000),
        .live_bound = MS(300000),
    },
    {
        .profile = "slow",
        .phone_keepalive = MS(10000),
        .standby_keepalive = MS(20000),
        .pg_hold_down = MS(10000),
        .desktop_recovery = MS(3000),
        .sign_ins_per_s = 1000,
        .login_retry = MS(20000),
        .login_tries = 3,
        .phone_misses = 3,
        .jtapi_heartbeat = MS(10000),
        .desktop_heartbeat = MS(10000),
        .cti_misses = 3,
        .private_heartbeat = MS(2000),
        .private_misses = 5,
        .mesh_heartbeat = MS(4000),
        .mesh_misses = 5,
        .fallback_watch = MS(30000),
        .fallback_queue = 10,
        .registrations_per_s = 1000,
        .point_monitors_per_s = 25,
        .phone_monitors_per_s = 25,
        .raft_election = MS(3000),
        .raft_spread = MS(3000),
        .raft_heartbeat = MS(600),
        .lease_renew = MS(1000),
        .lease_grant = MS(8000),
        .node_down_after = MS(12000),
        .media_interval = MS(200),
        .media_lost_after = MS(10000),
        .ring_timeout = MS(60000),
        .route_timeout = MS(30000),
        .reserve_timeout = MS(30000),
        .home_bound = MS(120000),
        .live_bound = MS(200000),
    },
};

enum err topology_profile(const char *name, struct topology_timers *ret_timers)
{
    for (size_t i = 0; i < sizeof profiles / sizeof profiles[0]; i++) {
        if (strcmp(profiles[i].profile, name) == 0) {
            *ret_timers = profiles[i];
            return ERR_OK;
        }
    }
    return ERR_UNKNOWN;
}

void topology_deinit(struct topology *t)
{
    directory_deinit(t);
}

static int64_t us_at_rate(uint32_t n, uint32_t per_s)
{
    return (int64_t)n * 1000000 / per_s;
}

/* How long a PG side needs to monitor all route points and agent phones of its pair. */
static int64_t monitoring_us(const struct topology *t, uint32_t pair)
{
    uint32_t points = 0;
    for (uint32_t i = 0; i < t->dialled_n; i++) {
        points += t->dialled[i].pair == pair;
    }

    uint32_t phones = 0;
    for (uint32_t i = 0; i < t->agents_n; i++) {
        phones += t->agents[i].pair == pair;
    }

    return us_at_rate(points, t->timers.point_monitors_per_s) +
           us_at_rate(phones, t->timers.phone_monitors_per_s);
}

/* What desktop servers and login retries add to the time until all agents work again. */
static int64_t desktops_us(const struct topology *t)
{
    int64_t us = 0;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_DESKTOP) {
            us = t->timers.desktop_recovery.us + us_at_rate(t->agents_n, t->timers.sign_ins_per_s);
        }
    }

    if (t->policies.login == LOGIN_RETRY) {
        us += t->timers.login_retry.us * t->timers.login_tries;
    }
    return us;
}

void topology_fit_bounds(struct topology *t)
{
    const uint32_t per_s = min(t->timers.registrations_per_s, MACHINE_PER_S);
    int64_t home = us_at_rate(topology_devices(t), per_s);

    int64_t longest = 0;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_PG) {
            longest = max(longest, monitoring_us(t, t->procs[i].pair));
        }
    }

    t->timers.home_bound.us += home;
    t->timers.live_bound.us += home + longest + desktops_us(t);
}

uint32_t topology_gateway_moves(const struct topology *t)
{
    return max((t->gateways_n + GATEWAYS_PER_MOVE - 1) / GATEWAYS_PER_MOVE, 1u);
}

struct duration topology_register_wait(const struct topology_timers *timers)
{
    const int64_t elections_us = REGISTER_ELECTIONS * raft_timers_unit(timers).us;
    return (struct duration){.us = max(elections_us, duration_ms(REGISTER_WAIT_MS).us)};
}

bool topology_keeps_sip_time(const struct topology *t, struct device_id device)
{
    return t->timers.tcp_retries.us > 0 && device.v >= 1 && device.v <= t->phones_n &&
           t->phones[device.v - 1].protocol == PROTOCOL_SIP;
}

struct duration topology_expiry(const struct topology *t, struct device_id device)
{
    const struct topology_timers *timers = &t->timers;
    if (topology_keeps_sip_time(t, device)) {
        return (struct duration){timers->sip_keepalive.us + timers->sip_timeout.us +
                                 timers->phone_keepalive.us / 2};
    }
    return (struct duration){timeouts_phone_expiry_us(timers)};
}

struct duration topology_silence(const struct topology *t)
{
    const struct topology_timers *timers = &t->timers;
    struct duration longest = {timers->phone_keepalive.us * timers->phone_misses};
    if (t->sip_timed_n > 0 && timers->tcp_retries.us > 0) {
        longest.us = max(longest.us, timers->sip_keepalive.us + timers->sip_timeout.us);
    }
    return longest;
}

uint32_t topology_devices(const struct topology *t)
{
    return t->phones_n + t->gateways_n + t->dialled_n;
}

/* The row of a device in the table of its kind; NULL if it is of another kind. */
static const struct topology_phone *phone_of(const struct topology *t, struct device_id id)
{
    return id.v >= 1 && id.v <= t->phones_n ? &t->phones[id.v - 1] : NULL;
}

static const struct topology_gateway *gateway_of(const struct topology *t, struct device_id id)
{
    const uint32_t first = t->phones_n + 1;
    return id.v >= first && id.v - first < t->gateways_n ? &t->gateways[id.v - first] : NULL;
}

static const struct topology_dialled *dialled_of(const struct topology *t, struct device_id id)
{
    const uint32_t first = t->phones_n + t->gateways_n + 1;
    return id.v >= first && id.v - first < t->dialled_n ? &t->dialled[id.v - first] : NULL;
}

bool topology_device_place(const struct topology *t, struct device_id id,
                           struct device_info *ret_info)
{
    const struct topology_phone *phone = phone_of(t, id);
    if (phone != NULL) {
        *ret_info = (struct device_info){.kind = DEVICE_KIND_PHONE,
                                         .group = phone->group,
                                         .fleet = phone->fleet,
                                         .place = phone->place,
                                         .sip = phone->sip_user != 0};
        return true;
    }

    const struct topology_gateway *gateway = gateway_of(t, id);
    if (gateway != NULL) {
        *ret_info = (struct device_info){.kind = DEVICE_KIND_GATEWAY,
                                         .group = gateway->group,
                                         .fleet = gateway->fleet,
                                         .place = gateway->place,
                                         .sip = gateway->sip.ip != 0,
                                         .trunk = gateway->trunk,
                                         .index = (uint32_t)(gateway - t->gateways)};
        return true;
    }

    const struct topology_dialled *dialled = dialled_of(t, id);
    if (dialled != NULL) {
        *ret_info = (struct device_info){.kind = DEVICE_KIND_ROUTE_POINT,
                                         .group = dialled->group,
                                         .index = (uint32_t)(dialled - t->dialled)};
    }
    return dialled != NULL;
}

const char *topology_device_name(const struct topology *t, struct device_id id)
{
    const struct topology_phone *phone = phone_of(t, id);
    if (phone != NULL) {
        return t->index.text + phone->name;
    }

    const struct topology_gateway *gateway = gateway_of(t, id);
    if (gateway != NULL) {
        return gateway->name;
    }

    const struct topology_dialled *dialled = dialled_of(t, id);
    return dialled != NULL ? dialled->name : "";
}

const char *topology_device_number(const struct topology *t, struct device_id id)
{
    const struct topology_phone *phone = phone_of(t, id);
    if (phone != NULL) {
        return t->index.text + phone->number;
    }

    const struct topology_dialled *dialled = dialled_of(t, id);
    return dialled != NULL ? dialled->number : "";
}

const char *topology_sip_user(const struct topology *t, struct device_id id)
{
    const struct topology_phone *phone = phone_of(t, id);
    return phone != NULL ? t->index.text + phone->sip_user : "";
}

struct device_id topology_sip_phone(const struct topology *t, const char *user)
{
    LOOKUP_EACH (row, &t->index.sip_users, lookup_hash(user)) {
        const struct device_id id = {row};
        if (strcmp(topology_sip_user(t, id), user) == 0) {
            return id;
        }
    }
    return (struct device_id){0};
}

/* Copy a name or a number, which fits. snprintf is too slow to call for every event. */
static void copy_text(char *to, const char *from)
{
    memcpy(to, from, strlen(from) + 1);
}

bool topology_device(const struct topology *t, struct device_id id, struct device_info *ret_info)
{
    if (!topology_device_place(t, id, ret_info)) {
        return false;
    }

    copy_text(ret_info->name, topology_device_name(t, id));
    copy_text(ret_info->number, topology_device_number(t, id));
    return true;
}

const char *topology_place(const struct topology *t, const struct device_info *device)
{
    if (device->place != 0) {
        return t->places[device->place - 1].name;
    }

    const struct topology_proc *fleet = topology_proc_of(t, device->fleet);
    return fleet != NULL ? fleet->place : "";
}

uint16_t topology_srst_place(const struct topology *t, struct device_id phone)
{
    if (phone.v == 0 || phone.v > t->phones_n || t->phones[phone.v - 1].sip_user != 0) {
        return 0;
    }

    const struct topology_phone *p = &t->phones[phone.v - 1];
    const struct topology_proc *fleet = topology_proc_of(t, p->fleet);
    uint16_t place = p->place;
    if (place == 0 && fleet != NULL) {
        place = directory_find_place(t, fleet->place);
    }
    return place != 0 && t->places[place - 1].srst ? place : 0;
}

struct topology_srst_times topology_srst_defaults(const struct topology_timers *timers)
{
    return (struct topology_srst_times){.delay = {timers->phone_keepalive.us / SRST_DELAY_DIVISOR},
                                        .monitor = timers->fallback_watch};
}

struct topology_srst_times topology_srst_times(const struct topology *t, uint16_t place)
{
    ASSERT(place >= 1 && place <= t->places_n);
    const struct topology_place *p = &t->places[place - 1];
    const bool own = strcmp(t->timers.profile, "srnd") == 0;

    struct topology_srst_times times = topology_srst_defaults(&t->timers);
    if (own && p->srst_delay.us > 0) {
        times.delay = p->srst_delay;
    }
    if (own && p->connection_monitor.us > 0) {
        times.monitor = p->connection_monitor;
    }
    return times;
}

struct topology_srst_times topology_srst_longest(const struct topology *t)
{
    struct topology_srst_times longest = {.delay = {0}};
    for (uint16_t place = 1; place <= t->places_n; place++) {
        if (t->places[place - 1].srst) {
            const struct topology_srst_times times = topology_srst_times(t, place);
            longest.delay.us = max(longest.delay.us, times.delay.us);
            longest.monitor.us = max(longest.monitor.us, times.monitor.us);
        }
    }
    return longest;
}

struct device_id topology_gateway(const struct topology *t, uint32_t gateway)
{
    ASSERT(gateway < t->gateways_n);
    return (struct device_id){t->phones_n + gateway + 1};
}

struct device_id topology_route_point(const struct topology *t, uint32_t dialled)
{
    ASSERT(dialled < t->dialled_n);
    return (struct device_id){t->phones_n + t->gateways_n + dialled + 1};
}

struct device_id topology_number(const struct topology *t, const char *number)
{
    return directory_numbered(t, number);
}

struct device_id topology_device_named(const struct topology *t, const char *name)
{
    const struct device_id id = directory_named(t, name);
    uint64_t serial = 0;
    if (device_id_some(id) || strncmp(name, "SEP", 3) != 0 ||
        !number_read(name + 3, UINT32_MAX, &serial)) {
        return id;
    }

    char in_full[NAME_LEN];
    directory_serial_name((uint32_t)serial, in_full);
    return directory_named(t, in_full);
}

uint32_t topology_agents_total(const struct topology *t)
{
    return t->agents_n;
}

bool topology_agent(const struct topology *t, uint32_t nth, struct agent_info *ret_info)
{
    if (nth >= t->agents_n) {
        return false;
    }

    const struct topology_agent *a = &t->agents[nth];
    *ret_info = (struct agent_info){
        .id = a->id, .device = a->phone, .skill = a->skill, .pair = a->pair, .nth = nth};
    copy_text(ret_info->number, topology_device_number(t, a->phone));
    return true;
}

bool topology_agent_by_id(const struct topology *t, struct agent_id id, struct agent_info *ret_info)
{
    const struct topology_agent *a = directory_agent(t, id);
    return a != NULL && topology_agent(t, (uint32_t)(a - t->agents), ret_info);
}

bool topology_agent_by_device(const struct topology *t, struct device_id device,
                              struct agent_info *ret_info)
{
    const struct topology_phone *phone = phone_of(t, device);
    return phone != NULL && phone->agent != 0 && topology_agent(t, phone->agent - 1u, ret_info);
}

bool topology_driven(const struct topology *t, struct agent_id agent)
{
    for (uint32_t i = 0; i < t->cti.drives_n; i++) {
        const struct topology_drive *d = &t->cti.drives[i];
        if (agent.v >= d->first && agent.v - d->first < d->count) {
            return true;
        }
    }
    return false;
}

bool topology_has_own_clients(const struct topology *t)
{
    const struct topology_own_clients *own = &t->cti.own_clients;
    return own->all_events > 0 || own->desktops || own->misbehaving;
}

uint16_t topology_cti_port(const struct topology *t, struct proc_id proc)
{
    const struct topology_proc *p = topology_proc_of(t, proc);
    if (!t->cti.on || p == NULL || p->kind != PROC_PG) {
        return 0;
    }
    return p->side == SIDE_B ? CTI_PORT_B : CTI_PORT_A;
}

struct proc_id topology_desktop(const struct topology *t, struct device_id phone)
{
    struct device_info info;
    struct agent_info agent;
    if (!topology_device_place(t, phone, &info)) {
        return (struct proc_id){0};
    }
    if (t->cti.drives_n > 0 && topology_agent_by_device(t, phone, &agent) &&
        topology_driven(t, agent.id)) {
        return (struct proc_id){0};
    }

    for (uint32_t i = 0; info.sip && i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_FLEET) {
            return (struct proc_id){(uint16_t)(i + 1)};
        }
    }
    return info.fleet;
}

struct proc_id topology_proc_named(const struct topology *t, const char *name)
{
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (strcmp(t->procs[i].name, name) == 0) {
            return (struct proc_id){(uint16_t)(i + 1)};
        }
    }
    return (struct proc_id){0};
}

const struct topology_proc *topology_proc_of(const struct topology *t, struct proc_id id)
{
    return id.v >= 1 && id.v <= t->procs_n ? &t->procs[id.v - 1] : NULL;
}

const char *topology_name(const struct topology *t, struct proc_id id)
{
    if (id.v == 0) {
        return "none";
    }

    const struct topology_proc *p = topology_proc_of(t, id);
    return p != NULL ? p->name : "guest";
}

struct proc_id topology_publisher(const struct topology *t)
{
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_NODE && t->procs[i].publisher) {
            return (struct proc_id){(uint16_t)(i + 1)};
        }
    }
    return (struct proc_id){0};
}

uint32_t topology_rank(const struct topology *t, uint32_t group, struct proc_id node)
{
    ASSERT(group < t->groups_n);
    const struct topology_group *g = &t->groups[group];
    for (uint32_t i = 0; i < g->members_n; i++) {
        if (proc_id_eq(g->members[i], node)) {
            return i;
        }
    }
    return GROUP_MEMBERS_MAX;
}

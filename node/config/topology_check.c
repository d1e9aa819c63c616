#include "node/config/topology_check.h"

#include "node/base/name.h"
#include "node/base/nearest.h"
#include "node/base/number.h"
#include "node/config/topology_raft.h"
#include "node/config/topology_timers.h"

#include <string.h>

#define MONITORS_PER_S_MAX 100000
#define HINT_LEN           160

/* A process of any kind, with the list and index of its entry in the file. */
struct proc {
    const char *name, *place;
    uint32_t host;
    const char *list; /* "nodes", … */
    uint32_t nth;
};

struct check {
    struct yaml_file *f;
    const struct raw_topology *raw;
    struct proc procs[PROCS_MAX];
    uint32_t procs_n;
};

#define AT(c, ...)                   yaml_file_at((c)->f, __VA_ARGS__)
#define COMPLAIN(c, node, hint, ...) yaml_file_complain((c)->f, node, hint, __VA_ARGS__)

static void gather(struct check *c, const char *list, uint32_t nth, const char *name, uint32_t host,
                   const char *place)
{
    if (c->procs_n == PROCS_MAX) {
        COMPLAIN(c, AT(c, "%s[%u]", list, nth), "one fleet can play the devices of many places",
                 "there can be at most %d processes", PROCS_MAX);
        return;
    }
    c->procs[c->procs_n++] =
        (struct proc){.name = name, .place = place, .host = host, .list = list, .nth = nth};
}

static void gather_all(struct check *c)
{
    const struct raw_topology *raw = c->raw;
    for (uint32_t i = 0; i < raw->nodes_count; i++) {
        gather(c, "nodes", i, raw->nodes[i].name, raw->nodes[i].host, raw->nodes[i].place);
    }
    for (uint32_t i = 0; i < raw->peripheral_gateways_count; i++) {
        gather(c, "peripheral_gateways", i, raw->peripheral_gateways[i].name,
               raw->peripheral_gateways[i].host, raw->peripheral_gateways[i].place);
    }
    for (uint32_t i = 0; i < raw->controllers_count; i++) {
        gather(c, "controllers", i, raw->controllers[i].name, raw->controllers[i].host,
               raw->controllers[i].place);
    }

    for (uint32_t i = 0; i < raw->desktop_servers_count; i++) {
        const struct raw_side *s = &raw->desktop_servers[i];
        gather(c, "desktop_servers", i, s->name, s->host, s->place);
    }
    for (uint32_t i = 0; i < raw->admin_servers_count; i++) {
        const struct raw_proc *s = &raw->admin_servers[i];
        gather(c, "admin_servers", i, s->name, s->host, s->place);
    }
    for (uint32_t i = 0; i < raw->fleets_count; i++) {
        gather(c, "fleets", i, raw->fleets[i].name, raw->fleets[i].host, raw->fleets[i].place);
    }
    for (uint32_t i = 0; i < raw->recorders_count; i++) {
        gather(c, "recorders", i, raw->recorders[i].name, raw->recorders[i].host,
               raw->recorders[i].place);
    }
}

static uint32_t free_host(const struct check *c)
{
    for (uint32_t host = 1; host < 255; host++) {
        bool taken = false;
        for (uint32_t i = 0; i < c->procs_n; i++) {
            taken = taken || c->procs[i].host == host;
        }
        if (!taken) {
            return host;
        }
    }
    return 0;
}

/* Two spellings of one place would hide that both processes of a pair are in the same place. */
static void check_places(struct check *c, const struct proc *p, const struct proc *earlier)
{
    if (p->place != NULL && earlier->place != NULL && strcmp(p->place, earlier->place) != 0 &&
        name_is_same_host(p->place, earlier->place)) {
        COMPLAIN(c, AT(c, "%s[%u].place", p->list, p->nth), "spell it in one way",
                 "'%s' appears in '%s', and '%s' in '%s'", earlier->name, earlier->place, p->name,
                 p->place);
    }
}

static void check_procs(struct check *c)
{
    char hint[HINT_LEN];
    for (uint32_t i = 0; i < c->procs_n; i++) {
        const struct proc *p = &c->procs[i];
        yaml_node_t *name = AT(c, "%s[%u].name", p->list, p->nth);
        yaml_node_t *host = AT(c, "%s[%u].host", p->list, p->nth);
        if (!name_is_host(p->name)) {
            COMPLAIN(c, name, NAME_HOST_RULE, "'%s' cannot be the name of a process", p->name);
        } else if (name_is_reserved(p->name)) {
            COMPLAIN(c, name, "call it something else", "'%s' is reserved by the command line",
                     p->name);
        }

        snprintf(hint, sizeof hint, "write another number, for example %u", free_host(c));
        if (p->host < 1 || p->host > 254) {
            COMPLAIN(c, host, hint, "host %u is not in 1 to 254", p->host);
        }

        for (uint32_t k = 0; k < i; k++) {
            const struct proc *q = &c->procs[k];
            check_places(c, p, q);
            if (name_is_same_host(p->name, q->name)) {
                COMPLAIN(c, name, "rename one of them",
                         "two processes are named '%s', the first in line %zu", p->name,
                         AT(c, "%s[%u].name", q->list, q->nth)->start_mark.line + 1);
            }
            if (p->host == q->host) {
                COMPLAIN(c, host, hint, "'%s' and '%s' have the same host %u", q->name, p->name,
                         p->host);
            }
        }
    }
}

static const struct raw_node *node_named(const struct check *c, const char *name)
{
    for (uint32_t i = 0; i < c->raw->nodes_count; i++) {
        if (strcmp(c->raw->nodes[i].name, name) == 0) {
            return &c->raw->nodes[i];
        }
    }
    return NULL;
}

static bool runs(const struct raw_node *node, enum raw_service service)
{
    for (uint32_t i = 0; i < node->services_count; i++) {
        if (node->services[i] == service) {
            return true;
        }
    }
    return false;
}

static void no_such_node(struct check *c, yaml_node_t *at, const char *name)
{
    char hint[HINT_LEN];
    struct nearest near = nearest_to(name);
    for (uint32_t i = 0; i < c->raw->nodes_count; i++) {
        nearest_offer(&near, c->raw->nodes[i].name);
    }
    COMPLAIN(c, at, yaml_file_hint(&near, hint, sizeof hint), "there is no node '%s'", name);
}

static void check_nodes(struct check *c)
{
    uint32_t publishers = 0;
    for (uint32_t i = 0; i < c->raw->nodes_count; i++) {
        if (c->raw->nodes[i].role == RAW_PUBLISHER && ++publishers > 1) {
            COMPLAIN(c, AT(c, "nodes[%u].role", i), "make it a subscriber",
                     "a cluster has one publisher, this is another");
        }
        if (c->raw->nodes[i].capacity != NULL && *c->raw->nodes[i].capacity == 0) {
            COMPLAIN(c, AT(c, "nodes[%u].capacity", i), "leave it out, or write for example 2500",
                     "a capacity is at least 1 phone");
        }
    }

    if (publishers == 0) {
        COMPLAIN(c, AT(c, "nodes"), "give one of them `role: publisher`",
                 "the cluster has no publisher");
    }
}

static void check_member(struct check *c, uint32_t g, uint32_t m)
{
    const struct raw_group *group = &c->raw->groups[g];
    yaml_node_t *at = AT(c, "groups[%u].members[%u]", g, m);
    const struct raw_node *node = node_named(c, group->members[m]);
    if (node == NULL) {
        no_such_node(c, at, group->members[m]);
    } else if (!runs(node, RAW_CALLMANAGER)) {
        COMPLAIN(c, at, "name a node whose services have callmanager",
                 "node '%s' runs no CallManager, no device can register there", node->name);
    }

    for (uint32_t k = 0; k < m; k++) {
        if (strcmp(group->members[k], group->members[m]) == 0) {
            COMPLAIN(c, at, "leave one out", "'%s' is in group '%s' twice", group->members[m],
                     group->name);
        }
    }
}

/* Whether the file has more than the servers of Raft. */
static bool has_telephony(const struct raw_topology *raw)
{
    for (uint32_t i = 0; i < raw->nodes_count; i++) {
        if (raw->nodes[i].services_count > 0) {
            return true;
        }
    }

    const uint32_t others = raw->fleets_count + raw->controllers_count + raw->phones_count +
                            raw->gateways_count + raw->dialled_count + raw->branches_count;
    return others > 0 || raw->devices != NULL;
}

static void check_groups(struct check *c)
{
    if (c->raw->groups_count == 0 && has_telephony(c->raw)) {
        COMPLAIN(c, AT(c, "groups"), "add `groups: [{name: home, members: [NODE]}]`",
                 "the file has no 'groups'");
    }

    for (uint32_t i = 0; i < c->raw->groups_count; i++) {
        for (uint32_t k = 0; k < i; k++) {
            if (strcmp(c->raw->groups[i].name, c->raw->groups[k].name) == 0) {
                COMPLAIN(c, AT(c, "groups[%u].name", i), "rename one of them",
                         "two groups are named '%s'", c->raw->groups[i].name);
            }
        }
        for (uint32_t m = 0; m < c->raw->groups[i].members_count; m++) {
            check_member(c, i, m);
        }
    }
}

static void check_pgs(struct check *c)
{
    for (uint32_t i = 0; i < c->raw->peripheral_gateways_count; i++) {
        const struct raw_side *pg = &c->raw->peripheral_gateways[i];
        yaml_node_t *cti = AT(c, "peripheral_gateways[%u].ctimanager", i);
        const struct raw_node *node = node_named(c, pg->ctimanager);
        if (node == NULL) {
            no_such_node(c, cti, pg->ctimanager);
        } else if (!runs(node, RAW_CTIMANAGER)) {
            COMPLAIN(c, cti, "name a node whose services have ctimanager",
                     "node '%s' runs no CTI Manager", node->name);
        }

        if (pg->pair < 5000 || pg->pair > 65535) {
            COMPLAIN(c, AT(c, "peripheral_gateways[%u].pair", i), "pairs are numbered from 5000",
                     "pair %u is not in 5000 to 65535", pg->pair);
        }

        for (uint32_t k = 0; k < i; k++) {
            const struct raw_side *other = &c->raw->peripheral_gateways[k];
            if (pg->pair == other->pair && pg->side == other->side) {
                COMPLAIN(c, AT(c, "peripheral_gateways[%u].side", i), "one is A, the other B",
                         "'%s' and '%s' are the same side of pair %u", other->name, pg->name,
                         pg->pair);
            }
        }
    }

    if (c->raw->controllers_count == 2 &&
        c->raw->controllers[0].side == c->raw->controllers[1].side) {
        COMPLAIN(c, AT(c, "controllers[1].side"), "one is A, the other B",
                 "the two controllers are the same side");
    }
    if (c->raw->peripheral_gateways_count > 0 && c->raw->controllers_count == 0) {
        COMPLAIN(c, AT(c, "peripheral_gateways"), "add a `controllers:` list",
                 "there are Peripheral Gateways and no central controller");
    }
}

static void check_duration(struct check *c, const char *key, const char *text)
{
    struct duration d;
    if (text[0] != '\0' && !number_read_duration(text, &d)) {
        COMPLAIN(c, AT(c, "traffic.%s", key), "write for example 5s or 300ms; " NUMBER_TIME_UNITS,
                 "%s '%s' is not a duration", key, text);
    }
}

static void check_rate(struct check *c, const char *key, const char *text)
{
    uint32_t mps = 0;
    if (text[0] != '\0' && !number_read_rate(text, &mps)) {
        COMPLAIN(c, AT(c, "traffic.%s", key),
                 "write for example 8 or 0.5, with at most three decimals",
                 "%s '%s' is not a number of calls a second", key, text);
    }
}

static void check_traffic(struct check *c)
{
    const struct raw_traffic *t = &c->raw->traffic;
    check_rate(c, "agent_calls_per_second", t->agent_calls_per_second);
    check_rate(c, "phone_calls_per_second", t->phone_calls_per_second);
    check_duration(c, "talk", t->talk);
    check_duration(c, "wrapup", t->wrapup);
    check_duration(c, "ring", t->ring);
    check_duration(c, "patience", t->patience);

    uint64_t sum = (uint64_t)t->hold_percent + t->transfer_percent + t->conference_percent;
    if (sum > 100) {
        COMPLAIN(c, AT(c, "traffic.hold_percent"), "make them smaller",
                 "hold, transfer and conference together are %llu percent of the calls",
                 (unsigned long long)sum);
    }
    if (t->fickle_percent != NULL && *t->fickle_percent > 100) {
        COMPLAIN(c, AT(c, "traffic.fickle_percent"), "for example 10",
                 "fickle_percent must be from 0 to 100");
    }
}

static void check_network(struct check *c, const char *key, const char *text)
{
    char block[BLOCK_LEN];
    if (text[0] == '\0') {
        COMPLAIN(c, AT(c, "networks"), "for example 192.168.57.0/24",
                 "the cluster needs both networks, and there is no '%s'", key);
    } else if (!topology_raw_network(text, block)) {
        COMPLAIN(c, AT(c, "networks.%s", key), "write for example 192.168.56.0/24",
                 "'%s' is not a network of 254 hosts", text);
    }
}

static void check_networks(struct check *c)
{
    const struct raw_networks *n = &c->raw->networks;
    if (n->visible_net[0] == '\0' && n->private_net[0] == '\0') {
        return;
    }

    check_network(c, "visible", n->visible_net);
    check_network(c, "private", n->private_net);
    if (strcmp(n->visible_net, n->private_net) == 0) {
        COMPLAIN(c, AT(c, "networks.private"), "write another one",
                 "the private network is the visible one");
    }
}

static void check_monitors(struct check *c)
{
    const struct raw_monitors *m = c->raw->monitors;
    if (m != NULL &&
        (m->route_points_per_s > MONITORS_PER_S_MAX || m->phones_per_s > MONITORS_PER_S_MAX)) {
        COMPLAIN(c, AT(c, "monitors"), "the profiles have 5 to 500",
                 "a CTI Manager confirms at most %d monitors a second", MONITORS_PER_S_MAX);
    }
}

static uint32_t with_pair(const struct raw_side *list, uint32_t n, uint32_t pair)
{
    uint32_t found = 0;
    for (uint32_t i = 0; i < n; i++) {
        found += list[i].pair == pair;
    }
    return found;
}

static void check_desktop_servers(struct check *c)
{
    const struct raw_topology *raw = c->raw;
    for (uint32_t i = 0; i < raw->desktop_servers_count; i++) {
        const uint32_t pair = raw->desktop_servers[i].pair;
        const yaml_node_t *at = AT(c, "desktop_servers[%u].pair", i);
        if (with_pair(raw->peripheral_gateways, raw->peripheral_gateways_count, pair) == 0) {
            COMPLAIN(c, at, "write the `pair` of one of the peripheral_gateways",
                     "there is no Peripheral Gateway pair %u", pair);
        } else if (with_pair(raw->desktop_servers, i, pair) == 2) {
            COMPLAIN(c, at, "leave this one out", "pair %u has two desktop servers already", pair);
        }
    }

    if (raw->admin_servers_count > 0 && raw->desktop_servers_count == 0) {
        COMPLAIN(c, AT(c, "admin_servers"), "add `desktop_servers`, or leave these out",
                 "only desktop servers use an administration server, and the site has none");
    }
}

bool topology_check_all(struct yaml_file *f, const struct raw_topology *raw)
{
    struct check c = {.f = f, .raw = raw};
    gather_all(&c);
    const bool fits = f->faults == 0;

    check_procs(&c);
    check_nodes(&c);
    check_groups(&c);
    check_pgs(&c);
    check_traffic(&c);
    check_networks(&c);
    check_monitors(&c);
    check_desktop_servers(&c);
    topology_timers_check(f, raw);
    topology_raft_check(f, raw);
    return fits;
}

void topology_check_name(struct yaml_file *f, const struct raw_topology *raw)
{
    const char *why = name_folder_problem(raw->name);
    if (why != NULL) {
        yaml_file_complain(f, yaml_file_at(f, "name"), "for example site-1",
                           "the name of the cluster %s", why);
    }
}

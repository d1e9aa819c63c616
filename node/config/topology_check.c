#include "node/config/topology_check.h"

#include "node/base/name.h"
#include "node/base/nearest.h"
#include "node/base/number.h"

#include <string.h>

#define PHONE_NUMBER_MAX   999999999999999
#define AGENT_NUMBER_MAX   999999999
#define DIALLED_DIGITS_MAX 15
#define LOG_ENTRIES_MAX    100000
#define MONITORS_PER_S_MAX 100000
#define HINT_LEN           160
#define HOST_NAME          "letters, digits, - and _, a letter first"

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
        COMPLAIN(c, AT(c, "%s[%u]", list, nth), "leave some out",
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
            COMPLAIN(c, name, HOST_NAME, "'%s' cannot be the name of a process", p->name);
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

static bool runs(const struct raw_node *node, enum service service)
{
    for (uint32_t i = 0; i < node->services_count; i++) {
        if (node->services[i] == service) {
            return true;
        }
    }
    return false;
}

/* Report an unknown name, and suggest the most similar of the `n` known ones. */
static void no_such(struct check *c, yaml_node_t *node, const char *kind, const char *name,
                    const char *(*nth_name)(const struct raw_topology *, uint32_t), uint32_t n)
{
    char hint[HINT_LEN];
    struct nearest near = nearest_to(name);
    for (uint32_t i = 0; i < n; i++) {
        nearest_offer(&near, nth_name(c->raw, i));
    }

    const char *likely = nearest_likely(&near);
    if (likely != NULL) {
        snprintf(hint, sizeof hint, "did you mean '%s'?", likely);
    } else if (near.best != NULL) {
        snprintf(hint, sizeof hint, "for example '%s'", near.best);
    } else {
        snprintf(hint, sizeof hint, "the file has none");
    }

    COMPLAIN(c, node, hint, "there is no %s '%s'", kind, name);
}

#define NTH_NAME(list)                                                           \
    static const char *nth_of_##list(const struct raw_topology *raw, uint32_t i) \
    {                                                                            \
        return raw->list[i].name;                                                \
    }
#define HAS_NAME(list)                                                       \
    static bool list##_has(const struct raw_topology *raw, const char *name) \
    {                                                                        \
        for (uint32_t i = 0; i < raw->list##_count; i++) {                   \
            if (strcmp(raw->list[i].name, name) == 0) {                      \
                return true;                                                 \
            }                                                                \
        }                                                                    \
        return false;                                                        \
    }
NTH_NAME(nodes)
NTH_NAME(groups)
NTH_NAME(fleets)
NTH_NAME(skills)
HAS_NAME(groups)
HAS_NAME(fleets)
HAS_NAME(skills)
#undef HAS_NAME
#undef NTH_NAME

/* Report `name` unless it is in `list`. The last arguments give the path of its YAML node. */
#define CHECK_NAME(c, list, kind, name, ...)                                                   \
    do {                                                                                       \
        if (!list##_has((c)->raw, name)) {                                                     \
            no_such(c, AT(c, __VA_ARGS__), kind, name, nth_of_##list, (c)->raw->list##_count); \
        }                                                                                      \
    } while (0)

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
        no_such(c, at, "node", group->members[m], nth_of_nodes, c->raw->nodes_count);
    } else if (!runs(node, SERVICE_CALLMANAGER)) {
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

static void check_groups(struct check *c)
{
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
            no_such(c, cti, "node", pg->ctimanager, nth_of_nodes, c->raw->nodes_count);
        } else if (!runs(node, SERVICE_CTIMANAGER)) {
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

static bool pair_exists(const struct check *c, uint32_t pair)
{
    for (uint32_t i = 0; i < c->raw->peripheral_gateways_count; i++) {
        if (c->raw->peripheral_gateways[i].pair == pair) {
            return true;
        }
    }
    return false;
}

static void check_pair(struct check *c, const char *list, uint32_t nth, uint32_t pair)
{
    if (!pair_exists(c, pair)) {
        char hint[HINT_LEN] = "the file has no peripheral_gateways";
        if (c->raw->peripheral_gateways_count > 0) {
            snprintf(hint, sizeof hint, "for example %u", c->raw->peripheral_gateways[0].pair);
        }
        COMPLAIN(c, AT(c, "%s[%u].pair", list, nth), hint, "there is no Peripheral Gateway pair %u",
                 pair);
    }
}

/* The first number of a range must not have a leading zero. The value 0 itself is reported
 * elsewhere. */
static void check_first(struct check *c, yaml_node_t *node, uint64_t value)
{
    const char *text = yaml_file_scalar(node);
    if (value != 0 && !number_is_counted(text)) {
        COMPLAIN(c, node, "for example 1001",
                 "%s begins with 0: the range is counted up from it, which drops the 0", text);
    }
}

static bool overlap(uint64_t a, uint64_t a_n, uint64_t b, uint64_t b_n)
{
    return a < b + b_n && b < a + a_n;
}

static void check_phones(struct check *c)
{
    uint64_t total = (uint64_t)c->raw->gateways_count + c->raw->dialled_count;
    for (uint32_t i = 0; i < c->raw->phones_count; i++) {
        const struct raw_phones *p = &c->raw->phones[i];
        CHECK_NAME(c, groups, "group", p->group, "phones[%u].group", i);
        CHECK_NAME(c, fleets, "fleet", p->fleet, "phones[%u].fleet", i);

        check_first(c, AT(c, "phones[%u].first", i), p->first);
        uint64_t last = p->first;
        if (p->first <= PHONE_NUMBER_MAX && p->count > 0) {
            last += p->count - 1;
        }
        if (p->first == 0 || last > PHONE_NUMBER_MAX) {
            COMPLAIN(c, AT(c, "phones[%u].first", i), "for example 1001",
                     "%llu cannot be a directory number",
                     (unsigned long long)(p->first == 0 ? 0 : last));
        }

        total += p->count;
        if (p->count > DEVICES_MAX || total > DEVICES_MAX) {
            COMPLAIN(c, AT(c, "phones[%u].count", i), "make it smaller",
                     "with these there are %llu devices, there can be at most %d",
                     (unsigned long long)total, DEVICES_MAX);
        }

        for (uint32_t k = 0; k < i; k++) {
            const struct raw_phones *q = &c->raw->phones[k];
            if (overlap(p->first, p->count, q->first, q->count)) {
                char hint[HINT_LEN];
                snprintf(hint, sizeof hint, "begin at %llu",
                         (unsigned long long)(q->first + q->count));
                COMPLAIN(c, AT(c, "phones[%u].first", i), hint,
                         "phones from %llu and phones from %llu overlap",
                         (unsigned long long)q->first, (unsigned long long)p->first);
            }
        }
    }
}

static void check_gateways(struct check *c)
{
    for (uint32_t i = 0; i < c->raw->gateways_count; i++) {
        const struct raw_gateway *g = &c->raw->gateways[i];
        yaml_node_t *name = AT(c, "gateways[%u].name", i);
        CHECK_NAME(c, groups, "group", g->group, "gateways[%u].group", i);
        CHECK_NAME(c, fleets, "fleet", g->fleet, "gateways[%u].fleet", i);

        if (!name_is_host(g->name)) {
            COMPLAIN(c, name, HOST_NAME, "'%s' cannot be the name of a gateway", g->name);
        } else if (name_is_device(g->name)) {
            COMPLAIN(c, name, "call it something else", "'%s' is the name of %s", g->name,
                     g->name[0] == 'S' ? "a phone" : "a route point");
        }

        if (g->channels < 1 || g->channels > 1000) {
            COMPLAIN(c, AT(c, "gateways[%u].channels", i), "for example 30",
                     "channels %u is not in 1 to 1000", g->channels);
        }

        for (uint32_t k = 0; k < i; k++) {
            if (name_is_same_host(g->name, c->raw->gateways[k].name)) {
                COMPLAIN(c, name, "rename one of them", "two gateways are named '%s'", g->name);
            }
        }
    }
}

static const struct raw_phones *phones_with(const struct check *c, uint64_t number)
{
    for (uint32_t i = 0; i < c->raw->phones_count; i++) {
        if (overlap(number, 1, c->raw->phones[i].first, c->raw->phones[i].count)) {
            return &c->raw->phones[i];
        }
    }
    return NULL;
}

static void check_skills(struct check *c)
{
    for (uint32_t i = 0; i < c->raw->skills_count; i++) {
        for (uint32_t k = 0; k < i; k++) {
            if (strcmp(c->raw->skills[i].name, c->raw->skills[k].name) == 0) {
                COMPLAIN(c, AT(c, "skills[%u].name", i), "rename one of them",
                         "two skill groups are named '%s'", c->raw->skills[i].name);
            }
            if (c->raw->skills[i].number == c->raw->skills[k].number) {
                COMPLAIN(c, AT(c, "skills[%u].number", i), "write another number",
                         "skill groups '%s' and '%s' have the same number %u",
                         c->raw->skills[k].name, c->raw->skills[i].name, c->raw->skills[i].number);
            }
        }
    }
}

static void check_dialled(struct check *c)
{
    for (uint32_t i = 0; i < c->raw->dialled_count; i++) {
        const struct raw_dialled *d = &c->raw->dialled[i];
        yaml_node_t *number = AT(c, "dialled[%u].number", i);
        CHECK_NAME(c, groups, "group", d->group, "dialled[%u].group", i);
        CHECK_NAME(c, skills, "skill group", d->skill, "dialled[%u].skill", i);
        check_pair(c, "dialled", i, d->pair);

        uint64_t phone = 0;
        if (!number_is_whole(d->number) || strlen(d->number) > DIALLED_DIGITS_MAX) {
            COMPLAIN(c, number, "digits only, at most 15, for example 80001",
                     "'%s' cannot be dialled", d->number);
        } else if (number_is_counted(d->number) && number_read(d->number, UINT64_MAX, &phone) &&
                   phones_with(c, phone) != NULL) {
            COMPLAIN(c, number, "choose a number outside", "%s is the number of a phone",
                     d->number);
        }

        for (uint32_t k = 0; k < i; k++) {
            if (strcmp(d->number, c->raw->dialled[k].number) == 0) {
                COMPLAIN(c, number, "leave one out", "%s is here twice", d->number);
            }
        }
    }
}

static void check_agent_phones(struct check *c, uint32_t i)
{
    const struct raw_agents *a = &c->raw->agents[i];
    for (uint32_t n = 0; n < a->count; n++) {
        if (phones_with(c, a->phone + n) != NULL) {
            continue;
        }

        char hint[HINT_LEN];
        if (n == 0) {
            snprintf(hint, sizeof hint, "phones begin at %llu",
                     (unsigned long long)(c->raw->phones_count > 0 ? c->raw->phones[0].first : 0));
            COMPLAIN(c, AT(c, "agents[%u].phone", i), hint, "there is no phone %llu",
                     (unsigned long long)a->phone);
        } else {
            snprintf(hint, sizeof hint, "%u have a phone", n);
            COMPLAIN(c, AT(c, "agents[%u].count", i), hint,
                     "agent %u would sit at phone %llu, which does not exist", a->first + n,
                     (unsigned long long)(a->phone + n));
        }
        return;
    }
}

static void check_agents(struct check *c)
{
    uint64_t total = 0;
    for (uint32_t i = 0; i < c->raw->agents_count; i++) {
        const struct raw_agents *a = &c->raw->agents[i];
        CHECK_NAME(c, skills, "skill group", a->skill, "agents[%u].skill", i);
        check_pair(c, "agents", i, a->pair);
        check_first(c, AT(c, "agents[%u].first", i), a->first);
        check_first(c, AT(c, "agents[%u].phone", i), a->phone);

        uint64_t last = a->first;
        if (a->count > 0) {
            last += a->count - 1;
        }
        if (a->first == 0 || last > AGENT_NUMBER_MAX) {
            COMPLAIN(c, AT(c, "agents[%u].first", i), "for example 5001",
                     "%llu cannot be the number of an agent",
                     (unsigned long long)(a->first == 0 ? 0 : last));
        }

        total += a->count;
        if (a->count > AGENTS_MAX || total > AGENTS_MAX) {
            COMPLAIN(c, AT(c, "agents[%u].count", i), "make it smaller",
                     "with these there are %llu agents, there can be at most %d",
                     (unsigned long long)total, AGENTS_MAX);
            return;
        }

        check_agent_phones(c, i);
        for (uint32_t k = 0; k < i; k++) {
            const struct raw_agents *b = &c->raw->agents[k];
            if (overlap(a->first, a->count, b->first, b->count)) {
                COMPLAIN(c, AT(c, "agents[%u].first", i), "choose a later number",
                         "agents from %u and agents from %u overlap", b->first, a->first);
            }
            if (overlap(a->phone, a->count, b->phone, b->count)) {
                COMPLAIN(c, AT(c, "agents[%u].phone", i), "choose later phones",
                         "agents from %u and agents from %u share phones", b->first, a->first);
            }
        }
    }
}

static void check_duration(struct check *c, const char *key, const char *text)
{
    struct duration d;
    if (text[0] != '\0' && !number_read_duration(text, &d)) {
        COMPLAIN(c, AT(c, "traffic.%s", key), "write for example 5s or 300ms",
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
}

static void check_network(struct check *c, const char *key, const char *text)
{
    char block[NAME_LEN];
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

static void check_raft(struct check *c)
{
    const struct topology_raft *r = c->raw->raft;
    if (r != NULL && (r->snapshot_every > LOG_ENTRIES_MAX || r->snapshot_keeps > LOG_ENTRIES_MAX)) {
        COMPLAIN(c, AT(c, "raft"), "write a smaller number",
                 "the log is held in memory: snapshot_every and snapshot_keeps are at most %d",
                 LOG_ENTRIES_MAX);
    }
}

void topology_check_all(struct yaml_file *f, const struct raw_topology *raw)
{
    struct check c = {.f = f, .raw = raw};
    gather_all(&c);
    check_procs(&c);
    check_nodes(&c);
    check_groups(&c);
    check_pgs(&c);
    check_phones(&c);
    check_gateways(&c);
    check_skills(&c);
    check_dialled(&c);
    check_agents(&c);
    check_traffic(&c);
    check_networks(&c);
    check_monitors(&c);
    check_raft(&c);
}

void topology_check_name(struct yaml_file *f, const struct raw_topology *raw)
{
    const char *why = name_folder_problem(raw->name);
    if (why != NULL) {
        yaml_file_complain(f, yaml_file_at(f, "name"), "for example site-1",
                           "the name of the cluster %s", why);
    }
}

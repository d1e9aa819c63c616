#include "cluster/lab/fault/cut.h"

#include "node/base/minmax.h"

#include <stdlib.h>
#include <string.h>

static const char *const words[] = {[CUT_VISIBLE] = "visible", [CUT_PRIVATE] = "private"};
static const char *const blocks[] = {[CUT_VISIBLE] = "10.77.0", [CUT_PRIVATE] = "10.78.0"};

const char *cut_net_word(enum cut_net net)
{
    ASSERT(net < CUT_NETS);
    return words[net];
}

const char *cut_net_block(enum cut_net net)
{
    ASSERT(net < CUT_NETS);
    return blocks[net];
}

void cut_port(enum cut_net net, uint32_t host, char ret[CUT_PORT_LEN])
{
    ASSERT(host > 0 && host < 255);
    snprintf(ret, CUT_PORT_LEN, "%s%u", cut_net_word(net), host % 255);
}

enum fault_kind cut_kind(const struct cut *cut)
{
    if (cut->net == CUT_PRIVATE) {
        return FAULT_PRIVATE;
    }
    return cut->one_way ? FAULT_ONE_WAY : FAULT_PARTITION;
}

void cut_table(uint32_t host, char ret[CUT_PORT_LEN])
{
    ASSERT(host > 0 && host < 255);
    snprintf(ret, CUT_PORT_LEN, CUT_TABLE "%u", host % 255);
}

static bool is_in(uint64_t side, uint32_t i)
{
    return (side >> (i + 1) & 1) != 0;
}

static size_t put_side(uint64_t side, const struct topology *t, char *ret, size_t size)
{
    size_t used = 0;
    ret[0] = '\0';
    for (uint32_t i = 0; i < t->procs_n && used < size; i++) {
        if (is_in(side, i)) {
            used += (size_t)snprintf(ret + used, size - used, "%s%s", used > 0 ? "," : "",
                                     t->procs[i].name);
        }
    }
    return min(used, size - 1);
}

void cut_text(const struct cut *cut, const struct topology *t, char *ret, size_t size)
{
    size_t used = put_side(cut->from, t, ret, size);
    used += (size_t)snprintf(ret + used, size - used, " / ");
    if (used < size) {
        (void)put_side(cut->to, t, ret + used, size - used);
    }
}

static bool are_one_pair(const struct topology_proc *a, const struct topology_proc *b)
{
    return a->kind == b->kind && a->side != b->side && a->pair == b->pair &&
           (a->kind == PROC_PG || a->kind == PROC_ICM);
}

bool cut_separates(const struct cut *cut, const struct topology *t)
{
    if (cut->net == CUT_VISIBLE) {
        return true;
    }

    for (uint32_t i = 0; i < t->procs_n; i++) {
        for (uint32_t j = 0; j < t->procs_n; j++) {
            if (is_in(cut->from, i) && is_in(cut->to, j) &&
                are_one_pair(&t->procs[i], &t->procs[j])) {
                return true;
            }
        }
    }
    return false;
}

/* -- Rules. -- */

/* Write the switch ports of one side as an nftables set: { "visible12", "visible13" }. */
static void put_ports(FILE *out, const struct cut *cut, uint64_t side, const struct topology *t)
{
    const char *before = "{ ";
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (is_in(side, i)) {
            char port[CUT_PORT_LEN];
            cut_port(cut->net, t->procs[i].host, port);
            fprintf(out, "%s\"%s\"", before, port);
            before = ", ";
        }
    }
    fprintf(out, " }");
}

static void put_addresses(FILE *out, const struct cut *cut, uint64_t side,
                          const struct cut_networks *networks)
{
    const struct topology *t = networks->topology;
    const char *before = "{ ";
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (is_in(side, i)) {
            fprintf(out, "%s%s.%u", before, networks->blocks[cut->net], t->procs[i].host);
            before = ", ";
        }
    }
    fprintf(out, " }");
}

/* Create the chain if it is missing, and empty it. Counters of healed cuts stay and do no harm. */
static void put_chain(FILE *out, const char *table, const char *chain, const char *hook)
{
    fprintf(out,
            "add table %s\n"
            "add chain %s %s { type filter hook %s priority 0; policy accept; }\n"
            "flush chain %s %s\n",
            table, table, chain, hook, table, chain);
}

void cut_switch(FILE *out, const struct topology *t)
{
    const char *before = "";
    fprintf(out, "add table netdev " CUT_TABLE "\nadd chain netdev " CUT_TABLE
                 " cuts { type filter hook ingress devices = { ");

    for (enum cut_net net = 0; net < CUT_NETS; net++) {
        for (uint32_t i = 0; i < t->procs_n; i++) {
            char port[CUT_PORT_LEN];
            cut_port(net, t->procs[i].host, port);
            fprintf(out, "%s%s", before, port);
            before = ", ";
        }
    }

    fprintf(out, " } priority 0; policy accept; }\n");
}

static void put_drop(FILE *out, const struct cut *cut, uint64_t from, uint64_t to,
                     const struct cut_networks *networks)
{
    static const char *const destinations[] = {"ip daddr", "arp daddr ip"};
    for (size_t i = 0; i < sizeof destinations / sizeof destinations[0]; i++) {
        fprintf(out, "add rule netdev " CUT_TABLE " cuts iifname ");
        put_ports(out, cut, from, networks->topology);
        fprintf(out, " %s ", destinations[i]);
        put_addresses(out, cut, to, networks);
        fprintf(out, " counter name cut%u drop\n", cut->id);
    }
}

void cut_drops(FILE *out, const struct cut *cuts, uint32_t n, const struct cut_networks *networks)
{
    fprintf(out, "flush chain netdev " CUT_TABLE " cuts\n");
    for (uint32_t i = 0; i < n; i++) {
        const struct cut *c = &cuts[i];
        ASSERT(c->from != 0 && c->to != 0 && (c->from & c->to) == 0);
        if (c->reject) {
            continue;
        }

        fprintf(out, "add counter netdev " CUT_TABLE " cut%u\n", c->id);
        put_drop(out, c, c->from, c->to, networks);
        if (!c->one_way) {
            put_drop(out, c, c->to, c->from, networks);
        }
    }
}

/* The process that a set of rules is for: its table, and its host number. */
struct owner {
    char table[CUT_PORT_LEN];
    uint32_t host;
};

static struct owner owner_of(const struct cut_networks *networks, struct proc_id id)
{
    ASSERT(id.v >= 1 && id.v <= networks->topology->procs_n);
    struct owner o = {.host = topology_proc_of(networks->topology, id)->host};
    cut_table(o.host, o.table);
    return o;
}

static void put_own_chain(FILE *out, const struct owner *o, const char *chain, const char *hook)
{
    char table[CUT_PORT_LEN + sizeof "inet "];
    snprintf(table, sizeof table, "inet %s", o->table);
    put_chain(out, table, chain, hook);
}

static void put_refusal(FILE *out, const struct cut *cut, uint64_t to,
                        const struct cut_networks *networks, const struct owner *o)
{
    fprintf(out, "add counter inet %s cut%u\nadd rule inet %s cuts ip saddr %s.%u ip daddr ",
            o->table, cut->id, o->table, networks->blocks[cut->net], o->host);
    put_addresses(out, cut, to, networks);

    fprintf(out,
            " counter name cut%u meta l4proto tcp reject with tcp reset\n"
            "add rule inet %s cuts ip saddr %s.%u ip daddr ",
            cut->id, o->table, networks->blocks[cut->net], o->host);
    put_addresses(out, cut, to, networks);
    fprintf(out, " reject with icmpx type admin-prohibited\n");
}

void cut_refusals(FILE *out, const struct cut *cuts, uint32_t n,
                  const struct cut_networks *networks, struct proc_id sender)
{
    const struct owner o = owner_of(networks, sender);
    put_own_chain(out, &o, "cuts", "output");

    for (uint32_t i = 0; i < n; i++) {
        const struct cut *c = &cuts[i];
        if (!c->reject) {
            continue;
        }
        if (is_in(c->from, sender.v - 1u)) {
            put_refusal(out, c, c->to, networks, &o);
        } else if (!c->one_way && is_in(c->to, sender.v - 1u)) {
            put_refusal(out, c, c->from, networks, &o);
        }
    }
}

static void put_loss(FILE *out, const struct cut *cut, uint64_t from,
                     const struct cut_networks *networks, const struct owner *o)
{
    fprintf(out, "add counter inet %s cut%u\nadd rule inet %s losses ip daddr %s.%u ip saddr ",
            o->table, cut->id, o->table, networks->blocks[cut->net], o->host);
    put_addresses(out, cut, from, networks);
    fprintf(out, " counter name cut%u drop\n", cut->id);
}

void cut_losses(FILE *out, const struct cut *cuts, uint32_t n, const struct cut_networks *networks,
                struct proc_id receiver)
{
    const struct owner o = owner_of(networks, receiver);
    put_own_chain(out, &o, "losses", "input");

    for (uint32_t i = 0; i < n; i++) {
        const struct cut *c = &cuts[i];
        if (c->reject) {
            continue;
        }
        if (is_in(c->to, receiver.v - 1u)) {
            put_loss(out, c, c->from, networks, &o);
        } else if (!c->one_way && is_in(c->from, receiver.v - 1u)) {
            put_loss(out, c, c->to, networks, &o);
        }
    }
}

uint64_t cut_counted(const char *listing)
{
    const char *packets = strstr(listing, "packets ");
    if (packets == NULL) {
        return 0;
    }
    return strtoull(packets + strlen("packets "), NULL, 10);
}

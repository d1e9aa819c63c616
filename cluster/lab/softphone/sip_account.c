#include "cluster/lab/softphone/sip_account.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/lab/host/address/sip_address.h"
#include "node/base/minmax.h"
#include "node/edge/sip/sip_registrar.h"
#include "node/runtime/sip_secrets.h"

#include <string.h>

#define PRIORITY_STEP 10
#define RECORDS_MAX   (SIP_ACCOUNT_FLOWS_MAX * GROUP_MEMBERS_MAX)

struct record {
    const char *flow;
    uint32_t priority;
    const struct sip_account_server *server;
};

/* The name, if the DNS allows it as a label; otherwise the kind and a number. A label of the first
 * sort has no hyphen, so the two cannot collide. */
static const char *label_of(const char *name, const char *kind, uint32_t number, char ret[NAME_LEN])
{
    if (strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789") == strlen(name)) {
        return name;
    }

    snprintf(ret, NAME_LEN, "%s-%u", kind, number);
    return ret;
}

static int read_secret(const struct cluster *c, struct device_id phone, char ret[SIP_SECRET_LEN])
{
    char keys[WORKDIR_PATH_MAX];
    struct sip_secrets *secrets = NULL;
    workdir_path(c, keys, sizeof keys, "keys");

    const enum err err = sip_secrets_load(keys, &c->topology, &secrets);
    if (err != ERR_OK) {
        return outcome_error(outcome_of_file(err), "rehome down && rehome up",
                             "cannot read the secrets of the SIP phones in %s", keys);
    }

    sip_secrets_of(secrets, phone, ret);
    sip_secrets_free(&secrets);
    return OUTCOME_DONE;
}

int sip_account_read(const struct cluster *c, struct device_id phone, struct sip_account *ret)
{
    const struct topology *t = &c->topology;
    const uint32_t nth = t->phones[phone.v - 1].group;
    const struct topology_group *group = &t->groups[nth];
    char label[NAME_LEN];

    *ret = (struct sip_account){.device = phone,
                                .number = topology_device_number(t, phone),
                                .user = topology_sip_user(t, phone),
                                .servers_n = group->members_n,
                                .flows_n = min(group->members_n, (uint32_t)SIP_ACCOUNT_FLOWS_MAX)};
    ret->quick_s = min(sip_registrar_expires_s(&t->timers), (uint32_t)SIP_ACCOUNT_EXPIRES_S);

    for (uint32_t i = 0; i < ret->servers_n; i++) {
        const struct topology_proc *node = topology_proc_of(t, group->members[i]);
        struct sip_account_server *server = &ret->servers[i];
        server->node = node->name;
        server->at = sip_address_of(c, group->members[i]);
        snprintf(server->host, sizeof server->host, "%s." SIP_ACCOUNT_DOMAIN,
                 label_of(node->name, "node", node->host, label));
    }
    for (uint32_t i = 0; i < ret->flows_n; i++) {
        snprintf(ret->flows[i], sizeof ret->flows[i], "%s.%s." SIP_ACCOUNT_DOMAIN,
                 i == 0 ? "first" : "second", label_of(group->name, "group", nth + 1, label));
    }

    return read_secret(c, phone, ret->secret);
}

/* The SRV records; returns their number. The list of flow N begins with server N. */
static uint32_t records_of(const struct sip_account *a, struct record ret[RECORDS_MAX])
{
    uint32_t n = 0;
    for (uint32_t flow = 0; flow < a->flows_n; flow++) {
        for (uint32_t i = 0; i < a->servers_n; i++) {
            ret[n++] = (struct record){.flow = a->flows[flow],
                                       .priority = PRIORITY_STEP * (i + 1),
                                       .server = &a->servers[(flow + i) % a->servers_n]};
        }
    }
    return n;
}

static const char *address_of(const struct sip_account_server *s, char ret[ENDPOINT_TEXT_LEN])
{
    return endpoint_text((struct endpoint){.ip = s->at.ip}, ret);
}

static void print_zone(const struct sip_account *a, FILE *out)
{
    struct record records[RECORDS_MAX];
    char address[ENDPOINT_TEXT_LEN];
    const uint32_t n = records_of(a, records);

    for (uint32_t i = 0; i < n; i++) {
        const struct record *r = &records[i];
        fprintf(out, "_sip._tcp.%s. IN SRV %u 0 %u %s.\n", r->flow, r->priority,
                (unsigned)r->server->at.port, r->server->host);
    }
    for (uint32_t i = 0; i < a->servers_n; i++) {
        fprintf(out, "%s. IN A %s\n", a->servers[i].host, address_of(&a->servers[i], address));
    }
}

void sip_account_print_dnsmasq(const struct sip_account *a, FILE *out)
{
    struct record records[RECORDS_MAX];
    char address[ENDPOINT_TEXT_LEN];
    const uint32_t n = records_of(a, records);

    for (uint32_t i = 0; i < n; i++) {
        const struct record *r = &records[i];
        fprintf(out, "srv-host=_sip._tcp.%s,%s,%u,%u\n", r->flow, r->server->host,
                (unsigned)r->server->at.port, r->priority);
    }
    for (uint32_t i = 0; i < a->servers_n; i++) {
        fprintf(out, "host-record=%s,%s\n", a->servers[i].host,
                address_of(&a->servers[i], address));
    }
}

void sip_account_print(const struct sip_account *a, FILE *out)
{
    char at[ENDPOINT_TEXT_LEN];

    fprintf(out, "address      sip:%s@" SIP_ACCOUNT_DOMAIN "\n", a->number);
    fprintf(out, "user         %s\n", a->user);
    fprintf(out, "secret       %s\n", a->secret);
    for (uint32_t i = 0; i < a->servers_n; i++) {
        fprintf(out, "server %u     %s (%s)\n", i + 1, endpoint_text(a->servers[i].at, at),
                a->servers[i].node);
    }
    fputs("transport    TCP; UDP works too, but a phone then notices a dead node later\n", out);
    fprintf(out, "expiry       %d s", SIP_ACCOUNT_EXPIRES_S);
    if (a->quick_s < SIP_ACCOUNT_EXPIRES_S) {
        fprintf(out, "; with %u s, a phone finds its backup sooner", a->quick_s);
    }
    fputs("\n", out);
    fputs("codec        PCMU or PCMA (G.711); with a real phone, any that both have\n", out);
    fprintf(out, "RTP timeout  %d s\n", SIP_ACCOUNT_RTP_TIMEOUT_S);

    fputs("\nA phone that finds its servers by DNS SRV takes these outbound proxies instead:\n",
          out);
    for (uint32_t i = 0; i < a->flows_n; i++) {
        fprintf(out, "proxy %u      sip:%s;transport=tcp\n", i + 1, a->flows[i]);
    }

    fputs("\nTheir records, for a zone file:\n", out);
    print_zone(a, out);
    fputs("\nThe same for dnsmasq:\n", out);
    sip_account_print_dnsmasq(a, out);
}

static json_t *servers_json(const struct sip_account *a)
{
    json_t *list = json_array();
    for (uint32_t i = 0; i < a->servers_n; i++) {
        const struct sip_account_server *s = &a->servers[i];
        char address[ENDPOINT_TEXT_LEN];
        json_array_append_new(list, json_pack("{s:o, s:s, s:s, s:i}", "node", json_text_of(s->node),
                                              "host", s->host, "address", address_of(s, address),
                                              "port", (int)s->at.port));
    }
    return list;
}

static json_t *records_json(const struct sip_account *a)
{
    struct record records[RECORDS_MAX];
    const uint32_t n = records_of(a, records);

    json_t *list = json_array();
    for (uint32_t i = 0; i < n; i++) {
        const struct record *r = &records[i];
        json_array_append_new(list,
                              json_pack("{s:s+, s:i, s:i, s:i, s:s}", "name", "_sip._tcp.", r->flow,
                                        "priority", (int)r->priority, "weight", 0, "port",
                                        (int)r->server->at.port, "target", r->server->host));
    }
    return list;
}

json_t *sip_account_json(const struct sip_account *a)
{
    json_t *proxies = json_array();
    for (uint32_t i = 0; i < a->flows_n; i++) {
        json_array_append_new(proxies, json_sprintf("sip:%s;transport=tcp", a->flows[i]));
    }

    return json_pack("{s:i, s:o, s:s, s:o, s:o, s:o, s:s, s:i, s:i, s:o, s:o}", "schema", 1,
                     "number", json_text_of(a->number), "domain", SIP_ACCOUNT_DOMAIN, "user",
                     json_text_of(a->user), "secret", json_text_of(a->secret), "servers",
                     servers_json(a), "transport", "tcp", "expires_s", SIP_ACCOUNT_EXPIRES_S,
                     "rtp_timeout_s", SIP_ACCOUNT_RTP_TIMEOUT_S, "proxies", proxies, "srv",
                     records_json(a));
}

#include "cluster/study/bench/bench_site.h"

#include "cluster/lab/host/process/proc.h"
#include "cluster/lab/host/workdir/context.h"
#include "cluster/lab/lifecycle/cluster_run.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "node/base/members.h"
#include "node/base/minmax.h"
#include "node/runtime/os/cleanup.h"

#include <errno.h>
#include <unistd.h>

#define WAIT_MS        60000
#define SURVEY_MS      1000
#define POLL_MS        25
#define HAND_OVERS_MAX 5
#define TEXT_LEN       2048

static struct bench_site *current;

static void write_nodes(uint32_t nodes, char text[TEXT_LEN])
{
    static const char *const groups[BENCH_SITE_NODES] = {"pub", "sub1, pub", "sub1, sub2, pub"};

    text_add(text, TEXT_LEN,
             "nodes:\n"
             "- {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}\n");
    for (uint32_t i = 1; i < nodes; i++) {
        text_add(
            text, TEXT_LEN,
            "- {name: sub%u, role: subscriber, host: %u, services: [callmanager, ctimanager]}\n", i,
            i + 1);
    }
    text_add(text, TEXT_LEN, "groups: [{name: home, members: [%s]}]\n",
             groups[min(nodes, (uint32_t)BENCH_SITE_NODES) - 1]);
}

/* Only what differs from the defaults, so that the last release can be measured too. */
static void write_raft(const struct bench_site_size *size, char text[TEXT_LEN])
{
    const bool many = size->nodes > MEMBERS_VOTERS_DEFAULT;
    if (many || size->reads_by_entry) {
        text_add(text, TEXT_LEN, "raft:\n");
    }
    if (many) {
        text_add(text, TEXT_LEN, "  voters: %u\n", size->nodes);
    }
    if (size->reads_by_entry) {
        text_add(text, TEXT_LEN, "  reads: entry\n");
    }
}

static void write_topology(const struct bench_site_size *size, char text[TEXT_LEN])
{
    snprintf(text, TEXT_LEN,
             "name: bench\n"
             "fleets: [{name: fleet, host: 41}]\n"
             "phones: [{first: 1001, count: %u, group: home, fleet: fleet}]\n",
             size->phones);
    write_nodes(size->nodes != 0 ? size->nodes : BENCH_SITE_NODES, text);
    write_raft(size, text);

    if (size->recorder) {
        text_add(text, TEXT_LEN, "recorders: [{name: recorder, host: 51}]\n");
    }
    if (size->agents > 0) {
        text_add(text, TEXT_LEN,
                 "peripheral_gateways:\n"
                 "- {name: pga, side: A, host: 21, pair: 5000, ctimanager: sub1}\n"
                 "- {name: pgb, side: B, host: 22, pair: 5000, ctimanager: sub2}\n"
                 "controllers: [{name: icma, side: A, host: 31}]\n"
                 "skills: [{name: sales, number: 5101}]\n"
                 "dialled: [{number: '80001', group: home, skill: sales, pair: 5000}]\n"
                 "agents: [{first: 5001, count: %u, phone: 1001, skill: sales, pair: 5000}]\n",
                 size->agents);
    }
    if (size->cti_clients > 0) {
        text_add(text, TEXT_LEN,
                 "gateways: [{name: gw1, channels: 2000, group: home, fleet: fleet}]\n"
                 "traffic: {agent_calls_per_second: %u, phone_calls_per_second: 0}\n"
                 "cti_server:\n"
                 "  drives: [{first: 5001, count: %u}]\n"
                 "  own_clients: {all_events: %u, desktops: true}\n",
                 size->calls_per_s, size->agents, size->cti_clients);
    }
}

void bench_site_down(void)
{
    if (current != NULL) {
        operator_close(&current->client);
        const int code = cluster_down(&current->cluster, true);
        err_ignore(code == OUTCOME_DONE ? ERR_OK : ERR_IO, "the error was printed");
        free(current);
        current = NULL;
    }
}

struct bench_site *bench_site_up(const struct bench_site_size *size)
{
    struct workdir workdir;
    char name[NAME_LEN], path[WORKDIR_PATH_MAX + 2 * NAME_LEN], text[TEXT_LEN];

    bench_site_down();
    outcome_need(workdir_find(&workdir));
    outcome_need(context_none_up(&workdir, "rehome down"));
    outcome_need(workdir_make_folder(workdir.root));

    snprintf(name, sizeof name, "bench-%d", (int)getpid());
    snprintf(path, sizeof path, "%s/%s.yaml", workdir.root, name);
    write_topology(size, text);
    if (workdir_write(path, text, strlen(text)) != ERR_OK) {
        exit(outcome_errno(OUTCOME_IO, errno, "cannot write %s", path));
    }

    struct bench_site *site = memory_new(1, sizeof *site);
    const struct cluster_run_options up = {
        .topology = path, .cluster = name, .wait = true, .quiet = true};
    const int64_t began_us = tick_now_us();
    const int code = cluster_run_up(&workdir, &up, &site->cluster);
    site->up_us = tick_now_us() - began_us;
    unlink(path);

    /* A start that failed keeps its folder, because the error names the logs there. */
    if (code != OUTCOME_DONE && code != OUTCOME_INTERRUPTED) {
        free(site);
        exit(code);
    }

    current = site;
    cleanup_add(bench_site_down);
    outcome_need(code);
    outcome_need(operator_open(&site->cluster, &site->client));
    bench_site_await(site, bench_site_steady, "the nodes agree");
    return site;
}

void bench_site_await(struct bench_site *site, bench_site_holds *is, const char *what)
{
    const int64_t until_us = tick_now_us() + (int64_t)WAIT_MS * 1000;
    for (;;) {
        status_poll_run(site->client, &site->cluster, SURVEY_MS, &site->cluster_status);
        if (tick_interrupted()) {
            exit(outcome_error(OUTCOME_INTERRUPTED, NULL, "interrupted"));
        }
        if (is(site)) {
            return;
        }
        if (tick_now_us() > until_us) {
            exit(outcome_error(OUTCOME_TIMEOUT, "try again on an idle machine",
                               "timed out after %d s, waiting until %s", WAIT_MS / 1000, what));
        }
        tick_sleep_ms(POLL_MS);
    }
}

bool bench_site_steady(const struct bench_site *site)
{
    if (!proc_id_some(site->cluster_status.leader)) {
        return false;
    }

    for (struct proc_id id = {1}; id.v <= site->cluster_status.nodes; id.v++) {
        if (!cluster_status_serves(&site->cluster_status, &site->cluster.topology, id) ||
            cluster_status_lag(&site->cluster_status, id) != 0) {
            return false;
        }
    }
    return true;
}

struct proc_id bench_site_leader(struct bench_site *site)
{
    const struct msg hand_over = {.kind = MSG_OP_TRANSFER, .op_transfer = {.to = {1}}};
    for (int i = 0; site->cluster_status.leader.v > BENCH_SITE_NODES; i++) {
        if (i == HAND_OVERS_MAX) {
            exit(outcome_error(OUTCOME_TIMEOUT, "try again on an idle machine",
                               "the leader has no phones, and did not hand over"));
        }

        (void)operator_ask_one(site->client, site->cluster_status.leader, &hand_over, SURVEY_MS);
        bench_site_await(site, bench_site_steady, "the nodes agree");
    }
    return site->cluster_status.leader;
}

struct proc_id bench_site_follower(const struct bench_site *site, uint32_t nth)
{
    const uint32_t n = min((uint32_t)site->cluster_status.nodes, (uint32_t)BENCH_SITE_NODES);
    ASSERT(n > 1);
    return (struct proc_id){(uint16_t)((site->cluster_status.leader.v + nth % (n - 1)) % n + 1)};
}

int64_t bench_site_signal(const struct bench_site *site, struct proc_id id, int signal)
{
    const char *name = topology_name(&site->cluster.topology, id);
    int64_t at_us = tick_now_us();
    if (!proc_signal(&site->cluster, name, signal, &at_us)) {
        exit(proc_report_exit(&site->cluster, name, "run the measurement again"));
    }
    return at_us;
}

void bench_site_gone(const struct bench_site *site, struct proc_id id)
{
    const char *name = topology_name(&site->cluster.topology, id);
    if (!proc_wait_gone(&site->cluster, name, WAIT_MS)) {
        exit(outcome_error(OUTCOME_TIMEOUT, NULL, "%s did not exit", name));
    }
}

/* sip-phones FOLDER BLOCK ADDRESS: play every SIP phone of the cluster in FOLDER on real sockets,
 * as the simulation does. BLOCK ("127.5.6") has the nodes, and the phones begin at ADDRESS. At
 * SIGTERM it prints what they did as JSON, and exits with 1 if a good phone has a complaint. With
 * a last argument --progress, it also prints that line every second. */
#include "cluster/sim/sim_ua.h"
#include "node/base/memory.h"
#include "node/config/topology_file.h"
#include "node/runtime/sip_secrets.h"
#include "node/runtime/wires.h"
#include "node/runtime/zmq/listener.h"

#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>

#define FIRST_PORT 20000
#define PHONES     1000 /* each has a few descriptors */

struct phone {
    struct sim_ua_config config;
    struct wires *wires;
    struct sim_ua *ua;
    uint32_t ip;
};

static struct topology topology;
static struct loop loop;
static struct phone phones[PHONES];
static uint32_t phones_n;

/* -- From a phone to its wires. -- */

static void wire_listen(void *context, uint16_t port, bool datagrams, bool on)
{
    const struct phone *p = context;
    if (wires_listen(p->wires, port, datagrams, on) != ERR_OK) {
        exit(73);
    }
}

static uint32_t wire_dial(void *context, uint16_t port, struct endpoint to)
{
    const struct phone *p = context;
    return wires_dial(p->wires, port, to);
}

static void wire_send(void *context, const struct wire_path *path, const void *bytes, size_t length)
{
    const struct phone *p = context;
    wires_send(p->wires, path, bytes, length);
}

static void wire_close(void *context, uint32_t stream)
{
    const struct phone *p = context;
    wires_close(p->wires, stream);
}

static uint32_t wire_address(void *context)
{
    const struct phone *p = context;
    return p->ip;
}

/* -- From the wires to their phone, which is made after them. -- */

static void on_opened(void *self, struct instant now, const struct wire_path *path)
{
    const struct phone *p = self;
    sim_ua_entries()->opened(p->ua, now, path);
}

static void on_bytes(void *self, struct instant now, const struct wire_path *path,
                     const void *bytes, size_t length)
{
    const struct phone *p = self;
    sim_ua_entries()->bytes(p->ua, now, path, bytes, length);
}

static void on_closed(void *self, struct instant now, const struct wire_path *path)
{
    const struct phone *p = self;
    sim_ua_entries()->closed(p->ua, now, path);
}

static struct instant now_of(void *)
{
    return loop_now();
}

static void on_refused(void *, enum err why)
{
    fprintf(stderr, "sip-phones: a stream was reset: %s\n", err_text(why));
}

/* -- The program. -- */

static enum err add_phone(struct device_id device, struct sip_secrets *secrets, uint32_t block,
                          uint32_t ip)
{
    static const struct wire_entries entries = {on_opened, on_bytes, on_closed};
    struct phone *p = &phones[phones_n++];
    p->ip = ip;
    const struct wires_config wires = {.loop = &loop,
                                       .ip = ip,
                                       .entries = &entries,
                                       .self = p,
                                       .now = now_of,
                                       .refused = on_refused};
    TRY(wires_new(&wires, &p->wires));

    p->config = (struct sim_ua_config){.topology = &topology,
                                       .device = device,
                                       .make = sim_ua_draw(&topology, device.v, true),
                                       .seed = topology.traffic.seed << 32 | device.v,
                                       .port = (uint16_t)(FIRST_PORT + phones_n),
                                       .wire = {.listen = wire_listen,
                                                .dial = wire_dial,
                                                .send = wire_send,
                                                .close = wire_close,
                                                .address = wire_address},
                                       .wire_context = p};
    sip_secrets_of(secrets, device, p->config.secret);

    const struct topology_group *g = &topology.groups[topology.phones[device.v - 1].group];
    for (uint32_t i = 0; i < g->members_n; i++) {
        const uint32_t host = topology_proc_of(&topology, g->members[i])->host;
        p->config.servers[i] = (struct endpoint){block | host, SIP_PORT};
    }

    p->ua = sim_ua_new(&p->config, loop_now());
    return ERR_OK;
}

static enum err begin(const char *folder, const char *block_text, const char *address)
{
    char path[1024];
    struct endpoint block, own;
    snprintf(path, sizeof path, "%s.0", block_text);
    if (!endpoint_read(path, SIP_PORT, &block) || !endpoint_read(address, SIP_PORT, &own)) {
        return ERR_INVALID;
    }

    struct sip_secrets *secrets = NULL;
    snprintf(path, sizeof path, "%s/topology.yaml", folder);
    TRY(topology_file_load(path, stderr, &topology));
    snprintf(path, sizeof path, "%s/keys", folder);
    TRY(sip_secrets_load(path, &topology, &secrets));

    enum err err = topology.sip_n <= PHONES ? loop_init(&loop) : ERR_FULL;
    for (struct device_id id = {1}; id.v <= topology.phones_n && err == ERR_OK; id.v++) {
        /* Each has an address of its own, so that one with a wrong secret blocks no other. */
        if (topology.phones[id.v - 1].sip_user != 0) {
            err = add_phone(id, secrets, block.ip, own.ip + phones_n);
        }
    }
    sip_secrets_free(&secrets);
    return err;
}

static struct instant turn(void *, struct instant, struct duration)
{
    struct instant next = INSTANT_NEVER;

    for (struct phone *p = phones; p < phones + phones_n; p++) {
        wires_turn(p->wires);
        if (instant_reached(loop_now(), sim_ua_deadline(p->ua))) {
            sim_ua_tick(p->ua, loop_now());
        }
        next = instant_min(next, instant_min(sim_ua_deadline(p->ua), wires_end_turn(p->wires)));
    }
    return next;
}

static void on_term(uv_signal_t *, int)
{
    loop_stop(&loop);
}

static void print_counts(void)
{
    struct sim_ua_counts n = {0};
    uint32_t good = 0, complaints = 0;
    for (const struct phone *p = phones; p < phones + phones_n; p++) {
        good += p->config.make.vice == SIM_UA_GOOD;
        complaints += sim_ua_fault(p->ua)[0] != '\0';
        sim_ua_count(p->ua, &n);
    }

    printf("{\"phones\":%u,\"good\":%u,\"complaints\":%u,\"registered\":%" PRIu64
           ",\"dialled\":%" PRIu64 ",\"rang\":%" PRIu64 ",\"talked\":%" PRIu64 ",\"held\":%" PRIu64
           ",\"referred\":%" PRIu64 "}\n",
           phones_n, good, complaints, n.registered, n.dialled, n.rang, n.talked, n.held,
           n.referred);
    fflush(stdout);
}

static void on_second(uv_timer_t *)
{
    print_counts();
}

static int finish(void)
{
    int status = 0;
    print_counts();

    for (struct phone *p = phones; p < phones + phones_n; p++) {
        if (sim_ua_fault(p->ua)[0] != '\0') {
            fprintf(stderr, "sip-phones: %s %s\n",
                    topology_device_number(&topology, p->config.device), sim_ua_fault(p->ua));
            status = 1;
        }
        sim_ua_free(&p->ua);
        wires_free(&p->wires);
    }
    loop_deinit(&loop);
    return status;
}

int main(int argc, char **argv)
{
    const bool progress = argc == 5 && strcmp(argv[4], "--progress") == 0;
    if (argc != 4 && !progress) {
        fputs("usage: sip-phones FOLDER BLOCK ADDRESS [--progress]\n", stderr);
        return 64;
    }

    listener_raise_limit();
    const enum err err = begin(argv[1], argv[2], argv[3]);
    if (err != ERR_OK) {
        fprintf(stderr, "sip-phones: %s\n", err_text(err));
        return 78;
    }

    static uv_signal_t term;
    uv_signal_init(&loop.uv, &term);
    uv_signal_start(&term, on_term, SIGTERM);

    static uv_timer_t second;
    if (progress) {
        uv_timer_init(&loop.uv, &second);
        uv_timer_start(&second, on_second, 1000, 1000);
    }

    loop.turn = turn;
    loop_run(&loop);
    return finish();
}

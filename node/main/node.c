/* rehome-node: one Unified CM node in the real world. */
#include "node/process/node.h"
#include "node/replica/replica_watch.h"

#include "node/base/design.h"
#include "node/base/memory.h"
#include "node/base/oldest_peer.h"
#include "node/base/proc_set.h"
#include "node/base/wiped.h"
#include "node/main/main_common.h"
#include "node/main/main_folder.h"
#include "node/main/main_identity.h"
#include "node/main/node_state.h"
#include "node/replica/replica_rejoin.h"
#include "node/runtime/os/listen.h"
#include "node/runtime/os/log.h"
#include "node/runtime/os/state.h"
#include "node/runtime/os/whole_file.h"
#include "node/runtime/raft/raft_disk.h"
#include "node/runtime/raft/raft_reached.h"
#include "node/runtime/sip_secrets.h"
#include "node/runtime/zmq/curve_keys.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sysexits.h>
#include <unistd.h>

#define JOINED     NODE_STATE_JOINED
#define FOLDER_LEN 512

/* To close its files and sockets, libraft gets at least this time and this many loop turns. */
#define CLOSE_MS    2000
#define CLOSE_TURNS 10000

struct program {
    const struct main_options *options;
    struct driver *driver;
    struct node *node;
    struct raft_disk *disk;
    struct sip_secrets *secrets; /* NULL without SIP devices */
    const char *state_dir;
    char folder[FOLDER_LEN]; /* of the Raft log, inside state_dir */
    bool joined;             /* the marker file JOINED exists */
    bool abstains;           /* the marker file WIPED_ABSTAINS_FILE exists */
    bool met_old_peer;       /* the log has said so; the peer dials again and again */
    struct registry_era era;
    uv_prepare_t prepare;
    struct replica_watch watch;
    uint64_t cluster_of[PROCS_MAX + 1]; /* by peer, if its last greeting named another cluster */
    uint64_t joins; /* the cluster of most nodes, if this folder is not of it; otherwise 0 */
    enum err why;   /* the first error of libraft's disk or network */
};

static uint64_t memory_kib(void)
{
    unsigned long size = 0;
    unsigned long resident = 0;
    FILE *f = fopen("/proc/self/statm", "re");
    if (f == NULL) {
        return 0;
    }

    int n = fscanf(f, "%lu %lu", &size, &resident);
    fclose(f);
    if (n != 2) {
        return 0;
    }
    return (uint64_t)resident * (uint64_t)sysconf(_SC_PAGESIZE) / 1024;
}

static void on_peer_lost(void *context, struct proc_id peer)
{
    struct program *p = context;
    raft_disk_redial(p->disk, peer);
    node_peer_lost(p->node, loop_now(), peer);
}

static void on_refused(void *context, enum err why)
{
    struct program *p = context;
    driver_refused(p->driver, why);

    if (why == ERR_VERSION && !p->met_old_peer) {
        p->met_old_peer = true;
        log_line(LOG_ERROR, "event=raft_old_peer action=refused reason=\"a node of a release "
                            "before " OLDEST_PEER " cannot run with this one\"");
        log_next(OLDEST_PEER_ADVICE);
    }
}

/* A host that was set up by hand has no id of its cluster, so only the other nodes can tell that
 * its folder is a stranger's. A host with an id is not overruled: it is of another cluster. */
static void on_greeted(void *context, struct proc_id peer, uint64_t cluster)
{
    struct program *p = context;
    const struct topology *t = &p->options->topology;
    const bool news = cluster != 0 && cluster != p->cluster_of[peer.v];
    p->cluster_of[peer.v] = cluster;
    if (!news) {
        return;
    }
    log_line(LOG_WARN,
             "event=raft_other_cluster peer=%s theirs=%016" PRIx64 " ours=%016" PRIx64
             " action=refused",
             topology_name(t, peer), cluster, p->options->identity.cluster);

    uint64_t agree = 0;
    PROC_SET_EACH (id, design_nodes(t)) {
        agree |= p->cluster_of[id.v] == cluster ? proc_set_of(id) : 0;
    }
    if (!p->options->host_knows_cluster && members_majority(members_first(t), agree)) {
        p->joins = cluster;
        p->node->ended = true;
    }
}

static void on_failed(void *context, enum err why, const char *what)
{
    struct program *p = context;
    log_line(LOG_ERROR, "event=raft_failed what=\"%s\" action=exit", what);
    if (why == ERR_IN_USE) {
        listen_advise(RAFT_PORT);
    }

    if (p->why == ERR_OK) {
        p->why = why;
    }
    p->node->failure = ERR_IO;
    p->node->ended = true;
}

static void on_waits(void *, const char *what)
{
    log_line(LOG_WARN, "event=raft_waits what=\"%s\"", what);
}

/* Log how to recover from a damaged or lost Raft log, and whether other nodes have a copy. */
static void log_recovery_advice(const struct program *p, uint32_t nodes)
{
    if (nodes > 1) {
        log_line(LOG_ERROR,
                 "event=raft_elsewhere copy=\"the other nodes hold the same log and send it to an "
                 "empty node; first check that they are all up and current: rehome raft\" "
                 "otherwise=\"if most voters have lost theirs: rehome raft recover NODE\"");
    } else {
        log_line(LOG_ERROR, "event=raft_alone copy=\"none: only a backup brings the forwards and "
                            "settings back: rehome raft restore FILE\"");
    }

    /* The new marker tells the next start that the node has forgotten its promises. */
    log_next("mv '%s' '%s.damaged-%lld'; rm -f '%s/" JOINED "'; touch '%s/" WIPED_ABSTAINS_FILE "'",
             log_quote(p->folder).text, log_quote(p->folder).text,
             (long long)(loop_wall_us() / 1000000), log_quote(p->state_dir).text,
             log_quote(p->state_dir).text);
}

/* Write the marker JOINED once a vote is on disk. From then on, a Raft folder without a vote means
 * that data was lost. */
static void note_vote(struct program *p)
{
    if (p->joined || !raft_disk_has_vote(p->folder)) {
        return;
    }

    p->joined = state_marker_set(p->state_dir, JOINED) == ERR_OK;
    if (!p->joined) {
        p->node->failure = ERR_IO;
        p->node->ended = true;
        return;
    }
    main_folder_end_first_start(p->options);
}

static void note_caught_up(struct program *p)
{
    const struct replica *r = member_replica(&p->node->member);
    if (p->abstains && !replica_rejoin_abstains(r)) {
        p->abstains = false;
        state_marker_clear(p->state_dir, WIPED_ABSTAINS_FILE);
        log_line(LOG_INFO, "event=raft_caught_up action=\"votes again\"");
    }
}

/* On hosts that were set up by hand, an operator removes the marker in place of a recovery. An
 * error of the disk is no proof of that. */
static void note_released(struct program *p)
{
    if (p->abstains && !state_marker_exists(p->state_dir, WIPED_ABSTAINS_FILE) && errno == ENOENT) {
        p->abstains = false;
        replica_rejoin_release(&p->node->member.replica, "an operator lets it vote");
        log_line(LOG_WARN, "event=raft_majority_lost action=\"votes without its log\"");
    }
}

/* Poll the node after libraft's callbacks and before the driver ends the turn, so that the node's
 * reactions are sent in the same turn. This handle runs before the driver's because libuv calls the
 * most recently started prepare handle first. */
static void before_end_of_turn(uv_prepare_t *handle)
{
    struct program *p = handle->data;
    note_vote(p);
    if (!p->node->ended) {
        const struct instant now = loop_now();
        node_poll(p->node, now);
        note_caught_up(p);
        note_released(p);
        replica_watch_look(&p->watch, &p->node->member.replica, now);
    }

    if (p->node->failure != ERR_OK) {
        driver_fail(p->driver, p->node->failure);
    } else if (p->node->ended) {
        driver_stop(p->driver);
    }
}

/* Fill `book` with the address and the key of every node of the topology, including this one. */
static enum err fill_book(struct program *p, const struct topology *topology, struct proc_id self,
                          struct raft_greeting_peers *book)
{
    const struct curve_keys *keys = driver_keys(p->driver);
    *book = (struct raft_greeting_peers){.self = self, .cluster = p->options->identity.cluster};

    for (uint16_t v = 1; v <= topology->procs_n && book->n < NODES_MAX; v++) {
        if (topology->procs[v - 1].kind != PROC_NODE) {
            continue;
        }

        char ip[RAFT_ADDRESS_LEN - 8];
        char address[RAFT_ADDRESS_LEN];
        bool known = driver_address(p->driver, (struct proc_id){v}, ip, sizeof ip);
        const struct curve_keys_known *key = curve_keys_of(keys, topology->procs[v - 1].name);
        ASSERT(known);
        ASSERT(key != NULL); /* curve_keys_load read a key for every process */

        snprintf(address, sizeof address, "%s:%d", ip, RAFT_PORT);
        TRY(raft_greeting_add_peer(book, (struct proc_id){v}, address, keys->own_secret_bytes,
                                   key->bytes));
    }
    return ERR_OK;
}

/* Name the Raft folder, and make it fit the topology. Returns an exit code. */
static int prepare_folder(struct program *p, const struct main_options *options,
                          struct incarnation *ret_starts)
{
    int len = snprintf(p->folder, sizeof p->folder, "%s/raft", options->state_dir);
    if (len < 0 || (size_t)len >= sizeof p->folder) {
        fprintf(stderr, "the name of the state folder is too long\n");
        return EX_CONFIG;
    }

    p->state_dir = options->state_dir;
    TRY(node_state_prepare(options, p->folder, ret_starts, &p->era));
    p->joined = state_marker_exists(options->state_dir, JOINED);
    if (p->joined) {
        main_folder_end_first_start(options);
    }

    if (mkdir(p->folder, 0700) != 0 && errno != EEXIST) {
        fprintf(stderr, "%s cannot be made: %s\n", p->folder, strerror(errno));
        return EX_IOERR;
    }
    return EX_OK;
}

/* Check the contents of the Raft folder, and open it. Returns an exit code. */
static int open_disk(struct program *p, const struct raft_greeting_peers *book)
{
    char text[RAFT_DISK_TEXT_LEN];
    if (p->joined && !raft_disk_has_vote(p->folder)) {
        log_line(
            LOG_ERROR,
            "event=raft_unusable reason=\"%s: the log is gone, and a voter that has forgotten its "
            "vote could undo acknowledged entries\"",
            p->folder);
        log_recovery_advice(p, book->n);
        return EX_DATAERR;
    }

    enum err err = raft_disk_check(p->folder, text);
    if (err != ERR_OK) {
        log_line(LOG_ERROR, "event=raft_unusable reason=\"%s\"", text);
        if (err == ERR_CORRUPT) {
            log_recovery_advice(p, book->n);
        }
        return main_exit_code(err);
    }

    if (text[0] != '\0') {
        log_line(LOG_WARN, "event=raft_log_torn what=\"%s\" action=cut", text);
    }

    if (identity_write(p->state_dir, IDENTITY_OF_LOG, &p->options->identity) != ERR_OK) {
        log_line(LOG_ERROR, "event=raft_unusable reason=\"%s cannot be stamped: %s\"", p->folder,
                 strerror(errno));
        return EX_IOERR;
    }

    const struct raft_disk_config config = {.loop = driver_loop(p->driver),
                                            .folder = p->folder,
                                            .state_dir = p->state_dir,
                                            .book = book,
                                            .is_gone = main_folder_is_gone,
                                            .context = p,
                                            .peer_lost = on_peer_lost,
                                            .refused = on_refused,
                                            .greeted = on_greeted,
                                            .failed = on_failed,
                                            .waits = on_waits};
    err = raft_disk_new(&config, &p->disk);
    if (err != ERR_OK) {
        fprintf(stderr, "%s cannot be opened: %s\n", p->folder, err_text(err));
        return main_exit_code(err);
    }
    return EX_OK;
}

/* Report that libraft could not be initialized on this disk. Returns the exit code. */
static int refuse_disk(const struct program *p, enum err err)
{
    log_line(LOG_ERROR, "event=raft_unusable reason=\"%s: %s\"", p->folder,
             raft_disk_io(p->disk)->errmsg);
    if (err == ERR_FULL) {
        log_next("df -h '%s'", log_quote(p->folder).text);
    } else {
        log_next("set REHOME_HOME to a folder on another disk: ext4, xfs, btrfs or tmpfs");
    }
    return main_exit_code(err);
}

static void close_all(struct program *p)
{
    const struct instant end = instant_add(loop_now(), duration_ms(CLOSE_MS));
    /* Both limits apply: if the loop does not sleep, all its turns pass in milliseconds. */
    for (uint32_t i = 0;
         !node_closed(p->node) && (i < CLOSE_TURNS || !instant_reached(loop_now(), end)); i++) {
        uv_run(driver_loop(p->driver), UV_RUN_ONCE);
    }

    if (!node_closed(p->node)) {
        log_line(LOG_WARN, "event=close_timeout action=exit");
        _exit(EX_IOERR);
    }

    raft_disk_free(&p->disk);
    uv_run(driver_loop(p->driver), UV_RUN_NOWAIT);
}

/* Close the node after its loop has ended with `code`. Returns the exit code of the process. */
static int shut_down(struct program *p, int code)
{
    /* libraft closes its segments by their names, which may now be those of another log. */
    if (main_folder_is_gone()) {
        _exit(EX_IOERR);
    }

    const enum err failure = p->node->failure;
    if (p->why == ERR_IO) {
        /* libraft would retry the failed write forever, and never finish closing. */
        log_line(LOG_ERROR, "event=ended why=\"%s\"", err_text(failure));
        _exit(main_exit_code(p->why));
    }
    if (failure != ERR_OK && p->why == ERR_OK) {
        log_line(LOG_ERROR, "event=raft_failed what=\"%s\"", raft_disk_io(p->disk)->errmsg);
    }

    node_stop(p->node, loop_now());
    close_all(p);
    node_deinit(p->node);
    if (failure == ERR_OK) {
        return code;
    }

    log_line(LOG_ERROR, "event=ended why=\"%s\"", err_text(failure));
    return main_exit_code(p->why != ERR_OK ? p->why : failure);
}

static int serve(struct program *p, const struct main_options *options)
{
    const struct topology *topology = &options->topology;
    const struct proc_id self = options->self;
    static struct raft_greeting_peers book;
    if (fill_book(p, topology, self, &book) != ERR_OK) {
        fprintf(stderr, "%s: a key in %s is invalid\n", options->name, options->keys_dir);
        return EX_IOERR;
    }

    if (topology->sip_n > 0 && topology_proc_of(topology, self)->callmanager &&
        sip_secrets_load(options->keys_dir, topology, &p->secrets) != ERR_OK) {
        return EX_CONFIG;
    }
    TRY(open_disk(p, &book));

    struct node_config config = {.topology = topology,
                                 .self = self,
                                 .incarnation = driver_incarnation(p->driver),
                                 .world = driver_world(p->driver),
                                 .io = raft_disk_io(p->disk),
                                 .era = p->era,
                                 .empty = !p->joined,
                                 .call_series = (uint8_t)(loop_wall_us() / 1000000),
                                 .wall_offset_us = loop_wall_offset_us(),
                                 .memory_kib = memory_kib,
                                 .secrets = p->secrets,
                                 .sip_secret = sip_secrets_of};
    sip_secrets_new_key(config.sip_key, sizeof config.sip_key);
    for (uint32_t i = 0; i < book.n; i++) {
        struct replica_peer *peer = &config.peers[config.peers_n++];
        peer->id = book.peers[i].id;
        snprintf(peer->address, sizeof peer->address, "%s", book.peers[i].address);
    }

    enum err err = node_init(p->node, &config);
    if (err != ERR_OK) {
        const int code = refuse_disk(p, err);
        raft_disk_free(&p->disk);
        return code;
    }

    const char *why = main_abstains(options);
    p->abstains = why != NULL;
    if (p->abstains) {
        replica_rejoin_begin(&p->node->member.replica, why);
    }

    struct process process = node_entries(p->node);
    uv_prepare_init(driver_loop(p->driver), &p->prepare);
    p->prepare.data = p;
    uv_prepare_start(&p->prepare, before_end_of_turn);
    const int code = main_serve(p->driver, &process);
    uv_prepare_stop(&p->prepare);

    return shut_down(p, code);
}

/* It uses exec, so that no supervisor is needed. */
static int restart(char **argv)
{
    execvp(argv[0], argv);
    return EX_TEMPFAIL;
}

/* Serve until the node ends. `*ret_outlived` is set if it must start again, with an incarnation
 * above that one. */
static int run(struct program *p, const struct main_options *options,
               struct incarnation *ret_outlived)
{
    struct incarnation starts = {0};
    TRY(prepare_folder(p, options, &starts));

    /* A call id holds the node's position and incarnation. Another node may have had this position
     * before the state was carried over, so begin above the incarnations of all. */
    if (driver_incarnation(p->driver).v <= starts.v) {
        *ret_outlived = starts;
        return EX_OK;
    }

    TRY(serve(p, options));

    *ret_outlived = p->node->outlived;
    if (incarnation_some(*ret_outlived)) {
        log_line(LOG_WARN,
                 "event=starts_forgotten known=%llu reason=\"its state was lost\" action=\"starts "
                 "again\"",
                 (unsigned long long)ret_outlived->v);
    }
    return EX_OK;
}

int main(int argc, char **argv)
{
    static struct main_options options;
    static struct program p;

    /* For the command's look at a folder on another machine. */
    if (argc == 3 && strcmp(argv[1], RAFT_REACHED_OPTION) == 0) {
        return raft_reached_is_ahead(argv[2]) ? EXIT_SUCCESS : EXIT_FAILURE;
    }

    p.driver = main_begin(argc, argv, PROC_NODE, &options);
    p.options = &options;
    p.node = memory_new(1, sizeof *p.node);

    struct incarnation known = {0};
    const int code = run(&p, &options, &known);
    driver_free(&p.driver);
    sip_secrets_free(&p.secrets);
    free(p.node);

    if (p.joins != 0) {
        TRY(main_identity_join(&options, p.joins));
        return restart(argv);
    }
    if (incarnation_some(known)) {
        return state_count_set(options.state_dir, known) == ERR_OK ? restart(argv) : EX_IOERR;
    }
    return code;
}

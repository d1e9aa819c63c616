#include "node/main/main_common.h"

#include "node/base/plant.h"
#include "node/base/wiped.h"
#include "node/config/topology_file.h"
#include "node/main/main_folder.h"
#include "node/main/main_identity.h"
#include "node/runtime/os/log.h"
#include "node/runtime/os/notify.h"
#include "node/runtime/os/state.h"
#include "node/runtime/os/std_fds.h"
#include "node/runtime/store/logger.h"
#include "node/runtime/store/store_pin.h"
#include "node/runtime/zmq/listener.h"

#include <argp.h>
#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <malloc.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sysexits.h>

#define MAPPED_FROM_BYTES (512 * 1024)

/* The process's only driver; global so that the signal callbacks can reach it. */
static struct driver *served;
static uv_signal_t signals[2], clock_set;
static char skew_path[PATH_MAX];

const char *argp_program_version = "rehome " REHOME_VERSION;

static error_t option(int key, char *arg, struct argp_state *state)
{
    struct main_options *o = state->input;
    switch (key) {
    case 't':
        o->topology_file = arg;
        return 0;
    case 'n':
        o->name = arg;
        return 0;
    case 's':
        o->state_dir = arg;
        return 0;
    case 'k':
        o->keys_dir = arg;
        return 0;
    case 'b':
        o->block = arg;
        return 0;
    case 'p':
        o->private_block = arg;
        return 0;
    case 'l':
        if (!endpoint_read(arg, 0, &o->lan)) {
            argp_error(state, "--lan takes an IPv4 address");
        }
        return 0;
    case ARGP_KEY_END:
        if (o->topology_file == NULL || o->name == NULL || o->state_dir == NULL ||
            o->keys_dir == NULL || o->block == NULL) {
            argp_error(state, "--topology, --name, --state, --keys and --block are needed");
        }
        return 0;
    default:
        return ARGP_ERR_UNKNOWN;
    }
}

/* `--clock`: answers each line of stdin with "MONOTONIC WALL", both in microseconds. */
static void print_clocks(void)
{
    char line[64];
    while (fgets(line, sizeof line, stdin) != NULL) {
        printf("%" PRId64 " %" PRId64 "\n", loop_now().us, loop_wall_us());
        fflush(stdout);
    }
}

/* `--pin FILE TOPOLOGY`: store_pin_records, for `rehome up` on another machine. */
static int pin_records(const char *file, const char *topology_file)
{
    static struct topology topology;
    if (topology_file_load(topology_file, stderr, &topology) != ERR_OK) {
        return EX_CONFIG;
    }

    const enum err err = store_pin_records(file, &topology);
    topology_deinit(&topology);
    if (err != ERR_OK) {
        fprintf(stderr, "%s: %s\n", file, err_text(err));
    }
    return main_exit_code(err);
}

static void parse_options(int argc, char **argv, struct main_options *ret_options)
{
    static const struct argp_option options[] = {
        {"topology", 't', "FILE", 0, "the topology of the cluster", 0},
        {"name", 'n', "NAME", 0, "which process of the topology this is", 0},
        {"state", 's', "DIR", 0, "the folder for durable state", 0},
        {"keys", 'k', "DIR", 0, "the folder with the keys of the cluster", 0},
        {"block", 'b', "127.X.Y", 0, "the first three numbers of the addresses", 0},
        {"private-block", 'p', "X.Y.Z", 0, "the same for the private network, if it is separate",
         0},
        {"lan", 'l', "ADDRESS", 0, "the address that all processes share for SIP and RTP", 0},
        {0},
    };
    const struct argp argp = {options, option, NULL, "One process of a rehome cluster.",
                              NULL,    NULL,   NULL};

    std_fds_hold();
    if (argc == 2 && strcmp(argv[1], "--clock") == 0) {
        print_clocks();
        exit(EX_OK);
    }
    if (argc == 4 && strcmp(argv[1], "--pin") == 0) {
        exit(pin_records(argv[2], argv[3]));
    }

    *ret_options = (struct main_options){0};
    argp_err_exit_status = EX_USAGE;
    argp_parse(&argp, argc, argv, 0, NULL, ret_options);
}

static void on_signal(uv_signal_t *, int signum)
{
    log_line(LOG_INFO, "event=stop signal=%d", signum);
    driver_stop(served);
}

/* Read this process's clock skew from its file. Linux has one wall clock for all processes, so
 * `rehome clock` (deploy/faults/clock) writes the skew to that file and sends SIGURG, which a
 * process without a handler ignores. */
static void on_clock_set(uv_signal_t *, int)
{
    int64_t skew_us = 0;
    FILE *f = fopen(skew_path, "re");
    if (f != NULL) {
        char text[32];
        if (fgets(text, sizeof text, f) != NULL) {
            skew_us = strtoll(text, NULL, 10);
        }
        fclose(f);
    }

    loop_wall_skew(skew_us);
}

/* A skew that was set before the start is applied in the first turn, and no earlier: the judges
 * take the machine's true clocks from the first event of an incarnation. */
static void watch_clock(const char *state_dir)
{
    snprintf(skew_path, sizeof skew_path, "%s/fault.clock", state_dir);
    uv_signal_init(driver_loop(served), &clock_set);
    uv_signal_start(&clock_set, on_clock_set, SIGURG);
    (void)raise(SIGURG);
}

/* Select the bug that REHOME_PLANT names, in builds that have them
 * (docs/development/adr/0013-planted-bugs.md). */
static void plant_from_environment(void)
{
#ifdef REHOME_PLANTS
    const char *word = getenv("REHOME_PLANT");
    for (enum plant p = PLANT_NONE; word != NULL && p < PLANT_COUNT; p++) {
        if (strcmp(word, plant_text(p)) == 0) {
            plant_set(p);
        }
    }
#endif
}

int main_exit_code(enum err err)
{
    switch ((int)err) {
    case ERR_OK:
        return EX_OK;
    case ERR_IN_USE:
        return EX_CANTCREAT;
    case ERR_INVALID:
    case ERR_PERMISSION:
        return EX_CONFIG;
    case ERR_TIMEOUT:
        return EX_TEMPFAIL;
    case ERR_CORRUPT:
    case ERR_VERSION:
        return EX_DATAERR;
    default:
        return EX_IOERR;
    }
}

static bool has_call_records(const struct main_options *options)
{
    char path[PATH_MAX];
    struct stat st;
    snprintf(path, sizeof path, "%s/" LOGGER_FILE, options->state_dir);
    return stat(path, &st) == 0 ? st.st_size > 0 : errno != ENOENT;
}

/* The driver makes a missing database, so its loss must be noted before. */
static int prepare_folder(struct main_options *options, enum proc_kind kind)
{
    if (mkdir(options->state_dir, 0700) != 0 && errno != EEXIST) {
        fprintf(stderr, "%s cannot be made; look at the folder above it\n", options->state_dir);
        return EX_IOERR;
    }

    TRY(main_identity_check(options));
    options->was_empty = !state_marker_exists(options->state_dir, STATE_COUNT_FILE);
    if (kind == PROC_ICM && !has_call_records(options) && main_folder_is_lost(options)) {
        return main_folder_abstain(options);
    }
    return EX_OK;
}

static int make_driver(struct main_options *options, enum proc_kind kind)
{
    log_setup(options->name, LOG_INFO);

    struct driver_config config = {.topology = &options->topology,
                                   .self = options->self,
                                   .state_dir = options->state_dir,
                                   .keys_dir = options->keys_dir,
                                   .block = options->block,
                                   .private_block = options->private_block,
                                   .lan = options->lan.ip};
    if (!proc_id_some(config.self)) {
        fprintf(stderr, "%s is not a process of %s\n", options->name, options->topology_file);
        return EX_CONFIG;
    }

    const enum proc_kind own = topology_proc_of(config.topology, config.self)->kind;
    if (own != kind && !(own == PROC_ADMIN && kind == PROC_DESKTOP)) {
        fprintf(stderr, "%s is another kind of process than %s runs\n", options->name,
                program_invocation_short_name);
        return EX_CONFIG;
    }

    TRY(prepare_folder(options, kind));

    listener_raise_limit();
    enum err err = driver_new(&config, &served);
    if (err != ERR_OK) {
        fprintf(stderr, "%s cannot start: %s (state %s, keys %s, block %s)\n", options->name,
                err_text(err), options->state_dir, options->keys_dir, options->block);
        return main_exit_code(err);
    }

    TRY(main_identity_stamp(options, driver_keys(served)));
    TRY(main_folder_watch(options, served));

    const int numbers[2] = {SIGTERM, SIGINT};
    for (unsigned i = 0; i < 2; i++) {
        uv_signal_init(driver_loop(served), &signals[i]);
        uv_signal_start(&signals[i], on_signal, numbers[i]);
    }

    watch_clock(options->state_dir);
    signal(SIGPIPE, SIG_IGN);
    return EX_OK;
}

/* A large table costs only the pages that are used, if it is mapped afresh. But glibc raises its
 * threshold when one is freed, and then takes the next from the heap and clears all of it. */
static void fix_heap_thresholds(void)
{
    mallopt(M_MMAP_THRESHOLD, MAPPED_FROM_BYTES);
    mallopt(M_TRIM_THRESHOLD, 2 * MAPPED_FROM_BYTES);
}

struct driver *main_begin(int argc, char **argv, enum proc_kind kind, struct main_options *o)
{
    fix_heap_thresholds();
    plant_from_environment();
    parse_options(argc, argv, o);
    if (topology_file_load(o->topology_file, stderr, &o->topology) != ERR_OK) {
        exit(EX_CONFIG);
    }

    /* Parsing a large file takes ten times the memory of its result, which malloc would keep. */
    (void)malloc_trim(0);

    o->self = topology_proc_named(&o->topology, o->name);
    const int code = make_driver(o, kind);
    if (code != EX_OK) {
        exit(code);
    }
    return served;
}

const char *main_abstains(const struct main_options *options)
{
    static char why[EVENT_TEXT_LEN];
    if (!state_marker_read(options->state_dir, WIPED_ABSTAINS_FILE, why, sizeof why)) {
        return NULL;
    }
    return why[0] != '\0' ? why : WIPED_WHY_MARKED;
}

static void stop_if_ended(void *context)
{
    const bool *const *ended = context;
    if (**ended) {
        driver_stop(served);
    }
}

void main_end_when(struct driver *driver, const bool *ended)
{
    static const bool *watched;
    watched = ended;
    driver_after_turn(driver, stop_if_ended, &watched);
}

int main_serve(struct driver *driver, const struct process *process)
{
    static struct notify notify;
    notify_begin(&notify, driver_loop(driver));
    enum err err = driver_run(driver, process);
    notify_end(&notify);
    return main_exit_code(err);
}

/* open: show the live page in a browser. If no cluster serves the page, this command does. */
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/command/command.h"
#include "cluster/lab/host/address/address.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/process/proc.h"
#include "cluster/lab/host/workdir/context.h"
#include "cluster/lab/query/following.h"
#include "cluster/lab/query/recorded_run.h"
#include "cluster/lab/serving/fetchers.h"
#include "cluster/lab/serving/page_server.h"
#include "cluster/study/classroom/classroom.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "cluster/web/live/access.h"
#include "cluster/web/live/live.h"
#include "cluster/web/live/run_list.h"
#include "cluster/web/page/page.h"
#include "node/base/design.h"

#include <ctype.h>
#include <fcntl.h>
#include <spawn.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define LIFE_CHECK_US 1000000
#define REDIRECT_FILE "open.html"

static struct address_options wish;
static bool print, as_daemon, simulated;
static const char *scenario, *seed_text;
static const char *run_name;   /* the run that the address shows; NULL: none */
static const char *run_folder; /* of that run, if it is not below $REHOME_HOME/runs */

static void check_options(const struct options *o)
{
    if (simulated && (o->cluster != NULL || as_daemon)) {
        exit(outcome_error(
            OUTCOME_USAGE, "rehome open --sim",
            "--sim makes a cluster of its own, so it excludes --cluster and --daemon"));
    }
    if (!simulated && scenario != NULL) {
        exit(outcome_error(OUTCOME_USAGE, "rehome open --sim --scenario NAME",
                           "--scenario is played in virtual time, so it needs --sim"));
    }
    if (!simulated && seed_text != NULL) {
        exit(outcome_error(OUTCOME_USAGE, "rehome open --sim --seed 7", "--seed needs --sim"));
    }
}

const struct options_spec command_open_spec = {
    .examples = "rehome open\nrehome open latest\nrehome open --sim\nrehome open --sim --scenario "
                "figure-8\nrehome open --listen 0.0.0.0:8080 --read-only",
    .lacks = OPTIONS_NO_WAIT,
    .args_doc = "[RUN | --sim [TOPOLOGY|EXERCISE]]",
    .doc =
        "Open the live page in a browser ($BROWSER, or else xdg-open). A running cluster "
        "serves its own page. "
        "If it has none, or with --listen or --read-only, this command serves it until ^C or "
        "`rehome down`; it then has the recorded runs at least. RUN is the id or the folder of a "
        "run to show. With --sim the page shows a cluster in virtual time (default: playground), "
        "which you can step through and break by hand.",
    .rows = {{"print", 0, NULL, "print the address, and start no browser", &print, NULL},
             {"sim", 0, NULL, "serve a simulated cluster, without root or daemons", &simulated,
              NULL},
             {"scenario", 0, "NAME", "with --sim: play this scenario, lesson or file", NULL,
              &scenario},
             {"seed", 0, "N", "with --sim: in place of the scenario's", NULL, &seed_text},
             ADDRESS_ROWS(wish),
             {"daemon", 0, NULL,
              "serve the page of a cluster on other machines, on the socket that is standard "
              "input; `rehome up` runs this",
              &as_daemon, NULL}},
    .args_max = 1,
    .check = check_options};

/* Write a page that only this user can read, and that leads on to `url`. */
static enum err write_redirect(const char *path, const char *url)
{
    char *text = NULL;
    size_t length = 0;
    FILE *out = memory_text(&text, &length);
    fputs("<!doctype html><title>rehome</title><meta http-equiv=refresh content=\"0;url=", out);
    page_text(out, url);
    fputs("\">\n", out);
    memory_text_end(out);

    const enum err err = workdir_write(path, text, length);
    free(text);
    return err;
}

/* Every user of the machine can read the arguments of a process, and `url` has the token. So the
 * browser gets a file. */
static bool start_browser(const struct settings *s, const char *url)
{
    char desktop[] = "xdg-open";
    char *chosen = getenv("BROWSER");
    const bool named = chosen != NULL && chosen[0] != '\0';
    if (!named && getenv("DISPLAY") == NULL && getenv("WAYLAND_DISPLAY") == NULL) {
        return false;
    }

    char path[sizeof s->workdir + sizeof REDIRECT_FILE];
    snprintf(path, sizeof path, "%s/" REDIRECT_FILE, s->workdir);
    if (write_redirect(path, url) != ERR_OK) {
        return false;
    }

    posix_spawn_file_actions_t files;
    pid_t pid = 0;
    posix_spawn_file_actions_init(&files);
    for (int fd = 0; fd <= STDERR_FILENO; fd++) {
        posix_spawn_file_actions_addopen(&files, fd, "/dev/null", O_RDWR, 0);
    }

    char *const argv[] = {named ? chosen : desktop, path, NULL};
    const bool started = posix_spawnp(&pid, argv[0], &files, NULL, argv, environ) == 0;
    posix_spawn_file_actions_destroy(&files);
    return started;
}

static void add_run(char url[ADDRESS_URL_LEN], const char *name)
{
    text_add(url, ADDRESS_URL_LEN, "&run=");
    for (const unsigned char *c = (const unsigned char *)name; *c != '\0'; c++) {
        if (isalnum(*c) || *c == '-') {
            text_add(url, ADDRESS_URL_LEN, "%c", *c);
        } else {
            text_add(url, ADDRESS_URL_LEN, "%%%02X", *c);
        }
    }
}

static void show(const struct options *o, const struct settings *s)
{
    char url[ADDRESS_URL_LEN];
    address_url(s, url);
    if (run_name != NULL) {
        add_run(url, run_name);
    }

    if (o->json) {
        table_json(json_pack("{s:i, s:s, s:s}", "schema", 1, "page", url, "token", s->token));
    } else {
        puts(url);
    }

    fflush(stdout);
    address_warn(s);
    if (print || o->json) {
        return;
    }

    const bool started = start_browser(s, url);
    if (o->quiet) {
        return;
    }

    if (started) {
        /* A browser in a sandbox, such as a snap, may not read the file. */
        outcome_progress("If your browser does not show the page, open this address in it.");
    } else if (!settings_is_loopback(s)) {
        outcome_progress("No browser can be started here; open this address in yours.");
    } else {
        outcome_progress("No browser can be started here; open this address in yours. From another "
                         "machine, first run: ssh -L %d:%s:%d THIS-HOST",
                         s->port, s->address, s->port);
    }
}

static bool recorder_serves(const struct cluster *c, struct settings *ret)
{
    struct proc_pid pid;
    return address_of(c, ret) &&
           proc_read(c,
                     topology_name(&c->topology,
                                   proc_set_first(design_kind(&c->topology, PROC_RECORDER))),
                     &pid) == PROC_STATE_ALIVE;
}

/* Whether the cluster is still running and still has the settings of its page. */
static bool is_still_running(const struct cluster *c)
{
    struct settings settings;
    return workdir_running(&c->workdir, c->name) && address_of(c, &settings);
}

/* Serve until a signal comes or the cluster is taken down: the next `up` is another cluster, and
 * may have another topology. A daemon also ends if its cluster is gone without a `down`. */
static int run_loop(const struct following *following, uv_loop_t *loop)
{
    const struct cluster *c = following->cluster;
    int64_t checked_us = tick_now_us();
    while (!tick_interrupted()) {
        uv_run(loop, UV_RUN_ONCE);
        if (!as_daemon && c->name[0] != '\0') {
            TRY(following_check_life(following));
        }
        if (!as_daemon || tick_now_us() < checked_us + LIFE_CHECK_US) {
            continue;
        }

        checked_us = tick_now_us();
        if (!is_still_running(c)) {
            break;
        }
        TRY(following_check(following));
    }
    return OUTCOME_DONE;
}

static const char *subject_of(const struct cluster *c, const struct simulator *simulator)
{
    if (simulator != NULL) {
        return "a cluster in virtual time";
    }
    if (c->name[0] != '\0') {
        return "the cluster and the recorded runs";
    }
    return run_folder != NULL ? "this run" : "the recorded runs, because no cluster is running";
}

/* `path` is the run file that the events go into. For "" SQLite makes a temporary one. */
static int serve(const struct options *o, const struct cluster *c, const struct settings *settings,
                 int socket, const char *path, struct simulator *simulator)
{
    char folder[WORKDIR_PATH_MAX];
    const bool follows = c->name[0] != '\0';
    struct live_config config = {.socket = socket,
                                 .settings = *settings,
                                 .topology = &c->topology,
                                 .folder = folder,
                                 .simulator = simulator,
                                 .run_folder = run_folder};
    workdir_path(c, folder, sizeof folder, "proc");
    if (settings->machines) {
        const int started = fetchers_start(c, socket);
        if (started != OUTCOME_DONE) {
            fetchers_stop(); /* some children may have started */
            return started;
        }
        config.fetched_until_us = fetchers_until_us;
    }

    config.loop = uv_default_loop();
    const bool opened = !follows || runfile_open(path, &c->topology, &config.file) == ERR_OK;
    struct live *live = opened ? live_new(&config) : NULL;
    if (live == NULL) {
        fetchers_stop();
        runfile_free(&config.file);
        return outcome_error(OUTCOME_IO, as_daemon ? NULL : "set TMPDIR to a folder with room",
                             "cannot serve the live page");
    }

    tick_catch_interrupts();
    if (!as_daemon) {
        show(o, settings);
        outcome_progress("Serving %s; ^C ends it.", subject_of(c, simulator));
    }
    if (simulator != NULL && scenario == NULL) {
        outcome_progress("New to Raft? Press \"Start lesson 1\" on the page.");
    }

    struct following following;
    following_init(&following, c);
    const int code = run_loop(&following, config.loop);
    following_deinit(&following);

    fetchers_stop();
    live_free(&live);
    uv_run(config.loop, UV_RUN_NOWAIT);
    runfile_free(&config.file);
    return code;
}

static int serve_in_foreground(const struct options *o, const struct cluster *c,
                               struct simulator *simulator)
{
    struct settings settings;
    outcome_need(workdir_make_folder(c->workdir.root));
    outcome_need(address_make(c, &wish, &settings));
    return serve(o, c, &settings, address_take(c), "", simulator);
}

static int serve_as_daemon(const struct options *o, const struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    struct settings settings;
    struct stat input;
    if (fstat(STDIN_FILENO, &input) != 0 || !S_ISSOCK(input.st_mode) || c->name[0] == '\0' ||
        !address_of(c, &settings) || !settings.machines) {
        return outcome_error(OUTCOME_USAGE, "rehome open",
                             "only `rehome up` can use --daemon, for a cluster on other machines");
    }

    /* Move the socket off standard input, or every ssh child would inherit it. */
    const int socket = fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 0);
    if (socket < 0 || freopen("/dev/null", "r", stdin) == NULL) {
        return outcome_error(OUTCOME_IO, NULL, "cannot take over the socket of the live page");
    }

    workdir_path(c, path, sizeof path, PAGE_SERVER_FILE);
    return serve(o, c, &settings, socket, path, NULL);
}

/* Whether the cluster serves its own page. For a cluster on other machines a local daemon does;
 * it is restarted if it has ended. */
static bool cluster_serves(const struct cluster *c, struct settings *ret)
{
    if (!backend_of(c)->away) {
        return recorder_serves(c, ret);
    }
    if (!address_of(c, ret)) {
        return false;
    }

    outcome_need(page_server_start(c));
    return address_of(c, ret); /* the port may have changed */
}

static int serve_classroom(const struct options *o, const struct cluster *c)
{
    struct classroom *classroom = NULL;
    const uint32_t seed =
        seed_text != NULL ? options_number("--seed", seed_text, 0, UINT32_MAX) : 0;
    tick_catch_interrupts();

    const char *topology = o->args[0];
    if (topology != NULL && scenario == NULL && scenario_file_is_one(topology)) {
        scenario = topology;
        topology = NULL;
    }

    int code = classroom_open(&c->workdir, topology, scenario, seed_text != NULL ? &seed : NULL,
                              &classroom);
    if (code == OUTCOME_DONE) {
        code = serve_in_foreground(o, c, classroom_simulator(classroom));
    }

    classroom_close(&classroom);
    return code;
}

/* A run below $REHOME_HOME/runs is known to every page by its name. Any other needs a server of its
 * own. */
static void find_run(const struct workdir *workdir, const char *word)
{
    static char folder[WORKDIR_PATH_MAX];
    char runs[WORKDIR_PATH_MAX + 8];
    outcome_need(recorded_run_folder(word, folder, sizeof folder));

    snprintf(runs, sizeof runs, "%s/runs", workdir->root);
    char *listed = realpath(runs, NULL);
    const char *name = strrchr(folder, '/') + 1;
    const size_t length = (size_t)(name - 1 - folder);

    run_name = name;
    if (listed == NULL || strlen(listed) != length || strncmp(listed, folder, length) != 0 ||
        !access_is_run(name)) {
        run_name = RUN_LIST_GIVEN;
        run_folder = folder;
    }
    free(listed);
}

int command_open(const struct options *o, struct view *s)
{
    struct cluster *c = &s->cluster;
    struct settings settings;

    outcome_need(workdir_find(&c->workdir));
    if (simulated) {
        return serve_classroom(o, c);
    }
    if (o->args_n > 0) {
        find_run(&c->workdir, o->args[0]);
    }
    if (run_folder != NULL) {
        return serve_in_foreground(o, c, NULL);
    }

    if (o->cluster != NULL || context_runs(&c->workdir, NULL)) {
        /* A browser's own sandbox may not start inside the cluster's user namespace. */
        outcome_need(context_choose(o->cluster, c));
    }
    if (c->name[0] == '\0' && !o->quiet) {
        context_mention_running(&c->workdir);
    }
    if (c->name[0] != '\0' && !workdir_running(&c->workdir, c->name)) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome up && rehome open",
                             "cluster '%s' is down", c->name);
    }

    if (as_daemon) {
        return serve_as_daemon(o, c);
    }

    if (c->name[0] != '\0' && wish.listen == NULL && !wish.read_only &&
        cluster_serves(c, &settings)) {
        show(o, &settings);
        return OUTCOME_DONE;
    }

    if (wish.listen == NULL && run_name == NULL && !isatty(STDERR_FILENO)) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome up      rehome open --listen 7346",
                             "no recorder serves the page; without a terminal, this command does "
                             "so only with --listen");
    }
    return serve_in_foreground(o, c, NULL);
}

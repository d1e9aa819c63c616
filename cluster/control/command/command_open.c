/* open: the live page in a browser. Where no recorder serves it, this command does. */
#include "cluster/control/command/command.h"
#include "cluster/control/place/address.h"
#include "cluster/control/place/backend.h"
#include "cluster/control/place/proc.h"
#include "cluster/control/terminal/table.h"
#include "cluster/control/terminal/text.h"
#include "cluster/control/terminal/tick.h"
#include "cluster/live/live.h"
#include "cluster/recording/design.h"

#include <fcntl.h>
#include <spawn.h>
#include <stdlib.h>
#include <unistd.h>

static struct address_wish wish;
static bool print;

const struct options_spec command_open_spec = {
    .examples = "rehome open\nrehome open --print\nrehome open --listen 0.0.0.0:8080 --read-only",
    .lacks = OPTIONS_NO_WAIT,
    .doc = "Open the live page in a browser ($BROWSER, or else xdg-open). The recorder of the "
           "running cluster serves it. "
           "Without one, or with --listen or --read-only, this command serves it until ^C; it then "
           "has the recorded runs at least.",
    .rows = {{"print", 0, NULL, "print the address, and start no browser", &print, NULL},
             ADDRESS_ROWS(wish)}};

static bool start_browser(char *url)
{
    char desktop[] = "xdg-open", *chosen = getenv("BROWSER");
    const bool named = chosen != NULL && chosen[0] != '\0';
    char *const argv[] = {named ? chosen : desktop, url, NULL};
    posix_spawn_file_actions_t files;
    pid_t pid = 0;
    posix_spawn_file_actions_init(&files);
    for (int fd = 0; fd <= STDERR_FILENO; fd++) {
        posix_spawn_file_actions_addopen(&files, fd, "/dev/null", O_RDWR, 0);
    }
    const bool started =
        (named || getenv("DISPLAY") != NULL || getenv("WAYLAND_DISPLAY") != NULL) &&
        posix_spawnp(&pid, argv[0], &files, NULL, argv, environ) == 0;
    posix_spawn_file_actions_destroy(&files);
    return started;
}

static void show(const struct options *o, const struct settings *s)
{
    char url[ADDRESS_URL_LEN];
    address_url(s, url);
    if (o->json) {
        table_json(json_pack("{s:i, s:s, s:s}", "schema", 1, "page", url, "token", s->token));
    } else {
        puts(url);
    }
    fflush(stdout);
    address_warn(s);
    if (!print && !o->json && !start_browser(url) && !o->quiet) {
        outcome_progress("No browser can be started here; open this address in yours. From another "
                         "machine, first run: ssh -L %d:%s:%d THIS-HOST",
                         s->port, s->address, s->port);
    }
}

static bool recorder_serves(const struct cluster *c, struct settings *ret)
{
    struct proc_pid pid;
    return address_of(c, ret) &&
           proc_read(
               c,
               topology_name(&c->topology, design_first(design_kind(&c->topology, PROC_RECORDER))),
               &pid) == PROC_STATE_ALIVE;
}

static int serve(const struct options *o, const struct cluster *c)
{
    char folder[WORKDIR_PATH_MAX];
    struct live_config config = {
        .loop = uv_default_loop(), .topology = &c->topology, .folder = folder};
    workdir_path(c, folder, sizeof folder, "proc");
    outcome_need(workdir_make_folder(c->workdir.root));
    outcome_need(address_make(c, &wish, &config.settings));
    config.socket = address_take(c);
    /* Without a name, SQLite makes a file that goes with this process. */
    const bool follows = c->name[0] != '\0' && !backend_of(c)->away;
    struct live *live = !follows || runfile_open("", &c->topology, &config.file) == ERR_OK
                            ? live_new(&config)
                            : NULL;
    if (live == NULL) {
        return outcome_error(OUTCOME_IO, "set TMPDIR to a folder with room",
                             "cannot serve the live page");
    }
    tick_catch_interrupts();
    show(o, &config.settings);
    outcome_progress("Serving %s; ^C ends it.",
                     follows ? "the cluster and the recorded runs"
                             : "the recorded runs, because no cluster runs on this machine");
    while (!tick_interrupted()) {
        uv_run(config.loop, UV_RUN_ONCE);
    }
    live_free(&live);
    uv_run(config.loop, UV_RUN_NOWAIT);
    runfile_free(&config.file);
    return OUTCOME_DONE;
}

int command_open(const struct options *o, struct view *s)
{
    struct cluster *c = &s->cluster;
    struct settings settings;
    char name[NAME_LEN];
    outcome_need(workdir_find(&c->workdir));
    if (o->cluster != NULL || workdir_running_one(&c->workdir, name)) {
        outcome_need(workdir_cluster(o->cluster, c));
    }
    if (c->name[0] != '\0' && !workdir_running(&c->workdir, c->name)) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome up      rehome open",
                             "cluster '%s' is down", c->name);
    }
    if (c->name[0] != '\0' && wish.listen == NULL && !wish.read_only &&
        recorder_serves(c, &settings)) {
        show(o, &settings);
        return OUTCOME_DONE;
    }
    if (wish.listen == NULL && !isatty(STDERR_FILENO)) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome up      rehome open --listen 7346",
                             "no recorder serves the page; without a terminal, this command does "
                             "so only with --listen");
    }
    return serve(o, c);
}

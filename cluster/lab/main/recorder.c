/* rehome-recorder: copies the growing event files and call logs of its cluster into one run file.
 *
 * It only reads, so no other process waits for it, and after a restart it resumes where it was. On
 * request it also looks devices up, so that the events show what clients see. It serves the live
 * page if its standard input is a listening socket, and keeps the cluster within its disk
 * budget. */
#include "node/process/recorder.h"
#include "cluster/judge/store/trimmed.h"
#include "cluster/web/live/budget_watch.h"
#include "cluster/web/live/live.h"
#include "node/main/main_common.h"
#include "node/runtime/os/log.h"

#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sysexits.h>
#include <time.h>
#include <unistd.h>

#define FOLLOW_MS 250
/* A load waits while its thread records, and the events of 250 ms take 10 ms. */
#define FOLLOW_UNDER_LOAD_MS 10

struct program {
    struct driver *driver;
    const struct topology *topology;
    struct runfile *runfile;
    char cluster[4096]; /* the parent of our state folder, with those of all processes */
    bool failed;        /* the last read failed; only the first failure is logged */
    struct recorder recorder;
    uv_timer_t timer;
};

static void follow(struct program *p)
{
    enum err err = trimmed_follow(p->runfile, p->topology, p->cluster);
    if (err != ERR_OK && !p->failed) {
        log_line(LOG_ERROR, "event=follow_failed error=\"%s\" carry_on=\"trying again\"",
                 err_text(err));
    }
    p->failed = err != ERR_OK;
}

static void on_timer(uv_timer_t *timer)
{
    struct program *p = timer->data;
    follow(p);

    const struct workload *w = &p->recorder.workload;
    const bool is_loaded = w->phase == WORKLOAD_WRITING && workload_plan_has_load(&w->plan);
    uv_timer_start(timer, on_timer, is_loaded ? FOLLOW_UNDER_LOAD_MS : FOLLOW_MS, 0);
}

static int open_files(struct program *p, const struct main_options *options,
                      const struct topology *topology)
{
    char path[4096];
    p->topology = topology;
    snprintf(p->cluster, sizeof p->cluster, "%.4000s/..", options->state_dir);
    snprintf(path, sizeof path, "%.4000s/" RUNFILE_NAME, options->state_dir);

    enum err err = runfile_open(path, topology, &p->runfile);
    if (err == ERR_OK) {
        err = runfile_topology_keep(p->runfile, options->topology_file);
    }
    if (err != ERR_OK) {
        fprintf(stderr, "%s cannot be opened: %s\n", path, err_text(err));
        if (err == ERR_CORRUPT) {
            /* The run file is only a copy of the event files, so it can be rebuilt. */
            log_next("mv '%s' '%s.damaged'", log_quote(path).text, log_quote(path).text);
        }
        return main_exit_code(err);
    }
    return EX_OK;
}

static struct live *serve_page(struct program *p, const struct topology *topology)
{
    char path[sizeof p->cluster + sizeof "/../" SETTINGS_FILE];
    struct stat input;
    struct live_config config = {.loop = driver_loop(p->driver),
                                 .topology = topology,
                                 .file = p->runfile,
                                 .folder = p->cluster};

    snprintf(path, sizeof path, "%s/../" SETTINGS_FILE, p->cluster);
    if (fstat(STDIN_FILENO, &input) != 0 || !S_ISSOCK(input.st_mode) ||
        !settings_read(path, &config.settings)) {
        return NULL;
    }

    config.socket = fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 0);
    struct live *live = live_new(&config);
    if (live == NULL) {
        log_line(LOG_ERROR, "event=page_failed carry_on=\"without the live page\"");
    }
    return live;
}

static struct budget_watch *watch_budget(struct program *p)
{
    char folder[sizeof p->cluster + sizeof "/.."];
    snprintf(folder, sizeof folder, "%s/..", p->cluster);
    return budget_watch_new(driver_loop(p->driver), folder, p->topology);
}

static struct duration busy_time(void)
{
    struct timespec used = {0};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
    return (struct duration){used.tv_sec * 1000000 + used.tv_nsec / 1000};
}

int main(int argc, char **argv)
{
    static struct main_options options;
    static struct program p;
    p.driver = main_begin(argc, argv, PROC_RECORDER, &options);

    int code = open_files(&p, &options, &options.topology);
    if (code == EX_OK) {
        recorder_init(&p.recorder, &options.topology, driver_world(p.driver));
        p.recorder.workload.busy = busy_time;
        struct process process = recorder_entries(&p.recorder);
        main_end_when(p.driver, &p.recorder.ended);

        uv_timer_init(driver_loop(p.driver), &p.timer);
        p.timer.data = &p;
        uv_timer_start(&p.timer, on_timer, 0, 0);

        struct live *live = serve_page(&p, &options.topology);
        struct budget_watch *watch = watch_budget(&p);
        err_ignore(driver_be_punctual(p.driver), "requests then leave up to a millisecond late");
        code = main_serve(p.driver, &process);

        budget_watch_free(&watch);
        live_free(&live);
        uv_timer_stop(&p.timer);
        follow(&p);
        runfile_free(&p.runfile);
    }

    driver_free(&p.driver);
    return code;
}

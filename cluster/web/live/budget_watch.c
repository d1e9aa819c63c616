#include "cluster/web/live/budget_watch.h"

#include "cluster/judge/store/budget.h"
#include "node/base/memory.h"
#include "node/runtime/os/log.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define MEASURE_MS 1000
#define RETRY_MS   5000 /* after a trim that failed, or had to wait */

struct budget_watch {
    char folder[PATH_MAX];
    const struct topology *topology;
    struct budget budget;
    uv_timer_t timer;
    uv_process_t *trim; /* NULL: none runs */
};

static void on_timer(uv_timer_t *timer);

static void on_trim_closed(uv_handle_t *handle)
{
    free(handle);
}

static void release_trim(struct budget_watch *w, uint64_t pause_ms)
{
    uv_close((uv_handle_t *)w->trim, on_trim_closed);
    w->trim = NULL;
    uv_timer_start(&w->timer, on_timer, pause_ms, MEASURE_MS);
}

static void on_trim_ended(uv_process_t *process, int64_t code, int signal)
{
    if (signal != 0) {
        log_line(LOG_WARN, "event=trim_killed signal=%d carry_on=\"trying again\"", signal);
    }
    release_trim(process->data, code == 0 && signal == 0 ? MEASURE_MS : RETRY_MS);
}

static void on_timer(uv_timer_t *timer)
{
    struct budget_watch *w = timer->data;
    if (w->trim != NULL ||
        budget_measure(w->folder, w->topology).total < budget_share(&w->budget, BUDGET_TRIM)) {
        return;
    }

    char words[][16] = {"runs", "trim", "--cluster"};
    char *argv[] = {w->budget.command, words[0], words[1], words[2], w->budget.cluster, NULL};
    uv_stdio_container_t files[] = {{.flags = UV_IGNORE},
                                    {.flags = UV_IGNORE},
                                    {.flags = UV_INHERIT_FD, .data.fd = STDERR_FILENO}};
    const uv_process_options_t options = {.exit_cb = on_trim_ended,
                                          .file = w->budget.command,
                                          .args = argv,
                                          .stdio_count = 3,
                                          .stdio = files};

    w->trim = memory_new(1, sizeof *w->trim);
    w->trim->data = w;
    const int code = uv_spawn(timer->loop, w->trim, &options);
    if (code != 0) {
        log_line(LOG_ERROR, "event=trim_not_started program=%s reason=\"%s\"", w->budget.command,
                 uv_strerror(code));
        release_trim(w, RETRY_MS);
    }
}

struct budget_watch *budget_watch_new(uv_loop_t *loop, const char *cluster_dir,
                                      const struct topology *topology)
{
    struct budget_watch *w = memory_new(1, sizeof *w);
    if (!budget_read(cluster_dir, &w->budget)) {
        free(w);
        return NULL;
    }

    json_decref(w->budget.earlier);
    w->topology = topology;
    snprintf(w->folder, sizeof w->folder, "%s", cluster_dir);
    memory_need(setenv("REHOME_HOME", w->budget.workdir, 1) == 0);

    uv_timer_init(loop, &w->timer);
    w->timer.data = w;
    uv_timer_start(&w->timer, on_timer, MEASURE_MS, MEASURE_MS);
    return w;
}

static void on_closed(uv_handle_t *handle)
{
    free(handle->data);
}

void budget_watch_free(struct budget_watch **watch)
{
    struct budget_watch *w = *watch;
    if (w == NULL) {
        return;
    }

    if (w->trim != NULL) {
        uv_process_kill(w->trim, SIGKILL);
        release_trim(w, RETRY_MS);
    }
    uv_close((uv_handle_t *)&w->timer, on_closed);
    *watch = NULL;
}

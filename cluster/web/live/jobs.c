#include "cluster/web/live/jobs.h"

#include "cluster/judge/text/json_text.h"
#include "node/base/memory.h"

#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#define BY_SIGNAL  128
#define STDERR_LEN 4096

struct job {
    uv_process_t process;
    struct job **slot;
    struct http_request *request;
    int out, err; /* memfds for stdout and stderr */
};

static void on_closed(uv_handle_t *handle)
{
    free(handle->data);
}

static void release(struct job *j)
{
    *j->slot = NULL;
    close(j->out);
    close(j->err);
    uv_close((uv_handle_t *)&j->process, on_closed);
}

static json_t *output_of(int fd, size_t size)
{
    char *text = memory_bytes(size + 1);

    json_t *json = NULL;
    if (pread(fd, text, size, 0) == (ssize_t)size) {
        json = json_loadb(text, size, 0, NULL);
    }
    free(text);
    return json;
}

static void on_ended(uv_process_t *process, int64_t code, int signal)
{
    struct job *j = process->data;
    char errors[STDERR_LEN];
    const off_t size = lseek(j->out, 0, SEEK_END);
    const ssize_t n = pread(j->err, errors, sizeof errors - 1, 0);
    errors[n > 0 ? n : 0] = '\0';

    if (size < 0 || size > JOBS_OUTPUT_MAX) {
        http_refuse(j->request, 502, "the answer is too long for the page; use the command");
    } else {
        http_json(j->request, 200,
                  json_pack("{s:i, s:o?, s:o}", "exit",
                            signal != 0 ? BY_SIGNAL + signal : (int)code, "output",
                            output_of(j->out, (size_t)size), "said", json_text_of(errors)));
    }

    release(j);
}

static int spawn(const struct jobs *all, struct job *j, bool of_cluster, const json_t *words)
{
    const char *const last[] = {"--json", "--quiet", of_cluster ? "--cluster" : NULL,
                                all->settings->cluster, NULL};
    char *argv[1 + ACCESS_WORDS_MAX + sizeof last / sizeof last[0]] = {memory_string("rehome")};
    size_t n = 1;
    ASSERT(json_array_size(words) <= ACCESS_WORDS_MAX);

    for (size_t i = 0; i < json_array_size(words); i++) {
        argv[n++] = memory_string(json_string_value(json_array_get(words, i)));
    }
    for (size_t i = 0; last[i] != NULL; i++) {
        argv[n++] = memory_string(last[i]);
    }

    uv_stdio_container_t files[] = {{.flags = UV_IGNORE},
                                    {.flags = UV_INHERIT_FD, .data.fd = j->out},
                                    {.flags = UV_INHERIT_FD, .data.fd = j->err}};
    const uv_process_options_t options = {.exit_cb = on_ended,
                                          .file = all->settings->command,
                                          .args = argv,
                                          .cwd = all->settings->workdir,
                                          .stdio_count = 3,
                                          .stdio = files};
    const int rc = uv_spawn(all->loop, &j->process, &options);

    while (n > 0) {
        free(argv[--n]);
    }
    return rc;
}

void jobs_run(struct jobs *all, struct http_request *r, const struct access_command *command,
              const json_t *words)
{
    /* Read-only commands may use only the second half of the slots. */
    struct job **slot = &all->at[command->need == ACCESS_BREAK ? 0 : JOBS_MAX / 2];
    while (slot < all->at + JOBS_MAX && *slot != NULL) {
        slot++;
    }
    if (slot == all->at + JOBS_MAX) {
        http_refuse(r, 503, "too many commands are running; try again");
        return;
    }

    struct job *j = *slot = memory_new(1, sizeof *j);
    *j = (struct job){.process.data = j,
                      .slot = slot,
                      .request = r,
                      .out = memfd_create("out", MFD_CLOEXEC),
                      .err = memfd_create("err", MFD_CLOEXEC)};

    if (spawn(all, j, command->of_cluster, words) != 0) {
        http_refuse(
            r, 500,
            "the program rehome cannot be started; if it was moved, start the cluster again");
        release(j);
    }
}

void jobs_end(struct jobs *all)
{
    for (int i = 0; i < JOBS_MAX; i++) {
        if (all->at[i] != NULL) {
            uv_process_kill(&all->at[i]->process, SIGTERM);
            http_refuse(all->at[i]->request, 503, "the server of the page is stopping");
            release(all->at[i]);
        }
    }
}

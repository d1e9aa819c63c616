/* Fuzzes HTTP requests, through the HTTP library and the API of the live page. The API's command is
 * /dev/null, so no request starts a program. */
#include "cluster/web/live/api.h"
#include "tests/unit/support/small.h"

#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#define TURNS 8

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static struct topology topology;
static struct settings settings = {.address = "127.0.0.1",
                                   .token = "0123456789abcdef0123456789abcdef",
                                   .workdir = "/dev/null",
                                   .command = "/dev/null"};

static void ask(struct api *api, const uint8_t *data, size_t size)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    socklen_t length = sizeof address;
    char answer[8192] = "";
    const int listener = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);
    const int browser = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);
    const bool sent = bind(listener, (struct sockaddr *)&address, sizeof address.sun_family) == 0 &&
                      listen(listener, 1) == 0 &&
                      getsockname(listener, (struct sockaddr *)&address, &length) == 0 &&
                      connect(browser, (struct sockaddr *)&address, length) == 0 &&
                      send(browser, data, size, 0) >= 0;
    struct http *http = http_new(api->jobs.loop, listener, api_answer, api);
    ASSERT(sent && http != NULL);

    for (int i = 0; i < TURNS; i++) {
        /* Sleep only for a timer that is due in 1 ms; a later one may be the idle timeout. */
        if (uv_backend_timeout(api->jobs.loop) == 1) {
            uv_sleep(1);
        }
        uv_run(api->jobs.loop, UV_RUN_NOWAIT);
    }

    (void)recv(browser, answer, sizeof answer - 1, 0);
    ASSERT(strstr(answer, settings.token) == NULL);
    ASSERT(strncmp(answer, "HTTP/1.1 200", 12) != 0 ||
           strstr(answer, "default-src 'none'") != NULL);

    jobs_end(&api->jobs);
    http_free(&http);
    uv_run(api->jobs.loop, UV_RUN_DEFAULT);
    close(browser);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct playback playback;
    struct playback_config config = {.topology = &topology};
    struct api api = {.settings = &settings,
                      .playback = &playback,
                      .run_list.workdir = settings.workdir,
                      .jobs = {.loop = uv_default_loop(), .settings = &settings}};

    small_topology(&topology);
    topology.groups[0] = (struct topology_group){"home", 1, {{2}}};
    const enum err err = runfile_open(":memory:", &topology, &config.file);
    ASSERT(err == ERR_OK);
    playback_init(&playback, &config);

    ask(&api, data, size);

    playback_deinit(&playback);
    runfile_free(&config.file);
    return 0;
}

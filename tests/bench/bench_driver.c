/* bench_driver: how many messages two processes exchange through their drivers, over real sockets
 * with CURVE. Each offers the other a burst every millisecond.
 *
 *     bench_driver [milliseconds] [messages in a burst]
 *
 * Exit 1 if a message is out of order, or if they exchange fewer than RATE_MIN a second. */
#include "node/runtime/driver.h"
#include "node/runtime/os/log.h"
#include "node/runtime/zmq/link.h"
#include "tests/unit/support/small.h"

#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>

#define RATE_MIN 13000
#define SUB1     2
#define SUB2     3

/* One process. It lives in shared memory, where the parent reads the counts. */
struct sender {
    struct driver *driver;
    const struct world *world;
    struct proc_id self, peer;
    uint32_t burst;
    bool up;
    uint32_t next, expected; /* the numbers of messages in this session */
    uint64_t heard, out_of_order;
    struct instant due, end;
};

static struct topology topology;
static char dir[64], block[32];

static void on_start(void *self, struct instant now)
{
    struct sender *s = self;
    s->world->listen(s->world->context, LINK_SDL, true);
    s->world->connect(s->world->context, LINK_SDL, s->peer, true);
    s->due = now;
}

static void on_message(void *self, struct instant, enum link, struct proc_id, const struct msg *msg)
{
    struct sender *s = self;
    s->out_of_order += msg->sdl_snapshot.device.v != s->expected++;
    s->heard++;
}

static void on_up(void *self, struct instant, enum link, struct proc_id)
{
    struct sender *s = self;
    s->up = true;
    s->next = 1;
    s->expected = 1;
}

static void on_down(void *self, struct instant, enum link, struct proc_id, enum reason)
{
    struct sender *s = self;
    s->up = false;
}

static struct instant deadline(const void *self)
{
    return ((const struct sender *)self)->due;
}

static void on_tick(void *self, struct instant now)
{
    struct sender *s = self;
    for (uint32_t i = 0; i < s->burst && s->up; i++) {
        struct msg msg = {.kind = MSG_SDL_SNAPSHOT, .correlation = s->next};
        msg.sdl_snapshot.origin = s->self;
        msg.sdl_snapshot.device.v = s->next++;
        world_send(s->world, LINK_SDL, s->peer, &msg);
    }

    s->due = instant_add(now, duration_ms(1));
    if (instant_reached(now, s->end)) {
        driver_stop(s->driver);
    }
}

static enum err serve(struct sender *s, int64_t ms)
{
    char state[128];
    snprintf(state, sizeof state, "%s/%u", dir, s->self.v);
    (void)mkdir(state, 0700);
    const struct driver_config config = {.topology = &topology,
                                         .self = s->self,
                                         .state_dir = state,
                                         .keys_dir = dir,
                                         .block = block};
    TRY(driver_new(&config, &s->driver));

    s->world = driver_world(s->driver);
    s->end = instant_add(loop_now(), duration_ms(ms));
    const struct process process = {.self = s,
                                    .start = on_start,
                                    .message = on_message,
                                    .link_up = on_up,
                                    .link_down = on_down,
                                    .deadline = deadline,
                                    .tick = on_tick};
    const enum err err = driver_run(s->driver, &process);
    driver_free(&s->driver);
    return err;
}

/* Returns whether both ran to their end. */
static bool run_both(struct sender senders[2], int64_t ms)
{
    for (int i = 0; i < 2; i++) {
        if (fork() == 0) {
            _exit(serve(&senders[i], ms) == ERR_OK ? 0 : 1);
        }
    }

    int ended = 0;
    for (int status = 0; wait(&status) > 0;) {
        ended += status == 0;
    }
    return ended == 2;
}

int main(int argc, char **argv)
{
    const int64_t ms = argc > 1 ? atoll(argv[1]) : 1500;
    const int burst = argc > 2 ? atoi(argv[2]) : 60;
    if (ms <= 0 || burst <= 0) {
        fprintf(stderr, "usage: bench_driver [milliseconds] [messages in a burst]\n");
        return 64;
    }

    struct sender *s =
        mmap(NULL, 2 * sizeof *s, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    ASSERT(s != MAP_FAILED);
    s[0] = (struct sender){.self = {SUB1}, .peer = {SUB2}, .burst = (uint32_t)burst};
    s[1] = (struct sender){.self = {SUB2}, .peer = {SUB1}, .burst = (uint32_t)burst};

    log_setup("bench", LOG_ERROR);
    small_topology(&topology);
    small_folder(dir, sizeof dir);
    small_block(block, sizeof block);
    const bool whole = curve_keys_make(dir, &topology) == ERR_OK && run_both(s, ms);
    small_remove(dir);
    if (!whole) {
        fprintf(stderr, "bench_driver: a process could not run\n");
        return 1;
    }

    const uint64_t rate = (s[0].heard + s[1].heard) * 1000 / (uint64_t)ms;
    const uint64_t wrong = s[0].out_of_order + s[1].out_of_order;
    printf("%llu messages a second (at least %d are expected), %llu out of order\n",
           (unsigned long long)rate, RATE_MIN, (unsigned long long)wrong);
    return rate >= RATE_MIN && wrong == 0 ? 0 : 1;
}

/* rehome-link: a slow link, for kernels without netem (deploy/faults/slow).
 *
 *     rehome-link TAP DEVICE LATENCY JITTER LOSS RATE
 *
 * It creates the interface TAP and goes into the background. Frames sent to TAP are delayed, and
 * then sent on DEVICE. It exits when TAP is deleted. The numbers have the units of
 * fault_params_value. */
#include "cluster/lab/fault/delay_line.h"

#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sysexits.h>
#include <time.h>
#include <unistd.h>

static int64_t now_us(void)
{
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    return (int64_t)t.tv_sec * 1000000 + t.tv_nsec / 1000;
}

static int open_tap(const char *name)
{
    struct ifreq wanted = {.ifr_flags = IFF_TAP | IFF_NO_PI};
    snprintf(wanted.ifr_name, sizeof wanted.ifr_name, "%s", name);
    int fd = open("/dev/net/tun", O_RDWR | O_NONBLOCK | O_CLOEXEC);
    if (fd < 0 || ioctl(fd, TUNSETIFF, &wanted) != 0) {
        err(EX_OSERR, "a slow link needs a kernel with netem, or a TAP device from /dev/net/tun");
    }
    return fd;
}

/* Open a raw socket on `device`. It bypasses the qdisc, whose filter would redirect the frames to
 * TAP again. */
static int open_output(const char *device)
{
    const int yes = 1;
    const struct sockaddr_ll at = {.sll_family = AF_PACKET,
                                   .sll_ifindex = (int)if_nametoindex(device)};

    int fd = socket(AF_PACKET, SOCK_RAW | SOCK_CLOEXEC, 0);
    if (at.sll_ifindex == 0 || fd < 0 ||
        setsockopt(fd, SOL_PACKET, PACKET_QDISC_BYPASS, &yes, sizeof yes) != 0 ||
        bind(fd, (const struct sockaddr *)&at, sizeof at) != 0) {
        err(EX_OSERR, "cannot send by %s", device);
    }
    return fd;
}

/* Send the frames that are due. A frame that the device refuses is lost, as on any link. */
static void send_due(struct delay_line *line, int out, int64_t until_us)
{
    for (struct delay_frame *f; (f = delay_line_take(line, until_us)) != NULL; free(f)) {
        (void)send(out, f->bytes, f->length, MSG_DONTWAIT);
    }
}

/* Sleep until a frame arrives on `tap`, or the first delayed frame is due. */
static void wait_for_work(const struct delay_line *line, int tap, int64_t now)
{
    struct pollfd input = {.fd = tap, .events = POLLIN};
    if (line->frames == NULL) {
        (void)ppoll(&input, 1, NULL, NULL);
        return;
    }

    const int64_t wait_us = line->frames->due_us - now;
    const struct timespec wait = {wait_us / 1000000, wait_us % 1000000 * 1000};
    (void)ppoll(&input, 1, &wait, NULL);
}

static void relay(struct delay_line *line, int tap, int out)
{
    static uint8_t frame[ETH_MAX_MTU + ETH_HLEN];
    for (;;) {
        const int64_t now = now_us();
        send_due(line, out, now);

        ssize_t n = read(tap, frame, sizeof frame);
        if (n > 0) {
            (void)delay_line_put(line, now, frame, (size_t)n);
        } else if (errno == EAGAIN) {
            wait_for_work(line, tap, now);
        } else {
            send_due(line, out, INT64_MAX);
            return;
        }
    }
}

int main(int argc, char **argv)
{
    if (argc != 7) {
        errx(EX_USAGE, "this is started by `rehome slow`");
    }

    struct delay_line line = {.latency_us = strtoll(argv[3], NULL, 10),
                              .jitter_us = strtoll(argv[4], NULL, 10),
                              .loss = strtoll(argv[5], NULL, 10),
                              .rate = strtoll(argv[6], NULL, 10),
                              .rand = {(uint64_t)now_us()}};

    closefrom(STDERR_FILENO + 1);
    int tap = open_tap(argv[1]);
    int out = open_output(argv[2]);
    if (daemon(0, 0) != 0) {
        err(EX_OSERR, "cannot go into the background");
    }

    relay(&line, tap, out);
    return EX_OK;
}

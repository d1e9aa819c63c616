#include "cluster/lab/host/address/loopback.h"

#include "tests/unit/unit.h"

#include <arpa/inet.h>
#include <net/if.h>
#include <netinet/in.h>
#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

static const struct topology topology = {.procs_n = 1, .procs = {{.name = "pub", .host = 7}}};
static char taken[LOOPBACK_PORT_LEN];

/* The calls of bind, by whether the address is in the block 127.98.7. */
static uint32_t binds_inside, binds_outside;

int real_bind(int fd, const struct sockaddr_in *address, socklen_t size) __asm__("__real_bind");
int counted_bind(int fd, const struct sockaddr_in *address, socklen_t size) __asm__("__wrap_bind");

int counted_bind(int fd, const struct sockaddr_in *address, socklen_t size)
{
    if (ntohl(address->sin_addr.s_addr) >> 8 == (127u << 16 | 98u << 8 | 7u)) {
        binds_inside++;
    } else {
        binds_outside++;
    }
    return real_bind(fd, address, size);
}

TEST(test_loopback__a_reserved_block_is_not_given_out_again)
{
    char first[LOOPBACK_LEN];
    char second[LOOPBACK_LEN];
    int a = -1;
    int b = -1;

    assert_int_equal(loopback_reserve(&topology, NULL, 4711, first, &a, taken), ERR_OK);
    assert_int_equal(loopback_reserve(&topology, first, 0, second, &b, taken), ERR_IN_USE);
    assert_int_equal(loopback_reserve(&topology, NULL, 4711, second, &b, taken), ERR_OK);
    assert_string_not_equal(first, second);

    close(a);
    close(b);
}

TEST(test_loopback__a_released_block_can_be_reserved_again)
{
    char first[LOOPBACK_LEN];
    char again[LOOPBACK_LEN];
    int fd = -1;
    assert_int_equal(loopback_reserve(&topology, NULL, 815, first, &fd, taken), ERR_OK);
    close(fd);

    assert_int_equal(loopback_reserve(&topology, first, 0, again, &fd, taken), ERR_OK);
    assert_string_equal(first, again);
    close(fd);
}

TEST(test_loopback__a_block_not_of_the_form_127_x_y_is_invalid)
{
    static const char *const bad[] = {"127.1", "10.1.2", "127.1.2.3", "127.256.1", "127.a.b", ""};
    char block[LOOPBACK_LEN];
    int fd = -1;
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_int_equal(loopback_reserve(&topology, bad[i], 0, block, &fd, taken), ERR_INVALID);
    }
}

TEST(test_loopback__a_port_in_use_is_reported_with_its_address)
{
    char block[LOOPBACK_LEN];
    char other[LOOPBACK_LEN];
    int fd = -1;
    assert_int_equal(loopback_reserve(&topology, NULL, 99, block, &fd, taken), ERR_OK);
    close(fd);

    char address[32];
    char expected[LOOPBACK_PORT_LEN];
    snprintf(address, sizeof address, "%s.7", block);
    snprintf(expected, sizeof expected, "%s.7:8002", block);

    struct sockaddr_in a = {.sin_family = AF_INET, .sin_port = htons(8002)};
    assert_int_equal(inet_pton(AF_INET, address, &a.sin_addr), 1);
    int foreign = socket(AF_INET, SOCK_STREAM, 0);
    assert_int_equal(bind(foreign, (const struct sockaddr *)&a, sizeof a), 0);
    assert_int_equal(listen(foreign, 1), 0);

    assert_int_equal(loopback_reserve(&topology, block, 0, other, &fd, taken), ERR_IN_USE);
    assert_string_equal(taken, expected);

    assert_int_equal(loopback_reserve(&topology, NULL, 99, other, &fd, taken), ERR_OK);
    assert_string_not_equal(block, other);
    close(fd);
    close(foreign);
}

/* Enter a new network namespace, in which no port is in use. false: that is not allowed here. */
static bool enter_new_namespace(void)
{
    struct ifreq lo = {.ifr_name = "lo", .ifr_flags = IFF_UP};
    if (unshare(CLONE_NEWNET) != 0 && unshare(CLONE_NEWUSER | CLONE_NEWNET) != 0) {
        return false;
    }
    int fd = socket(AF_INET, SOCK_DGRAM, 0);
    assert_int_equal(ioctl(fd, SIOCSIFFLAGS, &lo), 0);
    close(fd);
    return true;
}

TEST(test_loopback__a_wildcard_listener_rules_out_every_block)
{
    char block[LOOPBACK_LEN];
    int fd = -1;
    if (!enter_new_namespace()) {
        skip();
    }

    const struct sockaddr_in a = {.sin_family = AF_INET, .sin_port = htons(9000)};
    int foreign = socket(AF_INET, SOCK_STREAM, 0);
    assert_int_equal(bind(foreign, (const struct sockaddr *)&a, sizeof a), 0);
    assert_int_equal(listen(foreign, 1), 0);

    assert_int_equal(loopback_reserve(&topology, NULL, 99, block, &fd, taken), ERR_IN_USE);
    assert_string_equal(taken, LOOPBACK_EVERYWHERE "9000");
    assert_int_equal(loopback_reserve(&topology, "127.99.1", 0, block, &fd, taken), ERR_IN_USE);
    assert_string_equal(taken, LOOPBACK_EVERYWHERE "9000");

    close(foreign);
    assert_int_equal(loopback_reserve(&topology, NULL, 99, block, &fd, taken), ERR_OK);
    close(fd);
}

/* Two `up` that probed the same address at the same moment would take each other for a wildcard
 * listener. */
TEST(test_loopback__no_address_outside_the_block_is_probed)
{
    char block[LOOPBACK_LEN];
    int fd = -1;
    if (!enter_new_namespace()) {
        skip();
    }

    binds_inside = 0;
    binds_outside = 0;
    assert_int_equal(loopback_reserve(&topology, "127.98.7", 0, block, &fd, taken), ERR_OK);
    assert_int_not_equal(binds_inside, 0);
    assert_int_equal(binds_outside, 0);
    close(fd);
}

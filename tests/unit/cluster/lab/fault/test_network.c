#include "cluster/lab/fault/network.h"

#include "tests/unit/unit.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

static const struct topology topology = {.procs_n = 2,
                                         .procs = {{.name = "pga", .kind = PROC_PG, .host = 11},
                                                   {.name = "pgb", .kind = PROC_PG, .host = 12}}};
static struct network network;
static struct subprocess_output output;

static void require_ok(enum err err)
{
    if (err != ERR_OK) {
        struct subprocess_output ignored;
        err_ignore(network_remove(&network, &ignored), "the first error is the one to report");
        fail_msg("%s: %s", err_text(err), output.text);
    }
}

/* Create a network for one test. false: not root, or ip or nft is missing. */
static bool set_up(void)
{
    char folder[64];
    if (network_permitted() != ERR_OK) {
        return false;
    }

    snprintf(folder, sizeof folder, "/nowhere/%d", (int)getpid());
    network_of("B\xc3\xbcro #1 \"a'\\", folder, &topology, &network);
    enum err err = network_make(&network, &output);
    if (err == ERR_UNKNOWN) {
        require_ok(network_remove(&network, &output));
        return false;
    }
    require_ok(err);
    return true;
}

static void tear_down(void)
{
    require_ok(network_remove(&network, &output));
    assert_int_equal(network_found(&network), 0);
}

/* Connect from the namespace of `who` to a closed port. Returns 0 if the connection is refused (the
 * address is reachable), and 1 if it fails in another way, such as a timeout. */
static int probe_from(const char *who, const char *address)
{
    pid_t pid = fork();
    if (pid == 0) {
        const struct timeval wait = {.tv_usec = 300000};
        struct sockaddr_in a = {.sin_family = AF_INET, .sin_port = htons(9)};
        if (network_enter(&network, who) != ERR_OK) {
            _exit(9);
        }

        int fd = socket(AF_INET, SOCK_STREAM, 0);
        setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &wait, sizeof wait);
        inet_pton(AF_INET, address, &a.sin_addr);
        int rc = connect(fd, (const struct sockaddr *)&a, sizeof a);
        if (rc == 0) {
            _exit(8);
        }
        _exit(errno == ECONNREFUSED ? 0 : 1);
    }

    int status = 0;
    assert_int_equal(waitpid(pid, &status, 0), pid);
    return WEXITSTATUS(status);
}

/* Retry until the address is reachable: the kernel repeats an ARP request only once a second. */
static int probe_until_reachable(const char *who, const char *address)
{
    int rc = 1;
    for (unsigned i = 0; i < 20 && rc != 0; i++) {
        rc = probe_from(who, address);
    }
    return rc;
}

TEST(test_network__each_state_folder_has_its_own_namespace_prefix)
{
    struct network a = {0};
    struct network b = {0};
    struct network again = {0};

    network_of("small", "/tmp", &topology, &a);
    network_of("small", "/usr", &topology, &b);
    network_of("small", "/tmp/../tmp", &topology, &again);
    assert_string_not_equal(a.prefix, b.prefix);
    assert_string_equal(a.prefix, again.prefix);
    assert_int_equal(strncmp(a.prefix, "rehome-small-", 13), 0);
}

TEST(test_network__a_missing_program_is_named_in_the_error)
{
    const char *const argv[] = {"no-such-program", NULL};
    assert_int_equal(subprocess_run(argv, NULL, "", &output), ERR_UNKNOWN);
    assert_non_null(strstr(output.text, "no-such-program"));
}

TEST(test_network__a_subprocess_gets_its_stdin_and_its_output_is_captured)
{
    const char *const cat[] = {"cat", NULL};
    const char *const bad[] = {"sh", "-c", "echo why >&2; exit 3", NULL};
    assert_int_equal(subprocess_run(cat, NULL, "some text", &output), ERR_OK);
    assert_string_equal(output.text, "some text");

    assert_int_equal(subprocess_run(bad, NULL, "", &output), ERR_IO);
    assert_string_equal(output.text, "why\n");
}

TEST(test_network__removing_nothing_is_no_error)
{
    network_of("none", "/nowhere", &topology, &network);
    assert_int_equal(network_remove(&network, &output), ERR_OK);
}

TEST(test_network__processes_reach_each_other_on_two_networks)
{
    if (!set_up()) {
        skip();
    }

    int visible = probe_from("pga", "10.77.0.12");
    int private = probe_from("pgb", "10.78.0.11");
    int from_switch = probe_from(NETWORK_SWITCH, "10.77.0.11");
    tear_down();

    assert_int_equal(visible, 0);
    assert_int_equal(private, 0);
    assert_int_equal(from_switch, 0);
}

TEST(test_network__a_cut_drops_and_counts_packets_until_it_is_healed)
{
    const struct cut cut = {.id = 1, .from = 1u << 1, .to = 1u << 2};
    if (!set_up()) {
        skip();
    }

    int64_t before = network_counted(&network, &cut);
    require_ok(network_cut(&network, &cut, 1, &output));
    int during = probe_from("pga", "10.77.0.12");
    int other = probe_from("pga", "10.78.0.12");
    int from_switch = probe_from(NETWORK_SWITCH, "10.77.0.11");
    int64_t counted = network_counted(&network, &cut);

    require_ok(network_cut(&network, NULL, 0, &output));
    int after = probe_until_reachable("pga", "10.77.0.12");
    tear_down();

    assert_int_equal(during, 1);
    assert_int_equal(other, 0);
    assert_int_equal(from_switch, 0);
    assert_int_equal(before, -1); /* the counter did not exist yet */
    assert_true(counted > 0);
    assert_int_equal(after, 0);
}

TEST(test_network__an_unplugged_process_is_cut_off_on_both_networks)
{
    const struct proc_id pga = {1};
    if (!set_up()) {
        skip();
    }

    bool first = network_plugged(&network, pga);
    require_ok(network_plug(&network, pga, false, &output));
    bool then = network_plugged(&network, pga);
    int visible = probe_from("pga", "10.77.0.12");
    int private = probe_from("pgb", "10.78.0.11");

    require_ok(network_plug(&network, pga, true, &output));
    int after = probe_until_reachable("pga", "10.77.0.12");
    tear_down();

    assert_true(first && !then);
    assert_int_equal(visible, 1);
    assert_int_equal(private, 1);
    assert_int_equal(after, 0);
}

TEST(test_network__kill_ends_the_process_in_a_namespace)
{
    if (!set_up()) {
        skip();
    }

    int ready[2];
    assert_int_equal(pipe(ready), 0);
    pid_t pid = fork();
    if (pid == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        bool in = network_enter(&network, "pga") == ERR_OK;
        ssize_t written = write(ready[1], "x", 1);
        _exit(in && written == 1 ? (int)sleep(10) : 1);
    }

    char byte = 0;
    assert_int_equal(read(ready[0], &byte, 1), 1);

    uint32_t killed = network_kill(&network, (struct proc_id){1});
    int status = 0;
    assert_int_equal(waitpid(pid, &status, 0), pid);
    tear_down();

    assert_int_equal(killed, 1);
    assert_true(WIFSIGNALED(status));
}

/* Commands that inject and undo faults are killed between any two of their steps. For the next
 * command, the list of faults, the fault log and the processes must agree. The daemons only
 * sleep. */
#include "cluster/judge/store/line.h"
#include "cluster/lab/breaking/break.h"
#include "cluster/lab/breaking/fault_log.h"
#include "cluster/lab/host/process/proc.h"
#include "cluster/terminal/tick.h"
#include "node/base/rand.h"
#include "node/runtime/spine.h"
#include "tests/unit/unit.h"

#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define PROCS  3
#define GOLDEN "tests/unit/golden"

struct stage {
    struct cluster c;
    struct operator_client *client;
    uint32_t last_id;
};

static void time_out_all(void *, struct operator_ask *asks, uint32_t n, uint32_t)
{
    for (uint32_t i = 0; i < n; i++) {
        asks[i].err = ERR_TIMEOUT;
    }
}

static void put_daemon(const char *folder, const char *script)
{
    char path[WORKDIR_PATH_MAX];
    snprintf(path, sizeof path, "%s/rehome-recorder", folder);
    FILE *out = fopen(path, "we");
    assert_non_null(out);
    fprintf(out, "#!/bin/sh\n%s\n", script);
    assert_int_equal(fclose(out), 0);

    assert_int_equal(chmod(path, 0700), 0);
    assert_int_equal(setenv("REHOME_BIN", folder, 1), 0);
}

static void set_up(struct stage *s)
{
    static const char names[PROCS][NAME_LEN] = {"one", "two", "three"};
    char folder[] = "/tmp/rehome-test-XXXXXX";
    memset(s, 0, sizeof *s);
    assert_non_null(mkdtemp(folder));
    snprintf(s->c.folder, sizeof s->c.folder, "%s", folder);
    snprintf(s->c.name, sizeof s->c.name, "test");
    snprintf(s->c.backend, sizeof s->c.backend, "local");

    put_daemon(folder, "exec sleep 20"); /* it exits by itself if the test fails */
    s->c.topology.procs_n = PROCS;
    for (uint32_t i = 0; i < PROCS; i++) {
        s->c.topology.procs[i].kind = PROC_RECORDER; /* no command waits for a recorder's answer */
        memcpy(s->c.topology.procs[i].name, names[i], NAME_LEN);
        assert_int_equal(proc_start(&s->c, (struct proc_id){(uint16_t)(i + 1)}, NULL),
                         OUTCOME_DONE);
    }
    s->client = operator_open_over(&s->c.topology, time_out_all, NULL);
}

static void tear_down(struct stage *s)
{
    for (uint32_t i = 0; i < PROCS; i++) {
        (void)proc_signal(&s->c, s->c.topology.procs[i].name, SIGKILL, NULL);
    }
    operator_close(&s->client);
    workdir_remove(s->c.folder);
}

/* Count the listed faults of this kind on this process. */
static uint32_t listed(const struct faults *f, const char *target, const char *how)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < f->n; i++) {
        n += strcmp(f->at[i].target, target) == 0 && strcmp(fault_word(f->at[i].kind), how) == 0;
    }
    return n;
}

/* The number of such faults that the fault log shows as begun and not ended. Also asserts that the
 * log's sequence numbers have no gap. */
static int logged(const struct stage *s, const char *target, const char *how)
{
    char path[WORKDIR_PATH_MAX], line[SPINE_LINE_MAX];
    int n = 0;
    uint64_t lines = 0;
    workdir_proc_path(&s->c, "operator", SPINE_FILE, path, sizeof path);
    FILE *in = fopen(path, "re");

    while (in != NULL && fgets(line, sizeof line, in) != NULL) {
        struct event e;
        assert_int_equal(line_event(&s->c.topology, line, strlen(line) - 1, &e), ERR_OK);
        assert_int_equal(e.seq, ++lines);
        if (strcmp(topology_name(&s->c.topology, e.peer), target) == 0 &&
            strcmp(e.text, how) == 0) {
            n += e.kind == EVENT_FAULT ? 1 : -1;
            assert_in_range(n, 0, 1);
        }
    }

    if (in != NULL) {
        fclose(in);
    }
    return n;
}

static void assert_consistent(struct stage *s)
{
    static const char *const hows[] = {"crash", "stop", "hang"};
    struct faults f;

    break_settle(&s->c);
    assert_int_equal(faults_read(&s->c, &f), OUTCOME_DONE);
    for (uint32_t i = 0; i < f.n; i++) {
        assert_int_equal(f.at[i].step, FAULT_ACTIVE);
        assert_true(f.at[i].id <= f.last_id);
        assert_true(i == 0 || f.at[i].id > f.at[i - 1].id);
    }
    assert_true(f.last_id >= s->last_id);
    s->last_id = f.last_id;

    for (uint32_t i = 0; i < PROCS; i++) {
        const char *name = s->c.topology.procs[i].name;
        struct proc_pid pid;
        enum proc_state state = proc_read(&s->c, name, &pid);
        uint32_t ended = listed(&f, name, "crash") + listed(&f, name, "stop");
        assert_int_equal(ended, state == PROC_STATE_DEAD);
        if (state != PROC_STATE_DEAD) {
            assert_int_equal(listed(&f, name, "hang"), state == PROC_STATE_STOPPED);
        }
        for (size_t k = 0; k < sizeof hows / sizeof hows[0]; k++) {
            assert_int_equal(listed(&f, name, hows[k]), logged(s, name, hows[k]));
        }
    }
    faults_free(&f);
}

/* Run a random command in a child process that gets a signal between two steps. Returns its exit
 * status as a shell would. Commands 0 and 1 inject a fault, 2 undoes one, 3 starts the target. */
static int run(struct stage *s, struct rand_state *r)
{
    static const char *const places[] = {"noted", "done", "told", "nowhere"};
    static const int signals[] = {SIGKILL, SIGKILL, SIGKILL, SIGINT, SIGPIPE, SIGTERM};
    static const enum fault_kind hows[] = {FAULT_CRASH, FAULT_STOP, FAULT_HANG};

    struct proc_id target = {(uint16_t)rand_between(r, 1, PROCS)};
    enum fault_kind how = hows[rand_between(r, 0, 2)];
    struct proc_pid is;
    bool lives = proc_read(&s->c, topology_name(&s->c.topology, target), &is) == PROC_STATE_ALIVE;
    int64_t kind = 0;
    if (rand_below(r, 8) == 0) {
        kind = rand_between(r, 0, 3);
    } else if (!lives) {
        kind = rand_between(r, 2, 3);
    }
    uint32_t id = s->last_id + 1 - (uint32_t)rand_between(r, 0, s->last_id < 4 ? s->last_id : 4);
    const char *place = places[rand_between(r, 0, 3)];
    int number = signals[rand_between(r, 0, 5)];

    fflush(NULL);
    pid_t pid = fork();
    assert_true(pid >= 0);
    if (pid == 0) {
        char where[64];
        const char *verb = kind <= 1 ? "make" : "undo";
        int quiet = open("/dev/null", O_WRONLY | O_CLOEXEC);
        snprintf(where, sizeof where, "%s-%s:%d", verb, place, number);
        if (dup2(quiet, STDERR_FILENO) < 0 || setenv("REHOME_HALT", where, 1) != 0) {
            _exit(OUTCOME_BUG);
        }

        if (kind <= 1) {
            struct fault f = break_process(&s->c, target, SERVICE_NONE, how);
            _exit(break_make(s->client, &s->c, &f));
        }
        if (kind == 2) {
            _exit(break_undo(s->client, &s->c, id));
        }
        _exit(break_start(s->client, &s->c, target, SERVICE_NONE));
    }

    int status = 0;
    assert_int_equal(waitpid(pid, &status, 0), pid);
    return WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
}

TEST(test_break__a_command_killed_at_any_step_leaves_no_half_done_fault)
{
    struct rand_state r = {18};
    struct stage s;
    uint32_t killed = 0;
    set_up(&s);

    for (unsigned i = 0; i < 50; i++) {
        int code = run(&s, &r);
        assert_true(code == 128 + SIGKILL || code < 128 || code == OUTCOME_INTERRUPTED);
        killed += code == 128 + SIGKILL;
        assert_consistent(&s);
    }
#ifdef REHOME_PLANTS
    assert_true(killed > 8); /* otherwise the test has shown little */
#else
    (void)killed; /* this build ignores REHOME_HALT */
#endif
    tear_down(&s);
}

static enum proc_state state_of(const struct stage *s, uint32_t i)
{
    struct proc_pid pid;
    return proc_read(&s->c, s->c.topology.procs[i].name, &pid);
}

/* Replace the first daemon by one that takes a moment to exit after SIGTERM. */
static void start_slow_daemon(struct stage *s)
{
    char ready[WORKDIR_PATH_MAX], script[2 * WORKDIR_PATH_MAX];
    workdir_path(&s->c, ready, sizeof ready, "ready");
    assert_int_equal(mkfifo(ready, 0600), 0);
    snprintf(script, sizeof script,
             "trap 'exec sleep 0.2' TERM; : >%s; for i in $(seq 400); do sleep 0.05; done", ready);

    assert_true(proc_signal(&s->c, "one", SIGKILL, NULL));
    assert_true(proc_wait_gone(&s->c, "one", 10000));
    put_daemon(s->c.folder, script);
    assert_int_equal(proc_start(&s->c, (struct proc_id){1}, NULL), OUTCOME_DONE);

    /* The open returns when the daemon has set its trap. */
    const int fd = open(ready, O_RDONLY | O_CLOEXEC);
    assert_true(fd >= 0);
    close(fd);
}

TEST(test_break__the_next_command_waits_for_the_signal_of_a_killed_one)
{
    struct stage s;
    set_up(&s);
    start_slow_daemon(&s);

    fflush(NULL);
    const pid_t pid = fork();
    if (pid == 0) {
        struct fault f = break_process(&s.c, (struct proc_id){1}, SERVICE_NONE, FAULT_STOP);
        const bool set = setenv("REHOME_HALT", "make-told:9", 1) == 0;
        _exit(set ? break_make(s.client, &s.c, &f) : OUTCOME_BUG);
    }

    int status = 0;
    assert_int_equal(waitpid(pid, &status, 0), pid);
    assert_consistent(&s);
    assert_int_equal(state_of(&s, 0), PROC_STATE_DEAD);
    tear_down(&s);
}

TEST(test_break__a_fault_that_cannot_be_saved_is_not_injected)
{
    struct stage s;
    set_up(&s);

    fflush(NULL);
    pid_t pid = fork();
    if (pid == 0) {
        const struct rlimit none = {0, 0}; /* as on a full disk */
        struct fault f = break_process(&s.c, (struct proc_id){1}, SERVICE_NONE, FAULT_CRASH);
        (void)signal(SIGXFSZ, SIG_IGN);
        _exit(setrlimit(RLIMIT_FSIZE, &none) == 0 ? break_make(s.client, &s.c, &f) : OUTCOME_BUG);
    }

    int status = 0;
    assert_int_equal(waitpid(pid, &status, 0), pid);
    assert_int_equal(WEXITSTATUS(status), OUTCOME_IO);
    assert_int_equal(state_of(&s, 0), PROC_STATE_ALIVE);
    assert_consistent(&s);
    tear_down(&s);
}

TEST(test_break__undoing_an_old_fault_id_leaves_a_newer_fault_active)
{
    struct stage s;
    set_up(&s);
    struct fault old = break_process(&s.c, (struct proc_id){1}, SERVICE_NONE, FAULT_HANG);
    struct fault new = old;

    assert_int_equal(break_make(s.client, &s.c, &old), OUTCOME_DONE);
    assert_int_equal(break_start(s.client, &s.c, (struct proc_id){1}, SERVICE_NONE), OUTCOME_DONE);
    faults_forget(&s.c); /* as `down` and `up` do */

    assert_int_equal(break_make(s.client, &s.c, &new), OUTCOME_DONE);
    assert_true(new.id > old.id);

    assert_int_equal(break_undo(s.client, &s.c, old.id), OUTCOME_DONE);
    assert_int_equal(state_of(&s, 0), PROC_STATE_STOPPED);
    assert_int_equal(break_undo(s.client, &s.c, new.id), OUTCOME_DONE);
    assert_int_equal(state_of(&s, 0), PROC_STATE_ALIVE);

    assert_consistent(&s);
    tear_down(&s);
}

TEST(test_break__a_partial_line_in_the_fault_log_is_overwritten)
{
    struct stage s;
    char path[WORKDIR_PATH_MAX];
    set_up(&s);
    struct fault f = break_process(&s.c, (struct proc_id){1}, SERVICE_NONE, FAULT_HANG);
    assert_int_equal(break_make(s.client, &s.c, &f), OUTCOME_DONE);

    workdir_proc_path(&s.c, "operator", SPINE_FILE, path, sizeof path);
    int64_t whole = fault_log_size(&s.c);
    FILE *out = fopen(path, "ae");
    assert_non_null(out);
    fputs("{\"at\":\"2026-12", out);
    assert_int_equal(fclose(out), 0);
    assert_int_equal(fault_log_size(&s.c), whole);

    assert_int_equal(break_undo(s.client, &s.c, f.id), OUTCOME_DONE);
    assert_consistent(&s);
    tear_down(&s);
}

TEST(test_break__a_list_of_1000_faults_is_saved_and_read)
{
    struct stage s;
    struct faults many = {.last_id = 1000}, read;
    set_up(&s);
    for (uint32_t i = 0; i < many.last_id; i++) {
        struct fault f = break_network(&(struct cut){.id = i + 1, .from = 2, .to = 4});
        f.id = i + 1;
        (void)faults_add(&many, &f);
    }

    assert_int_equal(faults_save(&s.c, &many), OUTCOME_DONE);
    assert_int_equal(faults_read(&s.c, &read), OUTCOME_DONE);
    assert_int_equal(read.n, many.n);
    assert_non_null(faults_find(&read, 1000));

    faults_free(&read);
    faults_free(&many);
    tear_down(&s);
}

/* The list that version 0.1.0 wrote has no `step` fields. */
TEST(test_break__the_fault_list_of_version_0_1_0_is_read)
{
    static struct cluster c;
    static const char names[][NAME_LEN] = {"sub1", "sub2", "pga", "pgb"};
    struct faults f;
    snprintf(c.folder, sizeof c.folder, "%s", GOLDEN);
    c.topology.procs_n = 4;
    for (size_t i = 0; i < 4; i++) {
        memcpy(c.topology.procs[i].name, names[i], NAME_LEN);
    }

    assert_int_equal(faults_read(&c, &f), OUTCOME_DONE);
    assert_int_equal(f.n, 3);
    assert_int_equal(f.last_id, 4);
    assert_string_equal(f.at[0].target, "sub1");
    assert_int_equal(f.at[1].service, SERVICE_CTIMANAGER);
    assert_int_equal(f.at[2].kind, FAULT_PRIVATE);
    assert_int_equal(f.at[1].id, 3);
    assert_int_equal(f.at[2].cut.from, 1 << 3);
    assert_int_equal(f.at[2].cut.to, 1 << 4);
    assert_int_equal(f.at[2].cut.net, CUT_PRIVATE);
    assert_int_equal(f.at[2].cut.id, 4);
    assert_int_equal(f.at[0].step, FAULT_ACTIVE);
    faults_free(&f);
}

TEST(test_break__a_damaged_fault_list_is_an_error)
{
    struct stage s;
    char path[WORKDIR_PATH_MAX];
    set_up(&s);

    workdir_path(&s.c, path, sizeof path, "faults.json");
    assert_int_equal(workdir_write(path, "{\"last_id\": 7, \"fau", 20), ERR_OK);

    struct fault f = break_process(&s.c, (struct proc_id){1}, SERVICE_NONE, FAULT_CRASH);
    assert_int_equal(break_make(s.client, &s.c, &f), OUTCOME_DATA);
    assert_int_equal(state_of(&s, 0), PROC_STATE_ALIVE);
    tear_down(&s);
}

/* -- Two fleets, of which the first has the gateway cube1. -- */

#define OWNER ((struct proc_id){1})
#define OTHER ((struct proc_id){2})

/* `context` has, for each process, whether it was last told that the entry is lost. */
static void answer_as_fleets(void *context, struct operator_ask *asks, uint32_t n, uint32_t)
{
    bool *lost = context;
    for (struct operator_ask *ask = asks; ask < asks + n; ask++) {
        if (ask->question.kind == MSG_OP_COMMAND) {
            lost[ask->to.v] = ask->question.op_command.value != 0;
        }
        ask->answer = (struct msg){.kind = MSG_OP_DONE};
        ask->err = ERR_OK;
    }
}

static void lose_entry(struct stage *s, bool lost[PROCS + 1])
{
    char path[WORKDIR_PATH_MAX];
    set_up(s);
    workdir_path(&s->c, path, sizeof path, "rehome-fleet");
    assert_int_equal(symlink("rehome-recorder", path), 0);

    s->c.topology.procs[OWNER.v - 1].kind = PROC_FLEET;
    s->c.topology.procs[OTHER.v - 1].kind = PROC_FLEET;
    s->c.topology.gateways_n = 1;
    static struct topology_gateway cube1 = {.name = "cube1", .fleet = {1}};
    s->c.topology.gateways = &cube1;
    operator_close(&s->client);
    s->client = operator_open_over(&s->c.topology, answer_as_fleets, lost);

    struct fault entry = break_entry(&s->c, "cube1");
    assert_int_equal(break_make(s->client, &s->c, &entry), OUTCOME_DONE);
    assert_true(lost[OWNER.v] && lost[OTHER.v]);
}

/* Returns how many faults are listed afterwards. */
static uint32_t restart_fleet(struct stage *s, struct proc_id fleet, bool lost[PROCS + 1])
{
    struct fault crash = break_process(&s->c, fleet, SERVICE_NONE, FAULT_CRASH);
    assert_int_equal(break_make(s->client, &s->c, &crash), OUTCOME_DONE);
    lost[fleet.v] = false;
    assert_int_equal(break_undo(s->client, &s->c, crash.id), OUTCOME_DONE);

    struct faults all;
    assert_int_equal(faults_read(&s->c, &all), OUTCOME_DONE);
    const uint32_t n = all.n;
    faults_free(&all);
    return n;
}

TEST(test_break__a_restart_of_its_fleet_ends_the_loss_of_an_entry_in_all_fleets)
{
    static struct stage s;
    bool lost[PROCS + 1] = {false};
    lose_entry(&s, lost);

    assert_int_equal(restart_fleet(&s, OWNER, lost), 0);
    assert_false(lost[OWNER.v] || lost[OTHER.v]);
    tear_down(&s);
}

TEST(test_break__a_restarted_fleet_is_told_the_lost_entries_of_the_others)
{
    static struct stage s;
    bool lost[PROCS + 1] = {false};
    lose_entry(&s, lost);

    assert_int_equal(restart_fleet(&s, OTHER, lost), 1);
    assert_true(lost[OWNER.v] && lost[OTHER.v]);
    tear_down(&s);
}

/* Every state of the folders of three nodes, and of two controller sides and two PG sides, against
 * the rule: either nothing that a folder holds is lost, or the start is refused.
 *
 * The folders are real, and the command's own code marks them. Only the daemons are played. The
 * cluster lives on Monday, goes on into a future that it abandons, and goes back to live today. */
#include "cluster/lab/breaking/admission.h"
#include "cluster/lab/host/backend/script.h"
#include "cluster/lab/host/disk/disk_loss.h"
#include "node/base/design.h"
#include "node/base/proc_set.h"
#include "node/config/topology_file.h"
#include "node/runtime/os/state.h"
#include "tests/unit/support/folder.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define TOPOLOGY "deploy/topologies/duplex-icm.yaml"

enum state {
    OWN,
    EMPTY,
    OLDER,
    LATER,
    STRANGER,
    UNSTAMPED, /* a stranger's, as the releases before 1.5 wrote it */
    NEXT,      /* the own folder of the next process of its kind */
    OLD_LOG,   /* this and the following are for nodes only */
    PREVIOUS,
    NODE_STATES
};
#define SIDE_STATES OLD_LOG

static struct cluster cluster;
static struct folder root;

static void shell(const char *line)
{
    char whole[WORKDIR_PATH_MAX];
    snprintf(whole, sizeof whole, "cd %s && %s", root.path, line);
    assert_int_equal(system(whole), 0); /* NOLINT(cert-env33-c): the test's own words */
}

static void put(const char *name, const char *file)
{
    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(&cluster, name, file, path, sizeof path);
    assert_int_equal(workdir_write(path, "", 0), ERR_OK);
}

/* What a daemon leaves in its folder, as far as the command looks. */
static void play_daemon(struct proc_id id)
{
    const struct topology_proc *p = topology_proc_of(&cluster.topology, id);
    const struct identity own = identity_of(disk_look_cluster_id(&cluster), p->name);
    char folder[WORKDIR_PATH_MAX];
    struct incarnation count;
    workdir_proc_path(&cluster, p->name, "", folder, sizeof folder);
    assert_int_equal(state_count_start(folder, &count), ERR_OK);
    assert_int_equal(identity_write(folder, IDENTITY_FILE, &own), ERR_OK);

    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(&cluster, p->name, SPINE_FILE, path, sizeof path);
    FILE *events = fopen(path, "ae");
    assert_non_null(events);
    fprintf(events, "{\"incarnation\":%llu,\"seq\":1}\n", (unsigned long long)count.v);
    assert_int_equal(fclose(events), 0);

    if (p->kind == PROC_NODE) {
        assert_int_equal(identity_write(folder, IDENTITY_OF_LOG, &own), ERR_OK);
        put(p->name, "raft/metadata1");
        put(p->name, "joined");
    } else {
        put(p->name, "icm.db");
    }
}

/* `up` and `down`. */
static void live(void)
{
    const uint64_t disks = script_disks(&cluster.topology);
    assert_int_equal(workdir_make_folder(cluster.folder), OUTCOME_DONE);
    struct disk_plan *plan = disk_plan_new(&cluster, true);
    assert_int_equal(admission_of_all(&cluster, plan), OUTCOME_DONE);
    assert_int_equal(plan->lost, 0);
    assert_int_equal(disk_loss_settle(&cluster, plan), OUTCOME_DONE);
    free(plan);

    PROC_SET_EACH (id, disks) {
        assert_int_equal(disk_loss_prepare(&cluster, id, false, NULL), OUTCOME_DONE);
        play_daemon(id);
    }
    disk_loss_note_starts(&cluster, disks);
    disk_loss_note_stops(&cluster, disks, disks);
}

static int set_up(void **)
{
    root = folder_make();
    assert_int_equal(topology_file_load(TOPOLOGY, stderr, &cluster.topology), ERR_OK);
    snprintf(cluster.workdir.root, sizeof cluster.workdir.root, "%s", root.path);
    snprintf(cluster.folder, sizeof cluster.folder, "%s/cluster", root.path);
    snprintf(cluster.name, sizeof cluster.name, "test");
    snprintf(cluster.backend, sizeof cluster.backend, "local");

    live();
    shell("mv cluster/proc stranger && rm -r cluster && cp -a stranger unstamped &&"
          "find unstamped -name identity -delete -o -name start-mark -delete");
    live();
    shell("cp -a cluster monday && cp -a cluster/proc older");
    live();
    shell("mv cluster/proc later && rm -r cluster && mv monday cluster");
    live();
    live(); /* so the later folders have started less often than today's */
    shell("mv cluster/proc own && mkdir cluster/proc && cp -a own old-log &&"
          "for n in pub sub1 sub2; do rm -r old-log/$n/raft; cp -a older/$n/raft old-log/$n; done");
    return 0;
}

static int tear_down(void **)
{
    topology_deinit(&cluster.topology);
    workdir_remove(root.path);
    return 0;
}

/* Thousands of refusals are expected, so their messages are dropped. */
static int admit(const struct disk_plan *plan)
{
    const int shown = dup(STDERR_FILENO);
    const int dropped = open("/dev/null", O_WRONLY | O_CLOEXEC);
    assert_true(shown >= 0 && dropped >= 0 && dup2(dropped, STDERR_FILENO) >= 0);

    const int code = admission_of_all(&cluster, plan);
    assert_true(dup2(shown, STDERR_FILENO) >= 0);
    close(shown);
    close(dropped);
    return code;
}

static struct proc_id next_of_kind(struct proc_id id)
{
    const uint64_t kind =
        design_kind(&cluster.topology, topology_proc_of(&cluster.topology, id)->kind);
    const struct proc_id next = proc_set_next(kind, id);
    return proc_id_some(next) ? next : proc_set_first(kind);
}

/* The process whose folder lies at `id` in this state. */
static struct proc_id source_of(struct proc_id id, enum state state)
{
    if (state == NEXT) {
        return next_of_kind(id);
    }
    return state == PREVIOUS ? next_of_kind(next_of_kind(id)) : id;
}

static void lay_out(const enum state states[])
{
    static const char *const from[] = {
        [OWN] = "own",     [EMPTY] = "nowhere",     [OLDER] = "older",
        [LATER] = "later", [STRANGER] = "stranger", [UNSTAMPED] = "unstamped",
        [NEXT] = "own",    [OLD_LOG] = "old-log",   [PREVIOUS] = "own"};

    const struct topology *t = &cluster.topology;
    PROC_SET_EACH (id, script_disks(t)) {
        char path[WORKDIR_PATH_MAX], target[WORKDIR_PATH_MAX];
        workdir_proc_path(&cluster, topology_name(t, id), "", path, sizeof path);
        snprintf(target, sizeof target, "%s/%s/%s", root.path, from[states[id.v]],
                 topology_name(t, source_of(id, states[id.v])));
        (void)unlink(path);
        assert_int_equal(symlink(target, path), 0);
    }
}

/* The next combination of the states of these processes; false after the last. */
static bool advance(enum state states[], uint64_t procs, enum state end)
{
    PROC_SET_EACH (id, procs) {
        if (++states[id.v] < end) {
            return true;
        }
        states[id.v] = OWN;
    }
    return false;
}

static uint64_t in_state(const enum state states[], uint64_t procs, enum state state)
{
    uint64_t found = 0;
    PROC_SET_EACH (id, procs) {
        found |= states[id.v] == state ? proc_set_of(id) : 0;
    }
    return found;
}

/* Whether the newest folder of some process lies only with another one. */
static bool has_misplaced(const enum state states[], uint64_t procs)
{
    PROC_SET_EACH (id, procs) {
        const struct proc_id source = source_of(id, states[id.v]);
        if (!proc_id_eq(source, id) && states[source.v] != OWN) {
            return true;
        }
    }
    return false;
}

/* Any majority of the nodes that vote may elect the leader, so each must include the write. */
static void assert_write_survives(uint64_t voting, uint64_t holding)
{
    const struct members members = members_first(&cluster.topology);
    assert_true(members_majority(members, voting));
    assert_false(members_majority(members, voting & ~holding));
}

TEST_WITH(test_admission__nodes_start_with_every_acknowledged_write_or_not_at_all, set_up,
          tear_down)
{
    const uint64_t nodes = design_nodes(&cluster.topology);
    enum state states[PROCS_MAX + 1] = {OWN};
    uint32_t admitted = 0;
    do {
        lay_out(states);
        struct disk_plan *plan = disk_plan_new(&cluster, true);
        const int code = admit(plan);
        const uint64_t own = in_state(states, nodes, OWN);
        assert_int_equal(plan->restored, 0);

        if (has_misplaced(states, nodes)) {
            assert_int_equal(code, OUTCOME_DATA);
        } else if (members_count(own) < 2) {
            assert_int_equal(code, OUTCOME_UNREACHABLE);
        } else {
            assert_int_equal(code, OUTCOME_DONE);
            PROC_SET_EACH (missed, nodes) {
                assert_write_survives(nodes & ~plan->lost, own & ~proc_set_of(missed));
            }
            admitted++;
        }
        free(plan);
    } while (advance(states, nodes, NODE_STATES));

    assert_int_equal(admitted, 1 + 3 * (NODE_STATES - 1));
}

TEST_WITH(test_admission__sides_start_with_every_record_of_their_folders_or_not_at_all, set_up,
          tear_down)
{
    const uint64_t sides = script_disks(&cluster.topology) & ~design_nodes(&cluster.topology);
    assert_int_equal(members_count(sides), 4);

    enum state states[PROCS_MAX + 1] = {OWN};
    do {
        lay_out(states);
        struct disk_plan *plan = disk_plan_new(&cluster, true);
        const bool doubtful =
            (in_state(states, sides, LATER) | in_state(states, sides, UNSTAMPED)) != 0;
        const bool refused = doubtful || has_misplaced(states, sides);
        assert_int_equal(admit(plan), refused ? OUTCOME_DATA : OUTCOME_DONE);
        assert_int_equal(plan->lost, sides & ~in_state(states, sides, OWN));

        /* Only a stranger's records move aside, or a second copy of a neighbour's. */
        PROC_SET_EACH (id, refused ? 0 : sides) {
            const enum disk_case which = disk_case_of(&plan->at[id.v].facts);
            assert_int_equal(disk_case_effects(which).sets_all_aside,
                             states[id.v] == STRANGER || states[id.v] == NEXT);
        }
        free(plan);
    } while (advance(states, sides, SIDE_STATES));
}

TEST_WITH(test_admission__the_cluster_goes_back_only_to_folders_of_one_moment, set_up, tear_down)
{
    static const enum state copies[] = {OLDER, LATER, STRANGER, UNSTAMPED};
    const uint64_t disks = script_disks(&cluster.topology);
    const size_t n = sizeof copies / sizeof copies[0];

    for (size_t i = 0; i < n * n; i++) {
        enum state states[PROCS_MAX + 1] = {OWN};
        PROC_SET_EACH (id, disks) {
            states[id.v] = copies[i / n];
        }
        states[topology_proc_named(&cluster.topology, "sub1").v] = copies[i % n];
        lay_out(states);

        struct disk_plan *plan = disk_plan_new(&cluster, true);
        const bool whole = i / n == i % n;
        assert_int_equal(plan->restored & disks, whole ? disks : 0);
        assert_int_equal(admit(plan) == OUTCOME_DONE, whole);
        free(plan);
    }
}

TEST_WITH(test_admission__a_renewal_that_fails_halfway_leaves_every_folder_its_own, set_up,
          tear_down)
{
    const uint64_t disks = script_disks(&cluster.topology);
    lay_out((enum state[PROCS_MAX + 1]){OWN});
    shell("mkdir own/sub1/raft/start-mark.new");
    assert_int_equal(start_mark_renew(&cluster, disks, disks), OUTCOME_IO);
    shell("! cmp -s own/sub1/start-mark own/sub1/raft/start-mark");

    assert_int_equal(disk_loss_find(&cluster, disks), 0);
}

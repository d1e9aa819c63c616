#include "node/config/topology_raft.h"

#include "node/base/members.h"
#include "node/base/number.h"
#include "node/base/raft_timers.h"

#include <inttypes.h>

#define LOG_ENTRIES_MAX 100000
#define TIME_MAX_S      60

static struct duration time_or(const char *text_or_null, struct duration usual)
{
    if (text_or_null != NULL && !number_read_duration(text_or_null, &usual)) {
        UNREACHABLE("check_time read the duration");
    }
    return usual;
}

static void apply_timers(const struct raw_raft *raw, struct topology_timers *t)
{
    const struct duration election = time_or(raw->election_timeout, t->raft_election);
    raft_timers_set(t, election, time_or(raw->election_spread, election));
    t->raft_heartbeat = time_or(raw->heartbeat, t->raft_heartbeat);
}

void topology_raft_apply(const struct raw_raft *raw, struct topology *t)
{
    t->raft = (struct topology_raft){
        .voters = raw->voters != NULL ? *raw->voters : 0,
        .no_pre_vote = raw->pre_vote != NULL && !*raw->pre_vote,
        .no_fast_failover = raw->fast_failover != NULL && !*raw->fast_failover,
        .reads = raw->reads != NULL ? *raw->reads : TOPOLOGY_READS_INDEX,
        .snapshot_every = raw->snapshot_every,
        .snapshot_keeps = raw->snapshot_keeps,
        .commands_per_entry = raw->commands_per_entry != NULL ? *raw->commands_per_entry : 0,
        .entries_in_flight = raw->entries_in_flight != NULL ? *raw->entries_in_flight : 0,
    };
    apply_timers(raw, &t->timers);
}

static void check_time(struct yaml_file *f, const char *key, const char *text_or_null, int least_ms)
{
    if (text_or_null == NULL) {
        return;
    }

    const yaml_node_t *at = yaml_file_at(f, "raft.%s", key);
    struct duration time = {0};
    const bool known = number_read_duration(text_or_null, &time);
    if (number_is_whole(text_or_null) && time.us > 0) {
        yaml_file_complain(f, at, "add ms or s", "%s '%s' has no unit", key, text_or_null);
    } else if (!known || duration_to_ms(time) < least_ms ||
               duration_to_ms(time) > TIME_MAX_S * INT64_C(1000)) {
        yaml_file_complain(f, at, "write for example 100ms; " NUMBER_TIME_UNITS,
                           "%s '%s' is not a duration from %dms to %ds", key, text_or_null,
                           least_ms, TIME_MAX_S);
    } else if (time.us % 1000 != 0) {
        yaml_file_complain(f, at, "round it", "%s is '%s', but libraft counts whole milliseconds",
                           key, text_or_null);
    }
}

static void check_voters(struct yaml_file *f, uint32_t voters, uint32_t nodes)
{
    const yaml_node_t *at = yaml_file_at(f, "raft.voters");
    if (voters > MEMBERS_VOTERS_MAX) {
        yaml_file_complain(f, at, "write 3, 5 or 7", "voters is %u, but at most %d nodes can vote",
                           voters, MEMBERS_VOTERS_MAX);
    } else if (voters == 0) {
        yaml_file_complain(f, at, "write 3, 5 or 7", "without voters there can be no leader");
    } else if (voters < MEMBERS_VOTERS_MIN && nodes > 1) {
        yaml_file_complain(f, at, "write 3, 5 or 7",
                           "voters is 1, so the loss of one disk would lose committed entries");
    }
}

/* `rehome impact` uses the profile srnd, whatever the file's is. */
static void check_lease(struct yaml_file *f, const struct raw_topology *raw)
{
    const char *text = raw->srnd_timers->texts[TIMER_KEY_node_down_after];
    struct topology_timers t;
    err_ignore(topology_profile("srnd", &t), "it is built in");
    apply_timers(raw->raft, &t);

    struct duration own = {0};
    if (text != NULL && number_read_duration(text, &own) && own.us < t.node_down_after.us) {
        yaml_file_complain(f, yaml_file_at(f, "srnd_timers.node_down_after"),
                           "leave it out, and it follows the election timeout",
                           "with this election timeout a lease lasts %" PRId64 "ms, so "
                           "node_down_after must be at least %" PRId64 "ms, or a node could still "
                           "serve phones that were given to another",
                           duration_to_ms(t.lease_grant), duration_to_ms(t.node_down_after));
    }
}

void topology_raft_check(struct yaml_file *f, const struct raw_topology *raw)
{
    const struct raw_raft *r = raw->raft;
    if (r == NULL) {
        return;
    }

    const uint32_t faults = f->faults;
    check_time(f, "election_timeout", r->election_timeout, 1);
    check_time(f, "election_spread", r->election_spread, 0);
    check_time(f, "heartbeat", r->heartbeat, 1);
    if (f->faults == faults && raw->srnd_timers != NULL) {
        check_lease(f, raw);
    }

    if (r->voters != NULL) {
        check_voters(f, *r->voters, raw->nodes_count);
    }
    if (r->snapshot_every > LOG_ENTRIES_MAX || r->snapshot_keeps > LOG_ENTRIES_MAX) {
        yaml_file_complain(
            f, yaml_file_at(f, "raft"), "write a smaller number",
            "the log is held in memory: snapshot_every and snapshot_keeps are at most %d",
            LOG_ENTRIES_MAX);
    }
}

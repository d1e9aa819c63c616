#include "cluster/sim/audit/audit.h"
#include "node/base/proc_set.h"

#include "cluster/sim/audit/audit_parts.h"
#include "cluster/sim/audit/audit_voice.h"
#include "cluster/sim/sim_raft.h"
#include "cluster/sim/sim_topology.h"
#include "cluster/sim/sim_world.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

#define S INT64_C(1000000)

enum { PUB = 1, SUB1, SUB2, PGA, PGB, ICMA, FLEET };

static struct topology topology;

/* A cluster that has calls, and a controller with that many sides. */
static struct sim_world *busy(enum audit_scope scope, uint32_t controllers)
{
    struct sim_topology_size size;
    sim_topology_default(40, "lab", &size);
    size.controllers = controllers;
    assert_int_equal(sim_topology_make(&size, &topology), ERR_OK);

    struct sim_world *w = sim_world_new(&(struct sim_world_config){.topology = &topology,
                                                                   .seed = 1,
                                                                   .keep = true,
                                                                   .audit = scope,
                                                                   .delay_min = {60},
                                                                   .delay_max = {300}});
    sim_world_start(w);
    sim_world_run(w, 10 * S);
    return w;
}

/* A cluster that has had calls, and has come to rest. */
static struct sim_world *rested(enum audit_scope scope)
{
    struct sim_world *w = busy(scope, 1);
    sim_world_traffic(w, 0, 0);
    sim_world_run(w, 40 * S);
    return w;
}

static struct sim_life_parts parts(struct sim_world *w, uint16_t proc)
{
    return sim_life_parts(sim_proc_life(sim_world_proc(w, (struct proc_id){proc})));
}

/* Run a little longer, judge and free the world. */
static void ends_with(struct sim_world *w, enum verdict verdict, const char *words)
{
    struct check_result result;
    sim_world_run(w, sim_world_now(w) + 4 * S);
    sim_world_finish(w);
    audit_judge(sim_world_audit(w), &result);
    sim_world_free(&w);

    if (result.verdict != verdict || strstr(result.observed, words) == NULL) {
        fail_msg("%s: %s", check_verdict_text(result.verdict), result.observed);
    }
}

static void pretend_key(struct sim_world *w)
{
    static const struct msg key = {.kind = MSG_STATION_KEY, .station_key = {.device = {1}}};
    audit_sent(sim_world_audit(w), (struct proc_id){FLEET}, (struct proc_id){SUB1}, &key);
}

TEST(test_audit__a_sound_run_passes_and_keeps_its_history)
{
    struct sim_world *w = rested(AUDIT_NONE);
    const uint64_t digest = sim_world_recording(w)->digest;
    sim_world_free(&w);

    w = rested(AUDIT_ALL);
    assert_int_equal(sim_world_recording(w)->digest, digest);
    ends_with(w, VERDICT_PASS, "no rule was broken");

    w = rested(AUDIT_SAFETY);
    assert_int_equal(sim_world_recording(w)->digest, digest);
    ends_with(w, VERDICT_PASS, "no safety rule was broken");
}

TEST(test_audit__the_safety_rules_allow_a_delay_but_no_long_lease)
{
    struct sim_world *w = rested(AUDIT_SAFETY);
    pretend_key(w);
    parts(w, PUB).node->member.replica.raft.install_snapshot_timeout++;
    ends_with(w, VERDICT_PASS, "were not applied");

    w = rested(AUDIT_SAFETY);
    parts(w, sim_world_leader(w).v == PUB ? SUB1 : PUB).node->member.lease_until.us += 60 * S;
    ends_with(w, VERDICT_FAIL, "a lease is longer than a grant");
}

static int (*store_vote)(struct raft_io *io, raft_id candidate);
static bool forgets_own;

static int forget_vote(struct raft_io *io, raft_id candidate)
{
    const struct raft *raft = io->data;
    return (candidate == raft->id) == forgets_own ? 0 : store_vote(io, candidate);
}

TEST(test_audit__a_voter_or_candidate_that_does_not_store_its_vote_fails)
{
    for (int own = 0; own < 2; own++) {
        struct sim_world *w = rested(AUDIT_SAFETY);
        forgets_own = own;
        for (uint16_t v = PUB; v <= SUB2; v++) {
            struct replica *r = &parts(w, v).node->member.replica;
            store_vote = r->io_set_vote;
            r->io_set_vote = forget_vote;
        }

        const struct sim_fault crash = {.kind = FAULT_CRASH, .target = sim_world_leader(w)};
        assert_true(sim_world_inject(w, &crash));
        ends_with(w, VERDICT_FAIL, "a vote is sent before it is on the disk");
    }
}

static int (*send_message)(struct raft_io *, struct raft_io_send *, const struct raft_message *,
                           raft_io_send_cb);

/* The follower confirms all that it has received, whether it is written or not. */
static int confirm_early(struct raft_io *io, struct raft_io_send *req, const struct raft_message *m,
                         raft_io_send_cb cb)
{
    struct raft_message early = *m;
    if (m->type == RAFT_APPEND_ENTRIES_RESULT && m->append_entries_result.rejected == 0) {
        early.append_entries_result.last_log_index = raft_last_index(io->data);
    }
    return send_message(io, req, &early, cb);
}

static void write_forward(struct sim_world *w)
{
    struct node *leader = parts(w, sim_world_leader(w).v).node;
    const struct msg_command forward = {.kind = COMMAND_FORWARD, .number = "1001", .text = "1002"};
    assert_int_equal(member_propose(&leader->member, leader->now, &forward, 0), ERR_OK);
}

TEST(test_audit__an_entry_must_be_on_the_disks_of_a_majority_when_it_is_committed)
{
    for (int lies = 0; lies < 2; lies++) {
        struct sim_world *w = rested(AUDIT_SAFETY);
        for (struct proc_id id = {PUB}; id.v <= SUB2; id.v++) {
            struct replica *r = &parts(w, id.v).node->member.replica;
            if (proc_id_eq(id, sim_world_leader(w))) {
                continue;
            }

            sim_disk_set(sim_proc_disk(sim_world_proc(w, id)),
                         &(struct sim_disk_faults){.slow = {S / 10}});
            if (lies) {
                send_message = r->io_send;
                r->io_send = confirm_early;
            }
        }

        write_forward(w);
        if (lies) {
            ends_with(w, VERDICT_FAIL,
                      "before a majority has it on disk: of the voters pub,sub1,sub2, entry");
        } else {
            ends_with(w, VERDICT_PASS, "no safety rule was broken");
        }
    }
}

/* The audit judges the leader's last commit again, after both followers have lost their disks. */
TEST(test_audit__a_lost_disk_counts_only_for_the_entries_that_it_had)
{
    for (int had = 0; had < 2; had++) {
        struct sim_world *w = rested(AUDIT_SAFETY);
        struct audit *a = sim_world_audit(w);
        const struct proc_id leader = sim_world_leader(w);
        for (struct proc_id id = {PUB}; id.v <= SUB2; id.v++) {
            if (!proc_id_eq(id, leader)) {
                sim_proc_stop(sim_world_proc(w, id));
                sim_proc_wipe(sim_world_proc(w, id));
                a->lost[id.v].index -= !had;
            }
        }

        a->procs[leader.v].node.raft.proven = 0;
        audit_commit_judge(&a->procs[leader.v].node);
        assert_int_equal(a->rules.broken[0] == '\0', had);
        sim_world_free(&w);
    }
}

TEST(test_audit__a_failure_has_its_process_its_time_and_what_was_compared)
{
    struct check_result result;
    struct sim_world *w = rested(AUDIT_ALL);
    const int64_t from_us = sim_world_now(w);
    const uint16_t follower = sim_world_leader(w).v == PUB ? SUB1 : PUB;
    parts(w, follower).node->member.lease_until.us += 60 * S;
    sim_world_run(w, from_us + S);
    sim_world_finish(w);
    audit_judge(sim_world_audit(w), &result);
    sim_world_free(&w);

    assert_true(result.of_raft);
    assert_int_equal(result.example.proc.v, follower);
    assert_in_range(result.example.at_us, from_us, from_us + S);
    assert_string_equal(result.example.finding, "a lease is longer than a grant");
    assert_non_null(strstr(result.observed, " ms against "));

    w = rested(AUDIT_ALL);
    parts(w, ICMA).icm->mds.recovery.given = parts(w, ICMA).icm->mds.recovery.reserved + 2;
    ends_with(w, VERDICT_FAIL, "the audit expected `s.recovery_key >= m->recovery.given");
}

TEST(test_audit__a_leaked_call_fails)
{
    struct sim_world *w = rested(AUDIT_ALL);
    assert_non_null(call_new(&parts(w, SUB1).node->callmanager));
    ends_with(w, VERDICT_FAIL, "a call has no party");
}

TEST(test_audit__a_keepalive_without_an_answer_fails_under_any_fault)
{
    static const struct msg keepalive = {.kind = MSG_STATION_KEEPALIVE,
                                         .station_keepalive = {.device = {1}}};
    const struct audit_input in = {{SUB1}, {FLEET}, LINK_STATION, &keepalive};
    struct sim_world *w = rested(AUDIT_ALL);
    assert_true(sim_world_inject(w, &(struct sim_fault){.kind = FAULT_HANG, .target = {SUB2}}));

    audit_received(sim_world_audit(w), &in, parts(w, SUB1).node->now);
    audit_handled(sim_world_audit(w), &in);
    ends_with(w, VERDICT_FAIL, "a keepalive is not answered");
}

TEST(test_audit__a_snapshot_that_nobody_requests_fails)
{
    struct sim_world *w = rested(AUDIT_ALL);
    parts(w, SUB1).node->ctimanager.providers[0].monitors[1].snapshot = true;
    ends_with(w, VERDICT_FAIL, "nobody asks for a missing snapshot");
}

TEST(test_audit__a_request_for_a_snapshot_that_stays_open_fails)
{
    struct sim_world *w = rested(AUDIT_ALL);
    struct ctimanager *m = &parts(w, SUB1).node->ctimanager;
    for (int64_t until = sim_world_now(w) + 4 * S; sim_world_now(w) < until;) {
        m->devices[1] = (struct ctimanager_device){.asked = true};
        m->snapshots_at = instant_add(m->now, duration_ms(500));
        sim_world_run(w, sim_world_now(w) + S / 10);
    }
    ends_with(w, VERDICT_FAIL, "a request for a snapshot is not answered");
}

TEST(test_audit__each_new_owner_of_a_phone_has_its_own_time_for_a_snapshot)
{
    for (uint32_t moves = 0; moves < 2; moves++) {
        struct sim_world *w = rested(AUDIT_ALL);
        struct audit *a = sim_world_audit(w);
        struct node *node = parts(w, SUB1).node;
        struct ctimanager *m = &node->ctimanager;
        m->devices[1] = (struct ctimanager_device){.asked = true};
        m->snapshots_at = instant_add(a->procs[SUB1].now, duration_ms(500));

        for (unsigned look = 0; look <= AUDIT_RULE_LATE; look++) {
            node->registry.devices[0].epoch += moves;
            m->providers[0].monitors[1].epoch += moves;
            a->voice->procs[PGA].provider.monitors[1].epoch += moves;
            audit_rule_look(&a->rules, a->rules.calm);
            audit_monitors_look(a, m);
        }

        if (moves == 1) {
            assert_string_equal(a->rules.broken, "");
        } else {
            assert_non_null(strstr(a->rules.broken, "a request for a snapshot is not answered"));
        }
        sim_world_free(&w);
    }
}

TEST(test_audit__a_cti_event_without_a_change_fails)
{
    struct sim_world *w = rested(AUDIT_ALL);
    struct callmanager *cm = &parts(w, SUB1).node->callmanager;
    const struct device_id phone = {30};
    cm->subscribers.of[phone.v] = proc_set_of(cm->self);
    assert_int_equal(call_dial(cm, phone, cm->self, 0, "1031", "", PARTY_NO_AUDIO, NULL),
                     REASON_NONE);

    party_publish(cm, party_at(cm, cm->devices[phone.v].parties), DEVICE_EVENT_HELD, REASON_NONE,
                  (struct call_id){0});
    ends_with(w, VERDICT_FAIL, "a CTI event reports no change");
}

TEST(test_audit__a_standby_with_a_wrong_copy_fails)
{
    struct sim_world *w = rested(AUDIT_ALL);
    parts(w, PGB).pg->pg.opc.agents[0].login_us++;
    ends_with(w, VERDICT_FAIL, "has a wrong agent");
}

TEST(test_audit__a_router_that_forgets_ready_agents_fails)
{
    struct sim_world *w = rested(AUDIT_ALL);
    router_forget(&parts(w, ICMA).icm->mds.icm.router, topology.procs[PGA - 1].pair);
    ends_with(w, VERDICT_FAIL, "the router is wrong about an agent");
}

TEST(test_audit__a_desktop_may_be_wrong_only_for_a_moment)
{
    struct sim_world *w = rested(AUDIT_ALL);
    parts(w, FLEET).fleet->agents[0].reason_code++;
    sim_world_run(w, sim_world_now(w) + S / 3);
    parts(w, FLEET).fleet->agents[0].reason_code--;
    ends_with(w, VERDICT_PASS, "no rule was broken");

    w = rested(AUDIT_ALL);
    parts(w, FLEET).fleet->agents[0].reason_code++;
    ends_with(w, VERDICT_FAIL, "a desktop shows a wrong state");
}

TEST(test_audit__only_a_fault_excuses_a_missing_answer)
{
    struct sim_world *w = rested(AUDIT_ALL);
    pretend_key(w);
    ends_with(w, VERDICT_FAIL, "a button is not answered");

    w = rested(AUDIT_ALL);
    pretend_key(w);
    assert_true(sim_world_inject(w, &(struct sim_fault){.kind = FAULT_CRASH, .target = {SUB1}}));
    ends_with(w, VERDICT_PASS, "no rule was broken");
}

TEST(test_audit__a_record_with_a_wrong_talk_time_fails)
{
    struct sim_world *w = rested(AUDIT_ALL);
    struct audit *a = sim_world_audit(w);
    for (size_t i = 0; i < a->records_n; i++) {
        a->records[i].row.talk_ms += 100;
    }
    ends_with(w, VERDICT_FAIL, "a record has wrong times");
}

TEST(test_audit__a_record_with_a_wrong_ring_time_fails)
{
    struct sim_world *w = rested(AUDIT_ALL);
    struct audit *a = sim_world_audit(w);
    for (size_t i = 0; i < a->records_n; i++) {
        a->records[i].row.ring_ms -= 60;
    }
    ends_with(w, VERDICT_FAIL, "a record has wrong times");
}

/* Keep only the first record of a call that rang, and return its leg. */
static struct history_leg *keep_one_record(struct audit *a)
{
    const struct sim_history *log = &a->shared->history;
    for (const struct audit_record *r = a->records; r < a->records + a->records_n; r++) {
        for (struct history_leg *leg = log->legs; leg < log->legs + log->legs_n; leg++) {
            if (leg->incoming && call_id_eq(leg->call, r->row.call) &&
                device_id_eq(leg->device, r->row.device)) {
                a->records[0] = *r;
                a->records_n = 1;
                return leg;
            }
        }
    }
    fail_msg("no call rang");
    return NULL;
}

/* The phone rang 60 ms before the PG side heard of it, just as a node applied a registration. */
TEST(test_audit__a_ring_time_may_be_short_by_the_time_that_the_cti_manager_held_the_event)
{
    enum { HELD, OTHER_PHONE, OTHER_NODE, CASES };

    for (unsigned c = 0; c < CASES; c++) {
        struct sim_world *w = rested(AUDIT_ALL);
        struct audit *a = sim_world_audit(w);
        struct history_leg *leg = keep_one_record(a);
        struct event *e = a->shared->history.events;
        while (e->at.us < leg->begin_us) {
            e++;
        }

        *e = (struct event){.kind = EVENT_OWNER_CHANGED,
                            .at = {leg->begin_us},
                            .proc = {c == OTHER_NODE ? SUB2 : SUB1},
                            .device = {leg->device.v + (c == OTHER_PHONE ? 1 : 0)}};
        leg->begin_us -= 60000;

        audit_records_judge(a);
        if (c == HELD) {
            assert_string_equal(a->rules.broken, "");
        } else {
            assert_non_null(strstr(a->rules.broken, "a record has wrong times"));
        }
        sim_world_free(&w);
    }
}

TEST(test_audit__keys_that_are_not_on_disk_fail)
{
    struct sim_world *w = rested(AUDIT_ALL);
    parts(w, ICMA).icm->mds.icm.router.call_keys.durable++;
    ends_with(w, VERDICT_FAIL, "range of ids is not given to the store");
}

TEST(test_audit__a_controller_side_may_miss_an_input_only_after_it_asked_twice)
{
    enum { ASKED_TWICE, NO_FAULT, LOST_INPUT, CASES };
    const struct proc_id icmb = {ICMA + 1};

    for (unsigned c = 0; c < CASES; c++) {
        struct sim_world *w = busy(AUDIT_ALL, 2);
        struct mds *a = &parts(w, ICMA).icm->mds;
        if (c != NO_FAULT) {
            assert_true(
                sim_world_inject(w, &(struct sim_fault){.kind = FAULT_CRASH, .target = {PUB}}));
        }

        if (c == LOST_INPUT) {
            a->ordered = ++a->seq;
        } else {
            mds_message(a, a->now, LINK_PRIVATE, icmb,
                        &(struct msg){.kind = MSG_MDS_STATE_REQUEST});
        }

        if (c == ASKED_TWICE) {
            ends_with(w, VERDICT_PASS, "no rule was broken");
        } else {
            ends_with(w, VERDICT_FAIL, "changes its state without a cause");
        }
    }
}

TEST(test_audit__a_row_that_changes_outside_the_log_fails)
{
    struct sim_world *w = rested(AUDIT_ALL);
    parts(w, PUB).node->registry.devices[0].counter++;
    sim_world_run(w, sim_world_now(w) + 4 * S);
    ends_with(w, VERDICT_FAIL, "hash is not that of its rows");
}

TEST(test_audit__a_batch_that_the_leader_has_lost_fails)
{
    struct sim_world *w = rested(AUDIT_ALL);
    parts(w, sim_world_leader(w).v).node->member.peers[SUB2 - 1].queued_seq = UINT64_MAX;
    ends_with(w, VERDICT_FAIL, "a batch counts as being in flight");
}

TEST(test_audit__an_election_without_a_pre_vote_fails)
{
    struct sim_world *w = rested(AUDIT_ALL);
    for (uint16_t v = PUB; v <= SUB2; v++) {
        raft_set_pre_vote(&parts(w, v).node->member.replica.raft, false);
    }

    const struct sim_fault crash = {.kind = FAULT_CRASH, .target = sim_world_leader(w)};
    assert_true(sim_world_inject(w, &crash));
    ends_with(w, VERDICT_FAIL, "skips the pre-vote");
}

TEST(test_audit__a_reservation_without_a_timer_fails)
{
    struct sim_world *w = rested(AUDIT_ALL);
    struct router *r = &parts(w, ICMA).icm->mds.icm.router;
    router_reserve(r, &r->agents[0], (struct call_id){1}, (struct instant){INT64_MAX / 2});
    r->first_due = INSTANT_NEVER;
    ends_with(w, VERDICT_FAIL, "timer is not that of its first reservation");
}

TEST(test_audit__without_a_fault_only_a_move_makes_an_event_outdated)
{
    for (unsigned moved = 0; moved < 2; moved++) {
        struct sim_world *w = rested(AUDIT_ALL);
        struct audit *a = sim_world_audit(w);
        const struct event rejected = {.kind = EVENT_MESSAGE_REJECTED,
                                       .at = {sim_world_now(w)},
                                       .proc = {SUB1},
                                       .reason = REASON_OLD_EPOCH,
                                       .text = "sdl_event"};
        a->procs[SUB1].last[EVENT_OWNER_CHANGED].at.us = rejected.at.us - (moved == 1 ? 1000 : S);

        audit_log_traced(a, &rejected);
        if (moved == 1) {
            ends_with(w, VERDICT_PASS, "no rule was broken");
        } else {
            ends_with(w, VERDICT_FAIL, "something failed without a fault");
        }
    }
}

TEST(test_audit__a_side_may_stay_unsure_only_without_a_controller)
{
    for (unsigned down = 0; down < 2; down++) {
        struct sim_world *w = rested(AUDIT_ALL);
        const struct sim_fault hang = {.kind = FAULT_HANG, .target = {PGA}};
        const struct sim_fault crash = {.kind = FAULT_CRASH, .target = {ICMA}};
        sim_world_traffic(w, 5000, 0);
        assert_true(sim_world_inject(w, &crash));
        assert_true(sim_world_inject(w, &hang));
        sim_world_run(w, sim_world_now(w) + 2 * S);

        sim_world_heal(w, &hang);
        sim_world_run(w, sim_world_now(w) + 10 * S);
        struct duplex *side = &parts(w, PGA).pg->pg.duplex;
        assert_true(side->unsure);
        if (down == 1) {
            ends_with(w, VERDICT_PASS, "no rule was broken");
        } else {
            side->sure_by = UINT32_MAX;
            sim_world_heal(w, &crash);
            ends_with(w, VERDICT_FAIL, "an unsure side does not ask the controller");
        }
    }
}

/* The side wakes, yields on its peer's last status, and finds the private link dead in one turn. */
TEST(test_audit__a_side_that_loses_its_peer_may_yield_only_by_the_last_status)
{
    enum { OUTDONE, NOT_OUTDONE, TOO_SOON, CASES };

    for (unsigned c = 0; c < CASES; c++) {
        struct sim_world *w = rested(AUDIT_ALL);
        struct audit *a = sim_world_audit(w);
        struct audit_side *side = &a->procs[PGA].side;
        const int64_t now_us = sim_world_now(w);
        const int64_t outdone_us[CASES] = {[OUTDONE] = now_us - 2 * S, [TOO_SOON] = now_us - S / 2};
        side->no_controller_us = now_us - 2 * S;
        side->outdone_us = outdone_us[c];

        /* The copy reads the unused rows too, which AddressSanitizer would report. */
        static struct pg after;
        audit_fence_set(a, (struct proc_id){PGA}, false);
        after = parts(w, PGA).pg->pg;
        after.pim.confirmed = 0;
        after.peer_synced = false;
        after.duplex.state = DUPLEX_STANDBY;
        after.duplex.why = REASON_NO_CONTROLLER;
        duplex_controller(&after.duplex, after.now, (struct proc_id){0});
        duplex_peer_link(&after.duplex, after.now, false);
        side->desktops = 0;

        audit_duplex_step(a, &after, NULL);
        if (c == OUTDONE) {
            assert_string_equal(a->rules.broken, "");
        } else {
            assert_non_null(strstr(a->rules.broken, "its peer is no better off"));
        }
        sim_world_free(&w);
    }
}

TEST(test_audit__only_an_unsure_side_may_keep_a_desktop_waiting)
{
    struct sim_world *w = rested(AUDIT_ALL);
    parts(w, FLEET).fleet->agents[0].asked = true;
    ends_with(w, VERDICT_FAIL, "a desktop waits for a result");

    const struct sim_fault hang = {.kind = FAULT_HANG, .target = {PGA}};
    w = rested(AUDIT_ALL);
    assert_true(sim_world_inject(w, &(struct sim_fault){.kind = FAULT_CRASH, .target = {ICMA}}));
    assert_true(sim_world_inject(w, &hang));
    sim_world_run(w, sim_world_now(w) + S);
    sim_world_heal(w, &hang);
    sim_world_run(w, sim_world_now(w) + 10 * S);

    parts(w, FLEET).fleet->agents[0].asked = true;
    ends_with(w, VERDICT_PASS, "no rule was broken");
}

TEST(test_audit__only_a_side_without_devices_may_pass_its_grant_on)
{
    for (uint32_t weight = 0; weight < 2; weight++) {
        struct sim_world *w = rested(AUDIT_ALL);
        struct audit *a = sim_world_audit(w);
        struct pg *pg = &parts(w, PGB).pg->pg;
        a->procs[PGB].side.was.duplex.state = DUPLEX_ASKING;
        pg->duplex.why = REASON_OUTWEIGHED;
        pg->duplex.weight = weight;

        static const struct msg grant = {.kind = MSG_PG_GRANT, .pg_grant = {.active = true}};
        audit_duplex_step(a, pg, &(struct audit_input){{PGB}, {ICMA}, LINK_CONTROLLER, &grant});
        if (weight == 0) {
            assert_string_equal(a->rules.broken, "");
        } else {
            assert_non_null(strstr(a->rules.broken, "does not obey the controller"));
        }
        sim_world_free(&w);
    }
}

/* A consultation can outlive the preserved call, and then takes the button. */
TEST(test_audit__a_button_must_be_refused_only_while_the_phone_has_a_preserved_call)
{
    for (unsigned preserved = 0; preserved < 2; preserved++) {
        struct sim_world *w = rested(AUDIT_ALL);
        struct audit *a = sim_world_audit(w);
        struct phone *p = &parts(w, FLEET).fleet->phones[0];
        p->legs[0].state = LEG_CONNECTED;
        p->legs[0].preserved = preserved == 1;
        p->person.try_at.us = a->procs[FLEET].now.us - S;

        audit_fleet_look(a, parts(w, FLEET).fleet);
        assert_int_equal(strstr(a->rules.broken, "is not refused") != NULL, preserved);
        sim_world_free(&w);
    }
}

/* The new members are logged later than the first answer of a node that is only announced. */
TEST(test_audit__the_first_answer_of_a_node_that_is_added_again_counts)
{
    struct sim_world *w = rested(AUDIT_ALL);
    struct audit_node *n = &sim_world_audit(w)->procs[sim_world_leader(w).v].node;
    struct raft *raft = &n->node->member.replica.raft;
    struct raft_configuration *all = &raft->configuration;
    struct raft_server *server = &all->servers[all->servers[0].id == raft->id ? 1 : 0];
    const struct raft_server removed = *server;
    const raft_id added = removed.id;
    assert_true(n->peers[added].stored > 1);

    /* The third node answers while this one is no member. */
    *server = all->servers[--all->n];
    audit_followers_heard(n, PUB + SUB1 + SUB2 - raft->id - added, raft->last_stored, false);
    *server = removed;
    all->n++;
    audit_followers_heard(n, added, 1, false);

    const int64_t members = (int64_t)proc_set_of((struct proc_id){(uint16_t)added});
    audit_raft_traced(n, &(struct event){.kind = EVENT_RAFT_MEMBERS, .value = members});
    assert_int_equal(n->peers[added].term, raft->current_term);
    assert_int_equal(n->peers[added].stored, 1);
    sim_world_free(&w);
}

/* libraft does not campaign while it writes, and the write may end before the turn does. */
TEST(test_audit__only_a_follower_that_was_writing_may_miss_its_turn_to_campaign)
{
    for (unsigned writes = 0; writes < 2; writes++) {
        struct sim_world *w = rested(AUDIT_ALL);
        struct audit *a = sim_world_audit(w);
        const struct proc_id leader = sim_world_leader(w);
        struct audit_node *n = &a->procs[leader.v == PUB ? SUB1 : PUB].node;
        struct raft *raft = &n->node->member.replica.raft;

        raft->last_stored -= writes;
        sim_raft_lost(n->node->config.io->impl, leader);
        raft->follower_state.current_leader.id = 0;
        raft->last_stored += writes;

        audit_raft_turn(n, (struct instant){audit_node_now(n).us + S});
        if (writes == 1) {
            assert_string_equal(a->rules.broken, "");
        } else {
            assert_non_null(strstr(a->rules.broken, "misses its turn to campaign"));
        }
        sim_world_free(&w);
    }
}

/* Each look meets a call that was just dialled, which has no id and which its node has not seen. */
TEST(test_audit__callers_without_a_call_id_are_told_apart_by_their_numbers)
{
    for (unsigned same = 0; same < 2; same++) {
        struct sim_world *w = rested(AUDIT_ALL);
        struct audit *a = sim_world_audit(w);
        struct gateway *g = &parts(w, FLEET).fleet->gateways[0];
        struct gateway_channel *channel = &g->channels[0];
        channel->hangup_at.us = a->procs[FLEET].now.us + S;
        channel->leg =
            (struct call_leg){.state = LEG_RINGBACK, .server = g->station.owner, .to = "80001"};

        for (unsigned look = 0; look <= AUDIT_RULE_SOON; look++) {
            snprintf(channel->leg.from, sizeof channel->leg.from, "555000%u", same == 1 ? 0 : look);
            audit_rule_look(&a->rules, a->rules.calm);
            audit_fleet_look(a, parts(w, FLEET).fleet);
        }

        if (same == 1) {
            assert_non_null(strstr(a->rules.broken, "a device and its node differ about a leg"));
        } else {
            assert_string_equal(a->rules.broken, "");
        }
        sim_world_free(&w);
    }
}

static void ignore_sent(struct raft_io_send *, int)
{
}

/* A request for a vote may wait for the disk, and leave after its sender was dismissed. */
TEST(test_audit__a_spare_may_send_only_a_request_for_a_vote_that_it_made_as_a_voter)
{
    for (unsigned was_spare = 0; was_spare < 2; was_spare++) {
        struct sim_world *w = rested(AUDIT_ALL);
        struct audit *a = sim_world_audit(w);
        const struct proc_id leader = sim_world_leader(w);
        struct audit_node *n = &a->procs[leader.v == PUB ? SUB1 : PUB].node;
        struct replica *r = &n->node->member.replica;
        const struct raft_request_vote request = {.term = replica_term(r) + 1,
                                                  .candidate_id = r->raft.id,
                                                  .last_log_index = replica_last(r),
                                                  .pre_vote = true};

        n->ordered = true; /* it need not wait for the election timeout */
        n->node->spare = was_spare == 1;
        audit_raft_traced(n, &(struct event){.kind = EVENT_RAFT_ASK,
                                             .at = audit_node_now(n),
                                             .peer = leader,
                                             .value = (int64_t)request.last_log_index,
                                             .value2 = (int64_t)request.term,
                                             .text = "pre-vote"});

        struct raft_io_send send;
        const struct raft_message message = {
            .type = RAFT_REQUEST_VOTE,
            .server_id = leader.v,
            .server_address = a->procs[leader.v].parts.node->member.replica.raft.address,
            .request_vote = request};
        n->node->spare = true;
        assert_int_equal(r->io_send(n->node->config.io, &send, &message, ignore_sent), 0);

        if (was_spare == 1) {
            assert_non_null(strstr(a->rules.broken, "a spare campaigns"));
        } else {
            assert_string_equal(a->rules.broken, "");
        }
        sim_world_free(&w);
    }
}

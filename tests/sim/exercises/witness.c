/* witness: makes the command write down what passes between each simulated server and the world:
 * Raft's messages, the writes to its disk, and the orders of the steps with their answers. It reads
 * no event, so compare.py can judge an exercise's answer by it.
 *
 * The linker routes the command's calls of X to __wrap_X. The file $REHOME_WITNESS gets one JSON
 * object for each fact of the last simulation, with the time `at`, the `node`, and `what` it is. */
#include "cluster/chaos/runner/scenario_pace.h"
#include "cluster/sim/sim_life.h"
#include "cluster/sim/sim_raft.h"
#include "cluster/sim/sim_traps.h"
#include "cluster/sim/sim_world.h"
#include "node/base/design.h"
#include "node/base/proc_set.h"
#include "node/replica/replica_entry.h"

#include <jansson.h>
#include <raft.h>
#include <stdio.h>
#include <stdlib.h>

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker's names */
#define WRAPPED(name) extern __typeof__(name) __real_##name, __wrap_##name
WRAPPED(sim_world_new);
WRAPPED(sim_world_free);
WRAPPED(sim_world_inject);
WRAPPED(sim_world_heal);
WRAPPED(sim_world_tamper);
WRAPPED(sim_traps_keep);
WRAPPED(sim_raft_new);
WRAPPED(sim_raft_tick);
WRAPPED(sim_raft_free);
WRAPPED(sim_life_raft_watch);
WRAPPED(raft_transfer);
WRAPPED(scenario_pace_begin);
WRAPPED(sim_proc_ask);
WRAPPED(sim_proc_order);
WRAPPED(sim_proc_pause);

struct server {
    struct proc_id id;
    struct sim_raft *life;
    struct raft_io real;
    raft_io_recv_cb receive;
    json_t *state; /* the last that was written down; NULL until libraft has started */
};

static struct {
    FILE *file;
    struct sim_world *world;
    struct sim_world_config config; /* as the command gave it */
    struct server servers[PROCS_MAX + 1];
} witness;

static json_t *name_of(uint64_t id)
{
    if (id == 0) {
        return json_null();
    }
    return json_string(topology_name(witness.config.topology, (struct proc_id){(uint16_t)id}));
}

/* Takes the reference. */
static void note(struct proc_id node, const char *what, json_t *fact)
{
    ASSERT(fact != NULL);
    if (witness.file != NULL) {
        json_object_set_new(fact, "at", json_integer(sim_world_now(witness.world)));
        json_object_set_new(fact, "node", name_of(node.v));
        json_object_set_new(fact, "what", json_string(what));

        char *line = json_dumps(fact, JSON_COMPACT);
        fprintf(witness.file, "%s\n", line);
        free(line);
    }
    json_decref(fact);
}

/* -- Entries and messages. -- */

static json_t *members_json(const struct raft_configuration *c)
{
    static const char *const roles[] = {
        [RAFT_STANDBY] = "standby", [RAFT_VOTER] = "voter", [RAFT_SPARE] = "spare"};
    json_t *members = json_object();
    for (unsigned i = 0; i < c->n; i++) {
        const struct proc_id id = {(uint16_t)c->servers[i].id};
        json_object_set_new(members, topology_name(witness.config.topology, id),
                            json_string(roles[c->servers[i].role]));
    }
    return members;
}

static json_t *commands_json(const struct raft_buffer *bytes)
{
    static struct msg msg; /* too large for the stack */
    struct codec_batch batch;
    const enum err err = replica_entry_open(bytes->base, bytes->len, &batch);
    ASSERT(err == ERR_OK);

    json_t *commands = json_array();
    while (replica_entry_next(&batch, &msg) == ERR_OK) {
        for (uint32_t i = 0; i < msg.propose.commands_n; i++) {
            const struct msg_command *c = &msg.propose.commands[i];
            json_array_append_new(commands, json_pack("{s:s, s:o, s:I, s:I, s:o, s:s, s:s}", "kind",
                                                      command_text((enum command)c->kind), "origin",
                                                      name_of(msg.propose.origin.v), "life",
                                                      (json_int_t)msg.propose.incarnation.v,
                                                      "batch", (json_int_t)msg.propose.seq, "about",
                                                      name_of(c->node.v), "number", c->number,
                                                      "value", c->text));
        }
    }
    return commands;
}

static json_t *entries_json(const struct raft_entry *entries, size_t n)
{
    json_t *list = json_array();
    for (size_t i = 0; i < n; i++) {
        json_t *one = json_pack("{s:I}", "term", (json_int_t)entries[i].term);
        if (entries[i].type == RAFT_COMMAND) {
            json_object_set_new(one, "commands", commands_json(&entries[i].buf));
        } else if (entries[i].type == RAFT_CHANGE) {
            struct raft_configuration members;
            raft_configuration_init(&members);
            const int code = raft_configuration_decode(&entries[i].buf, &members);
            ASSERT(code == 0);
            json_object_set_new(one, "members", members_json(&members));
            raft_configuration_close(&members);
        }
        json_array_append_new(list, one);
    }
    return list;
}

/* `index` and `index_term` name the entry that the message is about. */
static json_t *about(const char *type, raft_term term, raft_index index, raft_term index_term)
{
    return json_pack("{s:s, s:I, s:I, s:I}", "type", type, "term", (json_int_t)term, "index",
                     (json_int_t)index, "index_term", (json_int_t)index_term);
}

static json_t *with(json_t *fact, const char *key, json_t *value)
{
    json_object_set_new(fact, key, value);
    return fact;
}

static json_t *with_number(json_t *fact, const char *key, uint64_t number)
{
    return with(fact, key, json_integer((json_int_t)number));
}

static json_t *message_json(const struct raft_message *m)
{
    json_t *fact = NULL;
    switch (m->type) {
    case RAFT_APPEND_ENTRIES:
        fact = about("append", m->append_entries.term, m->append_entries.prev_log_index,
                     m->append_entries.prev_log_term);
        return with_number(fact, "commit", m->append_entries.leader_commit);
    case RAFT_APPEND_ENTRIES_RESULT:
        fact = about("appended", m->append_entries_result.term,
                     m->append_entries_result.last_log_index, 0);
        return with_number(fact, "rejected", m->append_entries_result.rejected);
    case RAFT_REQUEST_VOTE:
        fact = about("ask", m->request_vote.term, m->request_vote.last_log_index,
                     m->request_vote.last_log_term);
        return with(fact, "pre_vote", json_boolean(m->request_vote.pre_vote));
    case RAFT_REQUEST_VOTE_RESULT:
        fact = about("vote", m->request_vote_result.term, 0, 0);
        with(fact, "granted", json_boolean(m->request_vote_result.vote_granted));
        return with(fact, "pre_vote", json_boolean(m->request_vote_result.pre_vote));
    case RAFT_INSTALL_SNAPSHOT:
        return about("snapshot", m->install_snapshot.term, m->install_snapshot.last_index,
                     m->install_snapshot.last_term);
    case RAFT_TIMEOUT_NOW:
        return about("timeout_now", m->timeout_now.term, m->timeout_now.last_log_index,
                     m->timeout_now.last_log_term);
    }
    UNREACHABLE("libraft 0.22.1 has six messages");
}

/* -- Between libraft and the simulator. -- */

static struct server *server_of(const struct sim_raft *life)
{
    struct server *s = witness.servers;
    while (s->life != life) {
        ASSERT(s < &witness.servers[PROCS_MAX]);
        s++;
    }
    return s;
}

/* Write down libraft's own state, if it has changed. */
static void look(struct server *s)
{
    if (s->receive == NULL) {
        return;
    }

    struct raft *r = sim_raft_io(s->life)->data;
    const raft_id leader = r->state == RAFT_FOLLOWER ? r->follower_state.current_leader.id : 0;
    const raft_id promotee = r->state == RAFT_LEADER ? r->leader_state.promotee_id : 0;
    json_t *state =
        json_pack("{s:s, s:o, s:b, s:b, s:b}", "role", raft_state_name((int)r->state), "members",
                  members_json(&r->configuration), "changing",
                  r->configuration_uncommitted_index != 0, "installs", r->snapshot.installing,
                  "abstains", sim_proc_abstains(sim_world_proc(witness.world, s->id)));
    with_number(state, "term", r->current_term);
    with_number(state, "commit", r->commit_index);
    with_number(state, "stored", r->last_stored);
    with_number(state, "applied", r->last_applied);
    with_number(state, "snapshot", r->trail.snapshot.index);
    with_number(state, "end", raft_last_index(r));
    with(state, "voted", name_of(r->voted_for));
    with(state, "follows", name_of(leader));
    with(state, "yields_to", name_of(raft_transferee(r)));
    with(state, "promotes", name_of(promotee));

    if (!json_equal(state, s->state)) {
        note(s->id, "state", json_copy(state));
    }
    json_decref(s->state);
    s->state = state;
}

static void on_receive(struct raft_io *io, struct raft_message *message)
{
    struct server *s = server_of(io->impl);
    look(s);
    note(s->id, "receive", with(message_json(message), "peer", name_of(message->server_id)));
    s->receive(io, message);
    look(s);
    note(s->id, "handled", json_object());
}

static int on_start(struct raft_io *io, unsigned ms, raft_io_tick_cb tick, raft_io_recv_cb receive)
{
    struct server *s = server_of(io->impl);
    s->receive = receive;
    look(s);
    return s->real.start(io, ms, tick, on_receive);
}

static int on_send(struct raft_io *io, struct raft_io_send *request,
                   const struct raft_message *message, raft_io_send_cb done)
{
    struct server *s = server_of(io->impl);
    look(s);
    note(s->id, "send", with(message_json(message), "peer", name_of(message->server_id)));
    return s->real.send(io, request, message, done);
}

static int on_load(struct raft_io *io, raft_term *term, raft_id *vote,
                   struct raft_snapshot **snapshot, raft_index *first, struct raft_entry *entries[],
                   size_t *n)
{
    struct server *s = server_of(io->impl);
    const int code = s->real.load(io, term, vote, snapshot, first, entries, n);
    if (code == 0 && *snapshot != NULL) {
        note(s->id, "restore",
             json_pack("{s:I, s:I, s:o}", "index", (json_int_t)(*snapshot)->index, "index_term",
                       (json_int_t)(*snapshot)->term, "members",
                       members_json(&(*snapshot)->configuration)));
    }
    if (code == 0) {
        note(s->id, "load",
             json_pack("{s:I, s:I, s:o}", "first", (json_int_t)*first, "snapshot",
                       (json_int_t)(*snapshot != NULL ? (*snapshot)->index : 0), "entries",
                       entries_json(*entries, *n)));
    }
    return code;
}

static int on_append(struct raft_io *io, struct raft_io_append *request,
                     const struct raft_entry entries[], unsigned n, raft_io_append_cb done)
{
    struct server *s = server_of(io->impl);
    look(s);
    note(s->id, "append", json_pack("{s:o}", "entries", entries_json(entries, n)));
    return s->real.append(io, request, entries, n, done);
}

static int on_truncate(struct raft_io *io, raft_index index)
{
    struct server *s = server_of(io->impl);
    note(s->id, "truncate", json_pack("{s:I}", "index", (json_int_t)index));
    return s->real.truncate(io, index);
}

/* A snapshot that keeps no entries is the leader's, and replaces the log. */
static int on_snapshot(struct raft_io *io, unsigned keeps, struct raft_io_snapshot_put *request,
                       const struct raft_snapshot *snapshot, raft_io_snapshot_put_cb done)
{
    struct server *s = server_of(io->impl);
    note(s->id, keeps == 0 ? "install" : "snapshot",
         json_pack("{s:I, s:I, s:I}", "index", (json_int_t)snapshot->index, "index_term",
                   (json_int_t)snapshot->term, "keeps", (json_int_t)keeps));
    return s->real.snapshot_put(io, keeps, request, snapshot, done);
}

void __wrap_sim_raft_new(const struct sim_raft_config *config, struct sim_raft **ret)
{
    __real_sim_raft_new(config, ret);
    struct raft_io *io = sim_raft_io(*ret);
    witness.servers[config->self.v] = (struct server){config->self, *ret, *io, NULL, NULL};

    io->start = on_start;
    io->send = on_send;
    io->load = on_load;
    io->append = on_append;
    io->truncate = on_truncate;
    io->snapshot_put = on_snapshot;
}

void __wrap_sim_raft_tick(struct sim_raft *life, struct instant now)
{
    __real_sim_raft_tick(life, now);
    look(server_of(life));
}

/* This ends each turn of a process. */
void __wrap_sim_life_raft_watch(struct sim_life *life, struct instant now)
{
    PROC_SET_EACH (id, design_nodes(witness.config.topology)) {
        if (sim_proc_life(sim_world_proc(witness.world, id)) == life) {
            look(&witness.servers[id.v]);
        }
    }
    __real_sim_life_raft_watch(life, now);
}

/* One handover may end and the next begin in the same turn. */
int __wrap_raft_transfer(struct raft *r, struct raft_transfer *request, raft_id to,
                         raft_transfer_cb done)
{
    look(&witness.servers[r->id]);
    const int code = __real_raft_transfer(r, request, to, done);
    look(&witness.servers[r->id]);
    return code;
}

void __wrap_sim_raft_free(struct sim_raft **life)
{
    if (*life == NULL) {
        return;
    }

    struct server *s = server_of(*life);
    note(s->id, "down", json_object());
    s->receive = NULL;
    __real_sim_raft_free(life);
    json_decref(s->state);
    *s = (struct server){0};
}

/* -- The steps. -- */

/* The runner calls this first for each step. The step is written down under the first server. */
void __wrap_scenario_pace_begin(struct scenario_step_state *st, const struct scenario_step *step)
{
    note(proc_set_first(design_nodes(witness.config.topology)), "step", json_object());
    __real_scenario_pace_begin(st, step);
}

static struct proc_id id_of(const struct sim_proc *p)
{
    struct proc_id id = {1};
    while (sim_world_proc(witness.world, id) != p) {
        id.v++;
    }
    return id;
}

static void note_order(const struct sim_proc *p, const struct msg_op_command *c)
{
    note(
        id_of(p), "order",
        json_pack("{s:I, s:s, s:s, s:s, s:s, s:I, s:s}", "id", (json_int_t)c->id, "verb",
                  op_verb_text((enum op_verb)c->verb), "number", c->number, "to", c->to, "text",
                  c->text, "value", (json_int_t)c->value, "wanted",
                  c->verb == OP_VERB_MEMBERSHIP ? membership_text((enum membership)c->value) : ""));
}

void __wrap_sim_proc_order(struct sim_proc *p, const struct msg_op_command *command)
{
    note_order(p, command);
    __real_sim_proc_order(p, command);
    look(&witness.servers[id_of(p).v]);
}

void __wrap_sim_proc_ask(struct sim_proc *p, const struct msg *msg)
{
    if (msg->kind == MSG_OP_COMMAND) {
        note_order(p, &msg->op_command);
    } else if (msg->kind == MSG_OP_TRANSFER) {
        note(id_of(p), "order",
             json_pack("{s:I, s:s, s:o}", "id", (json_int_t)msg->op_transfer.id, "verb", "transfer",
                       "text", name_of(msg->op_transfer.to.v)));
    }
    __real_sim_proc_ask(p, msg);
    look(&witness.servers[id_of(p).v]);
}

void __wrap_sim_proc_pause(struct sim_proc *p, bool on)
{
    note(id_of(p), on ? "hang" : "wake", json_object());
    __real_sim_proc_pause(p, on);
}

static json_t *names_of(uint64_t procs)
{
    json_t *names = json_array();
    PROC_SET_EACH (id, procs & design_nodes(witness.config.topology)) {
        json_array_append_new(names, name_of(id.v));
    }
    return names;
}

/* A cut has no target, and is written down under a server of its first side. */
static void note_fault(const char *what, const struct sim_fault *f)
{
    const uint64_t others = f->others != 0 ? f->others : ~f->group;
    note(f->group != 0 ? proc_set_first(f->group) : f->target, what,
         json_pack("{s:s, s:b, s:o, s:o}", "how", fault_word(f->kind), "wipe", f->wipe, "from",
                   names_of(f->group), "to", names_of(f->group != 0 ? others : 0)));
}

bool __wrap_sim_world_inject(struct sim_world *world, const struct sim_fault *fault)
{
    const bool applies = __real_sim_world_inject(world, fault);
    if (applies) {
        note_fault("fault", fault);
    }
    return applies;
}

void __wrap_sim_world_heal(struct sim_world *world, const struct sim_fault *fault)
{
    note_fault("heal", fault);
    __real_sim_world_heal(world, fault);
}

void __wrap_sim_world_tamper(struct sim_world *world, enum sim_world_tamper how,
                             const struct sim_net_flight *message, int64_t by_us)
{
    static const char *const fates[] = {[SIM_WORLD_DROP] = "dropped",
                                        [SIM_WORLD_DELAY] = "delayed",
                                        [SIM_WORLD_DUPLICATE] = "duplicated"};
    note(message->from, "tamper", json_pack("{s:s}", "fate", fates[how]));
    __real_sim_world_tamper(world, how, message, by_us);
}

bool __wrap_sim_traps_keep(struct sim_traps *traps, struct proc_id from, struct proc_id to,
                           const struct msg *msg)
{
    const uint32_t set_n = traps->set_n;
    const bool keeps = __real_sim_traps_keep(traps, from, to, msg);
    if (traps->set_n < set_n) {
        note(from, "trap",
             json_pack("{s:o, s:s, s:b}", "peer", name_of(to.v), "message", msg_name(msg->kind),
                       "kept", keeps));
    }
    return keeps;
}

static void on_answer(void *, struct proc_id from, const struct msg *msg)
{
    if (msg->kind == MSG_OP_DONE) {
        const struct msg_op_done *done = &msg->op_done;
        look(&witness.servers[from.v]);
        note(from, "answer",
             json_pack("{s:I, s:s, s:I, s:s}", "id", (json_int_t)done->id, "reason",
                       reason_text((enum reason)done->reason), "value", (json_int_t)done->value,
                       "text", done->text));
    }
    if (witness.config.answer != NULL) {
        witness.config.answer(witness.config.context, from, msg);
    }
}

/* -- The simulation. -- */

struct sim_world *__wrap_sim_world_new(const struct sim_world_config *config)
{
    const char *path = getenv("REHOME_WITNESS");
    ASSERT(path != NULL && witness.file == NULL);
    witness.file = fopen(path, "we");
    ASSERT(witness.file != NULL);

    struct sim_world_config watched = *config;
    witness.config = *config;
    watched.answer = on_answer;
    witness.world = __real_sim_world_new(&watched);
    return witness.world;
}

void __wrap_sim_world_free(struct sim_world **world)
{
    if (*world != NULL) {
        PROC_SET_EACH (id, design_nodes(witness.config.topology)) {
            const struct sim_disk_stats disk =
                sim_disk_stats(sim_proc_disk(sim_world_proc(*world, id)));
            look(&witness.servers[id.v]);
            note(id, "disk",
                 json_pack("{s:I, s:I, s:I, s:I}", "first", (json_int_t)disk.first, "synced",
                           (json_int_t)disk.synced, "snapshot", (json_int_t)disk.snapshot, "term",
                           (json_int_t)disk.term));
        }

        const int code = fclose(witness.file);
        ASSERT(code == 0);
        witness.file = NULL;
    }
    __real_sim_world_free(world);
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */

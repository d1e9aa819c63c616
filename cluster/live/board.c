#include "cluster/live/board.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define DIALLED 1 /* the value of call_begin */

#define WORD(name, word) [BOARD_##name] = #word,
static const char *const words[] = {BOARD_STANDING_MAP(WORD)};

const char *board_word(enum board_standing standing)
{
    return words[standing];
}

size_t board_size(const struct topology *t)
{
    return sizeof(struct board) + (topology_devices(t) + 1) * sizeof(struct board_device);
}

struct board *board_new(const struct topology *t)
{
    struct board *b = calloc(1, board_size(t));
    ASSERT(b != NULL);
    b->topology = t;
    b->phones_n = topology_devices(t) - t->gateways_n - t->dialled_n;
    b->members = members_first(t);
    for (int v = 1; v <= PROCS_MAX; v++) {
        b->procs[v].stored = b->procs[v].committed = -1;
    }
    return b;
}

/* -- What a process is. -- */

static bool suffers(const struct board *b, struct proc_id id, enum fault_life life)
{
    for (uint32_t i = 0; i < b->faults_n; i++) {
        if (design_has(b->faults[i].parts[0], id) && fault_row(b->faults[i].kind)->life == life) {
            return true;
        }
    }
    return false;
}

static const char *impairment(const struct board *b, struct proc_id id)
{
    const struct topology_proc *t = topology_proc_of(b->topology, id);
    const struct board_proc *p = &b->procs[id.v];
    return t->callmanager && !p->callmanager ? "no CallManager"
           : (t->ctimanager && !p->ctimanager) || (t->kind == PROC_PG && !p->provider)
               ? "no CTI Manager"
           : t->kind == PROC_NODE && !p->lease ? "no lease"
           : p->disabled                       ? "disabled"
                                               : NULL;
}

static enum board_standing standing_of(const struct board *b, struct proc_id id)
{
    const struct board_proc *p = &b->procs[id.v];
    const enum proc_kind kind = topology_proc_of(b->topology, id)->kind;
    const int64_t raft = b->raft.state[id.v];
    return !incarnation_some(p->life)                                            ? BOARD_ABSENT
           : !p->runs                                                            ? BOARD_DOWN
           : suffers(b, id, FAULT_LIFE_SLEEPS)                                   ? BOARD_HUNG
           : kind == PROC_NODE && members_of(b->members, id) == MEMBERSHIP_SPARE ? BOARD_SPARE
           : p->deserted || suffers(b, id, FAULT_LIFE_ALONE)                     ? BOARD_UNREACHABLE
           : impairment(b, id) != NULL                                           ? BOARD_IMPAIRED
           : kind == PROC_PG              ? (p->active ? BOARD_ACTIVE : BOARD_STANDBY)
           : kind != PROC_NODE            ? BOARD_UP
           : raft == RAFT_STATE_LEADER    ? BOARD_LEADER
           : raft == RAFT_STATE_CANDIDATE ? BOARD_CANDIDATE
                                          : BOARD_FOLLOWER;
}

static void review(struct board *b, struct proc_id id, int64_t at_us)
{
    if (topology_proc_of(b->topology, id) != NULL &&
        b->procs[id.v].standing != standing_of(b, id)) {
        b->procs[id.v].standing = standing_of(b, id);
        b->procs[id.v].since_us = at_us;
    }
}

bool board_serves(const struct board *b, struct proc_id node)
{
    const struct board_proc *p = &b->procs[node.v];
    return p->standing >= BOARD_IMPAIRED && p->callmanager && p->lease;
}

const char *board_why(const struct board *b, struct proc_id id)
{
    const enum board_standing standing = b->procs[id.v].standing;
    return standing == BOARD_IMPAIRED ? impairment(b, id)
           : standing >= BOARD_LEADER ? b->procs[id.v].why
                                      : "";
}

/* -- Devices. -- */

static void move(struct board *b, struct device_id id, uint16_t node)
{
    struct board_proc *from = &b->procs[b->devices[id.v].node], *to = &b->procs[node];
    const bool phone = id.v <= b->phones_n;
    *(phone ? &from->phones : &from->gateways) -= from != b->procs;
    *(phone ? &to->phones : &to->gateways) += to != b->procs;
    b->devices[id.v].node = (uint8_t)node;
}

static void take_device(struct board *b, const struct event *e)
{
    struct board_device *d = &b->devices[e->device.v];
    struct board_proc *p = &b->procs[e->proc.v], *peer = &b->procs[e->peer.v];
    struct device_info info;
    if (e->kind == EVENT_REGISTERED && e->peer.v <= NODES_MAX &&
        topology_device_place(b->topology, e->device, &info)) {
        move(b, e->device, e->peer.v);
        b->registered_us[e->peer.v][info.group] = e->at.us;
        b->total.registrations++;
    } else if (e->kind == EVENT_DEVICE_LOST) {
        move(b, e->device, 0);
    } else if (e->kind == EVENT_CALL_BEGIN) {
        d->legs++;
        peer->call_us = e->at.us;
        b->total.calls += e->value == DIALLED;
    } else if (e->kind == EVENT_CALL_END) {
        d->legs = (uint16_t)(d->legs - (d->legs > 0));
        d->talks = d->talks && d->legs > 0;
    } else if (e->kind == EVENT_CALL_STATE) {
        d->talks = d->legs > 0 && (d->talks || e->value == LEG_CONNECTED);
    } else if (e->kind == EVENT_AGENT_STATE) {
        if (!d->logged_in && e->value2 != AGENT_STATE_LOGGED_OFF) {
            news_login(&b->news, e);
        }
        b->agents -= d->logged_in;
        d->logged_in = e->value2 != AGENT_STATE_LOGGED_OFF;
        b->agents += d->logged_in;
        b->total.routed += e->value2 == AGENT_STATE_RESERVED;
    } else if (e->kind == EVENT_ROUTED) {
        p->call_us = peer->call_us = e->at.us;
    } else if (e->kind == EVENT_OWNER_CHANGED && p->stored < 0) {
        p->applied = e->value;
    }
}

/* -- Processes and their links. -- */

static void end_life(struct board *b, struct proc_id id)
{
    struct board_proc *p = &b->procs[id.v];
    struct device_info info;
    p->runs = p->deserted = p->callmanager = p->ctimanager = p->lease = p->provider = p->active =
        false;
    memset(p->links, 0, sizeof p->links);
    const bool fleet = design_has(design_kind(b->topology, PROC_FLEET), id);
    for (struct device_id d = {1}; fleet && topology_device_place(b->topology, d, &info); d.v++) {
        if (proc_id_eq(info.fleet, id)) {
            move(b, d, 0);
            b->devices[d.v].legs = 0;
            b->devices[d.v].talks = false;
        }
    }
}

/* Nobody tells of a process that something else killed, but those who lose their links to it. */
static void take_link(struct board *b, const struct event *e)
{
    const struct topology_proc *peer = topology_proc_of(b->topology, e->peer);
    if (peer == NULL || peer->kind == PROC_RECORDER) {
        return;
    }
    uint8_t *links = &b->procs[e->proc.v].links[e->peer.v];
    *links = (uint8_t)(e->kind == EVENT_LINK_UP ? *links + 1 : *links - (*links > 0));
    bool heard = false;
    for (uint32_t v = 1; v <= b->topology->procs_n; v++) {
        heard =
            heard || (b->procs[v].links[e->peer.v] > 0 && b->procs[v].standing >= BOARD_IMPAIRED);
    }
    b->procs[e->peer.v].deserted = !heard && e->kind == EVENT_LINK_DOWN;
}

static void begin_fault(struct board *b, const struct event *e)
{
    const struct fault_row *row = fault_row(event_fault(e));
    struct board_fault *f = b->faults;
    while (f < b->faults + b->faults_n && !(fault_has_parts(f->kind) && f->from_us == e->at.us &&
                                            strcmp(f->detail, e->text) == 0)) {
        f++;
    }
    if (row->meets == FAULT_MEETS_PROCESS && row->life == FAULT_LIFE_ENDS &&
        b->procs[e->peer.v].started_us <= e->at.us) {
        end_life(b, e->peer);
        b->procs[e->peer.v].killed_us = e->at.us;
    }
    if (f == b->faults + BOARD_FAULTS_MAX) {
        b->faults_more++;
        return;
    }
    if (f == b->faults + b->faults_n) {
        b->faults_n++;
        *f = (struct board_fault){
            .number = ++b->total.faults, .kind = event_fault(e), .from_us = e->at.us};
        memcpy(f->detail, e->text, sizeof f->detail);
    }
    f->parts[e->value == FAULT_TOLD_OTHER] |= design_bit(e->peer);
}

/* Two cuts of one kind are told apart only when everybody has been told of the end of one. */
static void end_fault(struct board *b, const struct event *e)
{
    const int part = e->value == FAULT_TOLD_OTHER;
    b->healed[part] |= design_bit(e->peer);
    for (uint32_t i = 0; i < b->faults_n; i++) {
        struct board_fault *f = &b->faults[i];
        if (strcmp(f->detail, e->text) == 0 && design_has(f->parts[part], e->peer) &&
            (f->parts[0] & ~b->healed[0]) == 0 && (f->parts[1] & ~b->healed[1]) == 0) {
            memmove(f, f + 1, (--b->faults_n - i) * sizeof *f);
            b->healed[0] = b->healed[1] = 0;
            return;
        }
    }
}

static void take_leader(struct board *b, const struct event *e)
{
    struct board_proc *p = &b->procs[e->proc.v];
    const struct proc_id before = b->terms_n > 0 ? b->terms[b->terms_n - 1].leader : e->proc;
    const bool lost = !proc_id_eq(before, e->proc) && b->procs[before.v].standing < BOARD_UP;
    snprintf(p->why, sizeof p->why, "%s %s", lost ? topology_name(b->topology, before) : "it",
             lost ? "was lost" : "won the election");
    if (b->terms_n == BOARD_TERMS_MAX) {
        memmove(b->terms, b->terms + 1, --b->terms_n * sizeof b->terms[0]);
    }
    b->terms[b->terms_n++] = (struct board_term){e->value2, e->at.us, e->proc};
    b->total.elections++;
}

static void take_active(struct board *b, struct proc_id side)
{
    const struct proc_id partner =
        design_first(design_sides(b->topology, side) & ~design_bit(side));
    struct board_proc *p = &b->procs[side.v], *other = &b->procs[partner.v];
    snprintf(p->why, sizeof p->why, "%s %s",
             other->was_active ? topology_name(b->topology, partner) : "it",
             !other->was_active                 ? "was ready first"
             : other->standing < BOARD_IMPAIRED ? "was lost"
             : !other->provider                 ? "lost its CTI Manager"
                                                : "gave up control");
    b->total.switches += other->was_active;
    other->was_active = false;
    p->active = p->was_active = true;
}

static void take_raft(struct board *b, const struct event *e)
{
    struct board_proc *p = &b->procs[e->proc.v];
    char text[RAFT_WORDS_LEN];
    if (raft_words_say(&b->raft, b->topology, e, text)) {
        const bool refused = e->kind == EVENT_RAFT_VOTE && e->value != BALLOT_GRANTED;
        const bool won = e->kind == EVENT_RAFT_STATE && e->value == RAFT_STATE_LEADER;
        news_add(&b->raft_news, e,
                 refused ? NEWS_BAD
                 : won   ? NEWS_GOOD
                         : NEWS_PLAIN,
                 "%s %s", topology_name(b->topology, e->proc), text);
    }
    if (e->kind == EVENT_RAFT_STATE && e->value == RAFT_STATE_LEADER) {
        take_leader(b, e);
    } else if (e->kind == EVENT_RAFT_LOG) {
        p->stored = e->value;
        p->committed = e->value2;
        p->applied = strtoll(e->text, NULL, 10);
    } else if (e->kind == EVENT_RAFT_SNAPSHOT) {
        p->snapshot = e->value;
    } else if (e->kind == EVENT_RAFT_PROGRESS) {
        b->procs[e->peer.v].progress = (enum progress)e->value;
    } else if (e->kind == EVENT_RAFT_MEMBERS && e->epoch >= b->members_index) {
        b->members = (struct members){(uint64_t)e->value, (uint64_t)e->value2};
        b->members_index = e->epoch;
        for (struct proc_id id = {1}; id.v <= b->topology->procs_n; id.v++) {
            review(b, id, e->at.us);
        }
    }
}

static void take_process(struct board *b, const struct event *e)
{
    struct board_proc *p = &b->procs[e->proc.v];
    if (e->kind == EVENT_PROCESS_START || e->kind == EVENT_PROCESS_STOP) {
        end_life(b, e->proc);
        /* The events of another machine may arrive after the fault that ended their life. */
        p->runs = e->kind == EVENT_PROCESS_START && e->at.us >= p->killed_us;
        p->started_us = p->runs ? e->at.us : p->started_us;
    } else if (e->kind == EVENT_LINK_UP || e->kind == EVENT_LINK_DOWN) {
        take_link(b, e);
    } else if (e->kind == EVENT_SERVICE_START || e->kind == EVENT_SERVICE_STOP ||
               e->kind == EVENT_SERVICE_CRASH) {
        *(strcmp(e->text, "callmanager") == 0 ? &p->callmanager : &p->ctimanager) =
            e->kind == EVENT_SERVICE_START;
    } else if (e->kind == EVENT_LEASE_GOT || e->kind == EVENT_LEASE_LOST) {
        p->lease = e->kind == EVENT_LEASE_GOT;
    } else if (e->kind == EVENT_PROVIDER_UP || e->kind == EVENT_PROVIDER_DOWN) {
        p->provider = e->kind == EVENT_PROVIDER_UP;
    } else if (e->kind == EVENT_PG_ACTIVE) {
        take_active(b, e->proc);
    } else if (e->kind == EVENT_PG_STANDBY) {
        p->active = false;
    } else if (e->kind == EVENT_MDS_STATE) {
        p->disabled = e->value == MDS_STATE_ISOLATED_DISABLED;
    }
    take_raft(b, e);
}

/* A process numbers its events, so a hole shows. */
static void count(struct board *b, const struct event *e)
{
    struct board_proc *p = &b->procs[e->proc.v];
    p->seq = incarnation_eq(p->life, e->incarnation) ? p->seq : e->seq - 1;
    p->life = e->incarnation;
    if (e->seq > p->seq) {
        b->total.missing += e->seq - p->seq - 1;
        p->seq = e->seq;
    } else if (b->total.missing > 0) {
        b->total.missing--;
    }
    b->total.records += e->kind == EVENT_TCD_WRITTEN;
}

void board_take(struct board *b, const struct event *e)
{
    const bool fault = e->kind == EVENT_FAULT || e->kind == EVENT_HEAL;
    const struct topology_proc *who = topology_proc_of(b->topology, fault ? e->peer : e->proc);
    b->total.events++;
    if (who == NULL) {
        return;
    }
    if (b->wall_offset_us == 0 || who->kind == PROC_FLEET) {
        b->wall_offset_us = e->wall_us - e->at.us;
    }
    news_take(&b->news, b->topology, e);
    if (fault) {
        news_take(&b->raft_news, b->topology, e);
        (e->kind == EVENT_FAULT ? begin_fault : end_fault)(b, e);
    } else {
        count(b, e);
        (device_id_some(e->device) ? take_device : take_process)(b, e);
    }
    if (!device_id_some(e->device)) {
        review(b, e->proc, e->at.us);
        review(b, e->peer, e->at.us);
    }
}

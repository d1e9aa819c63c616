/* status, pg: the state of the processes, as one screen or as one JSON object. */
#include "cluster/command/command.h"
#include "cluster/command/pg_switch.h"
#include "cluster/command/power_notice.h"
#include "cluster/command/status_json.h"
#include "cluster/judge/figures/site_procs.h"
#include "cluster/lab/breaking/admission.h"
#include "cluster/lab/breaking/unexpected_exits.h"
#include "cluster/lab/host/disk/controller_wait.h"
#include "cluster/lab/host/process/proc_remote.h"
#include "cluster/lab/host/workdir/disk_budget.h"
#include "cluster/lab/query/cluster_view.h"
#include "cluster/lab/query/cluster_view_outage.h"
#include "cluster/lab/query/label.h"
#include "cluster/lab/query/raft_show.h"
#include "cluster/lab/state/stored_logs.h"
#include "cluster/terminal/advice.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/wrap.h"
#include "node/base/design.h"
#include "node/base/plural.h"

#include <stdio.h>
#include <string.h>

#define UNDO_BESIDE   "        undo: "
#define UNDO_BELOW    "\n       undo: "
#define HEAD_LEN      (SITE_OUTAGE_LEN + 512)
#define SIDE_LEN      (NAME_LEN + 128)
#define LABEL_COLUMNS 5 /* of "PG" and "ICM" before their sides */

static const struct fault *fault_at(const struct faults *f, const char *target)
{
    for (uint32_t i = 0; i < f->n; i++) {
        if (strcmp(f->at[i].target, target) == 0) {
            return &f->at[i];
        }
    }
    return NULL;
}

static const char *none_of(const struct topology *t, enum proc_kind kind)
{
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == kind) {
            return "";
        }
    }
    return "  none";
}

static long long seconds_since(const struct view *s, int64_t at_us)
{
    return (long long)(s->cluster_status.at_us - at_us) / 1000000;
}

static void lacks_cell(struct table *table, const struct topology *topology,
                       const struct topology_proc *t, const struct cluster_status_proc *p)
{
    char text[64] = "";
    if (t->callmanager && !p->node.callmanager) {
        text_add(text, sizeof text, ", no CallManager");
    }
    if (t->ctimanager && !p->node.ctimanager) {
        text_add(text, sizeof text, ", no CTI Manager");
    }
    if (!p->node.lease) {
        text_add(text, sizeof text, ", %s", site_procs_no_lease(topology));
    }

    table_cell(table, "%s", text + strspn(text, ", ")); /* without the first separator */
}

static uint64_t unreached(const struct view *s)
{
    return s->past == NULL ? proc_remote_unreached(&s->cluster) : 0;
}

/* The MESSAGE cell of a node: its fault, or else the services and the lease that it lacks. */
static void message_cell(struct table *table, const struct view *s, const struct faults *faults,
                         const struct topology_proc *t, const struct cluster_status_proc *p)
{
    const struct fault *f = fault_at(faults, t->name);
    if (f != NULL) {
        table_cell(table, "%s%s%s %lld s ago", faults_service(f),
                   f->service != SERVICE_NONE ? " " : "", fault_row(f->kind)->done,
                   seconds_since(s, f->at_us));
    } else if (raft_show_membership(&s->cluster_status, p) == MEMBERSHIP_SPARE) {
        table_cell(table, "a spare");
    } else if (p->state != CLUSTER_STATUS_UP) {
        const struct proc_id id = topology_proc_named(&s->cluster.topology, t->name);
        table_cell(table, "%s", proc_set_has(unreached(s), id) ? "not reached by ssh" : "");
    } else {
        lacks_cell(table, &s->cluster.topology, t, p);
    }
}

static void nodes_table(const struct view *s, const struct cluster_status_homes *homes,
                        const struct faults *faults)
{
    static const enum column columns[] = {
        COLUMN_NODE,   COLUMN_STATE,  COLUMN_ROLE,   COLUMN_RAFT,    COLUMN_TERM,
        COLUMN_COMMIT, COLUMN_TRAILS, COLUMN_PHONES, COLUMN_MESSAGE, COLUMN_END};
    const struct topology *t = &s->cluster.topology;
    struct table *table = table_new(columns);

    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct cluster_status_proc *p = &s->cluster_status.procs[i];
        bool up = p->state == CLUSTER_STATUS_UP &&
                  raft_show_membership(&s->cluster_status, p) != MEMBERSHIP_SPARE;
        if (t->procs[i].kind != PROC_NODE) {
            continue;
        }

        table_row(table);
        table_cell(table, "%s", t->procs[i].name);
        table_cell(table, "%s", cluster_status_state_word(p->state));
        table_cell(table, "%s", label_role(&t->procs[i]));
        const bool standby = raft_show_membership(&s->cluster_status, p) == MEMBERSHIP_STANDBY;
        const char *role = standby ? membership_text(MEMBERSHIP_STANDBY) : raft_show_cell(p);
        table_cell(table, "%s", up ? role : "-");
        table_number(table, up, p->node.term);
        table_number(table, up && !s->cluster_status.no_indexes, p->node.commit);
        table_number(table, up && !s->cluster_status.no_indexes,
                     raft_show_trails(&s->cluster_status, p));
        table_cell(table, "%u", homes->by_node[i]);
        message_cell(table, s, faults, &t->procs[i], p);
    }
    table_end(&table);
}

/* End a line that has `at` columns with the command that undoes its fault. A recorded run gets no
 * such command, because it would act on the running cluster. */
static void end_with_undo(const struct view *s, int at, const char *undo)
{
    if (s->past != NULL) {
        putchar('\n');
        return;
    }

    char typed[ADVICE_MAX];
    advice_typed(undo, typed);
    bool beside = at + (int)sizeof UNDO_BESIDE + wrap_width(typed) <= wrap_room(stdout);
    printf("%s%s\n", beside ? UNDO_BESIDE : UNDO_BELOW, typed);
}

/* A voter that is cut off still runs; only its lease shows that it is part of a quorum. */
static void add_quorum(const struct cluster_status *v, char head[HEAD_LEN])
{
    uint32_t leased = 0;
    PROC_SET_EACH (id, v->members.voters) {
        const struct cluster_status_proc *p = &v->procs[id.v - 1];
        leased += p->state == CLUSTER_STATUS_UP && p->node.lease;
    }

    if (leased * 2 > v->nodes) {
        text_add(head, HEAD_LEN, ", quorum %u of %u kept", leased, v->nodes);
    } else if (v->nodes_up * 2 > v->nodes) {
        text_add(head, HEAD_LEN, ", %u of %u nodes %s a lease", leased, v->nodes,
                 plural_of(leased, "has", "have"));
    } else {
        text_add(head, HEAD_LEN, ", quorum lost: %u of %u nodes %s left", v->nodes_up, v->nodes,
                 plural_of(v->nodes_up, "is", "are"));
    }
}

/* Who has no service comes first, and the state of the servers below it. */
static void print_degraded(struct view *s, const struct site_outage *outage, const char *why)
{
    char head[HEAD_LEN];
    snprintf(head, sizeof head, "%s  DEGRADED   ", s->cluster.name);

    if (outage->text[0] != '\0') {
        text_add(head, sizeof head, "%s", outage->text);
        wrap_line(stdout, head);
        snprintf(head, sizeof head, "state  ");
    }

    text_add(head, sizeof head, "%s", why);
    add_quorum(&s->cluster_status, head);
    wrap_line(stdout, head);
}

/* Processes that fail for the same reason share a line. */
static void ssh_lines(const struct view *s)
{
    const struct cluster *c = &s->cluster;
    uint64_t left = unreached(s);
    PROC_SET_EACH (id, unreached(s)) {
        uint64_t alike = 0;
        PROC_SET_EACH (other, left) {
            if (strcmp(machines_why_silent(c, other), machines_why_silent(c, id)) == 0) {
                alike |= proc_set_of(other);
            }
        }

        if (alike != 0) {
            char text[PROC_REMOTE_TEXT_LEN], line[sizeof text + 8];
            snprintf(line, sizeof line, "ssh    %s", proc_remote_unreached_text(c, alike, text));
            wrap_line(stdout, line);
        }
        left &= ~alike;
    }
}

static void headline(struct view *s, const struct faults *faults, bool healthy,
                     const struct site_outage *outage, const char *why)
{
    char moment[WORKDIR_PATH_MAX];
    if (s->past != NULL) {
        printf("%s\n", cluster_view_moment(s, moment, sizeof moment));
    }

    if (healthy) {
        printf("%s  healthy\n", s->cluster.name);
    } else {
        print_degraded(s, outage, why);
    }

    for (uint32_t i = 0; i < faults->n; i++) {
        const struct fault *f = &faults->at[i];
        char text[FAULTS_TEXT_LEN], how[FAULTS_TEXT_LEN], undo[FAULTS_TEXT_LEN];
        faults_text(&s->cluster.topology, f, text);
        faults_how(f, how);
        power_notice_undo(&s->cluster, f, undo);
        int at = printf("fault  %s (%s) %lld s ago", text, how, seconds_since(s, f->at_us));
        end_with_undo(s, at, undo);
    }

    json_t *gone = status_json_gone(s, faults);
    for (size_t i = 0; i < json_array_size(gone); i++) {
        char text[FAULTS_TEXT_LEN], undo[FAULTS_TEXT_LEN];
        unexpected_exits_text(json_array_get(gone, i), text, undo);
        end_with_undo(s, printf("gone   %s", text), undo);
    }
    json_decref(gone);

    json_t *disks = status_json_dead_disks(s);
    for (size_t i = 0; i < json_array_size(disks); i++) {
        const json_t *one = json_array_get(disks, i);
        int at = printf("gone   the disk server of %s",
                        json_string_value(json_object_get(one, "target")));
        end_with_undo(s, at, json_string_value(json_object_get(one, "undo")));
    }
    json_decref(disks);

    ssh_lines(s);
}

/* Print the text of a PG or controller side on a line that has `at` columns, or on a new line if it
 * does not fit. Returns the new column. */
static int put_side(int at, const char *text)
{
    if (at > LABEL_COLUMNS && at + 2 + wrap_width(text) > WRAP_COLUMNS) {
        printf("\n%*s", LABEL_COLUMNS, "");
        at = LABEL_COLUMNS;
    }

    printf("  %s", text);
    return at + 2 + wrap_width(text);
}

static void gateway_text(const struct topology *t, const struct topology_proc *side,
                         const struct cluster_status_proc *p, char ret[SIDE_LEN])
{
    const bool up = p->state == CLUSTER_STATUS_UP;
    const char *state = cluster_status_state_word(p->state);
    if (up) {
        state = label_active(p->pg.active);
    }

    snprintf(ret, SIDE_LEN, "%s %s (%s)", label_side(side), state,
             topology_name(t, side->ctimanager_node));
    if (up && !p->pg.provider_up) {
        text_add(ret, SIDE_LEN, ", no CTI Manager");
    }
    if (up && !p->pg.controller_up) {
        text_add(ret, SIDE_LEN, ", no controller");
    }
}

static void gateway_line(const struct view *s)
{
    const struct topology *t = &s->cluster.topology;
    int at = printf("%-*s%s", LABEL_COLUMNS, "PG", none_of(t, PROC_PG));
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_PG) {
            char text[SIDE_LEN];
            gateway_text(t, &t->procs[i], &s->cluster_status.procs[i], text);
            at = put_side(at, text);
        }
    }
    putchar('\n');
}

static void controller_text(const char *name, const struct cluster_status_proc *p,
                            char ret[SIDE_LEN])
{
    if (p->state != CLUSTER_STATUS_UP) {
        snprintf(ret, SIDE_LEN, "%s %s", name, cluster_status_state_word(p->state));
        return;
    }

    const char *duty = cluster_view_controller_duty(p);
    snprintf(ret, SIDE_LEN, "%s %s%s%llu %s, %u %s", name, duty, duty[0] != '\0' ? ", " : "",
             (unsigned long long)p->icm.tcd_rows, plural_of(p->icm.tcd_rows, "record", "records"),
             p->icm.queued, plural_of(p->icm.queued, "caller waits", "callers wait"));
}

static void desktop_line(const struct view *s)
{
    const struct topology *t = &s->cluster.topology;
    const uint64_t servers = design_kind(t, PROC_DESKTOP) | design_kind(t, PROC_ADMIN);
    if (servers == 0) {
        return;
    }

    int at = printf("%-*s", LABEL_COLUMNS, "DESK");
    PROC_SET_EACH (id, servers) {
        char text[SIDE_LEN];
        snprintf(text, sizeof text, "%s %s", topology_name(t, id),
                 cluster_status_state_word(s->cluster_status.procs[id.v - 1].state));
        at = put_side(at, text);
    }
    putchar('\n');
}

/* Print the controller's sides, then each fleet or recorder that is not up. */
static void controller_line(const struct view *s)
{
    const struct topology *t = &s->cluster.topology;
    int at = printf("%-*s%s", LABEL_COLUMNS, "ICM", none_of(t, PROC_ICM));
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_ICM) {
            char text[SIDE_LEN];
            controller_text(t->procs[i].name, &s->cluster_status.procs[i], text);
            at = put_side(at, text);
        }
    }
    putchar('\n');

    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct cluster_status_proc *p = &s->cluster_status.procs[i];
        /* In a recorded run the recorder has always ended, which is no failure. */
        bool recorder = t->procs[i].kind == PROC_RECORDER && s->past == NULL;
        if ((t->procs[i].kind == PROC_FLEET || recorder) && p->state != CLUSTER_STATUS_UP) {
            printf("%s is %s\n", t->procs[i].name, cluster_status_state_word(p->state));
        }
    }
}

/* A trunk never registers (ADR 0030), so it must not look as if it were missing. */
static void print_sip(const struct cluster_status_homes *homes)
{
    const uint32_t trunks = homes->sip_trunks;
    if (homes->sip == 0) {
        return;
    }

    const uint32_t phones = homes->sip - trunks;
    printf("SIP    %u of %u %s registered", homes->sip_registered, phones,
           plural_of(phones, "device", "devices"));
    if (trunks > 0) {
        printf("; %u %s no registration", trunks, plural_of(trunks, "trunk needs", "trunks need"));
    }
    printf("\n");
}

static void last_lines(const struct view *s, const struct cluster_status_homes *homes)
{
    const struct cluster_status *v = &s->cluster_status;
    gateway_line(s);
    desktop_line(s);
    controller_line(s);

    printf("calls  %u up, %u preserved", v->calls + homes->sip_calls,
           v->preserved + homes->sip_preserved);
    if (homes->in_call > 0) {
        printf("; %u %s is over", homes->in_call,
               plural_of(homes->in_call, "phone registers when its call",
                         "phones register when theirs"));
    }
    printf("\nagents %u of %u logged in, %u ready\n", v->agents_logged_in,
           topology_agents_total(&s->cluster.topology), v->agents_ready);
    print_sip(homes);
    if (v->phones_srst > 0) {
        printf("SRST   %u %s at a branch router, with calls in the branch and to the outside\n",
               v->phones_srst, plural_of(v->phones_srst, "phone", "phones"));
    }

    const uint32_t trunks = s->cluster.topology.trunks_n;
    if (trunks > 0) {
        printf("trunks %u %s no registration\n", trunks, plural_of(trunks, "needs", "need"));
    }
}

/* A cluster that has room and has lost no detail gets no line. */
static void disk_lines(const struct cluster *c)
{
    struct disk_budget_state disk;
    char text[2 * DISK_BUDGET_WHY_LEN] = "disk   ";
    char typed[ADVICE_MAX];
    disk_budget_look(c, &disk);
    if (disk.cut_wall_us == 0 && disk.warning[0] == '\0') {
        return;
    }

    (void)disk_budget_text(&disk, text + strlen(text), sizeof text - strlen(text));
    wrap_line(stdout, text);
    if (disk.warning[0] != '\0') {
        advice_typed(disk.advice, typed);
        printf("WARNING %s\n       next: %s\n", disk.warning, typed);
    }
}

const struct options_spec command_status_spec = {
    .examples = "rehome status\nrehome status --json | jq .devices\nrehome status --run latest "
                "--at fault+0.3s",
    .lacks = OPTIONS_NO_WAIT,
    .doc = "One screen about the whole cluster. Exit 1 if it is not healthy.",
    .rows = {OPTIONS_RUN}};

int command_status(const struct options *o, struct view *s)
{
    struct cluster_status_homes homes = {0};
    struct faults faults;
    char why[CLUSTER_STATUS_WHY_LEN];

    cluster_view_homes(s, &homes);
    bool healthy = cluster_status_healthy(&s->cluster_status, &s->cluster.topology, &homes, why);
    cluster_view_faults(s, &faults);

    /* Behind a cut, every process may report that it is well while callers reach nobody. */
    struct site_outage outage = {.text = ""};
    if (healthy ? faults.n > 0 : !o->json) {
        outage = cluster_view_outage(s);
    }
    if (healthy && outage.text[0] != '\0') {
        healthy = false;
        snprintf(why, sizeof why, "a fault keeps some users from service");
    }

    if (o->json) {
        table_json(cluster_view_add_moment(s, status_json_all(s, &homes, healthy, why)));
    } else {
        headline(s, &faults, healthy, &outage, why);
        nodes_table(s, &homes, &faults);
        last_lines(s, &homes);
        if (s->past == NULL) {
            disk_lines(&s->cluster);
        }
    }

    if (s->past == NULL) {
        (void)stored_logs_warn_of_old_era(&s->cluster, &s->cluster_status);
        (void)admission_explain(&s->cluster, &s->cluster_status);
        controller_wait_explain(&s->cluster, &s->cluster_status);
    }
    faults_free(&faults);
    return healthy ? OUTCOME_DONE : OUTCOME_NO;
}

static void pg_table(const struct view *s)
{
    static const enum column columns[] = {
        COLUMN_SIDE,  COLUMN_NAME,     COLUMN_STATE,      COLUMN_ACTIVE, COLUMN_EPOCH,
        COLUMN_CTI,   COLUMN_PROVIDER, COLUMN_CONTROLLER, COLUMN_PEER,   COLUMN_MONITORS,
        COLUMN_CALLS, COLUMN_OUTBOX,   COLUMN_END};
    const struct topology *t = &s->cluster.topology;
    struct table *table = table_new(columns);

    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct cluster_status_proc *p = &s->cluster_status.procs[i];
        const bool up = p->state == CLUSTER_STATUS_UP;
        if (t->procs[i].kind != PROC_PG) {
            continue;
        }

        table_row(table);
        table_cell(table, "%s", label_side(&t->procs[i]));
        table_cell(table, "%s", t->procs[i].name);
        table_cell(table, "%s", cluster_status_state_word(p->state));
        table_cell(table, "%s", up ? label_active(p->pg.active) : "-");
        table_number(table, up, p->pg.epoch);
        table_cell(table, "%s", topology_name(t, t->procs[i].ctimanager_node));

        const bool ends[] = {p->pg.provider_up, p->pg.controller_up, p->pg.peer_up};
        for (size_t k = 0; k < sizeof ends / sizeof ends[0]; k++) {
            table_cell(table, "%s", up ? label_up(ends[k]) : "-");
        }

        if (up) {
            table_cell(table, "%u/%u", p->pg.monitors, p->pg.monitors_wanted);
        } else {
            table_cell(table, "-");
        }
        table_number(table, up && !s->cluster_status.recorded, p->pg.calls);
        table_number(table, up && !s->cluster_status.recorded, p->pg.outbox);
    }
    table_end(&table);
}

static json_t *sides_json(const struct view *s)
{
    const struct topology *t = &s->cluster.topology;
    json_t *sides = json_array();
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_PG) {
            json_array_append_new(sides,
                                  status_json_pg(s, &t->procs[i], &s->cluster_status.procs[i]));
        }
    }
    return json_pack("{s:i, s:o}", "schema", 1, "pg", sides);
}

const struct options_spec command_pg_spec = {
    .examples = "rehome pg\nrehome pg --run latest --at fault+0.3s\nrehome pg switch",
    .args_doc = "[switch [SIDE]]",
    .doc = "The sides of the Peripheral Gateway. `switch` makes the active SIDE (default: "
           "pg:active) hand over to its partner, as for maintenance.",
    .rows = {OPTIONS_RUN},
    .args_max = 2,
    .check = pg_switch_check};

int command_pg(const struct options *o, struct view *s)
{
    if (o->args_n > 0) {
        return pg_switch_run(o, s);
    }

    if (o->json) {
        table_json(cluster_view_add_moment(s, sides_json(s)));
    } else {
        pg_table(s);
    }
    return OUTCOME_DONE;
}

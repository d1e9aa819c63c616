#include "cluster/lab/query/watch_screen.h"

#include "cluster/lab/query/cluster_view.h"
#include "cluster/lab/query/label.h"
#include "node/base/plural.h"

#include <stdio.h>
#include <string.h>

#define BAR_AT    47 /* column where the bars of phones begin */
#define NUMBER_AT 8  /* width of the number after a bar */

static void first_lines(const struct watch_screen *p, struct frame *f)
{
    frame_put(f, FRAME_BOLD, "%s  ", p->name);
    frame_put(f, p->healthy ? FRAME_GOOD : FRAME_BAD, "%s", p->healthy ? "healthy" : "DEGRADED");
    uint32_t n = (uint32_t)strlen(p->title);
    frame_tab(f, f->columns > n ? f->columns - n : 0);
    frame_put(f, FRAME_DIM, "%s", p->title);
    frame_line_end(f);

    frame_put(f, FRAME_PLAIN, "%s", p->why);
    for (uint32_t i = 0; i < p->faults.n; i++) {
        const struct fault *fault = &p->faults.at[i];
        char text[FAULTS_TEXT_LEN], how[FAULTS_TEXT_LEN];
        faults_text(p->topology, fault, text);
        faults_how(fault, how);
        frame_put(f, FRAME_BAD, "%sfault: %s (%s) %lld s ago", f->at > 0 ? "   " : "", text, how,
                  (long long)(p->cluster_status.at_us - fault->at_us) / 1000000);
    }
    frame_line_end(f);
    frame_line_end(f);
}

static enum frame_style bad_unless(bool fine)
{
    return fine ? FRAME_PLAIN : FRAME_BAD;
}

/* What is wrong with a node; NULL if nothing is. */
static const char *problem_of(const struct topology_proc *t, const struct cluster_status_proc *p)
{
    if (p->state != CLUSTER_STATUS_UP) {
        return cluster_status_state_word(p->state);
    }
    if (t->callmanager && !p->node.callmanager) {
        return "no CM";
    }
    if (t->ctimanager && !p->node.ctimanager) {
        return "no CTI";
    }
    return p->node.lease ? NULL : "no lease";
}

static void condition(const struct topology_proc *t, const struct cluster_status_proc *p,
                      struct frame *f)
{
    const char *what = problem_of(t, p);
    frame_put(f, bad_unless(what == NULL), "%s", label_or(what, "up"));
}

static void nodes(const struct watch_screen *p, struct frame *f)
{
    const struct topology *t = p->topology;
    const uint32_t bar = f->columns > BAR_AT + NUMBER_AT ? f->columns - BAR_AT - NUMBER_AT : 0;

    frame_put(f, FRAME_DIM, "%-8s %-8s %-11s %5s %7s %-3s", "NODE", "STATE", "RAFT", "TERM",
              "COMMIT", "");
    frame_tab(f, BAR_AT);
    frame_put(f, FRAME_DIM, "PHONES");
    frame_line_end(f);

    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct cluster_status_proc *sp = &p->cluster_status.procs[i];
        if (t->procs[i].kind != PROC_NODE) {
            continue;
        }

        bool leads = p->cluster_status.leader.v == i + 1;
        frame_put(f, FRAME_BOLD, "%-8s ", t->procs[i].name);
        condition(&t->procs[i], sp, f);

        frame_tab(f, 18);
        if (cluster_status_spare(&p->cluster_status, t, (struct proc_id){(uint16_t)(i + 1)})) {
            frame_put(f, FRAME_DIM, "spare");
        } else if (sp->state == CLUSTER_STATUS_UP) {
            frame_put(f, leads ? FRAME_GOOD : FRAME_PLAIN, "%-11s",
                      raft_role_text((enum raft_role)sp->node.raft));
            frame_put(f, FRAME_PLAIN, " %5llu", (unsigned long long)sp->node.term);
            if (!p->cluster_status.no_indexes) {
                frame_put(f, FRAME_PLAIN, " %7llu", (unsigned long long)sp->node.commit);
            }
        }

        frame_tab(f, BAR_AT);
        frame_bar(f, FRAME_MARK, bar, p->homes.by_node[i], p->homes.total);
        frame_put(f, FRAME_PLAIN, " %u", p->homes.by_node[i]);
        frame_line_end(f);
    }

    const uint32_t sip_absent = p->homes.sip - p->homes.sip_registered;
    const uint32_t lost = p->homes.total - p->homes.registered - sip_absent;
    frame_put(f, FRAME_DIM, "%-8s", "nobody");
    if (p->homes.in_call > 0) {
        frame_put(f, FRAME_PLAIN, " in a call that goes on: %u", p->homes.in_call);
    }
    frame_tab(f, BAR_AT);
    frame_bar(f, FRAME_BAD, bar, lost, p->homes.total);
    frame_put(f, FRAME_PLAIN, " %u", lost);
    frame_line_end(f);

    const uint32_t sip_phones = p->homes.sip - p->homes.sip_trunks;
    if (sip_phones > 0) {
        frame_put(f, FRAME_DIM, "%-8s", "SIP");
        frame_put(f, FRAME_PLAIN, " %u of %u registered", p->homes.sip_registered, sip_phones);
        frame_line_end(f);
    }
    frame_line_end(f);
}

static void gateways(const struct watch_screen *p, struct frame *f)
{
    const struct topology *t = p->topology;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct cluster_status_proc *sp = &p->cluster_status.procs[i];
        if (t->procs[i].kind != PROC_PG) {
            continue;
        }

        frame_put(f, FRAME_BOLD, "%-8s ", t->procs[i].name);
        frame_put(f, bad_unless(sp->state == CLUSTER_STATUS_UP), "%-8s ",
                  cluster_status_state_word(sp->state));
        if (sp->state == CLUSTER_STATUS_UP) {
            frame_put(f, sp->pg.active ? FRAME_GOOD : FRAME_PLAIN, "%-8s",
                      label_active(sp->pg.active));
            frame_put(f, FRAME_PLAIN, " side %s  CTI Manager of %s: ", label_side(&t->procs[i]),
                      topology_name(t, t->procs[i].ctimanager_node));
            frame_put(f, bad_unless(sp->pg.provider_up), "%s", label_up(sp->pg.provider_up));
            frame_put(f, FRAME_PLAIN, "  monitors %u/%u", sp->pg.monitors, sp->pg.monitors_wanted);
        }
        frame_line_end(f);
    }

    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct cluster_status_proc *sp = &p->cluster_status.procs[i];
        if (t->procs[i].kind == PROC_ICM) {
            frame_put(f, FRAME_BOLD, "%-8s ", t->procs[i].name);
            frame_put(f, bad_unless(sp->state == CLUSTER_STATUS_UP), "%-8s ",
                      cluster_status_state_word(sp->state));
            frame_put(f, FRAME_PLAIN, "%u %s, %llu %s", sp->icm.queued,
                      plural_of(sp->icm.queued, "caller waits", "callers wait"),
                      (unsigned long long)sp->icm.tcd_rows,
                      plural_of(sp->icm.tcd_rows, "record", "records"));

            const char *duty = cluster_view_controller_duty(sp);
            if (sp->state == CLUSTER_STATUS_UP && duty[0] != '\0') {
                const bool serves = sp->icm.state != MDS_STATE_ISOLATED_DISABLED;
                frame_put(f, bad_unless(serves), "  %s", duty);
            }
            frame_line_end(f);
        }
    }
}

static void sums(const struct watch_screen *p, struct frame *f)
{
    const struct cluster_status *s = &p->cluster_status;
    const uint32_t preserved = s->preserved + p->homes.sip_preserved;
    frame_put(f, FRAME_BOLD, "%-8s ", "calls");
    frame_put(f, FRAME_PLAIN, "%u up, ", s->calls + p->homes.sip_calls);
    frame_put(f, bad_unless(preserved == 0), "%u preserved", preserved);
    frame_put(f, FRAME_PLAIN, ", %u with media", s->media_flowing);
    frame_line_end(f);

    uint32_t agents = topology_agents_total(p->topology);
    frame_put(f, FRAME_BOLD, "%-8s ", "agents");
    frame_put(f, bad_unless(s->agents_logged_in >= agents), "%u of %u logged in",
              s->agents_logged_in, agents);
    frame_put(f, FRAME_PLAIN, ", %u ready", s->agents_ready);
    frame_line_end(f);
    frame_line_end(f);
}

void watch_screen_draw(const struct watch_screen *p, struct frame *f, bool whole)
{
    first_lines(p, f);
    if (whole) {
        nodes(p, f);
        gateways(p, f);
        sums(p, f);
    }
}

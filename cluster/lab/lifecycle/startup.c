#include "cluster/lab/lifecycle/startup.h"

#include "cluster/terminal/outcome.h"
#include "cluster/terminal/tick.h"
#include "node/base/minmax.h"
#include "node/base/raft_only.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define NAMES_MIN 20 /* columns */
#define NAMES_MAX 36 /* a longer list of names leaves no room for the rest of its line */
#define TEXT_MIN  24

/* List the processes of two kinds, and return the text's width. A list that is too long becomes
 * "sub1 and 7 more". */
static int names_of(const struct topology *t, enum proc_kind kind, enum proc_kind other, char *ret,
                    size_t size)
{
    const char *first = "";
    int used = 0;
    int n = 0;
    ret[0] = '\0';
    for (const struct topology_proc *p = t->procs; p < t->procs + t->procs_n; p++) {
        if (p->kind == kind || p->kind == other) {
            if (n++ == 0) {
                first = p->name;
            }
            if (used <= NAMES_MAX) {
                used += snprintf(ret + used, size - (size_t)used, "%-5s ", p->name);
            }
        }
    }
    return used <= NAMES_MAX ? used : snprintf(ret, size, "%s and %d more", first, n - 1);
}

static int names_width(const struct topology *t)
{
    char names[CLUSTER_STATUS_WHY_LEN];
    const int nodes = names_of(t, PROC_NODE, PROC_NODE, names, sizeof names);
    const int sides = names_of(t, PROC_PG, PROC_PG, names, sizeof names);
    const int others = names_of(t, PROC_ICM, PROC_FLEET, names, sizeof names);
    return max(max(nodes, sides), max(others, NAMES_MIN));
}

/* The column must fit the name of any node, since any may become the leader. */
static int text_width(const struct topology *t)
{
    size_t width = TEXT_MIN;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_NODE) {
            width = max(width, strlen("leader , term 99") + strlen(t->procs[i].name));
        }
    }
    return (int)width;
}

__attribute__((format(printf, 4, 5))) static void line(const struct startup *r,
                                                       const struct topology *t, const char *names,
                                                       const char *format, ...)
{
    char text[CLUSTER_STATUS_WHY_LEN];
    va_list args;
    if (r->quiet) {
        return;
    }

    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    outcome_progress("  %-*s  %-*s  %.1f s", names_width(t), names, text_width(t), text,
                     (double)(tick_now_us() - r->began_us) / 1e6);
}

static void print_fleet(struct startup *r, const struct topology *t, const struct cluster_status *s)
{
    char names[CLUSTER_STATUS_WHY_LEN];
    if (!r->fleet && s->phones > 0) {
        r->fleet = true;
        names_of(t, PROC_ICM, PROC_FLEET, names, sizeof names);
        line(r, t, names, "%u phones registered", s->phones);
    }
}

void startup_print(struct startup *r, const struct topology *t, const struct cluster_status *s)
{
    char names[CLUSTER_STATUS_WHY_LEN];
    if (!r->nodes && s->nodes_up == s->nodes) {
        r->nodes = true;
        names_of(t, PROC_NODE, PROC_NODE, names, sizeof names);
        line(r, t, names, "%s", raft_only(t) ? "running" : "callmanager ctimanager");
    }

    if (!r->raft && proc_id_some(s->leader)) {
        r->raft = true;
        line(r, t, "raft", "leader %s, term %llu", topology_name(t, s->leader),
             (unsigned long long)s->term);
    }

    for (uint32_t i = 0; i < t->procs_n && !r->pg; i++) {
        if (t->procs[i].kind == PROC_PG && s->procs[i].state == CLUSTER_STATUS_UP &&
            s->procs[i].pg.active) {
            r->pg = true;
            names_of(t, PROC_PG, PROC_PG, names, sizeof names);
            line(r, t, names, "side %s active", t->procs[i].side == SIDE_A ? "A" : "B");
        }
    }

    if (s->phones_registered == s->phones) {
        print_fleet(r, t, s);
    }
}

void startup_end(struct startup *r, const struct topology *t, const struct cluster_status *s)
{
    print_fleet(r, t, s); /* the last phone may have registered after the fleet was surveyed */
    if (!r->quiet) {
        outcome_progress("healthy in %.1f s", (double)(tick_now_us() - r->began_us) / 1e6);
    }
}

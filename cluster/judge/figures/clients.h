/* clients: what each CTI client went through, as the PG sides saw it.
 *
 * A client is known by its ClientID, its agent's phone and its PG pair. It is in service while it
 * has a session at a side that is active and can be reached. An absence begins when the side fails
 * or drops it, or a cut parts them, however late it notices. A client that hangs up on a working
 * side is not absent. */
#ifndef CLUSTER_JUDGE_FIGURES_CLIENTS_H
#define CLUSTER_JUDGE_FIGURES_CLIENTS_H

#include "cluster/judge/figures/site_state.h"
#include "cluster/judge/figures/timings.h"

#define CLIENTS_MAX          8192
#define CLIENTS_ABSENCES_MAX 100000 /* later ones count only in `longest_us` and `stranded` */

struct clients_absence {
    uint32_t client; /* index into `at` */
    struct proc_id from, to;
    int64_t lost_us; /* on the clock of the events */
    /* After `lost_us`; TIMINGS_NONE: never. */
    int64_t noticed; /* a side got its first OPEN_REQ */
    int64_t back;
    uint32_t refused;                     /* attempts meanwhile */
    uint32_t snapshots;                   /* that it asked for after its return */
    uint32_t missed_calls, missed_agents; /* events of the kinds that it had asked for */
};

struct clients_one {
    char name[EVENT_TEXT_LEN];
    struct device_id phone; /* none: it is no desktop */
    uint32_t pair;
    uint32_t version, services, call_mask; /* of its last session */
    uint32_t sessions, refused, snapshots, absences;
    int64_t longest_us; /* of the absences that ended; TIMINGS_NONE: none did */
    bool stranded;      /* it is absent now */

    /* The remaining fields are private. */
    struct clients_session {
        struct proc_id side;  /* none: there is no such session */
        struct proc_id fleet; /* whose address the client has, so that its cuts hit both; or none */
        struct endpoint from;
    } session[2]; /* at side A and at side B */
    struct proc_id served_by;
    int64_t lost_us;
    uint32_t absence; /* its last: index into `absences`, from 1; 0: none is listed */
};

/* All zero at first. */
struct clients {
    struct clients_one *at;
    struct clients_absence *absences; /* in the order of their start */
    uint32_t n, absences_n;
    uint32_t stranded; /* clients that are absent now */
    uint64_t sessions; /* of all clients */
    uint64_t serving;  /* the sides that can serve clients */
};

/* After the state has taken the event. */
void clients_take(struct clients *all, const struct site_state *s, const struct event *e);
/* Forget the absences so far. One that lasts counts from `from_us`. */
void clients_forget(struct clients *all, int64_t from_us);
void clients_deinit(struct clients *all);
/* The longest absence that ended; TIMINGS_NONE if none did. */
int64_t clients_longest(const struct clients *all);

#endif

#include "cluster/judge/figures/client_figures.h"

#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#define EXCERPT_MAX (2 * CLIENT_FIGURES_AROUND)

/* -- Excerpts. -- */

/* Begin with the requests before the one at `place` in the log. */
static void begin_excerpt(struct client_figures_excerpt *x, const struct request_log *log,
                          size_t place)
{
    x->at = memory_new(EXCERPT_MAX, sizeof *x->at);
    for (size_t i = place - min(place, CLIENT_FIGURES_AROUND); i < log->n && x->n < EXCERPT_MAX;
         i++) {
        x->at[x->n++] = log->at[i];
    }
}

static void update_excerpt(struct client_figures_excerpt *x, const struct request *r)
{
    if (x->at == NULL) {
        return;
    }

    const uint64_t first = x->n > 0 ? x->at[0].nth : r->nth;
    if (r->nth < first || r->nth - first >= EXCERPT_MAX) {
        return;
    }

    x->at[r->nth - first] = *r;
    x->n = max(x->n, (size_t)(r->nth - first) + 1);
}

/* -- Requests. -- */

static void note_wrong(struct client_figures *c, const struct request *read,
                       struct staleness_found found)
{
    c->wrong = *read;
    begin_excerpt(&c->at_wrong, &c->log, (size_t)(read - c->log.at));

    /* A node may also lose a write whose entry it has applied. */
    if (found.missed != NULL) {
        c->missed = *found.missed;
    } else if (found.newest != NULL && strcmp(found.newest->value, read->value) != 0) {
        c->missed = *found.newest;
    }
}

static void note_refused(struct client_figures *c, const struct request *read)
{
    if (c->at_refused.at != NULL && (c->refused.by_hand || !read->by_hand)) {
        return;
    }

    c->refused = *read;
    free(c->at_refused.at);
    c->at_refused = (struct client_figures_excerpt){.n = 0};
    begin_excerpt(&c->at_refused, &c->log, (size_t)(read - c->log.at));
}

static void take_read(struct client_figures *c, struct request *read)
{
    const struct staleness_found found = staleness_judge(&c->staleness, read);
    c->stale_reads += found.missed != NULL;
    c->last_read.stale_us = read->stale_us;
    c->last_read.age_us = found.newest != NULL ? read->asked_us - found.newest->answered_us : -1;

    const bool illegal = !read->by_hand && read->number == c->illegal;
    if (c->at_wrong.at == NULL && (found.missed != NULL || illegal)) {
        note_wrong(c, read, found);
    }
}

static void count_read(struct client_figures *c, const struct request *read)
{
    c->has_own_reads = c->has_own_reads || read->by_hand;
    if (read->answered_us == REQUEST_NEVER) {
        c->asked_reads++;
        return;
    }

    c->answered_reads++;
    c->refused_reads += request_outcome(read) == REQUEST_REFUSED;
}

static void take_request(struct client_figures *c, struct request *r)
{
    c->requests += r->answered_us == REQUEST_NEVER;
    if (c->at_start.at == NULL) {
        begin_excerpt(&c->at_start, &c->log, 0);
    }

    if (r->kind != REQUEST_WRITE) {
        count_read(c, r);
    }
    if (request_outcome(r) == REQUEST_SUCCEEDED && r->kind == REQUEST_WRITE) {
        staleness_add(&c->staleness, r);
    } else if (request_outcome(r) == REQUEST_SUCCEEDED) {
        take_read(c, r);
    }

    if (request_outcome(r) == REQUEST_REFUSED && r->kind != REQUEST_WRITE) {
        note_refused(c, r);
    }

    update_excerpt(&c->at_start, r);
    update_excerpt(&c->at_refused, r);
    update_excerpt(&c->at_fault, r);
    update_excerpt(&c->at_wrong, r);
}

/* -- The schedules. -- */

static void take_due(struct client_figures *c, const struct event *e)
{
    const bool writes = e->kind == EVENT_WRITE_DUE;
    const int64_t number = writes ? event_write_due_request(e) : event_read_due_request(e);
    const int64_t late_us = writes ? event_write_due_late(e) : event_read_due_late(e);

    waits_add(writes ? &c->writes : &c->reads, number,
              e->at.us - min(max(late_us, INT64_C(0)), e->at.us));
}

/* The client logs this right after the answer. */
static void take_done(struct client_figures *c, const struct event *e)
{
    struct waits_operation *write = waits_find(&c->writes, event_operation_done_operation(e));
    struct waits_operation *read = waits_find(&c->reads, event_operation_done_operation(e));

    if (event_operation_done_operation(e) == 0) {
        waits_add(&c->reads, event_operation_done_request(e), e->at.us);
        read = &c->reads.at[c->reads.n - 1];
        read->is_sample = true;
    }

    if (write != NULL) {
        write->done_us = e->at.us;
    } else if (read != NULL) {
        read->done_us = e->at.us;
        read->stale_us = c->last_read.stale_us;
        read->age_us = c->last_read.age_us;
    }
}

const struct request *client_figures_take(struct client_figures *c, const struct event *e)
{
    if (e->at.us < c->from_us) {
        return NULL;
    }

    throughput_take(&c->write_rate, &c->read_rate, e);

    struct request *r = request_log_take(&c->log, e);
    if (r != NULL) {
        take_request(c, r);
    }

    if (e->kind == EVENT_WRITE_DUE || e->kind == EVENT_READ_DUE) {
        take_due(c, e);
    } else if (e->kind == EVENT_OPERATION_DONE) {
        take_done(c, e);
    } else if (e->kind == EVENT_LOAD_WAITED) {
        waits_add_group(event_load_is_of_reads(e) ? &c->reads : &c->writes, e);
    } else if (e->kind == EVENT_FAULT && !event_fault_is_outside(e) && c->at_fault.at == NULL) {
        begin_excerpt(&c->at_fault, &c->log, c->log.n);
    }
    return r;
}

void client_figures_add_unheard(struct client_figures *c, const struct request *read)
{
    c->has_own_reads = true;
    c->asked_reads += read->answered_us != REQUEST_NEVER;
    count_read(c, read);
}

void client_figures_deinit(struct client_figures *c)
{
    waits_deinit(&c->writes);
    waits_deinit(&c->reads);
    throughput_deinit(&c->write_rate);
    throughput_deinit(&c->read_rate);
    request_log_deinit(&c->log);
    staleness_deinit(&c->staleness);

    free(c->at_wrong.at);
    free(c->at_refused.at);
    free(c->at_fault.at);
    free(c->at_start.at);
    memset(c, 0, sizeof *c);
}

#include "cluster/chaos/runner/policies.h"

#include "cluster/chaos/verdict/judge.h"
#include "cluster/lab/files/out_file.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/table.h"
#include "cluster/web/page/comparison.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static_assert(PARTITION_COUNT == 2, "the table and the page set two policies side by side");

struct scenario policies_narrow(const struct scenario *s, uint32_t nth)
{
    ASSERT(nth < s->partition_count);
    struct scenario one = *s;
    one.partition = &s->partition[nth];
    one.partition_count = 1;
    return one;
}

static void add_failures(struct sim_outcome *sum, const struct sim_outcome *one,
                         enum partition policy)
{
    for (size_t i = 0; i < one->results_n && sum->results_n < CHECK_RESULTS_MAX; i++) {
        if (one->results[i].verdict == VERDICT_FAIL || one->results[i].decides) {
            struct check_result *r = &sum->results[sum->results_n++];
            *r = one->results[i];
            check_report(r, r->verdict, "under %s, %s", partition_text(policy),
                         one->results[i].observed);
        }
    }

    if (sum->verdict != VERDICT_FAIL && one->verdict != VERDICT_PASS) {
        sum->verdict = one->verdict;
    }
}

static void add_run(struct sim_outcome *sum, const struct sim_outcome *one, enum partition policy)
{
    add_failures(sum, one, policy);
    sum->tradeoffs[policy] = one->tradeoffs[policy];
    sum->digest = scenario_sim_digest(sum->digest, &one->digest, 1);
    sum->events += one->events;
    sum->legs += one->legs;
    sum->rows += one->rows;
    sum->sip_talks += one->sip_talks;
    sum->virtual_us += one->virtual_us;

    for (size_t i = 0; i < FAULT_COUNT; i++) {
        sum->fired[i] += one->fired[i];
    }
    for (size_t i = 0; i < EVENT_COUNT; i++) {
        sum->counts[i] += one->counts[i];
    }
}

int policies_simulate(const struct scenario_sim_options *options, struct sim_outcome *ret)
{
    static struct sim_outcome one;
    char folders[PARTITION_COUNT][PATH_MAX];
    memset(ret, 0, sizeof *ret);
    ret->verdict = VERDICT_PASS;

    for (uint32_t i = 0; i < options->scenario->partition_count; i++) {
        const struct scenario scenario = policies_narrow(options->scenario, i);
        const char *name = partition_text(scenario.partition[0]);
        struct scenario_sim_options o = *options;
        o.scenario = &scenario;
        if (o.folder != NULL) {
            snprintf(folders[i], sizeof folders[i], "%s/%s", options->folder, name);
            o.folder = folders[i];
        }
        if (!o.quiet) {
            outcome_progress("partition: %s", name);
        }

        TRY(scenario_sim_run(&o, &one, NULL));
        add_run(ret, &one, scenario.partition[0]);
    }

    if (options->folder == NULL || options->failed_only) {
        return OUTCOME_DONE;
    }

    char page[PATH_MAX];
    snprintf(page, sizeof page, "%s/" POLICIES_PAGE, options->folder);
    return policies_write_page((const char *const[]){folders[0], folders[1]}, page);
}

struct opened {
    struct topology topology;
    struct judged judged;
};

static int write_opened(const struct opened runs[PARTITION_COUNT], const char *path)
{
    const char *names[PARTITION_COUNT];
    for (int i = 0; i < PARTITION_COUNT; i++) {
        names[i] = partition_text(runs[i].topology.policies.partition);

        /* A run that ended before its fault has said why, and cannot be aligned with the other. */
        if (runs[i].judged.timings.fault_at == TIMINGS_NONE) {
            (void)unlink(path);
            return OUTCOME_DONE;
        }
    }

    struct out_file page;
    comparison_write(out_file_begin(&page),
                     (const struct judged *const[]){&runs[0].judged, &runs[1].judged}, names);
    return out_file_end(&page, path);
}

int policies_write_page(const char *const folders[PARTITION_COUNT], const char *path)
{
    struct opened *runs = memory_new(PARTITION_COUNT, sizeof *runs);
    int code = OUTCOME_DONE;
    int opened = 0;
    while (opened < PARTITION_COUNT && code == OUTCOME_DONE) {
        code = judge_open(folders[opened], &runs[opened].topology, &runs[opened].judged);
        opened += code == OUTCOME_DONE;
    }
    if (code == OUTCOME_DONE) {
        code = write_opened(runs, path);
    }

    for (int i = 0; i < PARTITION_COUNT; i++) {
        if (i < opened) {
            judged_free(&runs[i].judged);
        }
        topology_deinit(&runs[i].topology);
    }
    free(runs);
    return code;
}

void policies_print(const struct tradeoff tradeoffs[PARTITION_COUNT])
{
    struct table *table = TABLE_OF(COLUMN_REFUSE, COLUMN_ISLANDS, COLUMN_COUNTED);
    for (enum tradeoff_figure f = 0; f < TRADEOFF_FIGURES; f++) {
        table_row(table);
        table_number(table, true, tradeoffs[PARTITION_REFUSE].count[f]);
        table_number(table, true, tradeoffs[PARTITION_ISLANDS].count[f]);
        table_cell(table, "%s", tradeoff_text(f));
    }
    table_end(&table);
}

json_t *policies_json(const struct tradeoff tradeoffs[PARTITION_COUNT])
{
    json_t *o = json_object();
    for (enum partition p = 0; p < PARTITION_COUNT; p++) {
        json_object_set_new(o, partition_text(p), judged_tradeoff(&tradeoffs[p]));
    }
    return o;
}

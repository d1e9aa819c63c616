#include "cluster/chaos/scenario/scenario.h"

#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/scenario/scenario_fit.h"
#include "cluster/chaos/scenario/scenario_needs.h"
#include "cluster/chaos/scenario/scenario_servers.h"
#include "cluster/chaos/scenario/scenario_site.h"
#include "cluster/lab/breaking/target.h"
#include "cluster/lab/files/bundled_files.h"
#include "cluster/lab/files/out_file.h"
#include "cluster/lab/lifecycle/cluster_run.h"
#include "cluster/sim/sim_topology.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/minmax.h"
#include "node/base/nearest.h"
#include "node/config/topology_file.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

static int by_number(const void *a, const void *b)
{
    const struct scenario *x = *(struct scenario *const *)a;
    const struct scenario *y = *(struct scenario *const *)b;
    if (x->lesson > 0 && x->lesson == y->lesson) {
        return strcmp(x->name, y->name); /* the parts of one lesson */
    }
    return compare(x->number + x->lesson, y->number + y->lesson); /* one of the two is 0 */
}

/* Load a file and add it to `all`. If it is invalid, or clashes with another scenario, write the
 * errors to `complaints` and return false. */
static bool add_file(struct scenario_all *all, const char *path, FILE *complaints)
{
    struct stat st;
    struct scenario *s = NULL;
    if (all->n == SCENARIO_MAX) {
        fprintf(complaints, "%s: there can be at most %d scenarios\n", path, SCENARIO_MAX);
        return false;
    }
    if (stat(path, &st) == 0 && !S_ISREG(st.st_mode)) {
        fprintf(complaints, "%s: it is not a regular file\n", path);
        return false;
    }

    if (scenario_file_load(path, complaints, &s) != ERR_OK ||
        scenario_fit(s, NULL, complaints) != ERR_OK ||
        scenario_fit_beside(s, all, complaints) != ERR_OK) {
        scenario_file_free(&s);
        return false;
    }

    all->at[all->n++] = s;
    return true;
}

/* Load the delivered files of a kind. Returns how many there are, valid or not. */
static uint32_t load_all(const char *kind, struct scenario_all *ret)
{
    struct bundled_files files;
    size_t length = 0;
    bool refused = false;
    memset(ret, 0, sizeof *ret);
    bundled_files_list(kind, &files);

    FILE *complaints = memory_text(&ret->complaints, &length);
    for (uint32_t i = 0; i < files.n; i++) {
        char path[BUNDLED_FILES_PATH_MAX];
        if (bundled_files_path(kind, files.names[i], path, sizeof path) &&
            !add_file(ret, path, complaints)) {
            refused = true;
        }
    }
    memory_text_end(complaints);

    if (!refused) {
        free(ret->complaints);
        ret->complaints = NULL;
    }
    qsort(ret->at, ret->n, sizeof(struct scenario *), by_number);
    return files.n;
}

int scenario_load(struct scenario_all *ret)
{
    if (load_all("scenarios", ret) == 0) {
        return outcome_error(OUTCOME_IO, "set REHOME_SHARE to the folder that has scenarios/",
                             "no scenarios are delivered with this program");
    }
    return OUTCOME_DONE;
}

void scenario_load_lessons(struct scenario_all *ret)
{
    (void)load_all("lessons", ret);
}

void scenario_free(struct scenario_all *all)
{
    for (uint32_t i = 0; i < all->n; i++) {
        scenario_file_free(&all->at[i]);
    }
    free(all->complaints);
    all->complaints = NULL;
    all->n = 0;
}

int scenario_refused(const struct scenario_all *all)
{
    if (all->complaints == NULL) {
        return OUTCOME_DONE;
    }
    fflush(stdout);
    fputs(all->complaints, stderr);
    return OUTCOME_CONFIG;
}

static int find(const struct scenario_all *all, const char *word, const struct scenario **ret)
{
    struct bundled_files lessons;
    struct nearest near = nearest_to(word);
    bundled_files_offer("lessons", &lessons, &near);

    for (uint32_t i = 0; i < all->n; i++) {
        char number[16];
        snprintf(number, sizeof number, "%u", all->at[i]->number);
        nearest_offer(&near, all->at[i]->name);
        if (strcmp(word, all->at[i]->name) == 0 || strcmp(word, number) == 0) {
            *ret = all->at[i];
            return OUTCOME_DONE;
        }
    }

    int code = scenario_refused(all);
    if (code != OUTCOME_DONE) {
        return outcome_error((enum outcome)code, "mend the file",
                             "there is no scenario '%s' in the valid files", word);
    }
    return outcome_no_near("scenario", &near, "rehome scenario list");
}

int scenario_open(const char *word, struct scenario_all *all, const struct scenario **ret)
{
    char path[BUNDLED_FILES_PATH_MAX];
    const char *dot = strrchr(word, '.');
    memset(all, 0, sizeof *all);
    const bool is_name = strchr(word, '/') == NULL && (dot == NULL || strcmp(dot, ".yaml") != 0);
    const bool is_lesson = is_name && !bundled_files_path("scenarios", word, path, sizeof path) &&
                           bundled_files_path("lessons", word, path, sizeof path);
    if (is_name && !is_lesson) {
        TRY(scenario_load(all)); /* the caller frees `all` */
        return find(all, word, ret);
    }

    if (!is_lesson && !bundled_files_find("scenarios", word, path, sizeof path)) {
        return outcome_error(OUTCOME_USAGE, "rehome scenario list",
                             "there is no scenario file '%s'", word);
    }
    if (!add_file(all, path, stderr)) {
        return OUTCOME_CONFIG;
    }
    *ret = all->at[0];
    return OUTCOME_DONE;
}

int scenario_save(const struct scenario *s, const char *path)
{
    struct out_file file;
    scenario_file_print(out_file_begin(&file), s);
    return out_file_end(&file, path);
}

void scenario_topology(const struct scenario_site *site, const char *profile, struct topology *ret)
{
    struct sim_topology_size size = {
        .nodes = site->nodes,
        .pairs = site->pg_pairs,
        .controllers = site->controllers,
        .fleets = site->fleets,
        .groups = site->groups,
        .phones = site->phones,
        .sip_phones = site->sip_phones,
        .cti_clients = site->cti_clients,
        .agents = site->agents,
        .gateways = site->gateways,
        .agent_calls_mps = scenario_site_mps(site->agent_calls_per_second),
        .phone_calls_mps = scenario_site_mps(site->phone_calls_per_second),
        .traffic_seed = site->traffic_seed};
    snprintf(size.profile, sizeof size.profile, "%s", profile != NULL ? profile : site->profile);

    const enum err err = sim_topology_make(&size, ret);
    ASSERT(err == ERR_OK);
    ret->raft.snapshot_every = site->snapshot_every;
    ret->raft.reads = site->reads;
    ret->policies.partition = site->islands ? PARTITION_ISLANDS : PARTITION_REFUSE;
}

bool scenario_own_topology(const struct scenario *s, struct topology *ret)
{
    if (scenario_has_site(s)) {
        scenario_topology(&s->site, NULL, ret);
        return true;
    }

    const struct topology_change none = {.name = NULL};
    return scenario_is_exercise(s) && scenario_servers_topology(s, &none, ret) == ERR_OK;
}

/* Load a topology file with the nodes that the scenario is played on. */
static bool load_for(const struct scenario *s, const char *path, FILE *complaints,
                     struct topology *ret)
{
    const struct topology_change change = {.witness = scenario_needs_witness(s)};
    return topology_file_prepare(path, &change, complaints, ret, NULL, NULL) == ERR_OK;
}

/* Load a topology, given its file or the name of a delivered one. */
static int load_site(const struct scenario *s, const char *name, struct topology *ret)
{
    char path[BUNDLED_FILES_PATH_MAX];
    TRY(cluster_run_topology(name, path, sizeof path));
    return load_for(s, path, stderr, ret) ? OUTCOME_DONE : OUTCOME_CONFIG;
}

int scenario_aim(const struct scenario_all *all, const struct scenario *s, const char *target,
                 const char *topology)
{
    struct topology *t = memory_new(1, sizeof *t);
    int code = OUTCOME_DONE;
    if (topology != NULL || !scenario_own_topology(s, t)) {
        code = load_site(s, topology != NULL ? topology : s->topology, t);
    }
    if (code == OUTCOME_DONE) {
        code = target_known(target, t);
    }

    for (uint32_t i = 0; i < all->n && code == OUTCOME_DONE; i++) {
        if (all->at[i] == s) {
            snprintf(all->at[i]->target, sizeof all->at[i]->target, "%s", target);
        }
    }
    topology_deinit(t);
    free(t);
    return code;
}

int scenario_suits(const struct scenario *s, const struct topology *t)
{
    const char *lack = scenario_needs_lack(s, t);
    if (lack != NULL) {
        return outcome_error(OUTCOME_USAGE, "rehome scenario list",
                             "%s does not apply to the site '%s': %s", s->name, t->name, lack);
    }
    if (s->file[0] == '\0' || scenario_fit(s, t, stderr) == ERR_OK) {
        return OUTCOME_DONE;
    }
    return outcome_error(OUTCOME_USAGE,
                         "play it on its own topology: leave --topology or --here out",
                         "%s cannot be played on the topology '%s'", s->name, t->name);
}

int scenario_suits_file(const struct scenario *s, const char *topology)
{
    struct topology *t = memory_new(1, sizeof *t);
    int code = load_site(s, topology, t);
    if (code == OUTCOME_DONE) {
        code = scenario_suits(s, t);
    }
    topology_deinit(t);
    free(t);
    return code;
}

bool scenario_applies(const struct scenario *s, const char *topology, char why[SCENARIO_TEXT_LEN])
{
    char path[BUNDLED_FILES_PATH_MAX];
    struct topology *t = memory_new(1, sizeof *t);
    why[0] = '\0';
    if (bundled_files_find("topologies", topology, path, sizeof path) &&
        load_for(s, path, NULL, t)) {
        const char *lack = scenario_needs_lack(s, t);
        if (lack != NULL) {
            snprintf(why, SCENARIO_TEXT_LEN, "%s", lack);
        } else {
            scenario_fit_missing(s, t, why);
        }
    }

    topology_deinit(t);
    free(t);
    return why[0] == '\0';
}

bool scenario_needs_netns(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->backends_count; i++) {
        if (strcmp(s->backends[i], "local") == 0) {
            return false;
        }
    }
    return true;
}

int scenario_trigger(const struct scenario *s, const char *word_or_null,
                     const struct scenario_trigger **ret)
{
    struct nearest near = nearest_to(word_or_null != NULL ? word_or_null : s->triggers[0].name);
    for (uint32_t i = 0; i < s->triggers_count; i++) {
        nearest_offer(&near, s->triggers[i].name);
        if (strcmp(near.word, s->triggers[i].name) == 0) {
            *ret = &s->triggers[i];
            return OUTCOME_DONE;
        }
    }
    return outcome_no_such("trigger of this scenario", &near);
}

/* impact: what the loss of each server does to a site. */
#include "cluster/chaos/verdict/judge.h"
#include "cluster/command/command.h"
#include "cluster/lab/breaking/target.h"
#include "cluster/lab/host/workdir/context.h"
#include "cluster/lab/query/label.h"
#include "cluster/site/assumption_notes.h"
#include "cluster/site/topology_notes.h"
#include "cluster/study/impact/impact_files.h"
#include "cluster/study/impact/loss_entries.h"
#include "cluster/study/impact/loss_links.h"
#include "cluster/study/impact/phrase.h"
#include "cluster/study/impact/progress.h"
#include "cluster/study/impact/rounds.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "node/base/nearest.h"
#include "node/base/stamp.h"

#include <errno.h>
#include <libgen.h>
#include <stdlib.h>
#include <unistd.h>

#define SEEDS_MAX 100

static const char *against, *confirm, *loss, *output, *profile, *how, *seeds, *jobs, *backend;
static bool quick, last;
static enum loss_how lost_by;
static struct impact impact;
static struct progress_view progress;
static struct study_work work = {
    .context = &progress, .progress = progress_show, .played = progress_played};

static void refuse(bool wrong, const char *why)
{
    if (wrong) {
        exit(outcome_error(OUTCOME_USAGE, "rehome impact --help", "%s", why));
    }
}

static void check_options(const struct options *o)
{
    const struct backend_place *p = &impact.confirm.place;
    refuse((against != NULL) + (confirm != NULL) + (loss != NULL) + last > 1,
           "--against, --confirm, --last and --loss exclude each other");
    if (confirm != NULL) {
        loss = confirm;
    }
    refuse(loss != NULL && output != NULL,
           "a page shows all losses: --output does not go with --loss or --confirm");
    refuse(confirm == NULL &&
               (backend != NULL || p->ssh_config != NULL || p->prefix != NULL || p->power != NULL),
           "only --confirm uses a backend");
    refuse(o->args_n > 0 && o->cluster != NULL, "name a topology or a cluster, not both");

    if (profile == NULL) {
        profile = "srnd";
    }
    (void)options_choice("profile", profile, COMMAND_PROFILES);
    lost_by = (enum loss_how)options_choice("way", how, LOSS_HOWS);
    if (confirm != NULL && lost_by == LOSS_BY_POWER && strcmp(profile, "srnd") == 0) {
        /* Real processes imitate a power cut by hanging, and these timers tell the two apart. */
        lost_by = LOSS_BY_HANG;
    }
    work.jobs = options_jobs(jobs);

    if (seeds != NULL) {
        work.seeds = options_number("--seeds", seeds, 1, SEEDS_MAX);
    } else if (quick) {
        work.seeds = 1;
    } else if (confirm != NULL) {
        work.seeds = STUDY_SEEDS_MOST;
    } else {
        work.seeds = 0; /* add seeds until they agree */
    }

    outcome_need(backend_named(backend, &impact.confirm.backend));
}

const struct options_spec command_impact_spec = {
    .examples = "rehome impact mysite.yaml -o mysite.html\nrehome impact default --against "
                "balanced\nrehome impact small --confirm sub1 --profile lab",
    .args_doc = "[TOPOLOGY]",
    .lacks = OPTIONS_NO_WAIT,
    .doc = "Lose each server, service and network of a site in virtual time, then each pair of "
           "servers. Print the flaws of the design "
           "and a table, and write one HTML page. Without TOPOLOGY the site is that of the running "
           "cluster, or else `default`.",
    .rows = {{"against", 0, "OTHER", "compare with another topology, loss by loss", NULL, &against},
             {"loss", 0, "TARGET", "show one loss in full: sub1, sub1:ctimanager, sub1+pgb", NULL,
              &loss},
             {"confirm", 0, "TARGET", "play one loss on real processes, too, and compare", NULL,
              &confirm},
             {"output", 'o', "FILE", "write the page there", NULL, &output},
             {"how", 0, LOSS_HOWS, "how servers are lost (default: power)", NULL, &how},
             {"profile", 0, COMMAND_PROFILES, "the timers (default: srnd, whatever the file says)",
              NULL, &profile},
             {"seeds", 0, "N", "for each loss (default: 3 to 9, until they agree)", NULL, &seeds},
             {"quick", 0, NULL, "one seed, and no pairs of servers", &quick, NULL},
             {"last", 0, NULL, "compute nothing: the page or the JSON of the last study", &last,
              NULL},
             {"jobs", 'j', "N", "losses at a time " OPTIONS_JOBS_DEFAULT, NULL, &jobs},
             {"backend", 0, "local|netns|ssh|vagrant", "of --confirm (default: local)", NULL,
              &backend},
             BACKEND_PLACE_ROWS(impact.confirm.place)},
    .args_max = 1,
    .check = check_options};

/* The name or path of the topology to study: the argument, the cluster's file, or the default. */
static const char *find_site(const struct options *o, const struct workdir *workdir)
{
    static struct cluster cluster;
    static char path[WORKDIR_PATH_MAX];
    if (o->args_n > 0) {
        return o->args[0];
    }

    if (o->cluster == NULL && !context_runs(workdir, NULL)) {
        const char *own = backend_topology(impact.confirm.backend, NULL);
        return label_or(own, "default");
    }

    outcome_need(context_cluster(o->cluster, &cluster));
    workdir_path(&cluster, path, sizeof path, "topology.yaml");
    return path;
}

static void read_site(const char *word, const char *with_profile, char ret_path[WORKDIR_PATH_MAX],
                      struct topology *ret)
{
    outcome_need(cluster_run_topology(word, ret_path, WORKDIR_PATH_MAX));
    if (topology_file_prepare(ret_path, &(struct topology_change){.profile = with_profile}, stderr,
                              ret, NULL, NULL) != ERR_OK) {
        exit(OUTCOME_CONFIG);
    }
}

static void load(struct impact_site *site, const char *word)
{
    static struct topology topology;
    char path[WORKDIR_PATH_MAX];
    read_site(word, profile, path, &topology);

    site->study = study_new(&topology, lost_by);
    site->assumed = assumption_notes_read(path, &topology);
    site->warnings = topology_notes_warnings(&topology);
    const bool namesake = strcmp(topology.name, impact.site.label) == 0;
    snprintf(site->label, sizeof site->label, "%s%s", topology.name, namesake ? " (other)" : "");
}

/* The only gateway whose host name begins with this part; or else `word` itself. */
static const char *gateway_in_full(const char *word, const struct topology *t)
{
    const size_t length = strlen(word);
    const char *full = word;
    uint32_t found = 0;
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        const char *name = t->gateways[i].name;
        if (strcspn(name, ".") == length && strncmp(name, word, length) == 0) {
            full = name;
            found++;
        }
    }
    return found == 1 ? full : word;
}

/* The loss that the user named, with the full name of each server: "sub1:network", "sub1+pgb". */
static struct phrase loss_in_full(const struct topology *t)
{
    if (strlen(loss) >= LOSS_ID_LEN) {
        return phrase_of("%s", "");
    }

    const char *rest = loss + strcspn(loss, ":+");
    const struct phrase first = phrase_of("%.*s", (int)(rest - loss), loss);
    if (*rest == ':' && strcmp(first.text, loss_word(LOSS_GATEWAY)) == 0) {
        return phrase_of("%s:%s", first.text, gateway_in_full(rest + 1, t));
    }
    if (*rest == '+') {
        return phrase_of("%s+%s", target_in_full(first.text, t), target_in_full(rest + 1, t));
    }
    return phrase_of("%s%s", target_in_full(first.text, t), rest);
}

/* The row of the loss that the user named. A pair of servers may be named in either order. */
static const struct study_row *find_loss(const struct study *s)
{
    const struct phrase full = loss_in_full(&s->site);
    struct nearest near = nearest_to(loss);
    STUDY_EACH (row, s) {
        const char *id = row->loss.id;
        const char *plus = row->loss.kind == LOSS_PAIR ? strchr(id, '+') : NULL;
        if (strcmp(id, loss) == 0 || strcmp(id, full.text) == 0 ||
            (plus != NULL &&
             strcmp(phrase_of("%s+%.*s", plus + 1, (int)(plus - id), id).text, full.text) == 0)) {
            return row;
        }
        nearest_offer(&near, id);
    }

    for (struct study_row *row = s->rows; row < s->rows + s->rows_n; row++) {
        if (loss_links_rename(&row->loss, &s->site, loss) ||
            loss_entries_rename(&row->loss, &s->site, full.text)) {
            return row;
        }
    }
    exit(outcome_no_such("loss", &near));
}

/* Fail now if --output cannot be written, not after minutes of computing. */
static void check_output(void)
{
    char path[WORKDIR_PATH_MAX];
    errno = ENAMETOOLONG;
    if (snprintf(path, sizeof path, "%s", output) >= (int)sizeof path ||
        access(access(path, F_OK) == 0 ? path : dirname(path), W_OK) != 0) {
        exit(outcome_error(OUTCOME_EXISTS, "name another file", "cannot write %s: %s", output,
                           strerror(errno)));
    }
}

static int run_study(struct impact_site *site, bool watched)
{
    if (watched) {
        TRY(rounds_first_look(site->study, &work));
    }
    TRY(rounds_singles(site->study, &work));
    questions_find(site->study, &site->questions);
    if (work.only != NULL) {
        return OUTCOME_DONE;
    }

    TRY(design_findings_find(site->study, &work, &site->findings));
    if (!quick && site == &impact.site) {
        TRY(rounds_pairs(site->study, &work));
    }
    return OUTCOME_DONE;
}

static void compute(struct impact_site *site, const struct options *o)
{
    const bool all = work.only == NULL;
    progress.study = all && !o->json ? site->study : NULL;
    const bool watched = progress.study != NULL && !o->quiet && !quick;

    int code = run_study(site, watched);
    progress_show(&progress, NULL, 0, 0);

    if (code == OUTCOME_INTERRUPTED && progress.study != NULL) {
        (void)impact_text_table(site->study, UINT32_MAX);
        fflush(stdout);
    }
    if (code == OUTCOME_INTERRUPTED) {
        code = outcome_error(OUTCOME_INTERRUPTED, "add --quick",
                             "interrupted: the study is not complete, and no page was written");
    }
    outcome_need(code);
}

static void play_for_real(const struct workdir *workdir, bool quiet)
{
    const struct loss_cost *run = impact.only->typical;
    char path[WORKDIR_PATH_MAX];
    if (!quiet) {
        outcome_progress("on real processes, the loss and the repair take about %s",
                         phrase_time((run->lost.length_us + run->back.length_us) / 1000).text);
    }

    impact.confirm.quiet = quiet;
    impact_files_path(workdir, &impact.site.study->site, "site.yaml", path);
    confirm_play(&impact.confirm, workdir, path);
}

static void print(void)
{
    impact_text_print(&impact);

    const char *const files[][2] = {
        {"page", impact.page}, {"mended", impact.mended}, {"run", impact.confirm.run}};
    for (size_t i = 0; i < sizeof files / sizeof files[0]; i++) {
        if (files[i][1][0] != '\0') {
            printf("%-7s %s\n", files[i][0], files[i][1]);
        }
    }
}

static const char *text_at(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    return text != NULL ? text : "?";
}

/* The file's timers depend on the profile, so it is read again if the study had another. */
static void compare_timers(json_t *kept, const char *word)
{
    static struct topology topology;
    struct topology_timers timers;
    char path[WORKDIR_PATH_MAX];
    const char *then = text_at(kept, "profile");
    if (strcmp(then, profile) == 0 || topology_profile(then, &timers) != ERR_OK) {
        impact_files_compare_timers(kept, &impact.site.study->site.timers);
        return;
    }

    read_site(word, then, path, &topology);
    impact_files_compare_timers(kept, &topology.timers);
    topology_deinit(&topology);
}

/* A study is found by the site's design alone, so print what else it was computed with. */
static void print_origin(const json_t *kept, bool quiet)
{
    if (!quiet) {
        outcome_progress("computed at %s for the site '%s', with --profile %s --how %s",
                         text_at(kept, "computed"), text_at(kept, "site"), text_at(kept, "profile"),
                         text_at(kept, "how"));
    }
    if (json_is_true(json_object_get(kept, "other_build"))) {
        outcome_progress("another build of rehome computed this; leave out --last to renew it");
    }
    if (json_is_true(json_object_get(kept, "other_timers"))) {
        outcome_progress("this was computed with other timers or monitors than the file has now; "
                         "leave out --last to renew it");
    }
}

static int print_last(const struct workdir *workdir, const char *word, const struct options *o)
{
    char path[WORKDIR_PATH_MAX];
    json_t *kept = impact_files_last(workdir, &impact.site.study->site);
    if (kept == NULL) {
        return outcome_error(OUTCOME_NO, "leave out --last",
                             "the impact of this site has not been computed yet");
    }

    compare_timers(kept, word);
    print_origin(kept, o->quiet);
    impact_files_path(workdir, &impact.site.study->site, "impact.html", path);
    if (output != NULL) {
        outcome_need(judge_copy(path, output));
    }

    if (o->json) {
        table_json(kept);
    } else {
        puts(label_or(output, path));
        json_decref(kept);
    }
    return OUTCOME_DONE;
}

/* Append the command that repeats this study. */
static void add_again_command(char *text, size_t size)
{
    text_add(text, size, "rehome impact site.yaml");
    if (against != NULL) {
        text_add(text, size, " --against other.yaml");
    }
    text_add(text, size, " --profile %s", profile);
    if (lost_by != LOSS_BY_POWER) {
        text_add(text, size, " --how %s", loss_how_word(lost_by));
    }
    if (quick) {
        text_add(text, size, " --quick");
    }
    if (seeds != NULL) {
        text_add(text, size, " --seeds %s", seeds);
    }
}

int command_impact(const struct options *o, struct view *)
{
    struct workdir workdir;

    outcome_need(workdir_find(&workdir));
    const char *word = find_site(o, &workdir);
    load(&impact.site, word);
    if (last) {
        return print_last(&workdir, word, o);
    }

    if (against != NULL) {
        load(&impact.against, against);
    }
    if (output != NULL) {
        check_output();
    }

    if (loss != NULL) {
        impact.only = find_loss(impact.site.study);
        work.only = impact.only;
    }
    if (confirm != NULL) {
        impact.confirm.row = impact.only;
        outcome_need(confirm_possible(&impact.confirm, &workdir));
    }

    outcome_need(impact_files_begin(&workdir, &impact.site.study->site));
    tick_catch_interrupts();
    stamp_text(tick_wall_us(), STAMP_MS, impact.date);
    add_again_command(impact.again, sizeof impact.again);

    progress = (struct progress_view){.quiet = o->quiet, .began_us = tick_now_us()};
    compute(&impact.site, o);
    if (against != NULL) {
        compute(&impact.against, o);
    }
    if (confirm != NULL) {
        play_for_real(&workdir, o->quiet);
    }

    if (loss == NULL) {
        outcome_need(impact_files_keep(&workdir, &impact, output));
    }
    if (o->json) {
        table_json(impact_json_of(&impact));
    } else {
        print();
    }

    const bool differs =
        confirm != NULL && confirm_differences(&impact.confirm, impact.site.study) > 0;
    return differs ? OUTCOME_NO : OUTCOME_DONE;
}

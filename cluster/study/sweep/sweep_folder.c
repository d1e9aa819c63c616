#include "cluster/study/sweep/sweep_folder.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/lab/files/out_file.h"
#include "cluster/lab/host/workdir/run_folder.h"
#include "cluster/study/sweep/sweep_data.h"
#include "cluster/study/sweep/sweep_kept.h"
#include "cluster/study/sweep/sweep_page.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define DIGITS JSON_REAL_PRECISION(6) /* as --json prints them */

static const char *path_of(const struct sweep *s, const char *name, char ret[PATH_MAX])
{
    snprintf(ret, PATH_MAX, "%s/%s", s->folder, name);
    return ret;
}

/* -- Before the trials. -- */

/* The path is absolute, so that the commands on the page work from any folder. */
static int make_folder(struct sweep *s)
{
    char made[WORKDIR_PATH_MAX], whole[PATH_MAX];
    const char *folder = s->ask.report;
    if (folder != NULL) {
        TRY(workdir_make_output(folder));
    } else {
        TRY(run_folder_make_in(&s->workdir, "sweeps", s->scenario->name, made));
        folder = made;
    }

    if (realpath(folder, whole) == NULL || strlen(whole) >= sizeof s->folder) {
        return outcome_error(OUTCOME_EXISTS, "name a folder with a shorter path in --report",
                             "cannot use the folder %s", folder);
    }
    memcpy(s->folder, whole, strlen(whole) + 1);
    return OUTCOME_DONE;
}

/* Only the charts that the earlier sweep names are its own. Any other picture is the user's. */
static void remove_charts(const struct sweep *s)
{
    char path[PATH_MAX];
    json_t *earlier = json_load_file(path_of(s, SWEEP_JSON, path), 0, NULL);
    const json_t *charts = json_object_get(earlier, "charts");

    for (size_t i = 0; i < json_array_size(charts); i++) {
        const char *name = json_string_value(json_array_get(charts, i));
        const char *ending = name != NULL ? strrchr(name, '.') : NULL;
        if (ending != NULL && strcmp(ending, ".svg") == 0 && strchr(name, '/') == NULL) {
            (void)unlink(path_of(s, name, path));
        }
    }
    json_decref(earlier);
}

/* The results of an earlier sweep would not match the new variants. SWEEP_KEPT names its own build
 * and options, and stays until it is replaced: it may be what --from has just read. */
static void remove_results(const struct sweep *s)
{
    static const char *const names[] = {SWEEP_PAGE, SWEEP_CSV, SWEEP_SUMMARY, SWEEP_JSON};
    char path[PATH_MAX];

    remove_charts(s);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        (void)unlink(path_of(s, names[i], path));
    }
}

int sweep_folder_begin(struct sweep *s)
{
    char path[PATH_MAX];
    TRY(make_folder(s));
    remove_results(s);

    TRY(workdir_make_output(path_of(s, SWEEP_VARIANTS, path)));
    for (uint32_t i = 0; i < s->rows_n; i++) {
        TRY(variant_write(&s->rows[i].variant, path, i + 1));
    }
    return OUTCOME_DONE;
}

/* -- After them. -- */

static int save(const struct sweep *s, const char *name, void (*put)(FILE *, const struct sweep *))
{
    char path[PATH_MAX];
    struct out_file file;
    put(out_file_begin(&file), s);
    return out_file_end(&file, path_of(s, name, path));
}

static int save_json(const struct sweep *s, const json_t *json)
{
    char path[PATH_MAX];
    struct out_file file;
    FILE *out = out_file_begin(&file);
    (void)json_dumpf(json, out, JSON_INDENT(1) | DIGITS);
    fputc('\n', out);
    return out_file_end(&file, path_of(s, SWEEP_JSON, path));
}

static int save_charts(const struct sweep *s, json_t *charts)
{
    const char *name = NULL;
    json_t *svg = NULL;
    json_object_foreach(charts, name, svg)
    {
        char path[PATH_MAX];
        struct out_file file;
        fprintf(out_file_begin(&file), "%s\n", json_string_value(svg));
        TRY(out_file_end(&file, path_of(s, name, path)));
    }
    return OUTCOME_DONE;
}

/* The trials go first, because all else can be made from them again. The JSON goes before the
 * charts, so that the folder never has one that it does not name. */
static int save_all(const struct sweep *s, json_t *charts, json_t **ret_json)
{
    char path[PATH_MAX];
    struct out_file page;
    TRY(save(s, SWEEP_KEPT, sweep_kept_write));
    TRY(save(s, SWEEP_CSV, sweep_data_csv));
    TRY(save(s, SWEEP_SUMMARY, sweep_data_summary));

    sweep_page_write(out_file_begin(&page), s, charts);
    TRY(out_file_end(&page, path_of(s, SWEEP_PAGE, path)));

    *ret_json = sweep_data_json(s, charts);
    TRY(save_json(s, *ret_json));
    return save_charts(s, charts);
}

int sweep_folder_end(const struct sweep *s, json_t **ret_json)
{
    json_t *charts = json_object();
    const int code = save_all(s, charts, ret_json);
    json_decref(charts);
    return code;
}

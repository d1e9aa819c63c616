#include "cluster/command/sweep_report.h"

#include "cluster/judge/store/runfile.h"
#include "cluster/lab/files/out_file.h"
#include "cluster/study/sweep/against_page.h"
#include "cluster/study/sweep/against_text.h"
#include "cluster/terminal/table.h"
#include "node/base/memory.h"

#include <errno.h>
#include <unistd.h>

#define EXAMPLE "rehome report before --against after"

/* --report may have put a run and a sweep into the same folder. That stays a run. */
static bool is_only_sweep(const char *word_or_null)
{
    char run[PATH_MAX];
    if (word_or_null == NULL) {
        return false;
    }

    snprintf(run, sizeof run, "%s/" RUNFILE_NAME, word_or_null);
    return sweep_stored_is(word_or_null) && access(run, F_OK) != 0;
}

bool sweep_report_is_meant(const char *word_or_null, const char *against_or_null)
{
    return is_only_sweep(word_or_null) || is_only_sweep(against_or_null);
}

static int find_folder(const char *word, char ret[PATH_MAX])
{
    if (!sweep_stored_is(word)) {
        return outcome_error(OUTCOME_USAGE, EXAMPLE,
                             "a sweep can only be compared with a sweep, and %s %s", word,
                             access(word, F_OK) == 0 ? "has no " SWEEP_CSV : "is no folder");
    }
    if (realpath(word, ret) == NULL) {
        return outcome_errno(OUTCOME_IO, errno, "cannot read %s", word);
    }
    return OUTCOME_DONE;
}

static int compare_folders(const struct options *o, const char *const folders[AGAINST_SIDES],
                           const char *page, struct against *c)
{
    struct out_file file;
    TRY(against_make(folders, c));
    against_page_write(out_file_begin(&file), c);
    TRY(out_file_end(&file, page));

    if (o->json) {
        table_json(against_json(c, page));
    } else {
        against_text_print(c);
        printf("\nreport %s\n", page);
    }
    return OUTCOME_DONE;
}

int sweep_report_compare(const struct options *o, const char *against_or_null,
                         const char *output_or_null)
{
    if (against_or_null == NULL) {
        return outcome_error(OUTCOME_USAGE, "open that page, or compare two sweeps: " EXAMPLE,
                             "%s is a sweep, which has its report in " SWEEP_PAGE, o->args[0]);
    }
    if (o->args_n == 0) {
        return outcome_error(OUTCOME_USAGE, EXAMPLE, "%s is a sweep, so name the other sweep too",
                             against_or_null);
    }

    char a[PATH_MAX], b[PATH_MAX], page[PATH_MAX + sizeof "/against.html"];
    TRY(find_folder(o->args[0], a));
    TRY(find_folder(against_or_null, b));
    snprintf(page, sizeof page, "%s/against.html", a);

    struct against *c = memory_new(1, sizeof *c);
    const int code = compare_folders(o, (const char *const[]){a, b},
                                     output_or_null != NULL ? output_or_null : page, c);
    against_deinit(c);
    free(c);
    return code;
}

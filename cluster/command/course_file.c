#include "cluster/command/course_file.h"

#include "cluster/chaos/verdict/judge.h"
#include "cluster/chaos/verdict/judge_print.h"
#include "cluster/command/run_replay.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/files/out_file.h"
#include "cluster/lab/host/workdir/run_folder.h"
#include "cluster/study/classroom/course.h"
#include "cluster/web/live/replay_file.h"

static int check_files(void)
{
    struct scenario_all all;
    scenario_load_lessons(&all);

    int code = scenario_refused(&all);
    if (code == OUTCOME_DONE && all.n == 0) {
        code = outcome_error(OUTCOME_CONFIG, "put a lesson into $REHOME_SHARE/lessons",
                             "there are no lessons");
    }
    scenario_free(&all);
    return code;
}

static int check_ending(const json_t *part, const json_t *verdict)
{
    const json_t *lesson = json_object_get(json_object_get(verdict, "ending"), "lesson");
    if (judge_outcome(verdict) == OUTCOME_DONE ||
        json_is_true(json_object_get(lesson, "intended"))) {
        return OUTCOME_DONE;
    }

    judge_print_ending(stderr, verdict);
    return outcome_error((enum outcome)judge_outcome(verdict), NULL,
                         "the lesson %s does not end as it intends, so no file was written",
                         json_text_at(part, "name"));
}

static int add_part(FILE *out, json_t *part, const char *folder)
{
    json_t *verdict = NULL;
    TRY(course_play(part, folder, &verdict));

    int code = check_ending(part, verdict);
    if (code == OUTCOME_DONE) {
        code = run_replay_add_lesson(out, folder, verdict, part);
    }
    json_decref(verdict);
    return code;
}

int course_file_write(const char *path)
{
    char folder[WORKDIR_PATH_MAX];
    struct workdir workdir;
    TRY(check_files());
    TRY(workdir_find(&workdir));
    TRY(run_folder_make(&workdir, "lessons", folder));

    struct out_file file;
    FILE *out = out_file_begin(&file);
    json_t *parts = course_list();

    /* After an error the folder stays, because the ending points to its run. */
    replay_file_begin(out);
    for (size_t i = 0; i < json_array_size(parts); i++) {
        outcome_need(add_part(out, json_array_get(parts, i), folder));
    }
    replay_file_end(out, parts);

    json_decref(parts);
    workdir_remove(folder);
    return out_file_end(&file, path);
}

#include "cluster/study/impact/impact_files.h"

#include "cluster/chaos/verdict/judge.h"
#include "cluster/lab/host/process/build_id.h"
#include "cluster/site/topology_text.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "node/base/checksum.h"
#include "node/base/err.h"
#include "node/base/timer_keys.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sys/file.h>
#include <unistd.h>

#define TIMERS_SUM "timers_sum"

void impact_files_path(const struct workdir *h, const struct topology *site, const char *name,
                       char ret[WORKDIR_PATH_MAX])
{
    struct topology *plain = memory_new(1, sizeof *plain);
    *plain = *site;
    plain->name[0] = plain->timers.profile[0] = '\0';

    /* A study always uses islands. Earlier releases named their folders without that key. */
    plain->policies.partition = PARTITION_REFUSE;
    char *text = topology_text_of(plain);

    ret[0] = '\0';
    text_add(ret, WORKDIR_PATH_MAX, "%s/impact/%08x/%s", h->root,
             (uint32_t)checksum_bytes(CHECKSUM_BEGIN, text, strlen(text)), name);

    free(text);
    free(plain);
}

/* Writes `text` to the file, and frees it. */
static int save(const char *path, char *text)
{
    int code = OUTCOME_DONE;
    if (workdir_write(path, text, strlen(text)) != ERR_OK) {
        code = outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }

    free(text);
    return code;
}

/* Studies of one site share a folder, so they write in turn. The caller closes the lock. */
static int lock_folder(const struct workdir *h, const struct topology *site, int *ret_lock)
{
    char path[WORKDIR_PATH_MAX];
    impact_files_path(h, site, "", path);
    TRY(workdir_make_folder(path));

    *ret_lock = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (*ret_lock < 0) {
        return outcome_errno(OUTCOME_IO, errno, "cannot open %s", path);
    }

    (void)flock(*ret_lock, LOCK_EX); /* a file system without locks still serves a single study */
    return OUTCOME_DONE;
}

int impact_files_begin(const struct workdir *h, const struct topology *site)
{
    int lock = -1;
    TRY(lock_folder(h, site, &lock));

    char path[WORKDIR_PATH_MAX];
    impact_files_path(h, site, "site.yaml", path);
    const int code = save(path, topology_text_of(site));
    close(lock);
    return code;
}

static char *page_of(const struct impact *i)
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);
    impact_page_write(f, i);
    memory_text_end(f);
    return text;
}

static json_t *build_json(void)
{
    return json_string(build_id_text());
}

/* A hash of the timers that a file can set. */
static json_t *timers_json(const struct topology_timers *timers)
{
    int64_t values[TIMER_KEYS + 2] = {[TIMER_KEYS] = timers->point_monitors_per_s,
                                      [TIMER_KEYS + 1] = timers->phone_monitors_per_s};
    for (enum timer_key key = 0; key < TIMER_KEYS; key++) {
        values[key] = timer_keys_get(timers, key);
    }
    return json_sprintf("%08x", (uint32_t)checksum_bytes(CHECKSUM_BEGIN, values, sizeof values));
}

static char *dump_of(const struct impact *i)
{
    json_t *json = impact_json_of(i);
    json_object_set_new(json, "build", build_json());
    json_object_set_new(json, TIMERS_SUM, timers_json(&i->site.study->site.timers));

    char *text = json_dumps(json, JSON_COMPACT);
    json_decref(json);
    return text;
}

json_t *impact_files_last(const struct workdir *h, const struct topology *site)
{
    char path[WORKDIR_PATH_MAX];
    impact_files_path(h, site, "impact.json", path);
    json_t *kept = json_load_file(path, 0, NULL);
    if (kept == NULL) {
        return NULL;
    }

    json_t *build = build_json();
    const bool same = json_equal(build, json_object_get(kept, "build"));
    json_object_set_new(kept, "other_build", json_boolean(!same));
    json_decref(build);
    return kept;
}

void impact_files_compare_timers(json_t *kept, const struct topology_timers *timers)
{
    /* A study of an earlier release has no sum, but it has the warning of another build. */
    const json_t *then = json_object_get(kept, TIMERS_SUM);
    json_t *now = timers_json(timers);
    json_object_set_new(kept, "other_timers", json_boolean(then != NULL && !json_equal(then, now)));

    json_object_del(kept, TIMERS_SUM);
    json_decref(now);
}

static int keep(const struct workdir *h, struct impact *i, const char *copy_or_null)
{
    const struct topology *site = &i->site.study->site;
    char path[WORKDIR_PATH_MAX];

    /* The JSON is removed first and written last, so it never describes another study's files. */
    impact_files_path(h, site, "impact.json", path);
    (void)unlink(path);
    impact_files_path(h, site, "mended.yaml", path);
    (void)unlink(path);

    impact_files_path(h, site, "impact.html", i->page);
    TRY(save(i->page, page_of(i)));

    if (design_findings_changes(&i->site.findings) > 0) {
        impact_files_path(h, site, "mended.yaml", i->mended);
        TRY(save(i->mended, topology_text_of(&i->site.findings.mended)));
    }

    impact_files_path(h, site, "impact.json", path);
    TRY(save(path, dump_of(i)));
    if (copy_or_null == NULL) {
        return OUTCOME_DONE;
    }

    const int code = judge_copy(i->page, copy_or_null);
    snprintf(i->page, sizeof i->page, "%s", copy_or_null);
    return code;
}

int impact_files_keep(const struct workdir *h, struct impact *i, const char *copy_or_null)
{
    int lock = -1;
    TRY(lock_folder(h, &i->site.study->site, &lock));

    const int code = keep(h, i, copy_or_null);
    close(lock);
    return code;
}

#include "cluster/control/impact/impact_files.h"

#include "cluster/control/scenario/judge.h"
#include "cluster/control/scenario/topology_text.h"
#include "cluster/control/terminal/memory.h"
#include "cluster/control/terminal/text.h"
#include "node/base/checksum.h"

#include <errno.h>

void impact_files_path(const struct workdir *h, const struct topology *site, const char *name,
                       char ret[WORKDIR_PATH_MAX])
{
    struct topology *plain = memory_new(1, sizeof *plain);
    *plain = *site;
    plain->name[0] = plain->timers.profile[0] = '\0';
    char *text = topology_text_of(plain);
    ret[0] = '\0';
    text_add(ret, WORKDIR_PATH_MAX, "%s/impact/%08x/%s", h->root,
             (uint32_t)checksum_bytes(CHECKSUM_BEGIN, text, strlen(text)), name);
    free(text);
    free(plain);
}

/* Takes the text. */
static int keep(const char *path, char *text)
{
    const int code =
        workdir_write(path, text, strlen(text)) == ERR_OK
            ? OUTCOME_DONE
            : outcome_error(OUTCOME_IO, NULL, "cannot write %s: %s", path, strerror(errno));
    free(text);
    return code;
}

int impact_files_begin(const struct workdir *h, const struct topology *site)
{
    char path[WORKDIR_PATH_MAX];
    impact_files_path(h, site, "", path);
    const int code = workdir_make_folder(path);
    impact_files_path(h, site, "site.yaml", path);
    return code == OUTCOME_DONE ? keep(path, topology_text_of(site)) : code;
}

int impact_files_keep(const struct workdir *h, struct impact *i, const char *copy_or_null)
{
    const struct topology *site = &i->site.study->site;
    char path[WORKDIR_PATH_MAX], *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);
    impact_page_write(f, i);
    memory_end(f);
    impact_files_path(h, site, "impact.html", i->page);
    int code = keep(i->page, text);
    if (code == OUTCOME_DONE && i->site.findings.n > 0) {
        impact_files_path(h, site, "mended.yaml", i->mended);
        code = keep(i->mended, topology_text_of(&i->site.findings.mended));
    }
    json_t *json = impact_json_of(i);
    impact_files_path(h, site, "impact.json", path);
    code = code == OUTCOME_DONE ? keep(path, json_dumps(json, JSON_COMPACT)) : code;
    json_decref(json);
    if (code == OUTCOME_DONE && copy_or_null != NULL) {
        code = judge_copy(i->page, copy_or_null);
        snprintf(i->page, sizeof i->page, "%s", copy_or_null);
    }
    return code;
}

#include "cluster/lab/state/stored_backup.h"

#include "cluster/lab/host/out_file.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/stamp.h"

#include <inttypes.h>

_Static_assert(BACKUP_TAKEN_LEN >= STAMP_LEN, "a stamp fits");

int stored_backup_extract(const struct cluster *c, const struct raft_image *image,
                          struct backup *ret)
{
    struct registry *registry = memory_new(1, sizeof *registry);
    registry_init(registry, &c->topology, (struct registry_watch){.changed = NULL});
    const enum err err = raft_image_restore(image, registry);

    *ret = (struct backup){.reached = {.index = image->index,
                                       .term = image->term,
                                       .epoch = registry_era_epoch(registry)},
                           .starts = image->starts,
                           .forwards_n = registry->forwards_n,
                           .settings_n = registry->settings_n};
    snprintf(ret->cluster, sizeof ret->cluster, "%s", c->name);
    (void)stamp_text(tick_wall_us(), STAMP_MS, ret->taken);
    memcpy(ret->forwards, registry->forwards, sizeof ret->forwards);
    memcpy(ret->settings, registry->settings, sizeof ret->settings);
    backup_omit_test_keys(ret);
    free(registry);

    if (err != ERR_OK) {
        return outcome_error(OUTCOME_DATA, NULL, "the registry in %s cannot be decoded: %s",
                             c->folder, err_text(err));
    }
    return OUTCOME_DONE;
}

int stored_backup_save(const struct backup *b, const char *path)
{
    struct out_file file;
    char *text = backup_format(b);
    fprintf(out_file_begin(&file), "%s\n", text);
    free(text);
    return out_file_end(&file, path);
}

int stored_backup_save_before(const struct cluster *c, const struct backup *b,
                              char ret_path[WORKDIR_PATH_MAX])
{
    workdir_path(c, ret_path, WORKDIR_PATH_MAX, "before-%" PRIu64 ".backup", b->reached.index);
    return stored_backup_save(b, ret_path);
}

#include "cluster/lab/host/disk/disk_case.h"

#include "node/base/wiped.h"

/* Whether the folder is from an earlier start, or from earlier in the last one. This finds a copy
 * where no mark can: that of a fleet, or of a process that was killed without the command. */
static bool is_behind(const struct disk_case_facts *f)
{
    if (f->count != f->reached.incarnation) {
        return f->count != 0 && f->count < f->reached.incarnation;
    }
    return f->last.incarnation == f->count && f->last.seq < f->reached.seq;
}

bool disk_case_is_copy(enum start_mark mark)
{
    return mark != START_MARK_VALID && mark != START_MARK_NEVER;
}

enum disk_case disk_case_of(const struct disk_case_facts *f)
{
    if (f->restored_with_all) {
        return DISK_CASE_RESTORED;
    }
    if (f->foreign) {
        return DISK_CASE_FOREIGN;
    }
    if (!f->has_run && (f->empty || !disk_case_is_copy(f->mark))) {
        /* It knows as little as a side that has lost its disk. */
        return f->kind == PROC_ICM && f->introduced ? DISK_CASE_NEW : DISK_CASE_SOUND;
    }

    if (f->empty) {
        return DISK_CASE_EMPTY;
    }
    if (f->mark == START_MARK_UNKNOWN || (f->mark == START_MARK_MISSING && !f->stamped)) {
        return DISK_CASE_STRAY;
    }
    if (disk_case_is_copy(f->mark) || is_behind(f)) {
        return DISK_CASE_OLD;
    }
    if (disk_case_is_copy(f->log_mark) || f->log_is_behind) {
        return DISK_CASE_OLD_LOG;
    }
    if (f->abstains) {
        return DISK_CASE_ABSTAINS;
    }
    return wiped_may_abstain(f->kind) && !f->has_log ? DISK_CASE_NO_LOG : DISK_CASE_SOUND;
}

struct disk_case_effects disk_case_effects(enum disk_case which)
{
    static const struct disk_case_effects table[] = {
        [DISK_CASE_SOUND] = {.lost = NULL},
        [DISK_CASE_RESTORED] = {.follows_witness = true},
        [DISK_CASE_FOREIGN] = {.lost = "its folder is that of another cluster or process",
                               .abstains = WIPED_WHY_FOREIGN,
                               .sets_all_aside = true,
                               .starts_wiped = true,
                               .follows_witness = true},
        [DISK_CASE_STRAY] = {.lost = "its folder is not from this cluster's history",
                             .abstains = WIPED_WHY_FOREIGN,
                             .sets_all_aside = true,
                             .sets_log_aside = true,
                             .starts_wiped = true,
                             .follows_witness = true},
        [DISK_CASE_NEW] = {.abstains = WIPED_WHY_NEW},
        [DISK_CASE_EMPTY] = {.lost = "its folder is empty or gone",
                             .abstains = WIPED_WHY_EMPTY,
                             .starts_wiped = true,
                             .follows_witness = true},
        [DISK_CASE_OLD] = {.lost = "its folder is an old copy",
                           .abstains = WIPED_WHY_OLD,
                           .sets_log_aside = true,
                           .starts_wiped = true,
                           .starts_old = true,
                           .follows_witness = true},
        [DISK_CASE_OLD_LOG] = {.lost = "its log is an old copy",
                               .abstains = WIPED_WHY_OLD_LOG,
                               .sets_log_aside = true},
        [DISK_CASE_ABSTAINS] = {.lost = "it has not got the log back since an earlier loss"},
        [DISK_CASE_NO_LOG] = {.lost = "its log is gone", .abstains = WIPED_WHY_NO_LOG},
    };
    return table[which];
}

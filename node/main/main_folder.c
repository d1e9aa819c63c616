#include "node/main/main_folder.h"

#include "node/base/wiped.h"
#include "node/runtime/os/log.h"
#include "node/runtime/os/state.h"
#include "node/runtime/os/whole_file.h"

#include <errno.h>
#include <fcntl.h>
#include <sysexits.h>

#define LOOK_EVERY_MS 250

static int report(const char *path)
{
    log_line(LOG_ERROR, "event=state_unusable path=%s reason=\"%s\"", path, strerror(errno));
    return EX_IOERR;
}

/* -- An empty folder. -- */

bool main_folder_is_lost(const struct main_options *o)
{
    return !state_marker_exists(o->state_dir, WIPED_FIRST_FILE) && main_abstains(o) == NULL;
}

int main_folder_abstain(const struct main_options *o)
{
    const char *why = o->was_empty ? WIPED_WHY_EMPTY : WIPED_WHY_NO_LOG;
    log_line(LOG_WARN,
             "event=folder_empty reason=\"%s, and it has no file " WIPED_FIRST_FILE
             "\" action=\"starts as after a lost disk\"",
             why);

    char path[WHOLE_FILE_PATH_LEN];
    snprintf(path, sizeof path, "%s/" WIPED_ABSTAINS_FILE, o->state_dir);
    if (whole_file_write(path, why, strlen(why), 0644) != ERR_OK) {
        return report(path);
    }
    return o->was_empty ? main_exit_code(state_marker_set(o->state_dir, WIPED_FILE)) : EX_OK;
}

void main_folder_end_first_start(const struct main_options *o)
{
    if (state_marker_exists(o->state_dir, WIPED_FIRST_FILE)) {
        state_marker_clear(o->state_dir, WIPED_FIRST_FILE);
    }
}

/* -- A folder that goes. -- */

static struct {
    const char *path;
    int fd; /* keeps the folder's inode number from being given to another */
    struct driver *driver;
    uv_timer_t timer;
} watched;

bool main_folder_is_gone(void)
{
    return state_is_gone(watched.fd, watched.path);
}

/* No command could find the process any more, and what it stores would be lost. */
static void look(uv_timer_t *timer)
{
    if (main_folder_is_gone()) {
        log_line(LOG_ERROR, "event=folder_gone path=%s action=exit", watched.path);
        uv_timer_stop(timer);
        driver_fail(watched.driver, ERR_IO);
    }
}

int main_folder_watch(const struct main_options *o, struct driver *driver)
{
    watched.path = o->state_dir;
    watched.driver = driver;
    watched.fd = open(o->state_dir, O_PATH | O_DIRECTORY | O_CLOEXEC);
    if (watched.fd < 0) {
        return report(o->state_dir);
    }

    uv_timer_init(driver_loop(driver), &watched.timer);
    uv_timer_start(&watched.timer, look, LOOK_EVERY_MS, LOOK_EVERY_MS);
    return EX_OK;
}

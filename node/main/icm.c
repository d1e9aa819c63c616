/* rehome-icm: one central controller side in the real world. */
#include "node/process/icm.h"

#include "node/base/wiped.h"
#include "node/main/main_common.h"
#include "node/main/main_folder.h"
#include "node/runtime/os/log.h"
#include "node/runtime/os/state.h"

#include <errno.h>
#include <sqlite3.h>
#include <stdio.h>
#include <string.h>
#include <sysexits.h>

#define COPY_WAIT_MS  5000
#define LOOK_EVERY_MS 200 /* at the marker of a lost disk */

struct program {
    struct main_options options;
    struct icm_process icm;
    struct driver *driver;
    bool marked; /* the marker file WIPED_ABSTAINS_FILE exists */
    struct instant look_at;
};

/* `rehome-icm --copy FROM TO`: make a consistent copy of the call records, while the process that
 * owns them keeps running. */
static int copy(const char *from, const char *to)
{
    sqlite3 *db = NULL;
    sqlite3_stmt *s = NULL;
    bool good = sqlite3_open_v2(from, &db, SQLITE_OPEN_READWRITE, NULL) == SQLITE_OK &&
                sqlite3_busy_timeout(db, COPY_WAIT_MS) == SQLITE_OK &&
                sqlite3_prepare_v2(db, "VACUUM INTO ?", -1, &s, NULL) == SQLITE_OK &&
                sqlite3_bind_text(s, 1, to, -1, SQLITE_STATIC) == SQLITE_OK &&
                sqlite3_step(s) == SQLITE_DONE;
    if (!good) {
        fprintf(stderr, "%s cannot be copied: %s\n", from, sqlite3_errmsg(db));
    }

    sqlite3_finalize(s);
    sqlite3_close(db);
    return good ? EX_OK : EX_IOERR;
}

static void read_marker(struct program *p)
{
    const char *folder = p->options.state_dir;
    const char *why = main_abstains(&p->options);
    p->marked = why != NULL;
    if (!p->marked) {
        return;
    }

    mds_lose_disk(&p->icm.mds, driver_incarnation(p->driver), why);
    if (mds_awaits_partner(&p->icm.mds)) {
        const char *partner = topology_name(&p->options.topology, p->icm.mds.peer);
        log_line(LOG_WARN, "event=disk_lost action=\"waits for %s\"", partner);
        log_next("start %s; only if its disk is gone for good: rm '%s/" WIPED_ABSTAINS_FILE "'",
                 partner, log_quote(folder).text);
    }
}

/* An operator may remove the marker. An error of the disk is no proof of that. */
static void note_released(struct program *p)
{
    const struct instant now = loop_now();
    if (!mds_awaits_partner(&p->icm.mds) || !instant_reached(now, p->look_at)) {
        return;
    }

    p->look_at = instant_add(now, duration_ms(LOOK_EVERY_MS));
    if (!state_marker_exists(p->options.state_dir, WIPED_ABSTAINS_FILE) && errno == ENOENT) {
        log_line(LOG_WARN, "event=partner_given_up action=\"goes on without it\"");
        mds_release(&p->icm.mds, now);
    }
}

static void after_turn(void *context)
{
    struct program *p = context;
    note_released(p);

    if (p->marked && !mds_lacks_disk(&p->icm.mds)) {
        p->marked = false;
        state_marker_clear(p->options.state_dir, WIPED_ABSTAINS_FILE);
        log_line(LOG_INFO,
                 "event=disk_refilled action=\"skips the epochs and keys of the old one\"");
    }

    if (p->icm.ended) {
        driver_stop(p->driver);
    }
}

int main(int argc, char **argv)
{
    static struct program p;
    if (argc == 4 && strcmp(argv[1], "--copy") == 0) {
        return copy(argv[2], argv[3]);
    }

    p.driver = main_begin(argc, argv, PROC_ICM, &p.options);
    main_folder_end_first_start(&p.options);
    icm_process_init(&p.icm, &p.options.topology, p.options.self, driver_world(p.driver),
                     loop_wall_us() - loop_now().us);
    struct process process = icm_process_entries(&p.icm);
    read_marker(&p);
    driver_after_turn(p.driver, after_turn, &p);

    int code = main_serve(p.driver, &process);
    driver_free(&p.driver);
    return code;
}

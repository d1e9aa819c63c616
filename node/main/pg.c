/* rehome-pg: one Peripheral Gateway side in the real world. */
#include "node/process/pg.h"

#include "node/base/wiped.h"
#include "node/main/main_common.h"
#include "node/runtime/cti_password.h"
#include "node/runtime/os/state.h"

#include <stdio.h>
#include <sysexits.h>

/* Put the password of the CTI Server into the topology. Returns false if the side must not run. */
static bool load_cti_password(struct main_options *o)
{
    struct topology_cti *cti = &o->topology.cti;
    if (!cti->on) {
        return true;
    }
    if (cti_password_load(o->keys_dir, cti->password) != ERR_OK) {
        return false;
    }

    if (cti->password[0] == '\0' && cti_password_needed(o->block)) {
        fprintf(stderr, "%s: off the loopback, `cti_server` needs a `password`\n", o->name);
        return false;
    }
    return true;
}

int main(int argc, char **argv)
{
    static struct main_options options;
    static struct pg_process pg;
    struct driver *driver = main_begin(argc, argv, PROC_PG, &options);

    /* A PG side waits for nobody. The marker has only let it open an old outbox (store_mark.h). */
    if (main_abstains(&options) != NULL) {
        state_marker_clear(options.state_dir, WIPED_ABSTAINS_FILE);
    }

    if (!load_cti_password(&options)) {
        driver_free(&driver);
        return EX_CONFIG;
    }
    if (pg_process_init(&pg, &options.topology, options.self, driver_incarnation(driver),
                        driver_world(driver), loop_wall_us() - loop_now().us) != ERR_OK) {
        fprintf(stderr, "%s: not enough memory for its tables\n", options.name);
        driver_free(&driver);
        return EX_OSERR;
    }

    struct process process = pg_process_entries(&pg);
    main_end_when(driver, &pg.ended);
    int code = main_serve(driver, &process);

    pg_process_deinit(&pg);
    driver_free(&driver);
    return code;
}
